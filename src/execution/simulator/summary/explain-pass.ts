// The worst that happened in a run that met its expectations.

import { addAsides, type Explanation, type Fact } from '../../../findings/explanation/explanation.ts';
import type { Limit } from '../../../findings/explanation/run-facts.ts';
import { isNetworkMetric, isTurnMetric, type Metric } from '../../../language/model/metric.ts';
import { type RowFilter, sumEnded } from '../clients/call-record.ts';
import { isDuring, listSilences } from '../clients/caller-outages.ts';
import type { RunResult } from '../result.ts';
import { explainHarmless, type ObservedRun } from './account.ts';
import { explainAnswers, explainFailures, explainLostWrites, explainStall, measureFailedShare } from './explain-calls.ts';
import { addWorstRun, findFigure, type MeasuredExpectation } from './explain-expectation.ts';
import { explainFigure, explainReach, explainShownSpread, type Figure } from './explain-figures.ts';
import { explainDowntime, explainRequests } from './explain-services.ts';
import { addTurnFacts, explainTurns } from './explain-turns.ts';
import type { ObservedOperation, ObservedService } from './observe.ts';
import type { Period } from './summary.ts';
import { isAbout, isAboutService, type Watched } from './timeline.ts';

export interface PassedRun extends ObservedRun {
  readonly shown: RunResult;
  readonly judged: readonly MeasuredExpectation[];
  readonly watched: readonly Watched[];
  readonly faultModel: string | null;
  /** Whether a property broke before the last fault, which doesn't count. */
  readonly brokeEarly: boolean;
}

type Goal = Figure & MeasuredExpectation;

export function explainPass(run: PassedRun): Explanation {
  const worst = explainWorst(run);
  return addAsides(
    run.watched.some(({ metric }) => isTurnMetric(metric)) ? addTurnFacts(run, worst) : worst,
    run.operations.flatMap(({ emptyAnswers }) => emptyAnswers),
  );
}

function explainWorst(run: PassedRun): Explanation {
  const called = run.operations.filter(({ ended }) => ended.length > 0);
  const operations = called.filter(({ counts }) => sumEnded(counts) > 0);
  const goals = run.judged.flatMap((judged): Goal[] => {
    const figure = findFigure(run.system, judged);
    return figure ? [{ ...figure, ...judged }] : [];
  });
  const harm = explainOutageOrLoss(run, called, goals);
  if (harm) return harm;
  const [failing] = operations.filter((each) => measureFailedShare(each) > 0).sort((a, b) => measureFailedShare(b) - measureFailedShare(a));
  if (failing) return explainFailures(run, failing);
  const [requests] = run.requests.toSorted((a, b) => a.succeeded / a.calls - b.succeeded / b.calls);
  if (!requests?.failures && operations.some(({ overdue }) => overdue.length > 0)) return explainAnswers(run, operations);
  if (run.services[0] && !requests?.failures) return explainMetDowntime(run, run.services[0], goals);
  if (requests) return explainRequests(run, requests);
  const [turns] = goals.toSorted((a, b) => a.value - b.value).flatMap(({ metric }) => explainTurns(run, metric) ?? []);
  if (turns) return turns;
  const findLimit = (metric: Metric): Limit | undefined => goals.find((goal) => goal.metric === metric)?.limit;
  const [reach] = run.watched.flatMap(({ metric }) => explainReach(run, metric, findLimit(metric), true) ?? []);
  if (reach) return reach;
  const figure = goals.find(({ metric }) => isNetworkMetric(metric) || metric.kind === 'time_to_reach' || metric.kind === 'repeats');
  if (figure) return explainFigure(run, figure, true);
  return (
    (run.judged.length === 0 && explainShownSpread(run)) || (operations.length > 0 ? explainAnswers(run, operations) : explainActivity(run))
  );
}

function explainOutageOrLoss(run: PassedRun, operations: readonly ObservedOperation[], goals: readonly Goal[]): Explanation | null {
  const lengthOf = (period: Period | undefined): number => (period ? period.to - period.from : 0);
  const lossy = operations.find(({ lostWrites }) => lostWrites);
  if (lossy) return explainLostWrites(run, lossy);
  const [service] = run.services.toSorted((a, b) => lengthOf(b.outage) - lengthOf(a.outage));
  if (service?.outage) return explainMetDowntime(run, service, goals);
  const [stalled] = operations.filter(({ hasOutage }) => hasOutage).sort((a, b) => lengthOf(b.longestWait) - lengthOf(a.longestWait));
  if (!stalled || failsMostlyElsewhere(stalled)) return null;
  const goal = goals.find(({ metric }) => metric.kind === 'downtime' && isAbout(metric, stalled));
  return addWorstRun(explainStall(run, stalled, goal?.limit.value ?? null), goal?.verdict, run.shown.seed);
}

function explainMetDowntime(run: PassedRun, service: ObservedService, goals: readonly Goal[]): Explanation {
  const goal = goals.find(({ metric }) => metric.kind === 'downtime' && isAboutService(metric, service.name, service.callers));
  const explanation = explainDowntime(run, service, goal?.limit.value ?? null);
  const isMet = goal && service.outage && service.doubt === null;
  const met: Fact[] = isMet ? [{ kind: 'expected', value: goal.value, limit: goal.limit, isMet: true }] : [];
  return addWorstRun(addAsides(explanation, met), goal?.verdict, run.shown.seed);
}

function explainActivity(run: PassedRun): Explanation {
  const { shown, brokeEarly, scenario } = run;
  const sum = (of: 'calls' | 'succeeded'): number => shown.metrics.operations.reduce((total, each) => total + each[of], 0);
  const activity: Fact = {
    kind: 'activity',
    calls: sum('calls'),
    answered: sum('succeeded'),
    messages: shown.delivered,
    duration: shown.end,
  };
  const faults = brokeEarly ? [] : run.faults;
  return explainHarmless({ ...run, faults }, { kind: 'scenario', name: scenario }, { kind: 'unbroken', isOnlyAfterFaults: brokeEarly }, [
    activity,
  ]);
}

/** A short silence is not the harm to tell if most failed calls were made while others got answers. Each fault may cause one. */
function failsMostlyElsewhere({ record, counts, longestWait, faults }: ObservedOperation): boolean {
  const outages = [longestWait, ...listSilences(record).slice(0, faults.length)];
  const isInOutage: RowFilter = (row) => record.isMeasured(row) && outages.some((outage) => isDuring(record, row, outage));
  return 2 * sumEnded(record.count((row) => record.isFailed(row) && isInOutage(row))) < sumEnded(counts) - counts.good;
}
