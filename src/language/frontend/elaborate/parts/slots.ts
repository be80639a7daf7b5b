import { spanAfter, spanNear } from '../../../../base/source.ts';
import type { ArgumentSlot } from '../../../../findings/argument-slot.ts';
import type * as ast from '../../generated/ast.ts';
import { spanOf, spanOfProperty, textOf } from '../../syntax.ts';
import type { Frame } from './frames.ts';

/**
 * Where a fix writes the value of a parameter for one copy.
 * @param given the argument, or else the default.
 * @param own the copy's value, which can be an item of `given`.
 */
export function findSlot(
  parameter: ast.Parameter,
  given: ast.Expression,
  own: ast.Expression,
  { origin }: Frame,
): ArgumentSlot | undefined {
  if (!origin || !isLiteral(own)) return undefined;
  const { line, at, count } = origin;
  const isShared = line.size !== undefined && given.$type !== 'ListLiteral';
  const shared = isShared && { shared: { text: textOf(own), at, count }, ...(mayVary(origin) && { staysShared: true as const }) };
  if (given !== parameter.value)
    return { span: spanOf(given.$type === 'ListLiteral' ? (given.items[at] as ast.Expression) : given), before: '', after: '', ...shared };
  const label = `${parameter.name}: `;
  const last = line.arguments?.items.at(-1);
  if (last) return { span: spanAfter(spanOf(last)), before: `, ${label}`, after: '', ...shared };
  const name = spanOfProperty(line, 'part');
  const span = spanNear(name, { start: name.end, end: line.arguments ? spanOf(line.arguments).end : name.end });
  return { span, before: `(${label}`, after: ')', ...shared };
}

/** Whether the count of an array is computed, in a file whose variants replace constants. */
function mayVary({ line, outer }: NonNullable<Frame['origin']>): boolean {
  const { declarations } = outer.template.file.names.ast;
  return !isLiteral(line.size as ast.Expression) && declarations.some((each) => each.$type === 'System' && each.attributes !== undefined);
}

export function isLiteral({ $type }: ast.Expression): boolean {
  return ['NumberLiteral', 'Quantity', 'BooleanLiteral', 'StringLiteral'].includes($type);
}
