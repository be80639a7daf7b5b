import { addAsides, type Explanation, type Fact } from '../../../findings/explanation/explanation.ts';
import { callersOf, callersText } from '../../../language/model/callers.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Expectation } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { subjectText } from '../../../language/model/text/metric-text.ts';
import { sumEnded } from '../clients/call-record.ts';
import type { RunResult, Verdict } from '../result.ts';
import { spansRuns } from '../verdicts/expectations.ts';
import type { ObservedRun } from './account.ts';
import { explainFailures, explainLatency, explainLostWrites, explainStall, explainUnanswered } from './explain-calls.ts';
import { explainFigure, explainReach, type Figure, findShareUp } from './explain-figures.ts';
import { explainDowntime, explainLostData, explainRequests, explainSlowRequests, explainThroughput } from './explain-services.ts';
import { addSplit } from './explain-splits.ts';
import { addTurnFacts, explainTurns } from './explain-turns.ts';
import { limitOf } from './limit.ts';
import type { ObservedOperation, ObservedRequests } from './observe.ts';
import { isAbout, isAboutService } from './timeline.ts';

/** An expectation with its verdict over all seeds and its outcome in one run. */
export interface MeasuredExpectation {
  readonly expectation: Expectation;
  readonly verdict: Verdict | undefined;
  readonly outcome: RunResult['expectations'][number] | undefined;
}

/** Null unless the expectation is about one metric, and that has a value. */
export function findFigure(system: System, { expectation, verdict, outcome }: MeasuredExpectation): Figure | null {
  const { expect } = expectation;
  if (expect.kind !== 'metric') return null;
  const { condition } = expect;
  const value = (spansRuns(condition) ? verdict?.measured?.[0]?.value : outcome?.measured) ?? null;
  if (value === null) return null;
  if (condition.kind === 'metric') return { metric: condition.metric, value, limit: { operator: '==', value: 1, unit: 'number' } };
  const bounded = limitOf(system, expectation);
  return bounded && { ...bounded, value };
}

/** Why a run misses an expectation. */
export function explainMiss(run: ObservedRun, figure: Figure, { span }: Expectation): Explanation {
  const { metric, value, limit } = figure;
  const isTooHigh = !limit.operator.startsWith('>') && value >= limit.value;
  const specific = isTooHigh ? explainExcess(run, figure) : explainShortage(run, figure);
  const general =
    explainTurns(run, metric) ??
    nameCallers(specific ?? explainReach(run, metric, limit, false) ?? explainFigure(run, figure, false), metric);
  const lacksMembers: boolean = findShareUp(general.arrivals) !== null && value === Infinity;
  const withSplit = lacksMembers ? general : addSplit(run, general, 'deployment' in metric ? metric.deployment : undefined);
  // The turns of a chain say nothing about a service that fails by itself.
  const isOfOwnNodes = 'service' in metric && !withSplit.facts.some(({ kind }) => kind === 'needs');
  const explanation = isOfOwnNodes ? withSplit : addTurnFacts(run, withSplit);
  if (metric.kind === 'stays_connected') return explanation;
  const facts: Fact[] = [
    metric.kind === 'latency' && value === Infinity
      ? { kind: 'never-answered', name: subjectText(metric), on: metric.callers?.on, limit, span }
      : { kind: 'expected', value, limit, isMet: false, span },
  ];
  const empty = metric.kind === 'count' && !isTooHigh ? run.operations.flatMap(({ emptyAnswers }) => emptyAnswers) : [];
  return addAsides(explanation.facts.length > 0 ? addAsides(explanation, facts) : { ...explanation, facts }, empty);
}

/** The text of a metric names its callers already, and so does the outage of a single one. */
function nameCallers(explanation: Explanation, metric: Metric): Explanation {
  const { subject, outcome } = explanation;
  const callers = callersText(callersOf(metric));
  if (!callers || subject.kind === 'metric' || (outcome.kind === 'down-for' && outcome.caller)) return explanation;
  const asides = explanation.asides?.map((fact): Fact => (fact.kind === 'no-answers' ? { ...fact, isOfChosen: true } : fact));
  return { ...explanation, subject: { ...subject, callers }, ...(asides && { asides }) };
}

export function findOperation({ operations, chosen }: ObservedRun, metric: Metric): ObservedOperation | undefined {
  return [...operations, ...(chosen?.operations ?? [])].find((each) => isAbout(metric, each));
}

export function findRequests({ requests, chosen }: ObservedRun, metric: Metric): ObservedRequests | undefined {
  return [...requests, ...(chosen?.requests ?? [])].find(({ service, callers }) => isAboutService(metric, service, callers));
}

function explainExcess(run: ObservedRun, { metric, value, limit }: Figure): Explanation | null {
  const operation = findOperation(run, metric);
  if (metric.kind === 'latency' && value === Infinity)
    return operation?.hasOutage ? explainStall(run, operation, null) : explainUnserved(run, metric);
  if (operation && metric.kind === 'downtime') return explainStall(run, operation, limit.value);
  if (operation && metric.kind === 'latency') return explainLatency(run, operation, metric.statistic, value, limit.value);
  if (operation && metric.kind === 'lost_writes') return explainLostWrites(run, operation);
  if (!('service' in metric)) return null;
  const service = run.services.find(({ name, callers }) => isAboutService(metric, name, callers));
  if (service && metric.kind === 'downtime') return explainDowntime(run, service, limit.value);
  const requests = findRequests(run, metric);
  if (requests && metric.kind === 'latency') return explainSlowRequests(run, requests, metric.statistic, value, limit.value);
  return metric.kind === 'lost_data' ? explainLostData(run, metric, value, limit.value) : null;
}

function explainShortage(run: ObservedRun, figure: Figure): Explanation | null {
  const { metric, limit } = figure;
  if (metric.kind === 'success') return explainUnserved(run, metric);
  if (metric.kind !== 'throughput' || !limit.operator.startsWith('>')) return null;
  const requests: ObservedRequests | undefined = findRequests(run, metric);
  return requests ? explainThroughput(run, requests, figure) : null;
}

/** Why a latency has no value. Null unless calls were made, and none was answered. */
export function explainSilence(run: ObservedRun, metric: Metric): Explanation | null {
  const operation = metric.kind === 'latency' ? findOperation(run, metric) : undefined;
  if (!operation || operation.counts.good > 0 || sumEnded(operation.counts) === 0) return null;
  return nameCallers(explainUnanswered(run, operation), metric);
}

function explainUnserved(run: ObservedRun, metric: Metric): Explanation | null {
  const operation = findOperation(run, metric);
  if (operation) return explainFailures(run, operation);
  const requests = findRequests(run, metric);
  if (!requests) return null;
  const { total, failed } = run.findJudged?.(metric) ?? { total: requests.calls, failed: requests.calls - requests.succeeded };
  return explainRequests(run, { ...requests, calls: total, succeeded: total - failed });
}

/** Names the worst seed for an expectation, unless that is the shown one. */
export function addWorstRun(explanation: Explanation, verdict: Verdict | undefined, shownSeed: number): Explanation {
  const { seed = null, limit, rate, measured } = verdict ?? {};
  const value = measured?.[0]?.value ?? null;
  if (seed === null || seed === shownSeed || value === null || !limit || !rate) return explanation;
  return addAsides(explanation, [{ kind: 'worst-run', seed, value, limit }]);
}
