import { once } from '../../base/once.ts';
import { formatDuration, listed } from '../../base/units.ts';
import { answeringPart } from '../../facts/answering.ts';
import type { Facts } from '../../facts/facts.ts';
import { MeanTimes } from '../../facts/mean-times.ts';
import { availabilityQuestion } from '../../facts/quorum-facts.ts';
import { nodeNames } from '../../model/node-names.ts';
import { withinNodes } from '../../model/quorum-values.ts';
import type { Budget, System } from '../../model/system.ts';
import type { QuorumSystem } from '../../model/values.ts';
import { ChargedMemo, shortName } from '../../theory/memo.ts';
import { isAvailable } from '../../theory/quorums/availability.ts';
import { FaultFamily } from '../../theory/quorums/fault-sets.ts';
import { compile, type Formula, holds, interchangeable, leaves, minimalQuorum } from '../../theory/quorums/formula.ts';
import type { Work } from '../../theory/work.ts';
import { type Answer, type Asked, BadArgument, quorumAt } from './answer.ts';

/**
 * `quorum_latency(Q, from)`: when a node that asks all has heard from a quorum, if every message takes its mean time: no
 * strategy is faster. `quorum_latency(Q)`: of the member for which that takes longest. The node's own answer takes no time.
 *
 * Answers are counted in the order of their mean round trips, links and service times along the routed path; that is the
 * latency of the slowest member of the fastest quorum, not the mean of the members. Where latencies vary, the mean of what is
 * waited for may be more (of all answers) or less (of the first one).
 *
 * Faults take those away who would answer first. Routes stay as they are without faults.
 */
export function quorumLatency(asked: Asked): Answer {
  const quorum = quorumAt(asked, 0);
  const { facts, texts, values } = asked;
  const { system, deployment } = facts;
  if (quorum === undefined) throw new BadArgument('there is no quorum', 0);
  const answering = answeringPart(facts, quorum);
  const formula = compile(answering);
  const from = values[1];
  const work = facts.work();
  let slowest: Heard | null = null;
  const times = new MeanTimes(system, work);
  const strikes = facts.model !== null && answering.kind !== 'slices';
  const survivalOf = survival(facts, answering, work);
  for (const node of typeof from === 'number' ? [from] : strikes ? deployment.members : distinct(system, deployment.members, formula)) {
    const longest: number = slowest?.time ?? 0;
    const trips = tripsOf(times, node, formula);
    const calm = hear(trips, node, formula, times.nodeCount, work);
    if (calm === null) throw new BadArgument('it can never form a quorum', 0);
    const isExposed = strikes && calm.quorum?.length !== 0;
    const heard = isExposed ? hearDespiteFaults(trips, calm, survivalOf(node), longest) : calm;
    if (slowest === null || heard.time > slowest.time) slowest = heard;
  }
  if (slowest === null) return { value: 0 };
  return { value: slowest.time, remarks: [remarkOf(slowest, texts[0] ?? '', system)] };
}

function remarkOf({ from, time, quorum }: Heard, name: string, system: System): string {
  const [waits] = nodeNames(system, [from]);
  if (quorum === null && time === Infinity) return `The allowed faults can leave \`${waits}\` without a quorum of \`${name}\`.`;
  if (quorum === null)
    return `After the worst allowed faults, \`${waits}\` waits ${formatDuration(time)} for a quorum of \`${name}\`, with mean latencies.`;
  const of = quorum.filter((node) => node !== from);
  const who = of.length === 0 ? 'no other node' : listed(nodeNames(system, of), 6);
  return `\`${waits}\` waits for ${who} to have a quorum of \`${name}\`: ${formatDuration(time)} with mean latencies.`;
}

interface Trip {
  readonly node: number;
  /** ns. */
  readonly time: number;
}

interface Heard {
  readonly from: number;
  /** ns; Infinity where no quorum can be reached. */
  readonly time: number;
  /** Null where it depends on the faults. */
  readonly quorum: readonly number[] | null;
}

