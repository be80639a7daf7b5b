import type { Expression } from '../../model/code.ts';
import type { LinkSelector } from '../../model/system-code.ts';
import type { Expression as ExpressionNode, Link } from '../generated/ast.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { NODES } from '../types/type.ts';
import type { Declaration } from './context.ts';
import { builtinDeclaration, withExample } from './context.ts';
import type { SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';
import { listUnionTerms } from './union-terms.ts';

const linksBetween: Declaration = builtinDeclaration(
  'links',
  'links(a: Set<Node>, b: Set<Node>)',
  withExample('The links between two sets of nodes, for a `domain` or a `cut`.', 'domain duct atlantic = links(eu, us)'),
);

/** Call it once the groups and zones are declared, and before the domains. */
export function declareLinkNames(lines: readonly Link[], system: SystemContext): void {
  for (const line of lines.filter((each): each is Link & { name: string } => each.name !== undefined)) {
    const taken = system.scope.find(line.name)?.declaration;
    if (taken?.uri) system.twice(line, taken.kind, taken);
    else system.declare('link', 'link', line, system.links, textOf(line));
  }
}

/** Elaborates a union in which links may appear next to nodes. `links` is absent if there are none. */
export function elaborateNodesAndLinks(
  node: ExpressionNode,
  system: SystemContext,
): { readonly nodes: Expression; readonly links?: readonly LinkSelector[] } {
  const terms = listUnionTerms(node).map((term) => ({ term, selector: elaborateSelector(term, system) }));
  const links = terms.flatMap(({ selector }) => selector ?? []);
  if (links.length === 0) return { nodes: elaborateNodes(node, system) };
  const typed = { type: NODES, span: spanOf(node) };
  const nodes = terms
    .filter(({ selector }) => !selector || selector.kind === 'domain')
    .map(({ term }) => elaborateNodes(term, system))
    .reduce<Expression>((left, right) => ({ kind: 'binary', operator: '|', left, right, ...typed }), { kind: 'set', items: [], ...typed });
  return { nodes, links };
}

function elaborateSelector(node: ExpressionNode, system: SystemContext): LinkSelector | null {
  if (node.$type !== 'NameUse') return null;
  const { name } = node;
  const span = spanOf(node);
  if (!node.arguments) {
    const declaration = system.links.get(name);
    if (declaration?.kind === 'link') system.context.use(span, declaration);
    return declaration ? { kind: declaration.kind === 'link' ? 'line' : 'domain', name, span } : null;
  }
  if (name !== linksBetween.name) return null;
  system.context.use(nameSpanOf(node), linksBetween);
  const [from, to, ...others] = node.arguments.items.map(({ value }) => elaborateNodes(value, system));
  if (from && to && others.length === 0) return { kind: 'between', from, to, span };
  const invalid = system.context.invalid('DS1221', span, '`links` needs two sets of nodes', { help: 'Write `links(a, b)`.' });
  return { kind: 'between', from: invalid, to: invalid, span };
}

/** Null unless all parts of a union are links. */
export function elaborateLinks(node: ExpressionNode, system: SystemContext): LinkSelector[] | null {
  const selectors = listUnionTerms(node).map((term) => elaborateSelector(term, system));
  return selectors.every((selector) => selector !== null) ? selectors : null;
}
