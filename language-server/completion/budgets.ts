import { type CompletionItem, CompletionItemKind } from 'vscode-languageserver';
import { pluralOf } from '../../src/base/units.ts';
import type { Declaration } from '../../src/language/frontend/elaborate/context.ts';
import { touches } from '../host/convert.ts';
import type { CompletionContext } from './context.ts';
import type { NamesAt } from './names.ts';
import type { NextTokens } from './next.ts';
import { fit } from './ranking.ts';

export const anyItem: CompletionItem = {
  label: 'any',
  kind: CompletionItemKind.Keyword,
  detail: 'Any one zone, domain, node or link.',
  sortText: fit.suitable,
};

/** Whether the cursor follows the count of a budget. */
export function isAtLabel({ block }: CompletionContext, { parts }: NextTokens): boolean {
  return block === 'faults' && parts.has('Budget.unit');
}

/** The labels that the budget at the cursor can count, in the plural unless it counts one. */
export function labelItems({ statement, previousWord }: CompletionContext, names: NamesAt): CompletionItem[] {
  const domains = names.ofSystem('domain');
  const nouns = domains.flatMap(({ detail }) => /^domain (\w+) \w+/.exec(detail)?.[1] ?? []);
  const copies = names.ofSystem('copy').map(({ name }) => name);
  const places = ['zone', ...(domains.length > 0 ? ['domain'] : []), ...nouns];
  const isOne = previousWord === 'any' || previousWord === '1';
  const inNumber = (word: string): string => (isOne ? word : pluralOf(word));
  const ofNodes = statement === 'outage' ? [] : [...names.ofSystem('group').map(({ name }) => name), inNumber('node')];
  const labels = statement === 'cut' ? [inNumber('link')] : [...places.map(inNumber), ...copies, ...ofNodes];
  const sortText = previousWord === 'any' ? fit.expected : fit.suitable;
  return [...new Set(labels)].map((label) => ({ label, kind: CompletionItemKind.Keyword, sortText }));
}

/** The labels of other `domain` lines, for a new one. */
export function domainLabelItems(declarations: readonly Declaration[], offset: number): CompletionItem[] {
  const labels = declarations.filter(({ kind, nameSpan }) => kind === 'label' && !touches(nameSpan, offset));
  return [...new Set(labels.map(({ name }) => name))].map((label) => ({ label, kind: CompletionItemKind.Keyword, sortText: fit.expected }));
}
