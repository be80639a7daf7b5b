/** One step of a transaction. Keys and values are compared as text. */
export type MicroOperation =
  | { readonly kind: 'write'; readonly key: string; readonly value: string }
  /** `values` is the list that was read. A register reads as one value, or as none before its first write. */
  | { readonly kind: 'read'; readonly key: string; readonly values: readonly string[] };

/** Transactions are identified by their index in the history, which is in order of invocation. Those with a `start` of -1,
 * whose time is unknown, may come last. */
export interface Transaction {
  /** Null if the history doesn't say who ran it. */
  readonly client: string | null;
  readonly start: number;
  readonly end: number | null;
  readonly outcome: 'committed' | 'aborted' | 'unknown';
  /** Reads count only if the transaction is known to have committed. */
  readonly steps: readonly MicroOperation[];
}

/** Whether a write appends to the key's list or replaces its value. */
export type DataType = 'list' | 'register';

/** Write, read and anti-dependencies (Adya, PhD thesis, MIT 1999), the order within a client, and the order in time. */
export type DependencyKind = 'ww' | 'wr' | 'rw' | 'process' | 'realtime';

export interface Dependency {
  readonly from: number;
  readonly to: number;
  readonly kind: DependencyKind;
  readonly key: string | null;
}

/** Anomalies that show without a search for cycles. They have Elle's names where it has one. */
export type ReadAnomalyType =
  'garbage-read' | 'duplicate-elements' | 'G1a' | 'G1b' | 'future-read' | 'incompatible-order' | 'internal' | 'lost-update';

export interface ReadAnomaly {
  readonly type: ReadAnomalyType;
  /** The reader, and then the other transaction that is involved, if any. */
  readonly transactions: readonly number[];
  readonly key: string;
  readonly value: string | null;
}

export interface CycleAnomaly {
  readonly type: 'cycle';
  /** Finding a short cycle takes time, and most anomalies are never shown. */
  readonly cycle: () => readonly Dependency[];
  /** The level whose graph has the cycle. */
  readonly level: IsolationLevel;
  /** Whether the cycle relies on one order of writes that no read shows. Every other order then has a cycle too. */
  readonly assumesOrder: boolean;
}

export type Anomaly = ReadAnomaly | CycleAnomaly;

export interface LevelRules {
  /** The dependencies that must not form a cycle. */
  readonly kinds: readonly DependencyKind[];
  /** Whether cycles with two consecutive anti-dependencies are allowed (Cerone & Gotsman, PODC 2016). */
  readonly hasSnapshots: boolean;
}

const data = ['ww', 'wr', 'rw'] as const;

/** The isolation levels, each after all that it implies. Without predicate reads, repeatable read equals serializability. */
export const isolationLevels = {
  read_uncommitted: { kinds: ['ww'], hasSnapshots: false },
  read_committed: { kinds: ['ww', 'wr'], hasSnapshots: false },
  snapshot_isolation: { kinds: data, hasSnapshots: true },
  repeatable_read: { kinds: data, hasSnapshots: false },
  serializable: { kinds: data, hasSnapshots: false },
  strong_session_snapshot_isolation: { kinds: [...data, 'process'], hasSnapshots: true },
  strong_session_serializable: { kinds: [...data, 'process'], hasSnapshots: false },
  strong_snapshot_isolation: { kinds: [...data, 'process', 'realtime'], hasSnapshots: true },
  strictly_serializable: { kinds: [...data, 'process', 'realtime'], hasSnapshots: false },
} as const satisfies Readonly<Record<string, LevelRules>>;

export type IsolationLevel = keyof typeof isolationLevels;

export const levelNames = Object.keys(isolationLevels) as readonly IsolationLevel[];

/** Whether every history of the level `strong` also satisfies `weak`. */
export function implies(strong: IsolationLevel, weak: IsolationLevel): boolean {
  const [a, b]: readonly [LevelRules, LevelRules] = [isolationLevels[strong], isolationLevels[weak]];
  return b.kinds.every((kind) => a.kinds.includes(kind)) && (!a.hasSnapshots || b.hasSnapshots || !b.kinds.includes('rw'));
}

/** The weakest level that forbids each anomaly. */
export const forbiddenFrom: Readonly<Record<ReadAnomalyType, IsolationLevel>> = {
  'garbage-read': 'read_uncommitted',
  'duplicate-elements': 'read_uncommitted',
  G1a: 'read_committed',
  G1b: 'read_committed',
  'future-read': 'read_committed',
  'incompatible-order': 'read_committed',
  internal: 'snapshot_isolation',
  'lost-update': 'snapshot_isolation',
};

export function levelOf(anomaly: Anomaly): IsolationLevel {
  return anomaly.type === 'cycle' ? anomaly.level : forbiddenFrom[anomaly.type];
}
