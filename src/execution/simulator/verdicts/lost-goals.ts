/* Ends a trial of a load search as soon as one of its expectations fails whatever the remaining calls do. */
import type { Limit } from '../../../findings/explanation/run-facts.ts';
import { statistics } from '../../../language/model/builtins/metrics.ts';
import type { Metric } from '../../../language/model/metric.ts';
import { sumEnded } from '../clients/call-record.ts';
import type { Calls } from '../clients/calls.ts';
import type { Kernel } from '../kernel.ts';
import { limitOf } from '../summary/limit.ts';

/** Each look reads all calls, so the looks get rarer as the run grows. */
const minEventsBetweenLooks = 1024;
const looksPerDoubling = 16;

interface Goal {
  readonly metric: Extract<Metric, { readonly operation: string }>;
  readonly limit: Limit;
}

/** Runs the kernel, and returns whether it has ended the run early. `kernel.end` is then the time of the last event. */
export function runUntilLost(kernel: Kernel, calls: Calls): boolean {
  const goals = listGoals(kernel);
  // A run that breaks a property is shown to the user, so it goes to its end.
  while (goals.length > 0 && kernel.violations.all.length === 0) {
    kernel.pauseAt = kernel.steps + Math.max(minEventsBetweenLooks, Math.floor(kernel.steps / looksPerDoubling));
    kernel.run();
    if (kernel.error || kernel.steps !== kernel.pauseAt) return false;
    const isMeasuring = kernel.now > kernel.measureFrom && kernel.violations.all.length === 0;
    if (!isMeasuring || !goals.some((goal) => isLost(goal, calls))) continue;
    kernel.end = kernel.now;
    return true;
  }
  kernel.pauseAt = -1;
  kernel.run();
  return false;
}

/** Histories and services are judged on the whole run, so their scenarios have none. */
function listGoals({ system, scenario, services }: Kernel): Goal[] {
  if (services !== null || scenario.expectations.some(({ expect }) => expect.kind === 'history')) return [];
  return scenario.expectations.flatMap((expectation) => {
    const { metric, limit } = limitOf(system, expectation) ?? {};
    return metric && limit && 'operation' in metric ? { metric, limit } : [];
  });
}

function isLost({ metric, limit }: Goal, calls: Calls): boolean {
  const { kernel } = calls;
  const operation = kernel.hosts[metric.deployment]!.program.operations.findIndex(({ name }) => name === metric.operation);
  const record = calls.recordSoFar(metric.deployment, operation).select(metric.callers);
  const counts = record.count();
  const most = sumEnded(counts) + counts.open + calls.boundFutureCalls(metric.deployment, operation);
  if (metric.kind === 'latency' && limit.operator.startsWith('<')) {
    const { share } = statistics[metric.statistic];
    const late = record.count((row) => record.isMeasured(row) && record.endOf(row) - record.startOf(row) > limit.value).good;
    // One call more allows for the rounding of ranks.
    return share !== null && late > (1 - share) * most + 1;
  }
  if (!limit.operator.startsWith('>')) return false;
  const best = most - counts.refused - counts.unanswered;
  if (metric.kind === 'success') return best < limit.value * most - 1;
  if (metric.kind !== 'throughput') return false;
  const countNeeded = (until: number): number => (limit.value * (until - kernel.measureFrom)) / 1e9;
  // The partial figure must miss the goal too.
  return best < countNeeded(kernel.end) && counts.good < countNeeded(kernel.now);
}
