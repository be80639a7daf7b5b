import type { OutcomeName } from '../../findings/outcomes.ts';
import type { DuctedGraph } from '../../theory/paths/ducted-graph.ts';
import type { Condition, ServiceGraph } from './graph.ts';

/**
 * Everything that a page needs to answer "what if these nodes fail?" by itself, as data that survives JSON. `answersTo` in
 * what-if-answers.ts evaluates it.
 */
export interface WhatIfMap {
  readonly graph: ServiceGraph;
  /** Null if all nodes of the rows are linked directly, so that the shape of the network doesn't matter. */
  readonly network: Omit<DuctedGraph, 'hosts'> | null;
  /** The nodes that pass nothing on for any row. */
  readonly hosts?: readonly number[];
  /** The `call` lines whose clients can be left without a target, and the network on which they call. */
  readonly callers?: {
    readonly lines: readonly MapCalls[];
    readonly network: Omit<DuctedGraph, 'hosts'>;
    readonly hosts: readonly number[];
  };
  /** All nodes but the routers. Set if some nodes have needs of their own, which they only reach through routers. */
  readonly allHosts?: readonly number[];
  /** Every component once, below the first one that needs it. */
  readonly rows: readonly MapRow[];
  /** The failure domains that are drawn as columns. They don't overlap. */
  readonly columns: readonly number[];
  /** The title of the column for nodes that are in none of these. */
  readonly elsewhere: string;
  /** Each node's stake or votes. Empty if all weigh the same. */
  readonly weights: readonly number[];
  /** Whether a fault model allows Byzantine nodes. Only then do the rows have `byzantineRules`. */
  readonly hasByzantine: boolean;
  /** By fault model, the domains that turn Byzantine as a whole. */
  readonly compromised?: Readonly<Record<string, readonly number[]>>;
  /** Nodes that are known to be down, whatever else fails. */
  readonly alreadyDown: readonly number[];
  /** For each kind of failure domain, the nodes that may be in any one of them. */
  readonly unplaced: Readonly<Record<string, readonly number[]>>;
}

/** Each client needs one of the targets. */
export interface MapCalls {
  readonly workload: string;
  readonly callee: number;
  readonly clients: readonly number[];
  readonly targets: readonly number[];
}

export interface MapRow {
  readonly component: number;
  readonly name: string;
  readonly depth: number;
  /** Whether the row above only prefers it. */
  readonly isOptional: boolean;
  readonly isAlternative?: boolean;
  /** Its product, or the node groups on which it runs. */
  readonly note: string;
  /** The nodes that are drawn in it. */
  readonly nodes: readonly number[];
  /** The nodes that don't carry its messages, if those are more than the map's `hosts`. */
  readonly hosts?: readonly number[];
  /** The harms that crashes can cause and that the graph doesn't express. */
  readonly rules: readonly Rule[];
  readonly byzantineRules: readonly Rule[];
  /** For each zone whose outage a fault model allows: the engine's answer, which takes the place of the rules if only that zone fails. */
  readonly assessed?: Readonly<Record<number, AssessedOutage>>;
  /** The same for the crash of one node. */
  readonly assessedNodes?: Readonly<Record<number, AssessedOutage>>;
  /** Outcomes that the checks found under the fault models, perhaps for other faults than crashes. */
  readonly violated: readonly OutcomeName[];
  /** Outcomes that the file accepts. */
  readonly accepted: readonly OutcomeName[];
  /** Why nobody knows whether it works, as a clause. */
  readonly doubt: string | null;
  /** Null if its pauses aren't known. */
  readonly pauses: Pauses | null;
}

export interface AssessedOutage {
  readonly stops: boolean;
  readonly isOpen: boolean;
  /** Set if a `survives` line covers this outage, or if a downtime goal is missed or open. */
  readonly goal?: {
    readonly verdict: 'holds' | 'accepted' | 'open' | 'breaks';
    readonly rto: number | null;
    readonly copies: readonly string[];
    readonly figures?: readonly GoalFigure[];
  };
  /** The other outcomes that start in this row: those of open violations, and those that are accepted or only risked. */
  readonly unsafe: readonly OutcomeName[];
  readonly risks: readonly OutcomeName[];
}

/** How long a service is down, or how many ns of writes it loses, and the goal for that. `unbounded` is for good, or all. */
export interface GoalFigure {
  readonly kind: 'downtime' | 'lost_data';
  readonly value: number | 'unbounded';
  readonly limit: number;
  readonly isMissed: boolean;
  /** The component of which nothing is left. */
  readonly store?: number;
}

/** A requirement, bracketed by two conditions on the nodes that are up. If only the second is met, it was not checked. */
export interface Rule {
  readonly outcomes: readonly OutcomeName[];
  /** Set if the protocol allows these outcomes by design. */
  readonly isRisk?: true;
  /** Set unless it comes from the protocol. A missed goal has no outcomes, because it doesn't affect other components. */
  readonly cause?: 'overloaded' | 'leader' | 'goal';
  readonly holdsIf: Condition;
  readonly failsUnless: Condition;
}

/** How long failures pause a deployment, in ns (99th percentile). */
export interface Pauses {
  /** The pause after one crash, for each node that can cause one. */
  readonly ofNode: Readonly<Record<number, number>>;
  readonly ofDomain: Readonly<Record<number, number>>;
  /** An upper bound for any other set of failures. */
  readonly longest: number;
}

export const always: Condition = { kind: 'atleast', count: 0, of: [] };
export const never: Condition = { kind: 'atleast', count: 1, of: [] };

/** At least `count` of these nodes are up. */
export function atLeastUp(count: number, nodes: readonly number[]): Condition {
  return { kind: 'atleast', count, of: nodes.map((node) => ({ kind: 'node', node })) };
}

/** The rule for nodes of which nobody has said whether their faults lead to this outcome. */
export function uncheckedRule(outcome: OutcomeName, nodes: readonly number[]): Rule {
  return { outcomes: [outcome], holdsIf: atLeastUp(nodes.length, nodes), failsUnless: always };
}

/** The most columns that fit beside the names and the answers. */
export const maxColumns = 7;
