import type { Span } from '../../base/source.ts';
import type { Unread } from '../../findings/unread.ts';
import type { Expression } from './code.ts';

/** What the `traffic` lines send. Each demand is one-way, between different nodes, and above 0. Pairs may repeat. */
export interface Demands {
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** In bits per second. */
  readonly rate: Float64Array;
  /** The `traffic` lines, each with the index of its first demand. */
  readonly lines: readonly { readonly span: Span; readonly first: number }[];
}

export const maxDemands = 1_000_000;

/** The contents of a traffic file. Senders and receivers are positions in `names`. */
export interface DemandTable {
  readonly names: readonly string[];
  /** The line in which each name first occurs. */
  readonly nameLines: readonly number[];
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** In bits per second where `hasUnit` is set, and otherwise in the `unit` of the `traffic` line. */
  readonly amounts: readonly number[];
  readonly hasUnit: readonly boolean[];
  /** Equal for the rows of one hour or other period. Absent if there is only one. */
  readonly times?: readonly number[];
  /** With `times`, equal for the rows whose other cells agree. Only those can be one flow at different times. */
  readonly flows?: readonly number[];
}

export interface DemandPairs {
  readonly from: Expression;
  readonly to: Expression;
  readonly directed: boolean;
}

export interface DemandFile {
  readonly path: string;
  readonly table: DemandTable;
  readonly unread: readonly Unread[];
}
