/* Counts the turns of each member, and says who misses them or is slow. */

import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { MemberTurns } from '../../../findings/explanation/turn-facts.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Period } from '../summary/summary.ts';
import { statistic } from '../verdicts/statistic.ts';
import type { Turn, TurnLog } from './turn-log.ts';

export interface Tally extends MemberTurns {
  readonly node: number;
  /** How long each turn that it did took, in ns. */
  readonly times: readonly number[];
}

/** A single slow turn may be chance. */
const leastTimedTurns = 2;
const slowFactor = 2;

/** Of the members that have had a turn since `measure_from`, the lowest share first. */
export function tallyTurns(
  { kernel }: DeploymentHost,
  { turns }: TurnLog,
  listExcused: (node: number) => readonly Period[] = () => [],
): Tally[] {
  const byNode = new Map<number, Turn[]>();
  for (const turn of turns.filter(({ at }) => at >= kernel.measureFrom)) {
    const counted = turn.due.filter((node) => !listExcused(node).some(({ from, to }) => from <= turn.at && turn.at < to));
    for (const node of counted) getOrInsert(byNode, node, () => []).push(turn);
  }
  const tallies = [...byNode].map(([node, own]) => tallyMember(node, kernel.system.nodes[node]!.name, own));
  return tallies.sort((a, b) => a.done / a.due - b.done / b.due || a.node - b.node);
}

function tallyMember(node: number, name: string, own: readonly Turn[]): Tally {
  const missed: { from: number; to: number; count: number }[] = [];
  for (const [position, { at, done }] of own.entries()) {
    if (done.has(node)) continue;
    const series = own[position - 1]?.done.has(node) === false ? missed.at(-1) : undefined;
    if (series) Object.assign(series, { to: at, count: series.count + 1 });
    else missed.push({ from: at, to: at, count: 1 });
  }
  const done = own.filter((turn) => turn.done.has(node));
  return { node, name, due: own.length, done: done.length, missed, times: done.flatMap(({ took }) => took ?? []) };
}

export function describeTallies({ deployment }: DeploymentHost, event: string, tallies: readonly Tally[]): Fact[] {
  const members = tallies.flatMap(({ name, due, done, missed }) => (done < due ? { name, due, done, missed } : []));
  const others = tallies.length - members.length;
  const nodes = members.map(({ name }) => name);
  const missed: Fact[] = members.length > 0 ? [{ kind: 'missed-turns', event, deployment: deployment.called, members, others, nodes }] : [];
  return [...missed, ...describeSlow(event, tallies)];
}

/** Medians keep a member from being blamed for a turn that somebody else has held up. */
function describeSlow(event: string, tallies: readonly Tally[]): Fact[] {
  const findMedian = (times: readonly number[]): number => statistic(Float64Array.from(times).sort(), 'p50') ?? 0;
  const usual = findMedian(tallies.flatMap(({ times }) => times));
  const timed = tallies.flatMap(({ name, times }) => (times.length >= leastTimedTurns ? { name, time: findMedian(times) } : []));
  const members = timed.filter(({ time }) => time > slowFactor * usual).sort((a, b) => b.time - a.time);
  return members.length > 0 ? [{ kind: 'slow-turns', event, usual, members, nodes: members.map(({ name }) => name) }] : [];
}
