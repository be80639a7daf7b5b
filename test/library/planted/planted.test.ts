/**
 * Bugs that protocols have had: a campaign finds each within the seeds of its scenario and shrinks the run, and the unchanged
 * twin passes with the same seeds. UPDATE=1 writes the results to docs/background/measurements.md. CI starts at the seeds that this
 * page tells, and shrinks a tenth of the runs.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { formatDuration } from '../../../src/base/units.ts';
import type { RunSize, ShrinkReport } from '../../../src/execution/simulator/shrink/report.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { defaultLimits, type RunReport } from '../../../src/pipeline/api.ts';
import { type Planted, plantedBugs, systemWith } from '../../support/planted.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { isSoak, tries } from '../../support/tries.ts';
import { smallestKnown } from './smallest-known.ts';

/** Runs that shrinking one bug may take. */
const shrinkRuns = 150;

const page = new URL('../../../docs/background/measurements.md', import.meta.url);
const pageBefore = readFileSync(page, 'utf8');
/** By id: what was found, as the page tells it. */
const rows = new Map([...pageBefore.matchAll(/^\| \[(\w+)\]\S+ \|(?: [^|]* \|){7}$/gm)].map(([text, id]) => [id as string, text]));
const triesAll = Boolean(isSoak || process.env.UPDATE);

/** The seed that shows the bug, as the page tells it. */
function knownSeed({ id }: Planted): number {
  return Number(rows.get(id)?.split(' | ')[2] ?? 1);
}

function run(code: SystemCode, seed: number, runs: number | null, shrinks = false): RunReport {
  const shrink = shrinks ? { runs: shrinkRuns, expected: true } : undefined;
  return runScenarios({ code, scenarios: [], seed, runs, trace: false, constants: {}, limits: defaultLimits, shrink });
}

/** The first seed from `first` on that shows what the scenario expects of the bug, in batches that double; null when none does. */
function firstSeed(code: SystemCode, first: number): number | null {
  const seeds = expand(code).system?.scenarios[0]?.seeds ?? 0;
  let batch = 1;
  for (let seed = first; seed <= seeds; seed += batch, batch *= 2) {
    const { findings, stopped, results } = run(code, seed, Math.min(batch, seeds - seed + 1));
    expect({ findings, stopped }).toEqual({ findings: [], stopped: 'no' });
    const expectations = results[0]?.verdicts.filter(({ kind }) => kind === 'expectation') ?? [];
    // Whatever else breaks in the same run is welcome too.
    if (expectations.length > 0 && expectations.every(({ passed }) => passed)) return expectations[0]?.seed ?? seed;
  }
  return null;
}

/** The run of that seed as small as it gets; null where what it shows is a number, which no smaller run need show. */
function reduced(bug: Planted, seed: number): ShrinkReport | null {
  if (!/expect (violated|not )/.test(bug.protocol + bug.system)) return null;
  // A history that is not as it should be is reduced where it should be.
  const positive = (text: string): string => text.replace(/expect not /g, 'expect ');
  const code = systemWith({ ...bug, system: positive(bug.system) }, positive(bug.protocol));
  const [result] = run(code, seed, 1, true).results;
  return result?.shrunk?.[0] ?? null;
}

/** The size of the smallest run that a person has found. */
function sizeByHand(bug: Planted, scenario: string): RunSize | undefined {
  const system = bug.system.replace(/ {2}scenario [\s\S]*$/, `  ${scenario}\n}\n`);
  return reduced({ ...bug, system }, 1)?.before;
}

/** `21 → 2`, or a number that stayed the same. */
function change(before: number | string, after: number | string): string {
  return before === after ? String(after) : `${before} → ${after}`;
}

function sizeCells(report: ShrinkReport | null): readonly string[] {
  if (report === null) return ['–', '–', '–', '–', '–'];
  const { before, after } = report;
  const counts = (['faults', 'requests', 'nodes', 'events'] as const).map((what) => change(before[what], after[what]));
  return [...counts, change(formatDuration(before.end), formatDuration(after.end))];
}

function row(cells: readonly string[]): string {
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}

/** The part of the page that is generated: what a campaign finds. */
function table(all: readonly Planted[], found: ReadonlyMap<string, string>): string {
  return [
    row(['id', 'bug', 'seed', 'faults', 'requests', 'nodes', 'events', 'time']),
    '|---|---|---|---|---|---|---|---|',
    ...all.map(({ id }) => found.get(id) ?? ''),
    '',
  ].join('\n');
}

const bugs = plantedBugs();

describe.each(bugs.map((bug, at) => [`${bug.id}: ${bug.title}`, bug, triesAll || at % 10 === 0] as const))('%s', (_, bug, shrinks) => {
  it(shrinks ? 'is found and shrunk' : 'is found', () => {
    const seed = firstSeed(systemWith(bug, bug.protocol), triesAll ? 1 : knownSeed(bug));
    expect(seed).not.toBeNull();
    if (!triesAll) expect(seed).toBe(knownSeed(bug));
    if (!shrinks) return;
    const report = reduced(bug, seed ?? 0);
    if (report) {
      expect(report.after.events).toBeLessThanOrEqual(report.before.events);
      expect(report.after.faults).toBeLessThanOrEqual(report.before.faults);
    }
    const scenario = smallestKnown[bug.id];
    if (scenario !== undefined) {
      const byHand = sizeByHand(bug, scenario);
      expect(byHand).toBeDefined();
      expect(report?.after.faults).toBeLessThanOrEqual(byHand?.faults ?? 0);
      expect(report?.after.requests).toBeLessThanOrEqual(byHand?.requests ?? 0);
      expect(report?.after.events).toBeLessThanOrEqual(3 * (byHand?.events ?? 0));
    }
    rows.set(bug.id, row([`[${bug.id}](../known-bugs/${bug.name}.bug)`, bug.title, String(seed), ...sizeCells(report)]));
  });

  it('is not in the twin', () => {
    const code = systemWith(bug, bug.twinText);
    const seeds = expand(code).system?.scenarios[0]?.seeds ?? 0;
    const first = triesAll ? seeds : tries(seeds, 1);
    const seed = knownSeed(bug);
    // The one that found the bug is always among them.
    const reports = [run(code, 1, first), ...(seed > first ? [run(code, seed, 1)] : [])];
    // What the bug is expected to show must not be seen, and nothing else may be wrong.
    for (const { verdicts } of reports.flatMap(({ results }) => results)) {
      const seen = verdicts.filter(({ kind, passed }) => (kind === 'expectation' ? passed : !passed));
      expect(seen.map(({ text, detail }) => `${text}: ${detail}`)).toEqual([]);
    }
  });
});

describe('the page of known bugs', () => {
  const written = (): string => pageBefore.replace(/^\| id \| bug \|.*\n(?:\|.*\n)+/m, () => table(bugs, rows));

  it('has what was found', () => {
    expect(bugs.length).toBeGreaterThanOrEqual(35);
    if (!process.env.UPDATE) expect(pageBefore).toBe(written());
  });

  afterAll(() => {
    if (process.env.UPDATE) writeFileSync(page, written());
  });
});
