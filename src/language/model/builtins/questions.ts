import { probabilityQuestions } from './probability-questions.ts';
import type { QuestionEntry } from './word.ts';

type Questions = Readonly<Record<string, QuestionEntry>>;

export const quorumQuestions = {
  intersect: {
    signature: 'intersect(first: Quorum, second?: Quorum, third?: Quorum): Bool',
    summary:
      'Whether any two quorums always share a non-Byzantine node, member or not. With two or three quorum systems, as in Fast Paxos, one quorum of each must share it. For federated slices, quorums with only Byzantine nodes are ignored.',
    example: 'requires safety intersect(Majority)',
    page: 'DS3003',
  },
  available: {
    signature: 'available(quorum: Quorum, hubs?: Set<Node>): Bool',
    summary:
      "Whether a quorum is left after any allowed faults, in one connected part of the network. With `hubs`, these must be up too, and the quorum's other nodes must reach all of them instead of each other.",
    example: 'requires liveness available(Majority)',
    page: 'DS3004',
  },
  keeps_disks: {
    signature: 'keeps_disks(quorum: Quorum): Bool',
    summary: 'Whether a quorum, or all of a set, always keeps its disks despite crashes and outages with `loses: all`.',
    example: 'requires safety keeps_disks(members)',
    page: 'DS3008',
  },
  keeps_writes: {
    signature: 'keeps_writes(quorum: Quorum): Bool',
    summary:
      'Whether a quorum, or all of a set, always keeps its writes since the last `sync`, despite crashes and outages with `recovers` and `loses: unsynced`.',
    example: 'requires safety keeps_writes(members)',
  },
  keeps_data: {
    signature: 'keeps_data(quorum: Quorum): Bool',
    summary:
      'Whether a quorum, or all of a set, always keeps its data despite permanent losses: crashes and outages without `recovers`, or with `loses: all`.',
    example: 'requires safety keeps_data(majority(members))',
  },
  can_lose: {
    signature: 'can_lose(quorum: Quorum): Bool',
    summary:
      'Whether all nodes of some quorum can lose their data, through the permanent losses that `keeps_data` counts. A write that only this quorum has stored is then gone.',
    example: 'requires safety not can_lose(majority(members))',
  },
  can_forget: {
    signature: 'can_forget(quorum: Quorum): Bool',
    summary:
      'Whether all nodes of some quorum can lose their unsynced writes, at once or one after the other: crashes and outages with `recovers` and `loses: unsynced`.',
    example: 'requires safety not can_forget(majority(members))',
  },
  can_restart: {
    signature: 'can_restart(nodes: Set<Node>): Bool',
    summary: 'Whether one of these nodes can crash and come back: crashes and outages with `recovers`.',
    example: 'requires safety not can_restart(members)',
  },
  can_disturb: {
    signature: 'can_disturb(nodes: Set<Node>): Bool',
    summary:
      'Whether any fault can reach these nodes or a deployment that the protocol `uses`: a failure of any kind, slowness, a partition, a cut link or a lost message. With `link` lines, so does any fault of a link or a relay. If the members have `dependencies`, every fault model counts.',
    example: 'risks stops "a failover takes 30s" for 30s when can_disturb(members)',
  },
  keeps_last: {
    signature: 'keeps_last(copies: Set<Node>): Bool',
    summary:
      'Whether the last up-to-date replica among these nodes always recovers with its disk. This is false if one of them can crash without `recovers` or lose its disk after the others have fallen behind, because of other faults or a partition.',
    example: 'requires liveness keeps_last(members)',
  },
  fail_only_with: {
    signature: 'fail_only_with(nodes: Set<Node>, site: Set<Node>): Bool',
    summary: 'Whether one of the nodes is always up, except in the outage of a zone that contains the whole site.',
    example: 'requires liveness fail_only_with(members, members)',
  },
  latest_up: {
    signature: 'latest_up(copies: Set<Node>, least: Int): Bool',
    summary:
      'Whether one of the `least` or more up-to-date replicas among these nodes is always up. It is false if all of those can be down at once after the others have fallen behind, because of earlier faults, slowness or a partition.',
    example: 'requires liveness latest_up(members, 2)',
  },
  masking: {
    signature: 'masking(first: Quorum, second?: Quorum): Bool',
    summary:
      'Whether two quorums always share more members than two allowed sets of Byzantine members cover. Then readers can tell the right value without signatures.',
    example: 'requires safety masking(Majority)',
    page: 'DS3102',
  },
  q2: {
    signature: 'q2(of: Set<Node>): Bool',
    summary:
      'Whether any two allowed fault sets (crashes, omissions, outages, Byzantine nodes) together leave at least one of these nodes working.',
    example: 'requires liveness q2(members)',
    page: 'DS3103',
  },
  q3: {
    signature: 'q3(of: Set<Node>): Bool',
    summary: 'Whether any three allowed sets of Byzantine nodes together leave out at least one of these nodes.',
    example: 'requires safety q3(members)',
    page: 'DS3103',
  },
  q4: {
    signature: 'q4(of: Set<Node>): Bool',
    summary: 'Whether any four allowed sets of Byzantine nodes together leave out at least one of these nodes.',
    example: 'requires safety q4(members)',
    page: 'DS3103',
  },
  resilience: {
    signature: 'resilience(quorum: Quorum): Int',
    summary: 'The largest number of arbitrary node failures that always leaves a quorum. It is -1 if there is no quorum to begin with.',
    example: 'requires liveness resilience(Majority) >= 2',
  },
  load: {
    signature: 'load(quorum: Quorum, writes?: Quorum, reads?: Real): Real',
    unit: 'ratio',
    summary:
      'The share of operations that the busiest node takes part in with no faults, if quorums are chosen optimally. With `writes`, the first quorums are for reads, and `reads` is the share of reads (default: half).',
    example: 'requires liveness load(Majority) <= 60%',
  },
  capacity: {
    signature: 'capacity(quorum: Quorum, writes?: Quorum, reads?: Real): Rate',
    summary:
      'The throughput without faults, if quorums are chosen optimally. An operation costs each node of its quorum one message of its mean `cpu`, unless the node has a `read_capacity` and a `write_capacity`. It has no value if some quorum has no `cpu`. `writes` and `reads` work as in `load`.',
    example: 'requires liveness capacity(Majority) >= 1000/s',
  },
  splitting: {
    signature: 'splitting(slices: Quorum): Int',
    summary:
      'For federated slices: the smallest number of Byzantine nodes that can break quorum intersection. It is 0 if two quorums are already disjoint, and the number of nodes if no set can break it.',
    example: 'requires safety splitting(Trust) >= 1',
    page: 'DS3003',
  },
  overlap: {
    signature: 'overlap(lists: Quorum): Bool',
    summary:
      'For federated slices that are thresholds over lists of nodes: whether any two lists overlap in more than n_j/2 + n_i − q_i + t_ij nodes, where t_ij is how many of those can be Byzantine (Chase & MacBrough 2018).',
    example: 'requires safety overlap(Trust)',
    page: 'DS3201',
  },
} as const satisfies Questions;

