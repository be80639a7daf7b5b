import type { Scenario } from '../../../language/model/scenario.ts';
import type { Verdict } from '../result.ts';
import type { SeedOutcome } from '../scenario-setup.ts';

/*
 * A search for harmful message orders distorts timing, so only failures that don't depend on time count: a violated
 * invariant or assert, an inconsistent history, or a run-time error. Convergence depends on time too, because a read
 * may simply come early.
 */

/** The scenario without its metrics, its expected violations and the temporal properties. */
export function safetyScenario(scenario: Scenario): Scenario {
  const expectations = scenario.expectations.filter(
    ({ expect }) => expect.kind === 'history' && !expect.negated && expect.criterion !== 'convergent',
  );
  return { ...scenario, expectations, measures: undefined, ignoresTime: true };
}

export function safetyOutcome<Outcome extends Pick<SeedOutcome, 'result' | 'open' | 'unexercised' | 'unmet'>>(outcome: Outcome): Outcome {
  const { result } = outcome;
  const violations = result.violations.filter(({ kind }) => kind === 'invariant' || kind === 'assert');
  const error = result.error?.kind === 'limit' && result.error.fault !== 'loops' ? null : result.error;
  return {
    ...outcome,
    result: { ...result, violations, error },
    open: [],
    stuck: undefined,
    unexercised: [],
    early: undefined,
    unmet: [],
    idle: undefined,
  };
}

export function isAboutSafety({ kind }: Verdict): boolean {
  return kind === 'expectation' || kind === 'invariant' || kind === 'run';
}
