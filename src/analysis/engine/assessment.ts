import type { LoadDoubt } from '../../base/traffic.ts';
import { ifDecided, OutOfWork } from '../../base/work.ts';
import { type OutcomeName, type Outcomes, worstOutcomesFirst } from '../../findings/outcomes.ts';
import type { Verdict } from '../../findings/verdict.ts';
import type { Requirement, Risk } from '../../language/model/code.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import type { RecoveryGoal } from '../../language/model/service.ts';
import type { LoadGoal, LoadMetric } from '../../language/model/service-goal.ts';
import type { FaultModel } from '../../language/model/system.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { noFaults } from '../../theory/quorums/fault-sets.ts';
import type { Facts } from '../facts/facts.ts';
import type { Overload } from '../facts/overload.ts';
import type { LoadFigure } from '../needs/load-figures.ts';
import type { RequirementFailure } from '../rules/breaking-faults.ts';
import { breakingFaults } from '../rules/breaking-faults.ts';
import type { Disruption } from '../rules/disruptions.ts';
import type { EvaluatedRequirement } from '../rules/evaluate.ts';
import type { Condition, Copy, Source } from '../services/graph.ts';
import type { FoundSequence, Sequence } from '../services/sequences.ts';
import type { Period } from '../services/timeline/stepper.ts';
import type { NeedLine, RecoveryStep } from '../services/timeline/steps.ts';
import type { Timeline } from '../services/timeline/timeline.ts';
import type { Hop, Station } from '../services/traffic/hops.ts';
import type { Untimed } from '../services/traffic/latency.ts';
import type { Retries } from '../services/traffic/retries.ts';
import type { FullLink } from './full-links.ts';
import type { LossyLink } from './lossy-links.ts';
import type { Breach } from './needs/gate-faults.ts';

/**
 * What some faults do to one component. It survives them only if there are no harms and no gaps. Each field is computed when it is
 * first read, so a caller pays only for what it shows.
 */
export interface Assessment {
  /** Its index in the service graph. */
  readonly component: number;
  /** Null if nothing fails. */
  readonly faults: FaultModel | null;
  /** Its harms and gaps as one answer, before any standby or backup. */
  readonly verdict: Verdict<Harm, Gap>;
  /** Everything that can happen to it, including the data that its needs can lose. */
  readonly harms: readonly Harm[];
  /** The harms that are reported, and accepted, under its own name. The others are the problems of another component. */
  readonly problems: readonly Harm[];
  /** The risks of a deployment, whether or not these faults trigger them. Only those that they do are among its harms. */
  readonly listedRisks: readonly Harm[];
  /** The harm that stops it, apart from those that a protocol only declares as a risk. */
  readonly stop: Harm | null;
  readonly gaps: readonly Gap[];
  /** The verdict on each requirement of a deployment. */
  readonly requirements: readonly EvaluatedRequirement[];
  /** The harms, apart from stops, that it suffers because it or its members believe Byzantine dependencies. */
  readonly deceptions: readonly Harm[];
  /** Whether enough of its nodes and needs are left, even if it stops for another reason. */
  readonly keepsQuorum: boolean | 'undecided';
  /** A stop that ends soon enough to count as a pause. */
  readonly briefStop: TemporaryStop | null;
  /** Why it can stay down after every fault has been repaired. */
  readonly stranding: Stranding | null;
  /** The longest interruption among the faults that it survives. */
  readonly pause: Pause;
  /** Whether something that it prefers, or that one of its needs prefers, can be down. */
  readonly isDegraded: boolean;
  /** How a service gets through the worst of the faults, with standbys and backups. Null for other components, and without faults. */
  readonly recovery: Recovery | null;
  /** What its nodes carry in each disaster, and what comes of that. Null unless it is a service that requests pass. */
  readonly load: ServiceLoad | null;
  /** Whether each timeline of a service ends within `limit` ns if its faults are repaired, and no store is replaced. */
  outagesWithin(limit: number): Pick<Recovery, 'downtime' | 'limit'>;
}

