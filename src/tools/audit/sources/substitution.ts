import type { Span } from '../../../base/source.ts';
import type { Expression } from '../../../language/model/code.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import type { AllowedPlacement, Instances, SourceFacts } from '../facts.ts';
import type { ModelPart } from './reliance.ts';

/** What the sources of one node group, backup or external service put in place of the model's values. */
export interface Substitution {
  readonly part: ModelPart;
  readonly name: string;
  /** Its `source` in the model. */
  readonly at: Span;
  readonly facts: readonly SourceFacts[];
  /** The addresses that don't name exactly one running workload or resource. */
  readonly unmatched: readonly UnmatchedSource[];
  /** Those that are most likely to break a goal come first. */
  readonly differences: readonly Difference[];
  /** Why some of its facts are unknown, as clauses that follow "because". */
  readonly doubts: readonly string[];
  /** The zones among which its instances can be placed in several ways. */
  readonly freeZones: readonly number[];
  /** The zones that are taken to be all that its cluster has. */
  readonly assumedZones: readonly number[];
  /** The arguments of its `run` lines that no reader looks for. */
  readonly unreadSettings: readonly string[];
  /** @param order the zones, of which each gets as many instances as possible before the next. */
  apply(code: SystemCode, order: readonly number[]): SystemCode;
  /** The same for the zones of its nodes alone. */
  placed(order: readonly number[]): readonly number[];
}

export interface UnmatchedSource {
  readonly address: string;
  /** One match means that it has no instances. */
  readonly matches: readonly SourceFacts[];
}

export type Difference = { readonly address: string; readonly at: Span; readonly modelAt: Span } & (
  | ({ readonly kind: 'count'; readonly deployed: number; readonly modeled: number } & Pick<Instances, 'countedBy' | 'signs'>)
  | { readonly kind: 'unscheduled'; readonly deployed: number; readonly wanted: number }
  | ({ readonly kind: 'crowded'; readonly deployed: number; readonly modeled: number } & Pick<AllowedPlacement, 'flaw' | 'canWait'>)
  | { readonly kind: 'zones'; readonly deployed: readonly string[]; readonly modeled: readonly string[] }
  | { readonly kind: 'setting'; readonly name: string; readonly deployed: string; readonly modeled: string }
  | { readonly kind: 'no-replica'; readonly original: string }
  | { readonly kind: 'no-backups' }
  | { readonly kind: 'gone' }
);

/** A substitution that changes nothing. */
export function unchanged(part: ModelPart, name: string, at: Span): Substitution {
  const lists = { facts: [], unmatched: [], differences: [], doubts: [], freeZones: [], assumedZones: [], unreadSettings: [] };
  return { part, name, at, ...lists, apply: (code) => code, placed: () => [] };
}

export function literal(value: Value, type: Type, span: Span): Expression {
  return { kind: 'literal', value, type, span };
}

export function withGroupSize(code: SystemCode, name: string, count: number): SystemCode {
  const groups = code.groups.map((group) =>
    group.name === name && group.size ? { ...group, size: literal(count, group.size.type, group.size.span) } : group,
  );
  return { ...code, groups };
}
