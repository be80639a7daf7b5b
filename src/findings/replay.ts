/* The witness of a finding as a run needs it. Nodes, zones and stores are given by name, and times are in ns. */

import type { Unit } from '../base/units.ts';

/** How a run can show a harm. */
export interface Replay {
  readonly faults: readonly ReplayFault[];
  readonly measure: Measure;
  /** It supplies the goals that choose a recovery, and the loss of messages. */
  readonly faultModel: string | null;
  /** The nodes of the partition that is harmed, if a deployment has many. */
  readonly replicas?: readonly string[];
  /** For a worst case: the `loss` and `duplicate` budgets of the fault model, which apply during the whole run without an action. */
  readonly linkFaults?: readonly ReplayFault[];
  /** Set for a worst case if the checks find no harm, but don't rule it out. */
  readonly isOpen?: true;
  /** Set if the harm takes another leader than the one that a run starts with. */
  readonly leader?: Leader;
  /** Set if the harm shows late, or only briefly: how long the run has to go on after the faults. */
  readonly wait?: number;
  /** Set if the harm depends on the arrivals or on the hash function for keys, which differ from seed to seed. */
  readonly seeds?: number;
  /** The condition of the violated requirement, if it has a drill and no faults tell it apart from others. */
  readonly requirement?: string;
  /** Set if the finding is about two quorums that share no correct member. */
  readonly quorums?: readonly [readonly string[], readonly string[]];
  readonly trial?: Trial;
}

export interface Leader {
  readonly deployment: string;
  /** One of these has to lead when the faults begin. */
  readonly among: readonly string[];
  /** The members that leave for a while before that, so that another one takes over. */
  readonly absent: readonly string[];
  /** The other rivals, if they have to stay for the election. They miss a write instead. */
  readonly behind?: readonly string[];
}

/** A run in which the properties of a deployment's protocol show the harm. */
export interface Trial {
  readonly deployment: string;
  /** Which of them count. `safety` stands for the invariants, and `liveness` for the others. */
  readonly properties: 'safety' | 'liveness' | 'all';
  /** When the faults begin, and when the last temporary one has ended. */
  readonly start: number;
  readonly calm: number;
  /** Enough time for a start or a failover. */
  readonly pace: number;
  /** Set if the run draws its faults from the fault model. */
  readonly hasChaos?: true;
  /** Set if only the promise of the violated requirement counts. */
  readonly drill?: Drill;
  /** Set if two quorums are to decide differently: the calls that give them different values. */
  readonly proposals?: readonly Proposal[];
}

export interface Proposal {
  readonly from: string;
  readonly to: string;
}

/** What a requirement of the library promises, and how a run tests that. The strings are source text. */
export interface Drill {
  /** The promise is a condition, or else a property of the protocol. */
  readonly expectation: string | null;
  readonly property: string | null;
  /** What follows `import`, for the specification that a condition names. */
  readonly imported: string | null;
  /** The calls to make around the faults. `$key` stands for a number. */
  readonly write: string | null;
  readonly read: string | null;
  /** Lines of the scenario. A control has the steps without the faults. */
  readonly steps: readonly string[];
  readonly faults: readonly string[];
  /** The nodes that the faults of the finding hit. */
  readonly hit: readonly string[];
  /** How long their peers fall behind before that. */
  readonly lag: number;
  readonly seeds: number;
}

export type ReplayFault = FaultKind & {
  /** The time since the first fault. */
  readonly at: number;
  /** `unknown`: it is repaired, but later than any goal. Null if it is permanent. */
  readonly lasts: number | 'unknown' | null;
};

/** A replay as JSON reports have it, with their words for three kinds of faults. */
export type StoredReplay = Omit<Replay, 'faults' | 'linkFaults'> & {
  readonly faults: readonly StoredFault[];
  readonly linkFaults?: readonly StoredFault[] | undefined;
};

export type StoredFault<Fault extends ReplayFault = ReplayFault> = Fault extends unknown
  ? Omit<Fault, 'kind'> & { readonly kind: StoredKind<Fault['kind']> }
  : never;

type StoredKind<Kind> = Kind extends 'cut' ? 'disconnect' : Kind extends 'loss' ? 'lose' : Kind extends 'omission' ? 'omit' : Kind;

export type FaultKind =
  | { readonly kind: 'outage'; readonly zone: string; readonly loses: 'unsynced' | 'all' | null }
  | { readonly kind: 'corrupt'; readonly store: string }
  | { readonly kind: 'crash'; readonly nodes: readonly string[]; readonly loses: 'unsynced' | 'all' | null }
  | {
      readonly kind: 'byzantine';
      readonly nodes: readonly string[];
      readonly attack: 'lie' | 'silence';
      readonly adversary?: string;
      /** With `twins`: the nodes that talk to the second copies. */
      readonly deceives?: readonly string[];
    }
  | { readonly kind: 'omission' | 'pause'; readonly nodes: readonly string[]; readonly side?: 'send' | 'receive' | 'both' }
  /** `copy` is set for one of several parallel links, and `name` if the link has its own. */
  | { readonly kind: 'cut'; readonly nodes: readonly string[]; readonly copy?: number; readonly name?: string }
  /** `amount` is the offset of the clocks, or the factor of the slowdown. */
  | { readonly kind: 'skew' | 'slow'; readonly nodes: readonly string[]; readonly amount: number }
  | { readonly kind: 'partition'; readonly sides: readonly (readonly string[])[] }
  /** The messages from the first side to the second wait until it ends. */
  | { readonly kind: 'hold'; readonly sides: readonly [readonly string[], readonly string[]] }
  | { readonly kind: 'loss' | 'duplicate'; readonly probability: number };

