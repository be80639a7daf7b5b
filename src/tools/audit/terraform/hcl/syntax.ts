import type { Span } from '../../../../base/source.ts';

/* The syntax tree of HCL, the language of Terraform's source. */

export interface Body {
  readonly attributes: ReadonlyMap<string, Attribute>;
  readonly blocks: readonly Block[];
}

export interface Attribute {
  readonly value: Expression;
  readonly at: Span;
}

export interface Block extends Body {
  readonly type: string;
  readonly labels: readonly string[];
  /** Its type and labels. */
  readonly at: Span;
}

export type Expression =
  | { readonly kind: 'literal'; readonly value: string | number | boolean | null }
  | { readonly kind: 'template'; readonly parts: readonly Expression[] }
  | { readonly kind: 'tuple'; readonly items: readonly Expression[] }
  | { readonly kind: 'object'; readonly entries: readonly (readonly [key: Expression, value: Expression])[] }
  | { readonly kind: 'name'; readonly name: string }
  /** Both `a.b` and `a["b"]`. */
  | { readonly kind: 'index'; readonly of: Expression; readonly key: Expression }
  /** `each` calls the item `splatItem`. */
  | { readonly kind: 'splat'; readonly of: Expression; readonly each: Expression }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly expandsLast: boolean }
  | { readonly kind: 'operation'; readonly operator: string; readonly operands: readonly Expression[] }
  | { readonly kind: 'conditional'; readonly condition: Expression; readonly ifTrue: Expression; readonly ifFalse: Expression }
  | ForExpression
  /** Such as a template with directives or strip markers. */
  | { readonly kind: 'unsupported' };

export interface ForExpression {
  readonly kind: 'for';
  readonly keyName: string | undefined;
  readonly valueName: string;
  readonly of: Expression;
  /** Set if the result is an object. */
  readonly key: Expression | undefined;
  readonly value: Expression;
  readonly isGrouped: boolean;
  readonly condition: Expression | undefined;
}

export const splatItem = '*';

/** `line` starts at 1. */
export interface SyntaxMistake {
  readonly message: string;
  readonly line: number;
}

export type HclParser = (file: { readonly uri: string; readonly text: string }) => Body | SyntaxMistake;

/** The names and constant keys of a reference such as `aws.west` or `aws_db_instance.orders[0]`. */
export function pathOf(expression: Expression | undefined): readonly (string | number)[] | undefined {
  if (expression?.kind === 'name') return [expression.name];
  if (expression?.kind !== 'index' || expression.key.kind !== 'literal') return undefined;
  const [path, key] = [pathOf(expression.of), expression.key.value];
  return path && (typeof key === 'string' || typeof key === 'number') ? [...path, key] : undefined;
}

/** The value of an attribute that is a plain string. */
export function constantText(body: Body, name: string): string | undefined {
  const expression = body.attributes.get(name)?.value;
  return expression?.kind === 'literal' && typeof expression.value === 'string' ? expression.value : undefined;
}
