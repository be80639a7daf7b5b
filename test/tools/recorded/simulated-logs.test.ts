import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { Deployment, System } from '../../../src/language/model/system.ts';
import { checkLog } from '../../../src/tools/recorded/trace/check-log.ts';
import { readLog } from '../../../src/tools/recorded/trace/log.ts';
import { libraryFile, runnableFiles, uncheckedSystems } from '../../support/library.ts';
import { type LoggedLine, simulatedLog } from '../../support/simulated-log.ts';
import { isSoak, seedsOf, someOf } from '../../support/tries.ts';

/*
 * A differential test of log replay and the simulator: the log of a simulated run must match its protocol, and the same log with one
 * mistake must not. `dsys trace` refuses protocols that use others, so they are left out.
 */

const maxSteps = isSoak ? 2000 : 500;
const maxRuns = isSoak ? 3 : 1;

function checked(system: System, deployment: Deployment, lines: readonly LoggedLine[]) {
  const nodes = new Map(system.nodes.map(({ name, index }) => [name, index]));
  return checkLog(system, deployment, nodes, readLog('log', lines.map((line) => JSON.stringify(line)).join('\n')));
}

/** Copies of a log with one mistake each, by the name of the mistake. */
function mutants(lines: readonly LoggedLine[]): [string, LoggedLine[]][] {
  const found: [string, LoggedLine[]][] = [];
  const mutate = (name: string, applies: (line: LoggedLine) => boolean, change: (line: LoggedLine) => LoggedLine[]) => {
    const early = lines.slice(0, 100);
    const at = early.findLastIndex(applies);
    if (at >= 0) found.push([`${name} in line ${at + 1}`, [...lines.slice(0, at), ...change(lines[at] as LoggedLine)]]);
  };
  const numberIn = (values = {}) => Object.entries(values).find(([, value]) => Number.isInteger(value)) as [string, number] | undefined;
  const changed = (entry: string) => (line: LoggedLine) => {
    const [name, value] = numberIn(line[entry]) as [string, number];
    return [{ ...line, [entry]: { ...line[entry], [name]: value + 987_654 } }];
  };
  mutate('a wrong state', ({ state }) => numberIn(state) !== undefined, changed('state'));
  mutate('a wrong field', ({ event, fields }) => event === 'send' && numberIn(fields) !== undefined, changed('fields'));
  mutate(
    'a message sent too often',
    ({ event }) => event === 'send',
    (line) => Array(200).fill(line),
  );
  mutate(
    'an answer to no call',
    ({ event }) => event === 'reply',
    (line) => [{ ...line, id: 'unknown' }],
  );
  mutate(
    'a step after a crash',
    ({ event }) => event === 'timeout' || event === 'receive',
    (line) => [{ node: line.node, event: 'crash' }, line],
  );
  return found;
}

const protocols = someOf(runnableFiles, 8).flatMap((path) =>
  libraryFile(path).protocols.flatMap(({ name, uses }) => (uses.length === 0 ? [[name, path] as const] : [])),
);

function runsOf(name: string, path: string) {
  return uncheckedSystems(`test/library-tests/${path}.dsys`)
    .flatMap((code) => expand(code).system ?? [])
    .filter((system) => system.nodes.length <= 40 && system.deployments.every(({ uses }) => uses.length === 0))
    .flatMap((system) => {
      const deployment = system.deployments.find(({ protocol }) => system.protocols[protocol]?.name === name);
      return deployment ? system.scenarios.map((scenario) => ({ system, deployment, scenario })) : [];
    });
}

describe('the logs of simulated runs match, and their mutants do not', () => {
  it.for(protocols)('%s', { timeout: 120_000 }, ([name, path]) => {
    let count = 0;
    for (const { system, deployment, scenario } of runsOf(name, path)) {
      const lines = simulatedLog(system, deployment, scenario, 1, maxSteps);
      // A run with Byzantine nodes has no log.
      if (lines.length <= deployment.members.length) continue;
      const { verdict, why, at } = checked(system, deployment, lines);
      const run = `${system.name}.${scenario.name}`;
      expect({ verdict, why }, `${run}: ${JSON.stringify(lines[(at?.line ?? 0) - 1])}`).toEqual({ verdict: 'behaviour', why: null });
      const wrong = count === 0 ? mutants(lines) : [];
      for (const [mistake, log] of wrong) expect(checked(system, deployment, log).verdict, `${run}: ${mistake}`).toBe('refused');
      if (++count === maxRuns) break;
    }
    expect(count).toBeGreaterThan(0);
  });
});

/** Drops about a fifth of the `receive` and `timeout` steps, at most `hidden` in a row on a node, and the other lines of half of these. */
function withGaps(lines: readonly LoggedLine[], hidden: number, draw: () => number): LoggedLine[] {
  const gaps = new Map<string, number>();
  let dropsOutput = false;
  return lines.filter(({ node, event }) => {
    const gap = gaps.get(node) ?? 0;
    if (event === 'send' || event === 'reply') return !dropsOutput;
    const drops = (event === 'receive' || event === 'timeout') && gap < hidden && draw() % 5 === 0;
    dropsOutput = drops && draw() % 2 === 0;
    gaps.set(node, drops ? gap + 1 : 0);
    return !drops;
  });
}

describe('with `--hidden`, a log with gaps is never rejected, and its mutants never match', () => {
  it.for(protocols)('%s', { timeout: 120_000 }, async ([name, path]) => {
    const small = runsOf(name, path).filter(({ deployment }) => deployment.members.length <= 6);
    for (const { system, deployment, scenario } of small.slice(0, 1)) {
      const nodes = new Map(system.nodes.map(({ name, index }) => [name, index]));
      for (const seed of seedsOf(2, 1)) {
        const draws = await fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 200 });
        const draw = () => draws.pop() as number;
        const hidden = 1 + (draw() % 2);
        const lines = withGaps(simulatedLog(system, deployment, scenario, seed, 30), hidden, draw);
        if (lines.length === 0) continue;
        // The names of the files decide in which order they are replayed.
        const files = new Map(system.nodes.map(({ name }) => [name, `${draw()}.jsonl`]));
        const verdictOf = (log: readonly LoggedLine[], isSplit: boolean) => {
          const merged = readLog('log', log.map((line) => JSON.stringify(line)).join('\n'));
          const read = isSplit ? merged.map((line) => ({ ...line, file: files.get(line.node) as string })) : merged;
          return checkLog(system, deployment, nodes, read, hidden).verdict;
        };
        for (const isSplit of [false, true]) expect(verdictOf(lines, isSplit), `seed ${seed}`).not.toBe('refused');
        // A missing step can explain a repeated message.
        const wrong = mutants(lines).filter(([mistake]) => !mistake.includes('too often'));
        const [mistake, log] = wrong[draw() % wrong.length] ?? [];
        if (log) expect(verdictOf(log, true), `seed ${seed}: ${mistake}`).not.toBe('behaviour');
      }
    }
  });
});