/** Of members that are alike to the network and in the formula, the first. */
function distinct(system: System, members: readonly number[], formula: Formula): readonly number[] {
  const { network, nodes } = system;
  if (!network.complete) return members;
  const places = interchangeable([formula], nodes.length);
  const first = new Map<string, number>();
  for (const node of members) {
    const key = `${network.kind[node]}/${nodes[node]?.group}/${places[node]}`;
    if (!first.has(key)) first.set(key, node);
  }
  return [...first.values()];
}

/** The nodes of a quorum system and when their answers are there, the first ones first. */
function tripsOf(times: MeanTimes, from: number, formula: Formula): readonly Trip[] {
  const trips = leaves(formula).map((node) => ({ node, time: node === from ? 0 : times.between(from, node) + times.between(node, from) }));
  return trips.sort((a, b) => a.time - b.time || a.node - b.node);
}

/** The fewest of `count` items, the first ones, that are enough: with more there still are. */
function fewest(count: number, areEnough: (count: number) => boolean): number {
  let low = 0;
  let high = count;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (areEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** Whether these nodes keep a quorum among them, whichever fail. */
type KeepQuorum = (nodes: readonly number[]) => boolean;

/** Latencies decide which nodes are asked about, and nothing else: the answers outlast most edits. */
const survivals = new ChargedMemo<boolean>(500_000);

/** The question for each node that stays up. */
function survival(facts: Facts, asked: QuorumSystem, work: Work): (from: number) => KeepQuorum {
  const { among, quorum, family, content } = availabilityQuestion(facts, asked);
  const subject = shortName(content);
  const faults = once(family);
  return (from) => {
    const spared = among.place(from) ?? -1;
    const others = once(() => sparing(faults(), spared));
    return (nodes) => {
      const places = nodes.map((node) => among.place(node) as number).sort((a, b) => a - b);
      return survivals.get(`${subject}|${spared}|${places}`, work, () => {
        const near = new Set(places);
        const part = withinNodes(quorum, (node) => near.has(node));
        return isAvailable(others(), part, work).verdict === 'holds';
      });
    };
  };
}

/** The faults that leave one node alone. */
function sparing({ system, model }: FaultFamily, spared: number): FaultFamily {
  const budgets = (model?.budgets ?? []).flatMap((budget): Budget[] => {
    if (budget.kind === 'outage') return [{ ...budget, zones: budget.zones.filter((zone) => !system.zones[zone]?.nodes.includes(spared)) }];
    return 'countSpan' in budget ? [{ ...budget, nodes: budget.nodes.filter((node) => node !== spared) }] : [];
  });
  return new FaultFamily(system, model && { ...model, budgets });
}

/**
 * The same for a node that stays up, whichever others fail: so long that those who have answered by then keep a quorum. Only
 * what takes longer than `longest` matters.
 */
function hearDespiteFaults(trips: readonly Trip[], calm: Heard, keepQuorum: KeepQuorum, longest: number): Heard {
  const { from } = calm;
  const survives = (count: number): boolean => keepQuorum(trips.slice(0, count).map(({ node }) => node));
  const soon = trips.filter(({ time }) => time <= longest).length;
  if (soon > 0 && survives(soon)) return calm;
  if (!survives(trips.length)) return { from, time: Infinity, quorum: null };
  const time = trips[fewest(trips.length, survives) - 1]?.time ?? 0;
  return time > calm.time ? { from, time, quorum: null } : calm;
}

function hear(trips: readonly Trip[], from: number, formula: Formula, nodeCount: number, work: Work): Heard | null {
  const present = new Uint8Array(nodeCount);
  work.spend(10 * trips.length);
  if (holds(formula, present)) return { from, time: 0, quorum: [] };
  const among = (count: number): boolean => {
    present.fill(0);
    for (const { node } of trips.slice(0, count)) present[node] = 1;
    work.spend(trips.length);
    return holds(formula, present);
  };
  if (!among(trips.length)) return null;
  const high = fewest(trips.length, among);
  const answered = trips.slice(0, high).map(({ node }) => node);
  return { from, time: trips[high - 1]?.time ?? 0, quorum: minimalQuorum(formula, answered, nodeCount) };
}