/** A service, a deployment by its `as` name or protocol, or a caller. */
export interface Subject {
  readonly kind: 'service' | 'deployment' | 'caller';
  readonly name: string;
}

export type Measure =
  | DurationMeasure
  | LoadMeasure
  | BacklogMeasure
  | NetworkMeasure
  | SpreadMeasure
  /** The acknowledged writes that the protocol of a deployment loses, or the violation of one of its invariants. */
  | { readonly kind: 'lost_writes' | 'invariants'; readonly subject: Subject; readonly isHarm?: boolean; readonly attack?: Attack }
  /** No run can show it: the harm only shows in a history of calls, or it is a figure for a whole year. */
  | { readonly kind: 'none'; readonly reason: 'history' | 'yearly'; readonly subject?: Subject };

/** How the library says that runs show a harm which depends on chance. */
export interface Attack {
  /** The property that breaks, or else the condition that fails. */
  readonly property: string | null;
  readonly expectation: string | null;
  /** The probability of the harm in one try, and what a try is: "of the seeds". Null if the library gives none. */
  readonly chance: { readonly value: number; readonly unit: string } | null;
  /** How many runs it takes, or why no quick replay can show it. */
  readonly seeds: number | 'too-rare' | 'too-large';
  /** When the faults begin, and when a run ends. */
  readonly start: number;
  readonly duration: number;
  readonly actions: readonly string[];
}

/** The goal of a system for its network, as the conditions of `expect` lines. */
export interface NetworkMeasure {
  readonly kind: 'network';
  readonly subject: Subject;
  readonly expectations: readonly string[];
  readonly isHarm: boolean;
}

/** An `expect` line of a scenario in the file, which fails by an estimate. */
export interface SpreadMeasure {
  readonly kind: 'spread';
  readonly subject: Subject;
  readonly scenario: string;
  readonly expectation: string;
  readonly estimates: readonly { readonly text: string; readonly value: number; readonly unit: Unit }[];
}

export interface DurationMeasure {
  readonly kind: 'downtime' | 'lost_data';
  readonly subject: Subject;
  /** `unbounded`: it stays down, or loses everything. Null if the checks give no figure. */
  readonly predicted: number | 'unbounded' | null;
  /** Null if no goal applies. */
  readonly goal: number | null;
  /** Whether the checks call it a harm. Without a goal, that is any stop that a failover doesn't explain, and any loss. */
  readonly isHarm: boolean;
  /** Whether the prediction counts on promotions, restores and rebuilds. */
  readonly hasTakeovers: boolean;
  /** Set if only the calls of the workloads cause it. */
  readonly needsLoad?: true;
  /** Set if `predicted` includes a backlog, which drains at random: what a run can measure. `most` is null if it may never end. */
  readonly range?: { readonly least: number; readonly most: number | null };
  /** Set for a caller: the argument of the metric, the calling node, and the longest outage that is no harm. */
  readonly calls?: { readonly metric: string; readonly node: string; readonly limit: number };
  /** How long the recovery that loses the data takes. */
  readonly takes?: number;
  /** The name of the store that loses everything. */
  readonly store?: string;
  readonly attack?: Attack;
}

/** What the requests to a service show. For `downtime`, it stays down although the faults end. */
export interface LoadMeasure {
  readonly kind: 'load';
  readonly subject: Subject;
  readonly metric: 'mean' | 'p50' | 'p90' | 'p99' | 'p999' | 'max' | 'utilization' | 'success' | 'downtime';
  /** A latency, or a share. */
  readonly predicted: number | null;
  readonly goal: number | null;
  /** Set if the figure holds only during a part of the recovery. */
  readonly phase?: { readonly start: number; readonly end: number };
}

/** A deployment gets `utilization` times the work that it can do, so calls of the operation fail or stay unanswered. */
export interface BacklogMeasure {
  readonly kind: 'backlog';
  readonly subject: Subject;
  readonly operation: string;
  readonly utilization: number;
  /** How long a client waits for an answer, over all attempts. */
  readonly patience: number;
  /** The share of the calls that succeeds without a backlog, whatever else the faults do. */
  readonly leastSuccess: number;
}

export function attackOf(measure: Measure | undefined): Attack | undefined {
  return measure && 'attack' in measure ? measure.attack : undefined;
}

/** Whether a step of a drill is a call. The others are actions. */
export function isCall(step: string): boolean {
  return step.split(' ').includes('call');
}

export function injectedFaults({ faults, linkFaults = [] }: Replay): ReplayFault[] {
  return [...faults, ...linkFaults];
}

/** Whether the checks expect a run to show a harm. A run that doesn't has then only failed to reproduce it. */
export function predictsHarm(measure: Measure): boolean {
  return !('isHarm' in measure) || measure.isHarm !== false;
}