/** What one search adds to an assessment. */
export type Verdicts = Pick<Assessment, 'harms' | 'gaps'>;

export interface Recovery {
  /** Null unless a `survives` line names the fault model. */
  readonly goal: RecoveryGoal | null;
  /** The failures that keep it down longest, and those that lose the most. */
  readonly slowest: Course;
  readonly lossiest: Course;
  /** The largest loss of each store after any of the failures. */
  readonly losses: readonly LostData[];
  /** Whether it meets each goal, whatever is accepted. Without a goal, they only say whether the figures are known. */
  readonly downtime: Verdict<Course, Gap>;
  readonly loss: Verdict<LostData, Gap>;
  /** The misses and gaps that no `accept` line covers. */
  readonly missesTime: boolean;
  readonly missesData: boolean;
  readonly gaps: readonly Gap[];
  /** Those of them that bear on whether it stops at all. They take no further timelines. */
  readonly stopGaps: readonly Gap[];
  /** The deployments whose unknown failover times add to its downtime. */
  readonly untimed: readonly number[];
  /** The smallest disaster that automatic failovers aren't enough for. */
  stopping(): Course | null;
  /** The longest outage in which failovers only reach it through congested nodes. */
  congestedByFailover(): Course | null;
  /** How long each of its needs can keep it down, the longest first. */
  delays(): readonly NeedDelay[];
  /** The disaster in which a store has one of the `losses`. */
  courseOf(loss: LostData): Course;
  /** Where its requests go at each moment of each disaster, the smallest disasters first. */
  samples(): readonly LoadSample[];
  /** Why the timelines don't cover everything that the fault model allows. */
  readonly limit: Extract<Gap, { readonly kind: 'recovery' }> | null;
  /** Whether they are enough for every disaster, even in the worst case. */
  readonly isAutomatic: boolean;
}

/** The longest time for which one need is out in any disaster, in ns. */
export interface NeedDelay extends NeedLine {
  readonly time: number;
  course(): Course;
}

/** One moment at which requests get through to a service. */
export interface LoadSample extends FaultWitness {
  /** With the retries that happen anyway. */
  readonly hops: readonly Hop[];
  readonly retries: Retries;
  /** Whether its nodes keep up. */
  readonly serves: boolean;
  /** Whether they only fall behind in a slowdown that may heal before callers notice it. */
  readonly mayGoUnnoticed?: boolean;
  /** Whether it lasts until a repair that has no stated time, or for good. */
  readonly isLasting: boolean;
  /** Set if it passes even while the faults last: when it begins and ends, in ns since the disaster. */
  readonly phase?: Period;
  /** Set if its faults change the routes of requests, and leave their nodes headroom. */
  readonly isDetour?: true;
}

/** What one disaster does to a service. */
export interface Course extends FaultWitness {
  /** How long it is down, in ns. It is infinite if it never comes back. */
  readonly time: number;
  readonly steps: readonly RecoveryStep[];
  /** Whether automatic failovers aren't enough. */
  readonly stops: boolean;
  /** The worst first. */
  readonly losses: readonly LostData[];
  /** Set if the time and the steps are those of one need alone. */
  readonly line?: NeedLine;
  /** Set if the system has traffic: the downtime that callers surely notice, and the one that bad luck with a backlog can make of it. */
  readonly range?: () => { readonly least: number; readonly most: number };
  /** Null for a bound over many disasters. */
  readonly details: (() => CourseDetails) | null;
}

export interface CourseDetails {
  readonly timeline: Timeline;
  /** The harms that stop deployments although enough of their members are up. */
  readonly stops: ReadonlyMap<number, Harm>;
  readonly conflict: Conflict | null;
}

/** Another plan would meet the goals of a service, but others would then miss theirs. */
export interface Conflict {
  /** The copies that it would use. Without any, it waits. */
  readonly copies: readonly Copy[];
  readonly misses: readonly { readonly service: number; readonly goal: 'rto' | 'rpo' }[];
}

