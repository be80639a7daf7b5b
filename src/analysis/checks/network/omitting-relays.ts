import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import { listOwnServices } from '../../../language/model/service.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import { findDemand } from '../../goals/staying-up/cases.ts';
import { componentOf } from '../../needs/service-graph.ts';
import { hasDependencies } from '../../rules/gaps/fault-coverage.ts';
import { gapUnder } from '../../scorecard/sheet.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/** Routes keep taking a relay that omits messages, so a spare route doesn't show that a deployment or service keeps working. */
export function omittingRelays({ system, engine, notChecked }: SystemUnderCheck): Finding[] {
  for (const model of system.network.complete ? [] : system.faultModels.filter(allowsOmission)) {
    const id = gapUnder('omitting-relays', model);
    const mayLoseCalls = (component: number): boolean =>
      engine.mayLoseRelayedCalls(component, model) && engine.assess(component, model).stop === null;
    const isOpen = (deployment: Deployment): boolean =>
      engine.rulesOf(deployment, model).losesRelayedMessages() ||
      (hasDependencies(system, deployment) && mayLoseCalls(componentOf(system, deployment)));
    for (const deployment of listRunning(system).filter(isOpen)) notChecked(id, describeGap([deployment.called], model), deployment);
    const services = listOwnServices(system).filter(({ index }) => !findDemand(system, index, model.name).isExempt && mayLoseCalls(index));
    const names = services.map(({ name }) => name);
    if (names.length > 0) notChecked(id, describeGap(names, model));
  }
  return [];
}

function allowsOmission({ budgets }: FaultModel): boolean {
  return budgets.some(({ kind }) => kind === 'omission');
}

function describeGap(names: readonly string[], { name }: FaultModel): string {
  const subject = `${listed(names)} ${names.length === 1 ? 'keeps' : 'keep'}`;
  return `whether ${subject} working if a relay omits messages (\`${name}\`), because routes keep taking that relay`;
}