export const timeQuestions = {
  quorum_latency: {
    signature: 'quorum_latency(quorum: Quorum, from?: Node): Duration',
    summary:
      'How long `from` waits for a quorum of answers after it asks all members, if the allowed faults silence the fastest members. It uses mean latencies and service times. Without `from`, the longest wait.',
    example: 'requires liveness quorum_latency(Majority) <= 50ms',
  },
  quorum_delay: {
    signature: 'quorum_delay(quorum: Quorum): Duration',
    summary:
      'How long messages can take within a quorum, averaged over request and response. It is `delay`, unless the faults can leave no quorum without slow members. Elections need answers from a quorum before their timeout.',
    example: 'requires liveness 2 * quorum_delay(Majority) < 1s',
  },
  longest_pause: {
    signature: 'longest_pause(of: Set<Node>): Duration',
    summary:
      'The longest time that one of these nodes can be paused: the largest `for` of a `pause` budget, or 0s without one. A paused node keeps acting on its lease until it resumes and checks its clock.',
    example: 'requires safety longest_pause(members) <= 1s',
  },
  longest_repair: {
    signature: 'longest_repair(quorum: Quorum): Duration',
    summary:
      'How long failed nodes and zones can keep a quorum unavailable, by their `mttr`, or 0s if a quorum is always left. It exceeds every duration if faults that no `mttr` limits are enough. Partitions and pauses do not count.',
    example: 'requires liveness longest_repair(Majority) < 14d',
  },
  largest_skew: {
    signature: 'largest_skew(of: Set<Node>): Duration',
    summary: 'How far the clock of one of these nodes can jump: the largest `offset` of a `skew` budget, 0s without one.',
    example: 'requires safety largest_skew(members) == 0s',
  },
  message_time: {
    signature: 'message_time(quantile: Real): Duration',
    summary:
      'This quantile of the message delay between the slowest pair of members. It includes link latencies and service times, but not queueing, loss or faults.',
    example: 'requires liveness message_time(99.9%) <= 50ms',
  },
  round_trip: {
    signature: 'round_trip(quantile: Real): Duration',
    summary: 'Like `message_time`, but for a message and its answer together.',
    example: 'requires liveness 10 * round_trip(99.9%) <= 1s',
  },
  transfer_time: {
    signature: 'transfer_time(size: Size, quorum?: Quorum): Duration',
    summary:
      'What bandwidth adds to the time until a broadcast of this size reaches a quorum, or else over half of the weight. A requirement is judged at two bounds, and not checked if they disagree. A pause uses the upper bound.',
    example: 'requires liveness transfer_time(1MB, Majority) < 1s',
  },
  rival_share: {
    signature: 'rival_share(size: Size, every: Duration): Real',
    unit: 'ratio',
    summary:
      'The share of the weight that gets the later of two competing broadcasts of this size first. It has two bounds, like `transfer_time`. Both are a half, but the lower one is less if a broadcast reaches all members at once and in less than `every`, which leaves the later sender alone.',
    example: 'requires safety rival_share(1MB, every: 10s) <= 50%',
  },
  election_time: {
    signature: 'election_time(timeouts: Range<Duration>, candidates: Int, spare: Int, quantile?: Real): Duration',
    summary:
      'The mean time, or this quantile, from the last heartbeat until the winner of a randomized election times out. Split votes count. `spare` is how many votes the winner can do without.',
    example: 'requires liveness election_time(150ms..300ms, candidates: n - 1, spare: 0, quantile: 99%) <= 1s',
  },
  rounds: {
    signature: 'rounds(deadline: Duration): Int',
    summary: 'How many sequential messages fit into `deadline`, if each takes the longest delay Δ.',
    example: 'requires liveness rounds(1s) >= 4',
  },
} as const satisfies Questions;