export interface LostData {
  readonly store: number;
  /** The writes of this many ns, all of them if it is infinite, or some of them because of this harm of a deployment. */
  readonly amount: number | Harm;
  /** The backup and the standbys that have the rest, in the order of their use. */
  readonly copies?: readonly Copy[];
  /** The part of the amount for which a partition has kept the writes from the copies, in ns. */
  readonly cutOff?: number;
  /** Set if a harm loses no more than the deployment's replicas lag: the ns that a promotion loses on top of that. */
  readonly besidesLag?: number;
  readonly isAccepted: boolean;
}

export interface Harm {
  readonly outcomes: Outcomes;
  /** The component in which it starts. */
  readonly origin: number;
  readonly cause: Cause;
}

export type Cause =
  | ({ readonly kind: 'requirement' } & Violation)
  /** The protocol gives up a guarantee. Without a `risks` line, every copy of its data can be lost. */
  | { readonly kind: 'risk'; readonly risk: Risk | null; readonly facts: Facts }
  /** A quorum can't form even if every node is up. */
  | { readonly kind: 'no-quorum'; readonly quorum: string }
  /** Too few of its needs are up, or they can't reach each other. */
  | { readonly kind: 'needs'; readonly breach: Breach }
  /** It survives the faults at once, but not one after another, because a restart has to wait. */
  | { readonly kind: 'sequence'; readonly sequence: Sequence }
  | ({ readonly kind: 'disruption' } & TemporaryStop)
  /** A deployment that it can't do without gets more work from the workloads than it can do. */
  | Extract<Overload, { readonly kind: 'overloaded' }>
  /** Members believe Byzantine dependencies, and a requirement doesn't hold once they count as Byzantine too. */
  | {
      readonly kind: 'deception';
      readonly faults: FaultSet;
      readonly deceived: readonly number[];
      readonly violation: Violation;
      /** How long it takes to promote the standbys that lie, in ns. */
      readonly after: number;
      /** What makes dependencies give wrong answers without being Byzantine. */
      readonly forks: readonly Harm[];
    }
  /** These services and node groups believe Byzantine nodes, the nearest first. `after` is as for a deception. */
  | { readonly kind: 'lies'; readonly faults: FaultSet; readonly misled: readonly number[]; readonly after: number }
  /** This member can lead while its `leader needs` aren't met. */
  | {
      readonly kind: 'leader';
      readonly faults: FaultSet;
      readonly leader: number;
      readonly needs: readonly Condition[];
      /** The working nodes that the leader can't reach. */
      readonly beyond: readonly number[];
    }
  /** A `corrupt` fault, which is the outage of this domain, damages its data. */
  | { readonly kind: 'corruption'; readonly domain: number }
  /** Only its timeline shows the stop: an outage outlasts a `grace(…)`, or a promotion for another service takes a need away. */
  | { readonly kind: 'timeline'; readonly course: Course }
  /** It is down for longer, or loses more, than its `survives` line allows. */
  | { readonly kind: 'rto' | 'rpo'; readonly goal: RecoveryGoal; readonly course: Course };

/** A requirement of a deployment that doesn't hold. */
export interface Violation {
  readonly component: number;
  readonly requirement: Requirement;
  readonly failure: RequirementFailure;
  readonly facts: Facts;
}

/** A stop until a partition heals, a pause ends or a route is repaired. */
export interface TemporaryStop {
  readonly disruption: Disruption;
  readonly breach: Breach;
  /** The quorums that aren't available together. Empty if other needs are missing. */
  readonly quorums: readonly string[];
}

export type Stranding = Extract<Cause, { readonly kind: 'needs' | 'sequence' }> | { readonly kind: 'undecided'; readonly gap: Gap };

