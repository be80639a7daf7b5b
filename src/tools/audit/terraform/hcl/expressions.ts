import { type Expression, splatItem } from './syntax.ts';

/*
 * Turns tree-sitter's tree into expressions. Its grammar groups some operators differently from Terraform: `!a.b` becomes `(!a).b`, and
 * conditionals nest to the left. So only its terms are kept, and the operators between them are grouped again.
 */

export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly children: readonly SyntaxNode[];
}

/** From the loosest to the tightest. */
const operatorLevels: readonly (readonly string[])[] = [['||'], ['&&'], ['==', '!='], ['<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%']];
const groupings = /^(expression|conditional|(unary_|binary_)?operation|(attr_|full_)?splat|index)$/;
const wrappers = /^(literal_value|template_expr|collection_value|for_expr)$/;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };
/** Stands for an interpolation while the text around it is processed. The parser rejects files that contain it. */
const hole = '\0';

const literal = (value: string | number | boolean | null): Expression => ({ kind: 'literal', value });

export function expressionOf(node: SyntaxNode, text: string): Expression {
  return new Grouping(tokensOf(node), text).conditional();
}

function tokensOf(node: SyntaxNode): readonly SyntaxNode[] {
  return groupings.test(node.type) ? node.children.flatMap(tokensOf) : [node];
}

class Grouping {
  private next = 0;

  constructor(
    private readonly tokens: readonly SyntaxNode[],
    private readonly text: string,
  ) {}

  conditional(): Expression {
    const condition = this.operation(0);
    if (!this.take(['?'])) return condition;
    const ifTrue = this.conditional();
    this.take([':']);
    return { kind: 'conditional', condition, ifTrue, ifFalse: this.conditional() };
  }

  private operation(level: number): Expression {
    const operators = operatorLevels[level];
    if (!operators) return this.unary();
    let left = this.operation(level + 1);
    for (let token = this.take(operators); token; token = this.take(operators))
      left = { kind: 'operation', operator: token.type, operands: [left, this.operation(level + 1)] };
    return left;
  }

  private unary(): Expression {
    const sign = this.take(['!', '-']);
    if (sign) return { kind: 'operation', operator: sign.type, operands: [this.unary()] };
    if (!this.take(['('])) return this.traversal(termOf(this.tokens[this.next++] as SyntaxNode, this.text));
    const inner = this.conditional();
    this.take([')']);
    return this.traversal(inner);
  }

  /** `[*]` applies all that follows to each item, and the older `.*` only the attributes. */
  private traversal(start: Expression, steps: readonly string[] = ['get_attr', 'legacy_index', 'new_index', '[*]', '.*']): Expression {
    const item: Expression = { kind: 'name', name: splatItem };
    let of = start;
    for (let step = this.take(steps); step; step = this.take(steps)) {
      if (step.type === '[*]') of = { kind: 'splat', of, each: this.traversal(item) };
      else if (step.type === '.*') of = { kind: 'splat', of, each: this.traversal(item, ['get_attr', 'legacy_index']) };
      else of = { kind: 'index', of, key: keyOf(step, this.text) };
    }
    return of;
  }

  private take(types: readonly string[]): SyntaxNode | undefined {
    return types.includes(this.tokens[this.next]?.type ?? '') ? this.tokens[this.next++] : undefined;
  }
}

function keyOf(step: SyntaxNode, text: string): Expression {
  if (step.type === 'new_index') return expressionsIn(step, text)[0] as Expression;
  if (step.type === 'legacy_index') return literal(Number(/\d+$/.exec(text.slice(step.start, step.end))?.[0]));
  return literal(namesIn(step, text)[0] as string);
}

