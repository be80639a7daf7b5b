import { listed } from '../../../base/units.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { System } from '../../../language/model/system.ts';
import type { Verdict } from '../result.ts';
import type { SeedOutcome } from '../scenario-setup.ts';
import { leftOutDeployments } from './simulated-deployments.ts';

/** What runs leave out of the whole system. */
export function serviceVerdicts(system: System, scenario: Scenario, outcomes: readonly SeedOutcome[]): Verdict[] {
  const names = [...leftOutDeployments(system, scenario)].map((index) => system.deployments[index]?.called ?? '');
  const detail = `${listed(names)}, which no fault reaches or no expectation depends on`;
  const leftOut: Verdict = {
    text: 'deployments are left out',
    span: scenario.span,
    kind: 'run',
    passed: true,
    isNote: true,
    detail,
    seed: null,
  };
  const histories = scenario.expectations.flatMap(({ expect, span, text }): Verdict[] => {
    const run = outcomes.find(({ unmet }) => expect.kind === 'history' && unmet.includes(spanKey(span)));
    const reason = "a store was replaced or destroyed, and reads in a run don't show the writes that this loses";
    const verdict = { text: `${text} holds after the loss of a store`, span, kind: 'run', passed: true } as const;
    return run ? [{ ...verdict, notChecked: reason, gap: gapId('lost-store', [text]), detail: reason, seed: run.result.seed }] : [];
  });
  return [...(names.length > 0 ? [leftOut] : []), ...histories];
}
