/* `success(Event)`: the lowest share of its turns that any chosen member does. */

import { counted, formatTime } from '../../../base/units.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import { isTurnMetric, type TurnMetric } from '../../../language/model/metric.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';
import { listAskedMetrics } from '../verdicts/asked-metrics.ts';
import { type Estimate, turnKey } from '../verdicts/metrics.ts';
import { judgeProgress } from './halt.ts';
import { type Excuse, excuseMember, listOwnFaults } from './own-faults.ts';
import { describeTallies, type Tally, tallyTurns } from './tallies.ts';
import { TurnLog } from './turn-log.ts';

/** Starts to log the turns that the scenario measures, or with `observes` all of them. */
export function logTurns(kernel: Kernel, observes: boolean): void {
  const asked = listAskedMetrics(kernel.scenario).filter(isTurnMetric);
  const hosts = kernel.hosts.filter(({ index }) => observes || asked.some(({ deployment }) => deployment === index));
  for (const host of hosts) host.turns = TurnLog.listFor(host.program);
}

export function measureTurns(kernel: Kernel, applied: readonly FaultAction[]): [string, Estimate][] {
  return listAskedMetrics(kernel.scenario)
    .filter(isTurnMetric)
    .map((metric) => [turnKey(metric), estimate(kernel.hosts[metric.deployment]!, metric, applied)]);
}

/** Who misses turns or is slow, in every deployment and for whatever reason. */
export function describeTurns({ hosts }: Kernel): Fact[] {
  return hosts.flatMap((host) => (host.turns ?? []).flatMap((log) => (log ? describeTallies(host, log.name, tallyTurns(host, log)) : [])));
}

function estimate(host: DeploymentHost, metric: TurnMetric, applied: readonly FaultAction[]): Estimate {
  const { kernel, members } = host;
  const log = host.turns!.find((each) => each?.name === metric.event)!;
  const progress = judgeProgress(host, log.turns);
  if (progress.kind === 'halts') {
    const { last } = progress;
    const cause = last === null ? '(no turn is ever done)' : `(no turn is done after ${formatTime(last)})`;
    return { value: 0, doubt: null, cause, explain: () => describeClocks(host), turns: { kind: 'turns-halt', last } };
  }
  const chosen = members.filter((node) => metric.callers?.nodes?.includes(node) ?? true);
  const faults = metric.excusesOwnFaults ? listOwnFaults(kernel.system, applied) : null;
  const excuses = new Map(chosen.map((node) => [node, excuseMember(node, faults?.get(node) ?? [], log.turns, kernel.now)]));
  const tallies = tallyTurns(host, log, (node) => excuses.get(node)?.periods ?? []).filter(({ node }) => excuses.has(node));
  const hasTurns = new Set(tallies.map(({ node }) => node));
  const doubts = [...excuses].flatMap(([node, excuse]) => {
    const doubt = findDoubt(excuse, hasTurns.has(node));
    return doubt === null ? [] : `${kernel.system.nodes[node]!.name} ${doubt}`;
  });
  const doubt = progress.kind === 'unknown' ? progress.reason : (doubts[0] ?? null);
  const excused = countMissed(tallyTurns(host, log).filter(({ node }) => excuses.has(node))) - countMissed(tallies);
  const leftOut = excused > 0 && { cause: `(without ${counted(excused, 'turn')} that a member misses after its own fault)` };
  const [worst] = tallies;
  if (!worst) return { value: doubt === null ? 1 : null, doubt, ...leftOut };
  const { name, due, done } = worst;
  const behind = excuses.get(worst.node)?.behind;
  const facts: Fact[] = behind?.isOverdue ? [{ kind: 'stays-behind', name, since: behind.since, nodes: [name] }] : [];
  return {
    value: done / due,
    doubt,
    ...(done < due ? { cause: `(${name} does ${done} of ${due})` } : leftOut),
    explain: () => (behind?.isOverdue || done === due ? facts : describeClocks(host)),
    turns: { kind: 'turns-done', name, due, done, excused },
  };
}

function countMissed(tallies: readonly Tally[]): number {
  return tallies.reduce((sum, { due, done }) => sum + due - done, 0);
}

/** Only members that read `now` can mind a jump. */
function describeClocks({ kernel: { system, status, exposures }, members }: DeploymentHost): Fact[] {
  const misled = members.filter((node) => status.skew[node] !== 0 && exposures.readWallClock[node]! >= 0);
  return [...Map.groupBy(misled, (node) => status.skew[node]!)].map(([offset, nodes]) => {
    const names = nodeNames(system, nodes);
    return { kind: 'wrong-clocks', names, offset, nodes: names };
  });
}

/** Nothing is asked of a member whose fault outlasts the run. */
function findDoubt({ periods, behind }: Excuse, hasTurns: boolean): string | null {
  if (behind && !behind.isOverdue) return 'has yet to do a turn after its fault; raise `duration`';
  return hasTurns || periods.at(-1)?.to === Infinity ? null : 'has no turn; raise `duration`';
}
