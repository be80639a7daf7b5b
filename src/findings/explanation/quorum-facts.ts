/* Why a requirement of a protocol isn't met. A `quorum` is null unless the user has named it. */

/** What a requirement can limit about the faults. */
export const faultFigures = [
  'crashed',
  'omitting',
  'byzantine',
  'timing',
  'wiped',
  'lost',
  'faulty',
  'ever_faulty',
  'message_duplication',
  'message_loss',
  'longest_partition',
  'drift',
] as const;

export type FaultFigure = (typeof faultFigures)[number];

export type Comparator = '==' | '!=' | '<' | '<=' | '>' | '>=';

/** A value in a requirement. For `size`, the name is that of a role, or null for all members. */
export interface NamedValue {
  readonly of: 'value' | 'size';
  readonly name: string | null;
}

export type QuorumFact =
  /** The `else`, `because` or `risks` sentence of the protocol, with its values. */
  | { readonly kind: 'authored'; readonly sentence: string }
  /** For a quorum system that isn't a plain threshold. */
  | { readonly kind: 'quorum-lost'; readonly quorum: string | null; readonly left: number; readonly total: number }
  | { readonly kind: 'quorum-split' }
  | { readonly kind: 'quorum-away' }
  | { readonly kind: 'no-quorum'; readonly quorum: string | null }
  /** `setting` is the one that names them, if the quorum comes from it. */
  | { readonly kind: 'not-running'; readonly names: readonly string[]; readonly protocol: string; readonly setting?: string }
  /** Quorums of these sizes share only nodes that can be Byzantine, at once or `inTurn`. `stake` is their share of the weight. */
  | {
      readonly kind: 'overlap';
      readonly sizes: readonly number[];
      readonly shared: number;
      readonly inTurn?: boolean;
      readonly stake?: number | undefined;
    }
  | {
      readonly kind: 'list-overlap';
      readonly names: readonly string[];
      readonly shared: number;
      readonly byzantine: number;
      readonly needed: number;
    }
  | { readonly kind: 'cover'; readonly sets: number; readonly total: number; readonly isByzantine: boolean }
  | { readonly kind: 'excess'; readonly figure: FaultFigure; readonly value: number; readonly limit: number; readonly isStrict: boolean }
  /** The values are literals. */
  | ({ readonly kind: 'comparison'; readonly value: string; readonly must: Comparator; readonly limit: string } & NamedValue)
  | { readonly kind: 'setting'; readonly name: string; readonly value: string }
  | { readonly kind: 'unmet'; readonly requirement: 'safety' | 'liveness' }
  | { readonly kind: 'delay'; readonly delay: number }
  | { readonly kind: 'no-delay'; readonly hasTiming: boolean }
  | { readonly kind: 'forgotten'; readonly isUnsynced: boolean; readonly isAlone: boolean }
  | { readonly kind: 'copies-behind'; readonly names: readonly string[]; readonly isPermanent: boolean }
  | { readonly kind: 'copies-lost' }
  | { readonly kind: 'outrun'; readonly share: number; readonly limit: number; readonly blocksPerDelay: number }
  /** These deployments are unsafe, so their users can get conflicting answers. */
  | { readonly kind: 'forked'; readonly names: readonly string[] }
  | { readonly kind: 'deceived'; readonly names: readonly string[] }
  | { readonly kind: 'implied-role'; readonly role: string; readonly names: readonly string[] }
  /** The share of `count` partitions that the faults hit, or that they may hit one at a time. */
  | {
      readonly kind: 'partitions';
      readonly name: string;
      readonly unit: string;
      readonly count: number | null;
      readonly share: number;
      readonly isAssigned: boolean;
      readonly isAtOnce: boolean;
    };