/** These are answered by a reference run of the protocol's code, which makes one call at a time and injects no faults. */
export const flowQuestions = {
  messages_per: {
    signature: 'messages_per(operation: String): Real',
    summary: 'The messages between members for one call, without faults or other calls.',
    example: 'requires liveness messages_per("Submit") <= 2 * n',
  },
  message_delays: {
    signature: 'message_delays(operation: String): Real',
    summary: 'The message delays from a call to its answer, including both, without faults or other calls.',
    example: 'requires liveness message_delays("Submit") <= 4',
  },
} as const satisfies Questions;

export const networkQuestions = {
  eccentricity: {
    signature: 'eccentricity(node: Node): Int',
    summary: 'The hops to the farthest member, which a flood from this node needs.',
    example: 'requires liveness eccentricity(members.first) <= 2',
  },
  least_links: {
    signature: 'least_links(from: Set<Node>, to: Set<Node>): Int',
    summary: 'The fewest direct links from a node of `from` into `to`, counting one to itself.',
    example: 'requires liveness least_links(members, members) > faulty',
  },
  flood_messages: {
    signature: 'flood_messages(): Int',
    summary: 'The messages of a flood in which each member forwards once to all neighboring members but the sender: 2|E| − n + 1.',
    example: 'requires liveness flood_messages() <= n * n',
  },
  gossip_reach: {
    signature: 'gossip_reach(fanout: Real, rounds?: Int): Real',
    unit: 'ratio',
    summary:
      'The probability that a rumor reaches all survivors of the worst faults, if each tells this many random others once, or in each of `rounds` rounds despite `message_loss`. Without `rounds`, it is exact up to 1,000 members, and e^(−e^(−c)) beyond (Kermarrec, Massoulié & Ganesh 2003).',
    example: 'requires liveness gossip_reach(n) >= 90%',
  },
  gossip_miss: {
    signature: 'gossip_miss(fanout: Int, share: Real, rounds: Int): Real',
    unit: 'ratio',
    summary:
      'A bound on the probability that some member hears from no working neighbor, if each tells `fanout` neighbors per round, or this share if larger. Bottlenecks can leave it undecided.',
    example: 'requires liveness gossip_miss(6, 25%, 3) <= 0.1%',
  },
  gossip_rounds: {
    signature: 'gossip_rounds(): Int',
    summary: 'The approximate rounds of push gossip with a fanout of 1: ⌈log₂ n + ln n⌉ (Pittel 1987).',
    example: 'requires liveness gossip_rounds() <= 10',
  },
  loss_in_a_row: {
    signature: 'loss_in_a_row(messages: Int): Real',
    unit: 'ratio',
    summary: 'The probability that the worst link between members loses this many messages in a row, including bursts and the fault model.',
    example: 'requires liveness loss_in_a_row(5) <= 0.001%',
  },
  random_connectivity: {
    signature: 'random_connectivity(degree: Real): Real',
    unit: 'ratio',
    summary:
      'The probability that a random graph of all members with this mean degree is connected. It is exact up to 1,000 members (Gilbert 1959), and e^(−e^(−c)) beyond (Erdős & Rényi 1959).',
    example: 'requires liveness random_connectivity(n - 1) >= 99%',
  },
} as const satisfies Questions;

/** All functions with which a `requires` clause can query its deployment. */
export const questions = {
  ...quorumQuestions,
  ...timeQuestions,
  ...flowQuestions,
  ...networkQuestions,
  ...probabilityQuestions,
} as const;

export type QuestionName = keyof typeof questions;

export function isQuestion(name: string): name is QuestionName {
  return Object.hasOwn(questions, name);
}
