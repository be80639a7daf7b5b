import type { Expression } from '../../model/code.ts';
import type { ConstantCode } from '../../model/system-code.ts';
import type { Type } from '../../model/types.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { resolveType } from '../types/resolve.ts';
import { typeToString } from '../types/type.ts';
import { type Elaboration, errorExpression } from './context.ts';
import { elaborateExpression, elaborateValue } from './expressions.ts';
import type { MarkedConst } from './parts/marks.ts';
import type { Scope } from './scope.ts';

/** Elaborates a constant of a file or system. `scope` contains the constants declared before it. */
export function elaborateConstant(
  node: MarkedConst,
  scope: Scope,
  context: Elaboration,
): { code: ConstantCode; type: Type; detail: string } {
  const inner = scope.child('constant');
  const written = node.type
    ? resolveType(node.type, inner, context)
    : node.replaced && elaborateValue(node.replaced, null, inner, context).type;
  const declared = { name: node.name, span: spanOf(node), nameSpan: nameSpanOf(node) };
  if (written && node.isParameter && !node.value)
    return { code: { ...declared, value: errorExpression(declared.span) }, type: written, detail: textOf(node) };
  const value = written ? elaborateExpression(node.value, written, inner, context) : elaborateValue(node.value, null, inner, context);
  const type = written ?? value.type;
  const detail = node.isParameter ? textOf(node) : `const ${node.name}: ${typeToString(type)} = ${textOf(node.value)}`;
  return {
    code: { name: node.name, value, span: declared.span, nameSpan: declared.nameSpan, ...(node.slot && { slot: node.slot }) },
    type,
    detail,
  };
}

/** Replaces references to constants with their values, so that the expression can be used in any file. */
export function inlineConstants(expression: Expression, constants: ReadonlyMap<string, Expression>): Expression {
  const inline = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(inline);
    if (typeof part !== 'object' || part === null) return part;
    if ('kind' in part && part.kind === 'constant' && 'name' in part) return constants.get(String(part.name)) ?? part;
    return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, key === 'type' || key === 'span' ? value : inline(value)]));
  };
  return inline(expression) as Expression;
}
