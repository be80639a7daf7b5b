/* The answer to every question that the engine is asked. Only the engine constructs one. */

export type NonEmpty<Item> = readonly [Item, ...Item[]];

declare const isJudged: unique symbol;

/** Missing information is no success: a verdict without harms is open unless it has no gaps either, and every gap is a reason. */
export type Verdict<Harm, Gap> =
  | { readonly kind: 'holds'; readonly [isJudged]: true }
  | { readonly kind: 'open'; readonly gaps: NonEmpty<Gap> }
  /** The worst harm comes first. */
  | { readonly kind: 'breaks'; readonly harms: NonEmpty<Harm>; readonly gaps: readonly Gap[] };

/** What was judged. Null and lists that can be empty don't compile, so a caller has to say what it means that nothing is left. */
export type Evidence = NonEmpty<unknown> | (object & { readonly length?: never });

const holds = { kind: 'holds' } as Verdict<never, never>;

export function holdsOn(_judged: Evidence): Verdict<never, never> {
  return holds;
}

export function breaksWith<Harm>(harm: Harm): Verdict<Harm, never> {
  return { kind: 'breaks', harms: [harm], gaps: [] };
}

export function leaveOpen<Gap>(gap: Gap): Verdict<never, Gap> {
  return { kind: 'open', gaps: [gap] };
}

export function verdictOn<Harm, Gap>(judged: Evidence, harms: readonly Harm[], gaps: readonly Gap[]): Verdict<Harm, Gap> {
  if (isNonEmpty(harms)) return { kind: 'breaks', harms, gaps };
  return isNonEmpty(gaps) ? { kind: 'open', gaps } : holdsOn(judged);
}

export function addGaps<Harm, Gap>(verdict: Verdict<Harm, Gap>, gaps: readonly Gap[]): Verdict<Harm, Gap> {
  return verdictOn(verdict, harmsOf(verdict), [...gapsOf(verdict), ...gaps]);
}

/** The verdict on several questions together. */
export function allOf<Harm, Gap>(verdicts: NonEmpty<Verdict<Harm, Gap>>): Verdict<Harm, Gap> {
  return verdictOn(verdicts, verdicts.flatMap(harmsOf), verdicts.flatMap(gapsOf));
}

export function harmsOf<Harm>(verdict: Verdict<Harm, unknown>): readonly Harm[] {
  return verdict.kind === 'breaks' ? verdict.harms : [];
}

export function gapsOf<Gap>(verdict: Verdict<unknown, Gap>): readonly Gap[] {
  return verdict.kind === 'holds' ? [] : verdict.gaps;
}

/** The form that JSON reports and the API use. */
export type Answer = boolean | 'undecided';

export function asAnswer({ kind }: Verdict<unknown, unknown>): Answer {
  return kind === 'open' ? 'undecided' : kind === 'holds';
}

export function isNonEmpty<Item>(items: readonly Item[]): items is NonEmpty<Item> {
  return items.length > 0;
}

export function mapNonEmpty<Item, Result>([first, ...others]: NonEmpty<Item>, change: (item: Item) => Result): NonEmpty<Result> {
  return [change(first), ...others.map((item) => change(item))];
}
