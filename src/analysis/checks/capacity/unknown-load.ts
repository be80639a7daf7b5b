import { formatWholeShare } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { usesCores } from '../../../language/model/payloads.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { takingPart } from '../../../language/model/uses.ts';
import {
  type CallLoad,
  hasTooManyRoutes,
  isLeftOpen,
  isLeftToRuns,
  type LineLoad,
  type NodeLoad,
  type SystemLoad,
} from '../../facts/load.ts';
import type { NodeDoubt } from '../../facts/load-doubts.ts';
import { listLoadDoubts } from '../../facts/load-doubts.ts';
import { busyAccess, closeIn, isSurelyOverloaded, overloadedIn } from '../../facts/overload.ts';
import { callName, coreTime, nodeName } from '../../wording/capacity-words.ts';
import { deploymentName } from '../../wording/words.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** DS3606: the load of a call is unknown, because the call isn't answered in a run without faults. If that run doesn't finish, only a gap is left. */
export function unknownLoads({ system, notChecked, leaveOpen }: SystemUnderCheck, { calls }: SystemLoad): Finding[] {
  const reported = new Set<string>();
  return calls.flatMap((load) => {
    const { call } = load;
    const run = system.deployments[call.deployment];
    const key = `${call.deployment} ${call.operation}`;
    const uncounted = describeUncounted(system, load);
    if (run === undefined || (!uncounted && load.profile !== null && !isLeftOpen(load)) || reported.has(key)) return [];
    reported.add(key);
    if (uncounted) {
      notChecked(
        gapId('unknown-load', [call.operation]),
        `the load of \`${call.operation}\`, which scenarios decide: only runs count ${uncounted}`,
        run,
      );
      return [];
    }
    if (load.profile === null) {
      leaveOpen();
      notChecked(gapId('unknown-load', [call.operation]), `the load of \`${call.operation}\`, whose messages dsys couldn't count`, run);
      return [];
    }
    notChecked(
      gapId('unknown-load', [call.operation]),
      `the load of \`${call.operation}\`, which isn't answered in a run without faults`,
      run,
    );
    return {
      code: 'DS3606',
      severity: 'information',
      span: call.span,
      message: `Can't tell whether ${deploymentName(system, run)} can carry this load: ${callName(load)} isn't answered in a run without faults.`,
      why: 'The cost of a call is counted in such a run, from the request to the answer. An overload can go unnoticed here.',
      help: `Run a scenario to see what \`${call.operation}\` waits for. It may need another call first, or more time.`,
      labels: [{ span: run.nameSpan, message: 'called here' }],
    };
  });
}

function describeUncounted(system: System, load: CallLoad): string | null {
  const { call } = load;
  if (isLeftToRuns(call)) return call.bundle === undefined ? 'calls to the `nearest` node' : 'bundles';
  if (system.deployments[call.deployment]?.over !== undefined) return 'the messages on connections';
  if (hasTooManyRoutes(system, load)) return 'the routes between so many clients and targets';
  return usesCores(system) ? coreTime : null;
}

/**
 * Lists the deployments whose estimated load is too near a limit to decide, or in doubt.
 * @param after the fault model that leaves this load, and the load without faults.
 */
export function reportCloseLoads(
  checked: SystemUnderCheck,
  load: SystemLoad,
  after: { readonly before: SystemLoad; readonly model: FaultModel } | null,
): void {
  const { system, notChecked } = checked;
  for (const run of system.deployments) {
    const doubt = describeDoubt(checked, load, run);
    const operation = load.calls.find(({ call }) => call.deployment === run.index)?.call.operation;
    if (doubt === null || operation === undefined || (after && describeDoubt(checked, after.before, run) !== null)) continue;
    const when = after ? ` under \`${after.model.name}\`` : '';
    notChecked(gapId('unknown-load', [operation]), `the load of \`${operation}\`${when}, ${doubt}`, run);
  }
}

const doubtTexts: Readonly<Record<NodeDoubt['kind'], (node: string) => string>> = {
  uncounted: (node) => `because dsys can't count the calls that reach ${node}, and they may be too many`,
  'closed-loop': (node) => `because clients without a \`rate\` use up the \`capacity\` of ${node}`,
  full: (node) => `because ${node} is so nearly full that calls may wait for too long`,
  queue: (node) => `of which the \`queue\` of ${node} may reject a part`,
};

function describeDoubt(checked: SystemUnderCheck, load: SystemLoad, run: Deployment): string | null {
  const { system } = checked;
  const overload = findUnsureCeiling(load, run) ?? findUnsureOverload(checked, load, run);
  if (overload) return `whose estimate of about ${formatWholeShare(overload.utilisation)} may be too high`;
  const utilisation = closeUtilisation(load, run);
  if (utilisation !== undefined) return `whose estimate of about ${formatWholeShare(utilisation)} is too near the limit`;
  const doubt = listLoadDoubts(system, load).find(({ node }) => takingPart(system, run).some(({ members }) => members.includes(node)));
  return doubt ? doubtTexts[doubt.kind](nodeName(system, doubt.node)) : null;
}

function findUnsureCeiling({ ceilings }: SystemLoad, { index }: Deployment): SystemLoad['ceilings'][number] | undefined {
  return ceilings.find(({ deployment, verdict, rate, most }) => deployment === index && verdict === 'above' && rate < most);
}

/** The worst overload by the calls of a deployment, if it is only a warning, and so would not fail the check. */
function findUnsureOverload(checked: SystemUnderCheck, load: SystemLoad, { index }: Deployment): NodeLoad | LineLoad | undefined {
  const full = [...overloadedIn(load), ...load.lines().filter(({ utilisation }) => utilisation >= 1)];
  const worst = full.find(({ shares }) =>
    load.calls.some(({ call, openRate }, at) => call.deployment === index && openRate * shares[at]! > 0),
  );
  return worst && !isSurelyOverloaded({ system: checked.system, options: checked }, load, worst) ? worst : undefined;
}

function closeUtilisation(load: SystemLoad, { index, members }: Deployment): number | undefined {
  const ceiling = load.ceilings.find(({ deployment, verdict }) => deployment === index && verdict === 'close');
  return (ceiling ?? closeIn(load).find(({ node }) => members.includes(node)) ?? busyAccess(load, members))?.utilisation;
}
