import type { Value } from '../../analysis/fixes/values.ts';
import type { TextEdit } from '../../findings/finding.ts';
import type { Suspects } from './suspects.ts';

/** Something that the user has chosen and may change: where a group runs and how large it is, a setting, or a backup's schedule. */
export interface Decision {
  /** The other values, the nearest first. */
  readonly options: () => readonly Option[];
  /** How many rounds later than usual its options are tried. Null if it can't help. */
  delayFor(suspects: Suspects): number | null;
  /** Set for a setting of a deployment that needs all its copies. Needing fewer is then tried before adding more. */
  readonly mayLowerQuorum?: () => boolean;
  /** For a group with a capacity: the edits that take away the part of it that should stay spare. */
  readonly reserve?: readonly TextEdit[];
}

export interface Option extends Value {
  /** How far it is from the written value: the added nodes, or its place among the values of a setting. */
  readonly distance: number;
  /** The nodes that it adds, and what they cost. */
  readonly added?: { readonly nodes: number; readonly cost: number };
  /** The zones in which it places a group. */
  readonly zones?: readonly number[];
  /** When the search tries it. Null for the values between, which only trim a repair. */
  readonly round: number | null;
}

/** The decisions that differ from the text. */
export type Choice = ReadonlyMap<Decision, Option>;

export function isSwitch(decision: Decision): boolean {
  return decision.options().length === 1;
}
