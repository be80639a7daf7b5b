import type { Scenario } from '../../../language/model/scenario.ts';
import { isOpenEnded } from '../network/scripted-order.ts';

export function whyOpen(scenario: Scenario): string {
  return isOpenEnded(scenario)
    ? 'the scenario may list only some of the deliveries (add `schedule: written` if it lists them all)'
    : 'the run ends too soon after GST or the last fault; raise `duration` or end the faults earlier, so that the run reaches the deadline';
}

export function explainOpen(scenario: Scenario): string {
  if (isOpenEnded(scenario)) return whyOpen(scenario);
  return 'the run ends before its deadline, which counts from the last fault or from the `gst` of `timing`; raise `duration` or end the faults earlier';
}
