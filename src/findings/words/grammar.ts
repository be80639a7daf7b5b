import { listed } from '../../base/units.ts';
import type { Outcome, Whereabouts } from '../explanation/explanation.ts';

/** The words for one kind of fact. They are made of its fields, and never of the words for another fact. */
export interface FactWords<Said> {
  /** It starts in lower case and has no full stop, at most 100 characters, and at most one of "and", "so", "which" and "because". */
  sentence(fact: Said): string;
  /** Stands below the line at the fact's `span`, in place of the sentence. */
  label?(fact: Said): string;
}

/** A table doesn't compile until it has every kind. */
export type FactTable<Facts extends { readonly kind: string }> = {
  readonly [Kind in Facts['kind']]: FactWords<Extract<Facts, { readonly kind: Kind }> & Whereabouts>;
};

/** The headline for each kind of outcome, without its trigger. The subject is quoted already. */
export type OutcomeTable<Outcomes extends Outcome> = {
  readonly [Kind in Outcomes['kind']]: (subject: string, outcome: Extract<Outcomes, { readonly kind: Kind }>) => string;
};

export function quote(name: string): string {
  return `\`${name}\``;
}

/** At most three names. */
export function listNames(names: readonly string[]): string {
  return listed(names, names.length > 3 ? 2 : 3);
}

/** The form that agrees with a count, or with the length of a list. */
export function agree(count: number | readonly unknown[], one: string, many: string): string {
  return (typeof count === 'number' ? count : count.length) === 1 ? one : many;
}

export function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

export function toSentence(text: string): string {
  return `${capitalised(text)}.`;
}

/** The length of a text with each name counted as 10, so that renaming changes no wording. */
export function measure(text: string): number {
  return text.replace(/`[^`]*`/g, '0123456789').length;
}

export const maxValueLength = 40;

export function shortenValue(value: string, most: number = maxValueLength): string {
  return value.length > most ? `${value.slice(0, most - 1)}…` : value || '""';
}

/** For a view that can't set names apart. */
export function toPlainText(text: string): string {
  return text.replaceAll('`', '');
}

/** A requirement as written may go over several lines. */
export function onOneLine(text: string): string {
  return text.replace(/\s+/g, ' ');
}

export function uncapitalised(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/** "a", "a and b", "a, b and c". */
export function joined(parts: readonly string[]): string {
  if (parts.length <= 1) return parts[0] ?? '';
  return `${parts.slice(0, -1).join(', ')} and ${parts[parts.length - 1]}`;
}

/** "both", "all 5" */
export function countAll(count: number): string {
  return count === 2 ? 'both' : `all ${count}`;
}