/** Why there may be further harms. `origin` is the deployment about which too little is known. */
export type Gap =
  | { readonly kind: 'work-limit'; readonly search: 'faults' | 'cuts' | 'disruptions' | 'restarts'; readonly limit: OutOfWork }
  /** It needs nodes that an outage may or may not take down. */
  | { readonly kind: 'unplaced' }
  /** Its own nodes may or may not call each other over a cut link. */
  | { readonly kind: 'cut-calls' }
  /** There are too many sequences of failures, or one is harmful under a premise that the file doesn't state. */
  | { readonly kind: 'sequence'; readonly result: FoundSequence | OutOfWork }
  /** Sequences don't include this kind of fault, or the stop of this component, and it can happen while restarts wait. */
  | {
      readonly kind: 'waiting-restart';
      readonly waiting: readonly number[];
      readonly fault: 'partition' | 'pause' | 'cut' | 'relay' | number;
    }
  /** No requirement covers this fault. */
  | { readonly kind: 'uncovered' | 'deafness'; readonly origin: number; readonly fault: string }
  /** No requirement says which members must be up, or what lost disks, Byzantine members or cut links do. */
  | { readonly kind: 'unmodelled' | 'lost-disks' | 'byzantine' | 'cut-links'; readonly origin: number }
  /** Members go down with the needs of their node group, and it would have these outcomes if they all crashed. */
  | { readonly kind: 'member-dependencies'; readonly origin: number; readonly outcomes: readonly OutcomeName[] }
  /** Nothing says how long a deployment takes to fail over, or how many writes it loses. */
  | { readonly kind: 'failover-time' | 'loss-amount'; readonly origin: number }
  /** Nothing says how long a stop lasts that a deployment risks. */
  | { readonly kind: 'risked-stop'; readonly origin: number; readonly risk: Harm; readonly time: number }
  | Aftermath
  /** A goal is met if this unknown figure is at most `limit` ns for each of these deployments. */
  | { readonly kind: 'condition'; readonly figure: 'failover' | 'lag'; readonly origins: readonly number[]; readonly limit: number }
  /** A goal is met unless a freeze or partition causes a failover that outlasts it. It is then down for `time` ns. */
  | { readonly kind: 'election'; readonly time: number }
  /** A service uses a standby in place of its original without waiting for the promotion, which only works for reads. */
  | { readonly kind: 'unpromoted'; readonly origin: number }
  /** Timelines don't cover reroutes, needs that reach only some of each other, and faults in sequence, and only so many disasters and plans. */
  | { readonly kind: 'recovery'; readonly limit: 'routes' | 'kinds' | 'combinations' | 'plans' }
  /** There are too many sets of Byzantine nodes to try, several dependencies may not fork at once, or no requirement decides the rest. */
  | { readonly kind: 'deception'; readonly origin: number; readonly isTooLarge: boolean; readonly hasRivalForks?: true }
  /** There are too many ways to lie to its services and nodes, or a misled service may be missed together with other faults. */
  | { readonly kind: 'lies'; readonly isTooLarge: boolean }
  /** A leader may lose its `leader needs` in a way that the search doesn't cover, such as a partition. */
  | { readonly kind: 'leader'; readonly origin: number; readonly isRelayed?: true }
  /** A deployment may be overloaded. */
  | { readonly kind: 'load'; readonly origin: number; readonly overload: Overload }
  /** These nodes may get more requests than the needs say. */
  | { readonly kind: 'traffic'; readonly doubt: LoadDoubt; readonly nodes: readonly number[] }
  /** A backlog takes about `time` ns to drain, which is too close to the goal. With bad luck, it takes `longest` ns. */
  | { readonly kind: 'estimate'; readonly time: number; readonly longest?: number }
  /** Nodes are only jammed for too long with the calls of services that are down, or of alternatives that may be idle. */
  | { readonly kind: 'absent-calls' }
  /** With all retries, the load of these nodes is too close to their capacity to tell whether a storm lasts. */
  | { readonly kind: 'close-storm'; readonly nodes: readonly number[] }
  /** A slowdown may heal before its queue is full. */
  | { readonly kind: 'onset' }
  /** These nodes keep up on average, but chance makes their queues outlast the timeout again and again. */
  | { readonly kind: 'surges'; readonly nodes: readonly number[] }
  /** An alternative stops, and the faults that stop it may take the others too. */
  | { readonly kind: 'stopped-alternative'; readonly origin: number; readonly isLeader?: boolean }
  | { readonly kind: 'requirement'; readonly origin: number; readonly requirement: Requirement };

