import { isScripted } from '../../../execution/simulator/network/scripted-order.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';

type Refusal = Pick<Finding, 'span' | 'message' | 'help'>;

/** Why the end of the scenario after `from` is not a single state of the explorer, or why there are no waypoints to follow. */
export function refusedStart({ workloads }: System, { from, duration, waypoints, expectations, nameSpan }: Exploration): Refusal[] {
  if (waypoints && !expectations.some(({ expect }) => expect.kind === 'reachable')) {
    const help = 'Write each waypoint as an `expect reachable(…)`, in the order in which a run should reach them.';
    return [{ span: nameSpan, message: 'this exploration has `waypoints: true`, but no waypoints', help }];
  }
  if (!from) return [];
  const refusal = (because: string, help: string, span = nameSpan): Refusal[] => [
    { span, message: `an exploration can't start from \`${from.name}\`, because ${because}`, help },
  ];
  const useWaypoints = 'describe the state with `waypoints`';
  if (!isScripted(from)) {
    return refusal(
      'its final state depends on latencies and on the seed',
      `Script its steps with \`deliver\` and \`fire\`, give it \`schedule: written\` if it needs neither, or ${useWaypoints}.`,
    );
  }
  if (duration !== null) return refusal('a scripted run ignores when timers are due', `Remove the \`duration\`, or ${useWaypoints}.`);
  if (from.vary.length > 0) return refusal('it has a `vary`', 'Remove the `vary`.');
  if (workloads.length > 0 && from.workloads !== 'none') return refusal('it runs workloads', 'Give it `workloads: none`.');
  return [
    ...from.actions.flatMap((timed) => {
      const help =
        'Use only `deliver`, `fire`, `decide`, `crash`, `recover` and `byzantine` with an `adversary`, on fixed nodes and without ' +
        '`when`, `for`, `after_sends` or `after_syncs`. A partition needs no action: just leave its messages undelivered.';
      return isSingleStep(timed) ? [] : refusal(`this \`${timed.action.kind}\` can't be replayed by the explorer`, help, timed.span);
    }),
    ...from.calls.flatMap(({ span, when, targets, retries }) =>
      when || targets.length !== 1 || retries > 0
        ? refusal('this call is not a single step', 'Send it to one node, without `when` or `retries`.', span)
        : [],
    ),
  ];
}

function isSingleStep({ action, when, choices = [] }: FaultAction): boolean {
  if (when || choices.length > 0 || ('for' in action && action.for !== null)) return false;
  if (action.kind === 'crash') return !(action.after_sends || action.after_syncs);
  if (action.kind === 'byzantine') return action.behavior.kind === 'adversary';
  return ['deliver', 'fire', 'decide', 'recover'].includes(action.kind);
}
