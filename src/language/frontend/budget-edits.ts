/* Edits that give each fault a budget of its own. They are the fixes of the errors, and steps of `upgradeText`. */

import { spanNear } from '../../base/source.ts';
import type { TextEdit } from '../../findings/finding.ts';
import type { Attribute, Budget } from './generated/ast.ts';
import { spanOf, spanOfProperty, textOf } from './syntax.ts';

/** The attribute that says how much, for the timing faults other than `slow`. */
export const amountAttributes = { pause: 'for', skew: 'offset' } as const;

export function isAmountVerb(word: string): word is keyof typeof amountAttributes {
  return Object.hasOwn(amountAttributes, word);
}

export interface SplitBudget {
  readonly verb: Budget['kind'];
  /** Each with its name in this budget. */
  readonly attributes: readonly (readonly [name: string, written: Attribute])[];
}

/** The budgets for a `slow` that has the attributes `pause` or `skew`, or none for another budget. A slowdown needs a written `factor`. */
export function listSplitBudgets({ kind, attributes }: Budget): SplitBudget[] {
  const items = kind === 'slow' ? (attributes?.items ?? []) : [];
  const own = items.flatMap((item): SplitBudget[] =>
    isAmountVerb(item.name) ? [{ verb: item.name, attributes: [[amountAttributes[item.name], item]] }] : [],
  );
  const rest = items.filter(({ name }) => !isAmountVerb(name));
  const slowsDown = rest.some(({ name, value }) => name === 'factor' && Number(textOf(value)) !== 1);
  if (own.length === 0 || !slowsDown) return own;
  return [{ verb: 'slow', attributes: rest.map((item) => [item.name, item]) }, ...own];
}

/** Replaces a budget by those of `listSplitBudgets`, so that later lines keep their numbers. */
export function splitSlowBudget(node: Budget): TextEdit[] {
  const budgets = listSplitBudgets(node);
  if (!node.attributes || budgets.length === 0) return [];
  const span = spanOf(node);
  const targets = textOf(node).slice(node.kind.length, spanOf(node.attributes).start - span.start);
  const lines = budgets.map(({ verb, attributes }) => {
    const list = attributes.map(([name, { value }]) => `${name}: ${textOf(value)}`);
    return `${verb}${targets}(${list.join(', ')})`;
  });
  const text = lines.join('  ');
  const breaks = countBreaks(textOf(node)) - countBreaks(text);
  return [{ span, text: text + '\n'.repeat(Math.max(0, breaks)) }];
}

function countBreaks(text: string): number {
  return text.split('\n').length - 1;
}

/** Turns `crash 1 domain of [a, b]` into `outage 1 of [a, b]`. Empty for another budget. */
export function rewriteAsOutage(node: Budget): TextEdit[] {
  if (node.kind !== 'crash' || !node.count || node.unit === undefined || !node.targets) return [];
  return [
    { span: spanOfProperty(node, 'kind'), text: 'outage' },
    { span: spanNear(spanOfProperty(node, 'unit'), { start: spanOf(node.count).end }), text: '' },
  ];
}