function termOf(node: SyntaxNode, text: string): Expression {
  const { type, start, end, children } = node;
  if (wrappers.test(type)) return termOf(children[0] as SyntaxNode, text);
  switch (type) {
    case 'numeric_lit':
      return literal(Number(text.slice(start, end)));
    case 'bool_lit':
      return literal(text.slice(start, end) === 'true');
    case 'null_lit':
      return literal(null);
    case 'variable_expr':
      return { kind: 'name', name: text.slice(start, end) };
    case 'tuple':
      return { kind: 'tuple', items: expressionsIn(node, text) };
    case 'object':
      return { kind: 'object', entries: childrenOf(node, 'object_elem').map((entry) => entryOf(entry, text)) };
    case 'function_call': {
      const [list = node] = childrenOf(node, 'function_arguments');
      const expandsLast = childrenOf(list, 'ellipsis').length > 0;
      return { kind: 'call', name: namesIn(node, text)[0] as string, args: expressionsIn(list, text), expandsLast };
    }
    case 'for_tuple_expr':
    case 'for_object_expr':
      return forOf(node, text);
    default:
      return templateOf(node, text);
  }
}

/** A bare name as a key is a string. */
function entryOf(entry: SyntaxNode, text: string): readonly [Expression, Expression] {
  const [key, value] = expressionsIn(entry, text) as [Expression, Expression];
  return [key.kind === 'name' && text[entry.start] !== '(' ? literal(key.name) : key, value];
}

function forOf(node: SyntaxNode, text: string): Expression {
  const [intro] = childrenOf(node, 'for_intro') as [SyntaxNode];
  const [valueName, keyName] = namesIn(intro, text).toReversed() as [string, string?];
  const [value, key] = expressionsIn(node, text).toReversed() as [Expression, Expression?];
  const [condition] = childrenOf(node, 'for_cond').flatMap((each) => expressionsIn(each, text));
  const isGrouped = childrenOf(node, 'ellipsis').length > 0;
  return { kind: 'for', keyName, valueName, of: expressionsIn(intro, text)[0] as Expression, key, value, isGrouped, condition };
}

/** The grammar drops white space next to interpolations, so the literal parts come from the text. */
function templateOf(node: SyntaxNode, text: string): Expression {
  const interpolations = childrenOf(node, 'template_interpolation');
  const isPlain = (each: SyntaxNode): boolean => each.children.length === 3 && childrenOf(each, 'expression').length === 1;
  if (childrenOf(node, 'template_directive').length > 0 || !interpolations.every(isPlain)) return { kind: 'unsupported' };
  const starts = [node.start, ...interpolations.map(({ end }) => end)];
  const ends = [...interpolations.map(({ start }) => text.indexOf('${', start)), node.end];
  const written = starts.map((start, at) => text.slice(start, ends[at])).join(hole);
  const content = node.type === 'heredoc_template' ? heredocContent(written.trim()) : written.trim().slice(1, -1);
  const parts = content.split(hole).flatMap((piece, at) => {
    const plain = piece.replace(/([$%])\1\{/g, '$1{');
    const own = piece === '' ? [] : [literal(node.type === 'heredoc_template' ? plain : unescaped(plain))];
    return [...own, ...interpolations.slice(at, at + 1).flatMap((each) => expressionsIn(each, text))];
  });
  // A sole interpolation keeps its type.
  return parts.length > 1 ? { kind: 'template', parts } : (parts[0] ?? literal(''));
}

function heredocContent(written: string): string {
  const lines = written.split('\n').slice(1, -1);
  const isBlank = (line: string): boolean => line.trim() === '';
  const indent = lines.reduce((least, line) => (isBlank(line) ? least : Math.min(least, line.search(/\S/))), Infinity);
  return lines.map((line) => `${written.startsWith('<<-') && !isBlank(line) ? line.slice(indent) : line}\n`).join('');
}

function unescaped(content: string): string {
  return content.replace(/\\(u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length > 1 ? String.fromCodePoint(Number.parseInt(code.slice(1), 16)) : (escapes[code] ?? code),
  );
}

function childrenOf({ children }: SyntaxNode, type: string): readonly SyntaxNode[] {
  return children.filter((child) => child.type === type);
}

function expressionsIn(node: SyntaxNode, text: string): readonly Expression[] {
  return childrenOf(node, 'expression').map((child) => expressionOf(child, text));
}

function namesIn(node: SyntaxNode, text: string): readonly string[] {
  return childrenOf(node, 'identifier').map(({ start, end }) => text.slice(start, end));
}
