import { formatDuration, formatSpacedTime, listed, roundTo } from '../../base/units.ts';
import type { Proviso } from '../../findings/recovery-row.ts';
import type { FaultModel } from '../../language/model/system.ts';
import type { Engine, Gap } from '../engine/index.ts';
import type { Component, ServiceGraph } from '../services/graph.ts';
import { componentAt } from '../services/graph.ts';
import { primaryOf } from '../services/stores.ts';
import { loadDoubtText } from '../wording/load-words.ts';
import { provisoText } from '../wording/recovery-words.ts';
import { nameOf, nodesText } from '../wording/service-words.ts';
import { openSequenceText } from './sequence.ts';

/** Why the conditions of a deployment may be incomplete, as a clause. */
export function unmodelledText({ name, unmodelled }: Component): string {
  if (unmodelled === null || unmodelled.kind === 'silent') return `no requirement of \`${name}\` says which members must be up`;
  if (unmodelled.kind === 'quorum') return `the quorums of \`${name}\` can't be combined with other needs: ${unmodelled.reason}`;
  return `a requirement of \`${name}\` doesn't say which nodes must be up: ${unmodelled.reason}`;
}

const loadDoubts = {
  cost: 'has an unknown load',
  'hit-rate': 'is overloaded if too many calls miss the cache; state the load with and without it in `serving(…)` needs',
  spare: 'has members that are overloaded',
  close: 'has an estimated load that is too near its limit',
  overloaded: 'is overloaded, and it is unknown where its load goes then',
} as const;

const recoveryLimits = {
  routes: "the calculation doesn't time the routes that these faults leave; a run can decide",
  kinds: "dsys doesn't time recoveries after these cuts or splits, overloads or faults in sequence",
  combinations: 'there are too many combinations of faults',
  plans: 'there are too many ways to combine its standbys and backups',
} as const;

export function conditionOf(graph: ServiceGraph, { origins, limit }: Extract<Gap, { kind: 'condition' }>): Proviso {
  return { names: origins.map((origin) => componentAt(graph, origin).name), limit };
}

function describeAftermath(name: string, { cause, stop, time }: Extract<Gap, { kind: 'aftermath' }>): string {
  const format = (duration: number): string => formatDuration(roundTo(duration, 3));
  if (cause === 'resend') return `${name} can stop for ${format(stop)}, and the wait for its timers may extend that to ${format(time)}`;
  const result = time === Infinity ? 'retries may then keep it overloaded' : `its answers may be late for ${format(time)}`;
  return `calls to ${name} can pile up for ${format(stop)}, and ${result}`;
}

