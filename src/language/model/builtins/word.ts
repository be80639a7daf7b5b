import type { Unit } from '../../../base/units.ts';

/** A built-in word of the language, as completion, hover and the reference show it. Each is declared once, in this folder. */
export interface WordEntry {
  /** The parameter and result types: `log2(x: Real): Real`. */
  readonly signature: string;
  readonly summary: string;
  /** A line of a specification that uses it. Tests check every example. */
  readonly example: string;
  /** The unit of its value. A `ratio` is a share, which users write with `%`. */
  readonly unit?: Unit;
}

/** The parameters of these names are shares, in every signature. */
export const shareParameters: ReadonlySet<string> = new Set(['share', 'probability', 'risk', 'quantile', 'gamma', 'reads']);

/**
 * A function that only `requires` may use, because its value depends on the fault model, the network or the members.
 * The implementations are in `src/analysis/engine/questions`.
 */
export interface QuestionEntry extends WordEntry {
  /** The check page with the theory and an example, which `dsys explain` prints. */
  readonly page?: string;
}
