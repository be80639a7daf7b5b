import type { Span } from '../../base/source.ts';
import type { Signer } from './signers/signer.ts';
import type { Clause } from './statements.ts';

/** One deployment of a product: its members, where they are, and its settings. */
export interface Cluster {
  readonly name: string;
  /** The workloads that run its members, in their order, as the `source` of a model names them. */
  readonly addresses?: readonly string[];
  readonly at: Span;
  /** Where the number of members is set. The default is `at`. */
  readonly countAt?: Span;
  /** The name of a product in `library/products`, such as `Etcd`. Otherwise a rule, or null if nobody knows how many must be up. */
  readonly product: string | QuorumRule | null;
  readonly settings?: Settings;
  readonly members: readonly Member[];
  /** Roles of the product that are played outside this cluster, such as Kafka's `controller`. They are assumed to stay up. */
  readonly externalRoles?: readonly string[];
  /** Parts of the data that have their own members or settings. If there are any, only these are checked. */
  readonly replicaSets?: readonly ReplicaSet[];
  /** What stops without a quorum, such as ``writes to `orders` ``. The default comes from `library/products.json`. */
  readonly stops?: string;
  /** Why the input may describe something else than this model, as clauses. The cluster is then never said to survive anything. */
  readonly doubts?: readonly Clause[];
  /** Why it can lose writes, for a product whose rule doesn't tell. */
  readonly losesWrites?: string | undefined;
  /** Whether a member that is replaced comes back without its data. The cluster is then never said to survive anything. */
  readonly forgetsData?: boolean;
  /** Whether it is a database without replication, in which each member has its own data. */
  readonly isUnreplicated?: boolean;
  /** Its workloads that sign with a validator's keys. dsys never advises more copies of these. */
  readonly signers?: readonly Signer[];
  /** Whether several of its members can write to the same volume. */
  readonly sharesVolume?: boolean;
  /** Whether nothing joins its members. `product` describes the intended cluster, whose budgets and placement are still checked. */
  readonly isUnclustered?: boolean;
  /** Whether an application's finding already names it as a single point of failure. */
  readonly isSinglePoint?: boolean;
  /** Whether its pods are interchangeable, and have no known product or quorum. */
  readonly isStateless?: boolean;
  /** The workloads that it calls. If one failure among them stops it, it is never said to survive anything. */
  readonly needs?: { readonly names: readonly string[]; readonly hasSinglePoint: boolean };
  /** The outcomes that the user accepts, each with the reason. */
  readonly accepted?: ReadonlyMap<string, string>;
  /** The doubts that the user has accepted, as statements. */
  readonly waived?: readonly (Clause & { readonly reason: string })[];
  /** Whether the input is the output of a tool, so that editing it would fix nothing. */
  readonly isReadOnly?: boolean;
  /** What else a listing shows. `dsys diff` names the changed fields as not compared. */
  readonly details?: object;
  /** The reader's advice, in the terms of its format, for the findings of the shared part. */
  readonly help?: Readonly<Partial<Record<'machine' | 'zone' | 'racks' | 'down' | 'size', string>>>;
  /**
   * Set by a reader that works out the possible placements itself, with `Judge.lose`. `survives` has phrases such as `drains`. The
   * shared part then only checks the members' actual places, and leaves it to the reader to say which places are unknown.
   * `mayShareMachine` means that the reader has reported DS6003, which overrides a claim about the members' actual machines.
   */
  readonly possible?: { readonly survives: readonly SurvivedLoss[]; readonly mayShareMachine?: boolean };
}

/** A claim that a cluster survives some failures. */
export interface SurvivedLoss {
  readonly failures: readonly ('drains' | 'member' | 'instance' | 'machine' | 'zone')[];
  /** "the loss of any one zone", with its condition. */
  readonly text: string;
  /** Set if it only holds with this many machines or zones. */
  readonly leastPlaces?: number;
  /** Set if it only holds with the current placement. */
  readonly isPlaced?: true;
}

/** When a claim holds: wherever the members may run, where they run now, or if they can spread over enough places. */
export type Proviso = 'always' | { readonly placed: 'pods' | 'members' } | { readonly kind: string; readonly least: number };

/** For a product that the library lacks: `needs` of the members must be up, or `needs` of the `copies` that any of them can hold. */
export interface QuorumRule {
  readonly needs: number | 'majority';
  readonly copies?: number;
}

export interface Member {
  readonly name: string;
  readonly at: Span;
  /** Roles of the product. Without any, the member plays all roles that have no default and aren't external. */
  readonly roles?: readonly string[];
  /** Where it runs now. If this is unknown for some member, the loss of a machine or zone is "not checked". */
  readonly machine?: string | undefined;
  readonly zone?: string | undefined;
  /** The rack that the product itself knows, for settings such as `rack_aware`. */
  readonly rack?: string | undefined;
  readonly isDown?: boolean;
  /** Its votes, if they aren't 1. */
  readonly weight?: number;
}

/** For example a partition of a topic. It is checked as the cluster with these settings, in which only `members` hold data. */
export interface ReplicaSet {
  /** With backticks, such as ``topic `orders` ``. Several sets may share a name. */
  readonly name: string;
  readonly at: Span;
  readonly settings?: Settings;
  /** Indices in `Cluster.members`. Without them, the copies can be wherever the product's policy allows. */
  readonly members?: readonly number[];
  /** Members that are up, but whose copy is out of sync. */
  readonly stale?: readonly number[];
  /** The part that has no leader, such as `partition 1`, if there is one. */
  readonly leaderless?: string | undefined;
}

/** By the names that the product declares. */
export type Settings = Readonly<Record<string, Setting>>;

export interface Setting {
  readonly value: SettingValue;
  /** Whether the value is a duration in milliseconds. */
  readonly isDuration?: boolean;
  /** Where the value is written, if it is. Fixes replace this span with a new value. */
  readonly at?: Span;
  /** The setting's name in the input, such as `min.insync.replicas`. */
  readonly spelled?: string;
}

export type SettingValue = number | boolean | string | readonly number[];
