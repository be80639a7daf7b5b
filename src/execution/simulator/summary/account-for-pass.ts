// Chooses what the summary of a run without a failure tells. A harm comes first, even if no expectation covers it.

import { addAsides, type Explanation, type Fact } from '../../../findings/explanation/explanation.ts';
import { asksForOneRun } from '../../../language/model/scenario.ts';
import { goalUnder } from '../../../language/model/service.ts';
import { beginsIn } from '../clients/caller-outages.ts';
import { isOpen } from '../result.ts';
import { metricsOf } from '../verdicts/expectations.ts';
import { explainFailures, explainLostWrites, explainStall } from './explain-calls.ts';
import { explainPass, type PassedRun } from './explain-pass.ts';
import { explainDowntime, explainInferred } from './explain-services.ts';
import type { InferredOutage } from './inferred-outages.ts';
import type { ObservedOperation } from './observe.ts';
import { isAbout } from './timeline.ts';

export interface Account {
  readonly explanation: Explanation;
  /** Set if the explanation is about it. */
  readonly outage?: InferredOutage;
  /** What the run has measured besides. */
  readonly measured?: Explanation | undefined;
}

export function accountForPass(run: PassedRun): Account {
  const hasNoGoal = run.judged.every(({ expectation }) => expectation.isCalculated);
  const isDeliberate = run.judged.some(({ expectation }) => asksForOneRun(expectation));
  if (isDeliberate) return findUncheckedOutage(run) ?? { explanation: explainPass(run) };
  const lossy = run.operations.find((operation) => operation.lostWrites && !listWatched(run, operation).includes('lost_writes'));
  if (lossy) return { explanation: explainLostWrites(run, lossy) };
  const unjudged = run.outages.filter((each) => each.isTop && !isMeasured(run, each) && (hasNoGoal || each.isService));
  const outage = unjudged.find((each) => hasNoGoal || !mayStop(run, each));
  if (outage) return accountForOutage(run, outage);
  const stuck = run.operations.find(({ isStuck }) => isStuck);
  if (stuck) return { explanation: explainFailures(run, stuck) };
  if (hasNoGoal) return { explanation: addAsides(explainPass(run), hasCalls(run) ? [] : listExcess(run)) };
  const account = findUncheckedOutage(run) ?? { explanation: explainPass(run) };
  const names = [...new Set(unjudged.map(({ name }) => name))];
  if (names.length === 0) return account;
  return { ...account, explanation: addAsides(account.explanation, [{ kind: 'allowed-outage', names, model: run.faultModel ?? '' }]) };
}

function accountForOutage(run: PassedRun, outage: InferredOutage): Account {
  const measured = hasCalls(run) || run.judged.length > 0 ? explainPass(run) : undefined;
  const explanation = addAsides(explainInferred(run, outage), listExcess(run));
  const isDoubtful = outage.faults.some(({ mayWork, from, to }) => mayWork && from < outage.to && to > outage.from);
  if (!isDoubtful) return { explanation, outage, measured };
  const asides = explanation.asides?.filter(({ kind }) => kind !== 'outage-period');
  return { explanation: { ...explanation, outcome: { kind: 'may-stop' }, asides }, measured };
}

/** An outage whose `downtime` or `success` expectation could not be checked, for example because the run ended during it. */
function findUncheckedOutage(run: PassedRun): Account | null {
  const metrics = run.judged.flatMap(({ expectation: { expect }, verdict }) =>
    verdict && isOpen(verdict) && expect.kind === 'metric' ? metricsOf(expect.condition) : [],
  );
  for (const metric of metrics) {
    const service = run.services.find(({ name }) => 'service' in metric && metric.kind === 'downtime' && metric.name === name);
    if (service?.outage) return { explanation: explainDowntime(run, service, null) };
    const operation = run.operations.find((each) => (metric.kind === 'downtime' || metric.kind === 'success') && isAbout(metric, each));
    if (operation?.hasOutage && operation.endsInOutage) return { explanation: explainStall(run, operation, null) };
  }
  return null;
}

function isMeasured({ services, requests, operations, watched }: PassedRun, outage: InferredOutage): boolean {
  const { name } = outage;
  const deployments = outage.hasOtherCause ? [] : outage.deployments;
  // Calls that outlast the run still measure an outage that doesn't.
  const isCalledDuring = ({ deployment, record, ended, overdue }: ObservedOperation): boolean =>
    deployments.includes(deployment) &&
    (outage.isUnfinished ? [ended] : [ended, overdue]).some((rows) => rows.some(beginsIn(record, outage)));
  const isSuccessWatched = watched.some(({ metric }) => metric.kind === 'success' && 'service' in metric && metric.name === name);
  return (
    services.some((service) => service.name === name) ||
    (isSuccessWatched && requests.some(({ service }) => service === name)) ||
    operations.some(isCalledDuring)
  );
}

/** Whether the `survives` lines of a service ask nothing of it under the scenario's fault model. */
function mayStop({ system, faultModel }: PassedRun, { name, isService }: InferredOutage): boolean {
  const service = isService ? system.services.find((each) => each.name === name) : undefined;
  return faultModel !== null && service?.survives !== undefined && goalUnder(service, faultModel) === null;
}

function listWatched({ watched }: PassedRun, operation: ObservedOperation): string[] {
  return watched.flatMap(({ metric }) => (isAbout(metric, operation) ? [metric.kind] : []));
}

function listExcess({ exceedsModels }: PassedRun): Fact[] {
  return exceedsModels ? [{ kind: 'beyond-models' }] : [];
}

function hasCalls({ operations }: PassedRun): boolean {
  return operations.some(({ ended }) => ended.length > 0);
}
