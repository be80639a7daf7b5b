import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { System } from '../../../language/model/system.ts';
import { actionText } from '../../../language/model/text/action-text.ts';
import type { Verdict } from '../result.ts';
import type { SeedOutcome } from '../scenario-setup.ts';

/** A verdict for each fault that had nothing to act on in any run that injected it. Such runs say nothing about that fault. */
export function idleFaultVerdicts(system: System, { actions }: Scenario, outcomes: readonly SeedOutcome[]): Verdict[] {
  const whole = outcomes.filter(({ result }) => !result.error);
  return actions.flatMap((action): Verdict[] => {
    const injected = whole.filter((outcome) => wasInjected(action, outcome));
    if (injected.length === 0 || !injected.every(({ idle }) => idle?.includes(spanKey(action.span)))) return [];
    const notChecked = whyIdle(action);
    return [
      { text: actionText(action, system), span: action.span, kind: 'when', passed: true, notChecked, detail: notChecked, seed: null },
    ];
  });
}

function wasInjected({ span, when }: FaultAction, { unmet }: SeedOutcome): boolean {
  return !unmet.includes(spanKey(span)) && !(when && unmet.includes(spanKey(when.condition.span)));
}

function whyIdle({ action }: FaultAction): string {
  if (action.kind === 'chaos') return 'none of its faults changed a message in any run';
  if (action.kind === 'byzantine')
    return 'its nodes behaved like honest ones in every run, because they had no message to alter or withhold';
  if (action.kind === 'crash' || action.kind === 'outage') return 'it stopped no node that runs a protocol or makes calls';
  if (action.kind === 'pause') return 'it delayed no message or timer in any run';
  if (action.kind === 'skew') return 'its nodes never read `now` afterwards, and timers ignore the offset of a clock';
  if (action.kind === 'drift') return 'its nodes have no timers, and never read a clock afterwards';
  return 'it met no message in any run';
}
