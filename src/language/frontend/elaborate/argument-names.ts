/* The built-ins of goals, scenarios and workloads read their arguments by position. This refuses a name that says something else. */
import type { AstNode } from 'langium';
import { spanNear } from '../../../base/source.ts';
import { connectionsEntry, leaderEntry } from '../../model/builtins/fault-action-entries.ts';
import { functions } from '../../model/builtins/functions.ts';
import { generators } from '../../model/builtins/generators.ts';
import { metricTable } from '../../model/builtins/metrics.ts';
import type { Argument, NameUse, System } from '../generated/ast.ts';
import { nameSpanOf, spanOf } from '../syntax.ts';
import type { Elaboration } from './context.ts';
import { expectationEntries } from './metrics.ts';
import { anyOf } from './system-context.ts';
import { childrenOf } from './walk.ts';

const signatures: ReadonlyMap<string, string> = new Map([
  ...Object.entries({ ...expectationEntries, leader: leaderEntry, connections: connectionsEntry, random: generators.random }).map(
    ([name, { signature }]) => [name, signature] as const,
  ),
  [anyOf.name, anyOf.detail],
]);

export function checkArgumentNames(system: System, context: Elaboration): void {
  for (const call of listCallsWithNames(system)) {
    const { start } = nameSpanOf(call);
    const declaration = context.uses.findLast(({ span }) => span.start === start)?.declaration;
    const signature = signatures.get(call.name) as string;
    // `max` and `random` are also functions, which check their own arguments.
    const isFunction = Object.hasOwn(functions, call.name) && declaration?.detail !== signature;
    if (declaration?.uri !== '' || isFunction) continue;
    const parameters = /\((.*)\)/.exec(signature)?.[1]?.match(/(?<=^|, )\w+/g) ?? [];
    for (const [at, item] of (call.arguments?.items ?? []).entries()) checkName(item, call.name, parameters[at], context);
  }
}

function listCallsWithNames(node: AstNode): NameUse[] {
  const below = childrenOf(node).flatMap(listCallsWithNames);
  if (node.$type !== 'NameUse') return below;
  const call = node as NameUse;
  return signatures.has(call.name) && call.arguments?.items.some(({ name }) => name !== undefined) ? [call, ...below] : below;
}

/** A surplus argument has been reported already. */
function checkName(item: Argument, callee: string, parameter: string | undefined, context: Elaboration): void {
  const { name, value } = item;
  if (name === undefined || parameter === undefined || name === parameter || !value) return;
  if (metricTable.get(callee)?.subjects?.some((kind) => kind === name)) return;
  const label = spanNear(spanOf(item), { end: spanOf(value).start });
  context.error('DS1053', nameSpanOf(item), `\`${callee}\` would ignore \`${name}:\`, and read this argument as its \`${parameter}\``, {
    fixes: [{ title: `Remove \`${name}:\``, edits: [{ span: label, text: '' }] }],
  });
}
