import type { Span } from '../base/source.ts';
import { enumerated } from '../base/units.ts';

/** The declaration that has some attributes. */
export interface ValueOwner {
  readonly kind: 'group' | 'zone' | 'link' | 'external' | 'workload' | 'traffic' | 'recovery';
  /** Null for a line without one. */
  readonly name: string | null;
}

/** A written value that a check or a run turned out not to depend on. */
export interface IgnoredValue {
  readonly owner: ValueOwner;
  readonly attribute: string;
  /** With its unit. Null for a list or a distribution. */
  readonly amount: string | null;
  readonly span: Span;
  /** Whether it describes the infrastructure, and is so far from everyday sizes that ignoring it puts the result in doubt. */
  readonly isDoubtful: boolean;
}

/** What varying the values of a system has found. */
export interface UnusedValues {
  /** Neither a verdict, a figure nor a scenario depends on these. */
  readonly faded: readonly (IgnoredValue & { readonly isRemovable: boolean })[];
  /** The doubtful values that no verdict or scenario depends on, and that no other gap names. */
  readonly unchecked: readonly IgnoredValue[];
  /** How many values were left when the work ran out. */
  readonly untried: number;
}

/** "`uplink: 8kbps` of `web`". */
export function nameValue({ owner, attribute, amount }: IgnoredValue): string {
  const unnamed = owner.kind === 'link' ? ' of a link' : '';
  return `\`${attribute}${amount === null ? '' : `: ${amount}`}\`${owner.name === null ? unnamed : ` of \`${owner.name}\``}`;
}

/** The subjects of a "Not checked" item about a value. */
export function subjectsOf({ owner, attribute }: IgnoredValue): string[] {
  return [owner.name ?? 'links', attribute];
}

/** Many values of one attribute are only counted. */
export function nameValues(values: readonly IgnoredValue[]): string {
  const alike = [...Map.groupBy(values, ({ attribute }) => attribute)];
  return enumerated(
    alike.flatMap(([attribute, same]) => (same.length <= 2 ? same.map(nameValue) : `${same.length} values of \`${attribute}\``)),
  );
}
