import type { AstNode } from 'langium';
import { compiledGrammar } from '../generated/rules.ts';
import { itemLists } from '../syntax/grammar.ts';
import { placeOf, spanOfProperty } from '../syntax.ts';

/** The syntactic roles of tokens, by offset. They come from the tree, because a token's spelling doesn't determine its layout. */
export interface TokenRoles {
  /** First tokens of declarations, members and statements. */
  readonly items: ReadonlySet<number>;
  /** The first tokens of actions that directly follow the condition of a `when`. */
  readonly actions: ReadonlySet<number>;
  /** For each token, the end of the longest node that starts there. */
  readonly ends: ReadonlyMap<number, number>;
  /** Tokens that start a node. A bracket among them is set apart from the name before it: `node a (cpu: 1ms)`, `in [a, b]`. */
  readonly apart: ReadonlySet<number>;
  /** `{` and `}` of sets and maps. */
  readonly literals: ReadonlySet<number>;
  /** `<`, `>` and `-` between two values. */
  readonly operators: ReadonlySet<number>;
  /** Conditions after `requires safety`, which are padded to line up with those after `requires liveness`. */
  readonly padded: ReadonlySet<number>;
  /** Sentences of requirements, which are indented below their `else`. */
  readonly sentences: ReadonlySet<number>;
}

const lists = itemLists(compiledGrammar);

export function rolesIn(file: AstNode): TokenRoles {
  const items = new Set<number>();
  const actions = new Set<number>();
  const ends = new Map<number, number>();
  const apart = new Set<number>();
  const literals = new Set<number>();
  const operators = new Set<number>();
  const padded = new Set<number>();
  const sentences = new Set<number>();
  const waiting: AstNode[] = [file];
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    const { offset, end } = placeOf(node);
    const { $type: type, $container: parent, $containerProperty: property } = node;
    if (parent && lists.has(`${parent.$type}.${property}`)) items.add(offset);
    if (type === 'Sentence') sentences.add(offset);
    if (type === 'EnumMember') items.add(offset);
    if (property === 'call' || property === 'action') if (followsCondition(parent)) actions.add(offset);
    ends.set(offset, Math.max(end, ends.get(offset) ?? 0));
    if (type !== 'Arguments' && type !== 'PathStep' && !(type === 'Attributes' && parent?.$type === 'Timing')) apart.add(offset);
    if (type === 'BraceLiteral') literals.add(offset).add(end - 1);
    if (type === 'Binary') operators.add(spanOfProperty(node, 'operator').start);
    const children = childrenOf(node);
    if (children.some((child) => kindOf(child) === 'liveness')) {
      for (const child of children) if (kindOf(child) === 'safety') padded.add(spanOfProperty(child, 'condition').start);
    }
    for (const child of children) waiting.push(child);
  }
  return { items, actions, ends, apart, literals, operators, padded, sentences };
}

const followsCondition = (parent: (AstNode & { condition?: unknown; wait?: unknown }) | undefined): boolean =>
  parent?.condition !== undefined && parent.wait === undefined;

const kindOf = (node: AstNode): unknown => (node.$type === 'Requires' ? (node as AstNode & { kind?: unknown }).kind : undefined);

function childrenOf(node: AstNode): AstNode[] {
  return Object.entries(node)
    .filter(([name]) => !name.startsWith('$'))
    .flatMap(([, value]) => value)
    .filter((value): value is AstNode => typeof value === 'object' && value !== null && '$type' in value);
}
