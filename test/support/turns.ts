/* Runs the scenarios of a system whose lines measure turns. */

import { isOpen, type Verdict } from '../../src/execution/simulator/result.ts';
import type { Fact, FactOf } from '../../src/findings/explanation/explanation.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { fileWith } from './replays.ts';
import { runScenarios } from './run-scenarios.ts';

function markOf(verdict: Verdict) {
  if (isOpen(verdict)) return 'open';
  return verdict.passed ? 'holds' : 'breaks';
}

/** The lines of the first scenario, its `expect` lines first, and what explains its run. */
export function playTurns(text: string) {
  const { findings, systems } = fileWith(text);
  const errors = findings.filter(({ severity }) => severity === 'error');
  if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  const request = { code: systems[0]!, scenarios: [], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
  const result = runScenarios({ ...request, summary: true }).results[0]!;
  const lines = result.verdicts.filter(({ kind }) => kind === 'expectation');
  const explanation = result.summary?.explanation;
  const facts = [...(explanation?.facts ?? []), ...(explanation?.asides ?? [])];
  const find = <Kind extends Fact['kind']>(kind: Kind, event?: string) =>
    facts.find((fact): fact is FactOf<Kind> => fact.kind === kind && (!event || ('event' in fact && fact.event === event)));
  return {
    result,
    outcome: explanation?.outcome,
    find,
    shares: lines.map(({ measured }) => measured?.[0]?.value ?? null),
    marks: lines.map(markOf),
  };
}