/** Why something is unknown, as a clause. */
export function gapReason(graph: ServiceGraph, gap: Gap): string {
  const name = 'origin' in gap ? nameOf(graph, gap.origin) : '';
  switch (gap.kind) {
    case 'work-limit':
      return gap.search === 'cuts' ? 'there are too many ways to cut links' : gap.limit.reason;
    case 'unplaced':
      return "some of its nodes aren't placed in a specific zone";
    case 'cut-calls':
      return 'it depends on which of its nodes call each other over a cut link';
    case 'cut-links':
      return `enough nodes stay connected, but only a run shows whether ${name} copes with cut links`;
    case 'sequence':
    case 'waiting-restart':
      return 'failures can add up while a restart waits';
    case 'uncovered':
      return `no requirement of ${name} covers ${gap.fault}`;
    case 'deafness':
      return `no requirement of ${name} covers a member that sends but can't receive`;
    case 'lost-disks':
      return `no requirement of ${name} covers lost disks`;
    case 'byzantine':
      return `no safety requirement of ${name} covers Byzantine members`;
    case 'unmodelled':
      return unmodelledText(componentAt(graph, gap.origin));
    case 'member-dependencies':
      return `members of ${name} can lose the needs of their node group`;
    case 'lies':
      return gap.isTooLarge
        ? 'there are too many ways to lie to its needs'
        : 'other faults may take away the alternatives to a deceived service';
    case 'deception':
      if (gap.hasRivalForks) return `it is unknown how many dependencies of ${name} these faults make unsafe at once`;
      return gap.isTooLarge ? `there are too many ways to lie to ${name}` : `no requirement of ${name} decides what deceived members do`;
    case 'leader':
      return `the leader of ${name} may stay in office while it can't use its \`leader needs\``;
    case 'load':
      return `${name} ${loadDoubts[gap.overload.kind === 'unknown' ? gap.overload.reason : 'overloaded']}`;
    case 'traffic':
      return loadDoubtText(gap.doubt, nodesText(graph, gap.nodes));
    case 'absent-calls':
      return 'requests may pile up, but only with calls that may not arrive; a run can decide';
    case 'close-storm':
      return `retries nearly fill ${nodesText(graph, gap.nodes)} or just overload it, so they may outlast their cause; a run can decide`;
    case 'onset':
      return 'the slowdown may heal before the queue is full; a run can decide';
    case 'surges':
      return `requests pile up at ${nodesText(graph, gap.nodes)} now and then; add nodes there, or let a run tell for how long`;
    case 'estimate':
      return `it catches up after about ${formatSpacedTime(gap.time)}, but chance decides whether that meets the goal; a run can decide${describeBadLuck(gap.longest)}`;
    case 'failover-time':
      return `nothing says how long ${name} takes to fail over`;
    case 'unpromoted':
      return `it uses ${name} before that is promoted, which only works for reads; if it writes, need ${nameOf(graph, primaryOf(graph, gap.origin))} instead`;
    case 'risked-stop':
      return `${name} risks a stop of ${gap.time === Infinity ? 'unknown length' : `up to ${formatDuration(gap.time)}`}`;
    case 'loss-amount':
      return `${name} can lose its latest writes, and nothing says how many`;
    case 'recovery':
      return recoveryLimits[gap.limit];
    case 'condition':
      return `it depends on whether ${provisoText(gap.figure, conditionOf(graph, gap))}`;
    case 'aftermath':
      return describeAftermath(name, gap);
    case 'election':
      return `members that don't answer for a while may cause a failover, and it is then down for up to ${formatSpacedTime(gap.time)}`;
    case 'stopped-alternative':
      return `${name} can stop, and it is unknown what else fails then`;
    case 'requirement':
      return `a requirement of ${name} is undecided`;
  }
}

const outsideSequences = { partition: 'a partition', pause: 'a paused node', cut: 'a cut link', relay: 'the loss of a relay' } as const;

/** Completes "whether Checkout can …". Null for a gap that the summary lists for a deployment or a node group. */
export function serviceDoubt({ system, graph }: Engine, model: FaultModel | null, gap: Gap, question: 'stop' | 'restart'): string | null {
  if (gap.kind === 'uncovered' || gap.kind === 'deafness' || gap.kind === 'unplaced') return null;
  if (gap.kind === 'load' && gap.overload.kind === 'unknown' && gap.overload.reason === 'cost') return null;
  const reason = gapReason(graph, gap);
  if (gap.kind === 'traffic' || gap.kind === 'surges') return `carry its load: ${reason}`;
  if (model === null) return `${question}: ${reason}`;
  if (gap.kind === 'sequence') {
    const [verb, outcome] = question === 'stop' ? ['survive', 'it stops'] : ['come back after', 'it stays down'];
    return `${verb} one failure after another: ${openSequenceText(system, model, gap.result, outcome)}`;
  }
  if (gap.kind === 'waiting-restart') {
    const fault = typeof gap.fault === 'number' ? `a stop of ${nameOf(graph, gap.fault)}` : outsideSequences[gap.fault];
    const waiting = gap.waiting.map((part) => componentAt(graph, part).name);
    return `survive ${fault} while a restart of ${listed(waiting, 5)} waits`;
  }
  const during = gap.kind === 'work-limit' && gap.search === 'disruptions' ? 'during the partitions and pauses of' : 'under';
  return `${question} ${during} \`${model.name}\`: ${reason}`;
}

function describeBadLuck(longest: number | undefined): string {
  if (longest === undefined) return '';
  return ` (with bad luck, ${longest === Infinity ? 'it never does' : `it takes ${formatSpacedTime(longest)}`})`;
}
