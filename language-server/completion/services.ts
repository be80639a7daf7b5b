import { type CompletionItem, CompletionItemKind, InsertTextFormat } from 'vscode-languageserver';
import { type Declaration, wordDeclaration } from '../../src/language/frontend/elaborate/context.ts';
import { generators } from '../../src/language/model/builtins/generators.ts';
import {
  failoverArguments,
  graceArguments,
  needWords,
  ownWord,
  servingArguments,
  servingKey,
} from '../../src/language/model/builtins/services.ts';
import { touches } from '../host/convert.ts';
import { declarationItem, namedItem } from './arguments.ts';
import type { CompletionContext } from './context.ts';
import type { NamesAt } from './names.ts';
import type { NextTokens } from './next.ts';
import { fit } from './ranking.ts';

const thresholds: readonly CompletionItem[] = [
  { label: 'atleast', detail: 'At least this many nodes of a group, or alternatives of a list.', insertText: 'atleast(${1:1}, $0)' },
  { label: 'majority', detail: 'More than half of the nodes of a group, or of the alternatives of a list.', insertText: 'majority($0)' },
  { label: 'failover', detail: needWords.failover.summary, insertText: 'failover($1, after: ${0:30s})' },
  { label: 'grace', detail: needWords.grace.summary, insertText: 'grace($1, for: ${0:1h})' },
  { label: 'serving', detail: needWords.serving.summary, insertText: 'serving($0)' },
].map((item) => ({ ...item, kind: CompletionItemKind.Function, insertTextFormat: InsertTextFormat.Snippet }));

const ownItem: CompletionItem = {
  label: 'own',
  detail: ownWord.summary,
  insertText: 'own($0)',
  kind: CompletionItemKind.Function,
  insertTextFormat: InsertTextFormat.Snippet,
};

const keyItems: readonly CompletionItem[] = [
  { label: 'zipf', detail: generators.zipf.summary, insertText: 'zipf(${1:100000}, ${2:0.9})' },
  { label: 'uniform_key', detail: generators.uniform_key.summary, insertText: 'uniform_key(${1:100000})' },
].map((item) => ({ ...item, kind: CompletionItemKind.Function, insertTextFormat: InsertTextFormat.Snippet }));

/** The names that services, standbys, backups and their faults can refer to. Null elsewhere. */
export function serviceItems(
  { statement, block, atBeginning, parentheses }: CompletionContext,
  { parts }: NextTokens,
  at: NamesAt,
  deployments: readonly CompletionItem[],
  offset: number,
): CompletionItem[] | null {
  const groups = (): CompletionItem[] => variables(at.ofSystem('group'));
  const declaredBy = (word: string): CompletionItem[] =>
    at
      .ofSystem('service')
      .filter(({ span, name, detail }) => detail === `${word} ${name}` && !touches(span, offset))
      .map((each) => declarationItem(each, CompletionItemKind.Interface));
  const isTarget = parts.has('Budget.targets');
  const isCorrupted = statement === 'corrupt' && (isTarget || parentheses !== null);
  if (isCorrupted || storeParts.some((part) => parts.has(part))) return [...deployments, ...groups(), ...declaredBy('external')];
  if (parts.has('Dependencies.target')) return [...deployments, ...groups(), ...declaredBy('backup')];
  if (parts.has('FaultModelUse.faults')) return variables(at.ofSystem('fault-model'));
  if (parts.has('Rebuild.group')) return groups();
  if (parts.has('Assume.deployment')) return [...deployments];
  if (parts.has('External.place') || parts.has('Rebuild.place')) return variables(at.ofSystem('zone', 'domain'));
  if (parts.has('Backup.place') || (statement === 'outage' && isTarget))
    return [...variables(at.ofSystem('zone', 'domain')), ...declaredBy('external')];
  if ((block !== 'service' && block !== 'dependencies') || statement === 'requires' || statement === 'survives' || atBeginning) return null;
  const { callee, index = 0, argument = null, names } = parentheses ?? {};
  if (callee === 'own') return groups();
  if (callee === 'serving' && argument === 'behind') return groups();
  if (callee === 'serving' && argument === 'key') return [...keyItems];
  if (argument !== null || (index === 0 && callee === 'atleast')) return null;
  if (callee === 'serving' && index === 0) return [...groups(), ...deployments, ...declaredBy('service'), ...declaredBy('external')];
  if (callee === 'serving' && parentheses?.startsWithNumber) return groups();
  if (callee === 'serving') {
    const named = Object.entries(servingArguments).map(([name, word]) => namedItem(name, word, at));
    const key = {
      ...declarationItem(wordDeclaration('key', servingKey), CompletionItemKind.Property),
      insertText: 'key: ',
      sortText: fit.suitable,
    };
    return [...(index === 1 ? groups() : []), ...[...named, key].filter(({ label }) => !names?.has(label))];
  }
  if (callee === 'grace' && index > 0) return names?.has('for') ? [] : [namedItem('for', graceArguments.for, at)];
  return [
    ...deployments,
    ...declaredBy('service'),
    ...declaredBy('external'),
    ...variables(at.ofSystem('group', 'quorum')),
    ...(callee === 'failover' && index > 0 && !names?.has('after') ? [namedItem('after', failoverArguments.after, at)] : []),
    ...(block === 'dependencies' ? [ownItem] : []),
    ...thresholds.filter(({ label }) => label !== 'grace' || (block === 'service' && statement === 'needs')),
  ];
}

const storeParts = ['Standby.copy', 'Standby.original', 'Backup.original'];

function variables(declarations: readonly Declaration[]): CompletionItem[] {
  return declarations.map((each) => declarationItem(each, CompletionItemKind.Variable));
}