/** A deployment or member stops for `stop` ns. It may be down for `time` ns until it has repeated lost messages or cleared a backlog. */
export interface Aftermath {
  readonly kind: 'aftermath';
  readonly origin: number;
  readonly cause: 'resend' | 'backlog';
  readonly stop: number;
  readonly time: number;
}

/** Times are in ns (99th percentile). */
export interface Pause {
  readonly time: number | 'unknown';
  /** The part of it that is known. */
  readonly least: number;
  readonly witness: FaultWitness | null;
}

/** The faults that explain a result, as far as they are known. */
export interface FaultWitness {
  readonly faults: FaultSet;
  readonly sides?: readonly (readonly number[])[];
  readonly cut?: readonly LinkId[];
}

/** The disaster of a course, in the form in which the searches describe theirs. */
export function breachOf({ faults, sides, cut }: FaultWitness): Breach {
  return { faults, how: sides ? 'partition' : 'too-few', sides: sides ?? [], ...(cut?.length && { cut }) };
}

export function isRisk({ cause }: Harm): boolean {
  return cause.kind === 'risk';
}

export function worstHarmsFirst(harms: readonly Harm[]): Harm[] {
  const rankOf = ({ outcomes }: Harm): number => worstOutcomesFirst.findIndex((outcome) => outcomes.includes(outcome));
  return harms.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Allowed faults that cause a harm. Null if it takes none, or if no single set can be named. */
export function witnessOf({ cause }: Harm): FaultWitness | null {
  if ('breach' in cause) return cause.breach;
  if ('faults' in cause) return cause.faults && { faults: cause.faults, ...('cut' in cause && { cut: cause.cut }) };
  if ('course' in cause) return cause.course;
  if (cause.kind === 'corruption') return { faults: { ...noFaults, outages: [cause.domain] } };
  if (cause.kind !== 'requirement') return null;
  const { failure, facts } = cause;
  if (failure.cause.kind === 'intersect') return { faults: { ...noFaults, byzantine: failure.cause.split.faulty } };
  if (failure.cause.kind === 'available' && failure.cause.loss.how === 'partition') return failure.cause.loss;
  if (failure.load) return failure.load;
  if (failure.network && failure.cause.kind !== 'available') return failure.network;
  const faults = ifDecided(() => breakingFaults(failure, facts));
  return faults && { faults };
}

/** Whether the needs of a component are met under every set of faults that a fault model allows at once. */
export type Survival =
  | { readonly kind: 'holds' }
  | { readonly kind: 'undecided'; readonly gap: Gap }
  | { readonly kind: 'breach'; readonly breach: Breach }
  /** It can't do without a deployment that stops for another reason than missing members, such as lost disks or short timeouts. */
  | { readonly kind: 'violation'; readonly violation: Violation };

/** Whether more effort may close a gap. */
export function isWorkLimit(gap: Gap): boolean {
  if (gap.kind === 'deception' || gap.kind === 'lies') return gap.isTooLarge;
  if (gap.kind === 'recovery') return gap.limit === 'combinations' || gap.limit === 'plans';
  return gap.kind === 'work-limit' || (gap.kind === 'sequence' && gap.result instanceof OutOfWork);
}

/** Whether only the upper bound on the load jams some nodes for too long. */
export function isAboutJams({ kind }: Gap): boolean {
  return kind === 'absent-calls' || kind === 'close-storm';
}

export interface LoadMiss extends LoadFigure {
  readonly sample: LoadSample;
  /** Set if the figure is what an overloaded link drops. */
  readonly fullLink?: FullLink;
  /** Set if lost messages cause the figure. */
  readonly lossyLink?: LossyLink;
  /** Whether some load is unknown, so that the figure may be worse. */
  readonly isBound?: boolean;
}

export type LoadGap =
  | { readonly kind: 'untimed'; readonly parts: readonly Untimed[] }
  /** An estimate is too close to the limit, or is above it only if calls arrive at random, or with calls that may not arrive. */
  | ({ readonly kind: 'close' | 'arrivals' | 'absent-calls' } & LoadMiss)
  /** So many requests may fail that a latency is missed. */
  | { readonly kind: 'failures'; readonly share: number }
  /** None of its nodes says what it can serve. */
  | { readonly kind: 'no-capacity' }
  /** No request gets through at any moment. */
  | { readonly kind: 'unserved' }
  /** Those of one caller never do. */
  | { readonly kind: 'lost-caller' }
  /** It may be missed while faults leave only the distant clients. */
  | { readonly kind: 'distant-clients' }
  /** The fault model slows its nodes down or loses the messages of a deployment, and no figure includes that. */
  | { readonly kind: 'degraded' }
  /** The bounds on what lost messages do lie on both sides of the limit. */
  | { readonly kind: 'losses' }
  /** Its requests may cross a link that `traffic` overloads. */
  | { readonly kind: 'full-link' }
  | { readonly kind: 'other'; readonly gap: Gap };

/** Something that no fault model needs to allow in order to hurt. */
export type LoadRisk = {
  readonly sample: LoadSample;
  readonly station: Station;
  readonly utilization: number;
  /** Whether a switch may end the overload, although the timeline doesn't show that. Nodes that it leaves drain meanwhile. */
  readonly mayEnd?: boolean;
} /** After a stall, retries keep it overloaded until the rate of the source falls below `recoversBelow`. */ & (
  | { readonly kind: 'retries'; readonly source: Source; readonly recoversBelow: number }
  /** Empty caches overload it, so they may never refill. */
  | { readonly kind: 'cold'; readonly caches: readonly number[] }
  /** This share of the attempts takes longer than their timeout, and that of the requests fails. */
  | {
      readonly kind: 'timeouts';
      readonly source: Source;
      readonly late: number;
      readonly failures: number;
      /** Whether most attempts time out on a detour, so that their service is down. */
      readonly failsOnDetour: boolean;
      /** Whether most attempts time out only by a rough estimate, within its error. */
      readonly isRough: boolean;
    }
);

/** Links lose all attempts of some requests of a source. Without a `miss`, dsys can't tell whether they are most. */
export interface LostRequests {
  readonly source: Source;
  readonly miss: LoadMiss | null;
}

/** The queries about load on the timelines of one service under one fault model. */
export interface ServiceLoad {
  /** False if a quick bound shows that the faults leave all of its nodes some headroom, and its requests enough time. */
  readonly mayBeBusy: boolean;
  /** Without moments that have the same loads as an earlier one. */
  samples(): readonly LoadSample[];
  /** The moment with the least headroom. Null if requests never get through, or if something else than load can stop them for good. */
  busiest(): LoadSample | null;
  /** With empty caches. Null if no cache is on its way. */
  cold(): LoadSample | null;
  /** The worst moment at which requests get through. Null if there is none. */
  worst(measure: LoadMetric): LoadMiss | null;
  /** The time in which a need is out is a matter for the other goals. An overload counts, however it ends. */
  verdictOn(goal: LoadGoal): Verdict<LoadMiss, LoadGap>;
  /** For each of its sources, what the worst lasting state in which it serves risks. */
  risks(): LoadRisk[];
  coldRisk(): LoadRisk | null;
  /** Empty if a goal for `success` says how many requests may fail. */
  listLost(): LostRequests[];
}
