import { type CompletionItem, CompletionItemKind, InsertTextFormat } from 'vscode-languageserver';
import { type Declaration, wordDeclaration } from '../../src/language/frontend/elaborate/context.ts';
import { failoverArguments, graceArguments, needWords, serviceGoals } from '../../src/language/model/builtins/services.ts';
import { touches } from '../host/convert.ts';
import { declarationItem, namedItem } from './arguments.ts';
import type { CompletionContext } from './context.ts';
import type { NamesAt } from './names.ts';
import type { NextTokens } from './next.ts';

const thresholds: readonly CompletionItem[] = [
  { label: 'atleast', detail: 'At least this many nodes of a group, or alternatives of a list.', insertText: 'atleast(${1:1}, $0)' },
  { label: 'majority', detail: 'More than half of the nodes of a group, or of the alternatives of a list.', insertText: 'majority($0)' },
  { label: 'failover', detail: needWords.failover.summary, insertText: 'failover($1, after: ${0:30s})' },
  { label: 'grace', detail: needWords.grace.summary, insertText: 'grace($1, for: ${0:1h})' },
  { label: 'serving', detail: needWords.serving.summary, insertText: 'serving(${1:100/s}, $0)' },
].map((item) => ({ ...item, kind: CompletionItemKind.Function, insertTextFormat: InsertTextFormat.Snippet, sortText: `1${item.label}` }));

/** The goals after `requires`, and the names that services, standbys, backups and their faults can refer to. Null elsewhere. */
export function serviceItems(
  { statement, block, atBeginning, parentheses }: CompletionContext,
  { parts }: NextTokens,
  at: NamesAt,
  deployments: readonly CompletionItem[],
  offset: number,
): CompletionItem[] | null {
  if (parts.has('Goal.measure')) {
    return Object.entries(serviceGoals).map(([name, goal]) => ({
      ...declarationItem(wordDeclaration(name, goal), CompletionItemKind.Property),
      insertText: `${name} ${goal.operator} `,
    }));
  }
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
  if (argument !== null || (index === 0 && (callee === 'atleast' || callee === 'serving'))) return null;
  if (callee === 'serving') return groups();
  if (callee === 'grace' && index > 0) return names?.has('for') ? [] : [namedItem('for', graceArguments.for, at)];
  return [
    ...deployments.map((item) => ({ ...item, sortText: `00${item.label}` })),
    ...declaredBy('service'),
    ...declaredBy('external'),
    ...variables(at.ofSystem('group', 'quorum')),
    ...(callee === 'failover' && index > 0 && !names?.has('after') ? [namedItem('after', failoverArguments.after, at)] : []),
    ...thresholds.filter(({ label }) => label !== 'grace' || (block === 'service' && statement === 'needs')),
  ];
}

const storeParts = ['Standby.copy', 'Standby.original', 'Backup.original'];

function variables(declarations: readonly Declaration[]): CompletionItem[] {
  return declarations.map((each) => declarationItem(each, CompletionItemKind.Variable));
}
