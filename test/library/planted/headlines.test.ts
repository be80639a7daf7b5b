/**
 * The headline of a failing run names the step that broke the property, or says that dsys doesn't know it. That step is found
 * independently here: it is the last handler that ran before the simulator noticed the violation.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ScenarioResult } from '../../../src/execution/simulator/result.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { findFact } from '../../../src/findings/explanation/explanation.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkedFile } from '../../support/library.ts';
import { plantedBugs, systemWith } from '../../support/planted.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { someOf } from '../../support/tries.ts';

function run(code: SystemCode, scenarios: string[], seed: number, runs: number) {
  return runScenarios({ code, scenarios, seed, runs, trace: true, summary: true, constants: {}, limits: defaultLimits }).results;
}

const triggers: number[] = [EventKind.deliver, EventKind.timeout, EventKind.start, EventKind.recover];

function checkHeadline({ summary, shown, verdicts }: ScenarioResult) {
  const said = `${summary?.sentence} ${summary?.detail}`;
  expect(said).not.toMatch(/undefined|NaN|nothing to show/);
  const { picture, explanation } = summary!;
  const facts = [...(explanation?.facts ?? []), ...(explanation?.asides ?? [])];
  const expectFact = (fact: object) => expect(facts).toContainEqual(expect.objectContaining(fact));
  if (picture?.kind === 'history') {
    const culprit = picture.calls[picture.culprit];
    if (!culprit) return expectFact({ kind: 'no-culprit' });
    expect(explanation?.subject.name).toBe(culprit.client);
    expect(culprit.to).toBe(Math.max(...picture.calls.map(({ to, result }) => (result.startsWith('returned') ? to! : 0))));
    return;
  }
  // A missed deadline has no step of its own, but an outage can explain it.
  if (summary!.explanation?.asides?.some(({ kind }) => kind === 'missed-deadline'))
    return expect(summary!.explanation.trigger.faults).not.toEqual([]);
  const violation = shown!.violations.find(
    ({ property }) => property === (findFact(facts, 'breach')?.property ?? explanation?.subject.name),
  );
  if (!violation) {
    // The scenario describes the attack's success as a condition that holds, so the headline blames no step.
    expect(shown!.violations).toEqual([]);
    expect(verdicts.filter(({ text }) => /^(violated|not )/.test(text))).toEqual([]);
    expect(verdicts.filter(({ passed }) => !passed)).toEqual([]);
    return expect(explanation?.outcome.kind).toBe('unbroken');
  }
  const trace = shown!.trace!;
  const row = trace.kind.findLastIndex((kind, at) => at <= violation.event && triggers.includes(kind));
  const isDeadline = violation.kind === 'eventually' || violation.kind === 'leads_to';
  const crash = trace.kind.findLastIndex((kind, at) => at <= violation.event && kind === EventKind.crash);
  if (!isDeadline && crash > row && trace.time[crash] === violation.time) return expectFact({ kind: 'breaking-crash' });
  if (isDeadline && findFact(facts, 'faulty-members')) return expectFact({ remark: 'suspect-nodes' });
  if (violation.kind === 'always' && violation.event < 0) return expectFact({ remark: 'before-always' });
  if (isDeadline) return expectFact({ remark: 'no-suspect' });
  if (row < 0 || trace.time[row] !== violation.time) return expectFact({ remark: 'earlier-step' });
  const name = trace.names[trace.name[row]!];
  const trigger = {
    [EventKind.deliver]: { kind: 'message', name, sender: trace.nodes[trace.peer[row]!] },
    [EventKind.timeout]: { kind: 'timer', name },
    [EventKind.start]: { kind: 'start' },
    [EventKind.recover]: { kind: 'restart' },
  }[trace.kind[row]!];
  expectFact({ kind: 'breaking-step', name: trace.nodes[trace.node[row]!], stimulus: trigger });
}

describe('the headline of a planted bug', () => {
  const page = readFileSync('docs/background/measurements.md', 'utf8');
  it.each(someOf(plantedBugs(), 4).map((bug) => [bug.id, bug] as const))('%s', (id, bug) => {
    const seed = Number(new RegExp(`^\\| \\[${id}\\]\\S+ \\| [^|]* \\| (\\d+)`, 'm').exec(page)![1]);
    checkHeadline(run(systemWith(bug, bug.protocol), [], seed, 1)[0]!);
  });
});

describe('the headline of an example that fails on purpose', () => {
  const failing = readdirSync('examples')
    .filter((name) => name.endsWith('.dsys'))
    .filter((name) => /scenario [^}]*expect (violated|not )/.test(readFileSync(`examples/${name}`, 'utf8')));
  it.each(someOf(failing, 1))(
    '%s',
    (name) => {
      for (const { code, system } of checkedFile(`examples/${name}`, readFileSync(`examples/${name}`, 'utf8')).systems) {
        for (const { name, expectations, seeds, seed } of system?.scenarios ?? []) {
          if (!expectations.some(({ text }) => /^(violated|not )/.test(text))) continue;
          const first = seed ?? 1;
          let found: ScenarioResult | undefined;
          for (let at = first; at < first + seeds && !found; at += 1) {
            const results = run(code, [name], at, 1);
            found = results.find(({ verdicts }) => verdicts.every(({ text, passed }) => passed || !/^(violated|not )/.test(text)));
          }
          checkHeadline(found!);
        }
      }
    },
    60_000,
  );
});
