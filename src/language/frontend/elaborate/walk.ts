import type { AstNode } from 'langium';
import type { Expression, NameUse } from '../generated/ast.ts';

/** The variable at the root of an assignment target, or null if the root isn't a variable. */
export function rootName(target: Expression): string | null {
  let at: Expression | undefined = target;
  while (at && (at.$type === 'Member' || at.$type === 'Index')) at = at.receiver;
  return at?.$type === 'NameUse' && !at.arguments ? at.name : null;
}

/** The variables that some code assigns, and the functions that it calls, which may assign state too. */
export function assignedIn(code: AstNode): { readonly variables: ReadonlySet<string>; readonly calls: ReadonlySet<string> } {
  const variables = new Set<string>();
  const calls = new Set<string>();
  // This uses an explicit stack, because it runs before the nesting depth has been checked.
  const stack: AstNode[] = [code];
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (node.$type === 'Assignment' && (node as { operator?: string }).operator !== undefined) {
      const name = rootName((node as AstNode & { target: Expression }).target);
      if (name !== null) variables.add(name);
    }
    if (node.$type === 'NameUse' && (node as NameUse).arguments) calls.add((node as NameUse).name);
    for (const key in node) {
      if (key[0] === '$') continue;
      const value: unknown = node[key as keyof AstNode];
      if (Array.isArray(value)) {
        for (const item of value) if (isNode(item)) stack.push(item);
      } else if (isNode(value)) stack.push(value);
    }
  }
  return { variables, calls };
}

export const isNode = (value: unknown): value is AstNode => typeof value === 'object' && value !== null && '$type' in value;

/** The children of a syntax node. Properties that begin with `$`, such as the link to the parent, are skipped. */
export function childrenOf(node: object): AstNode[] {
  return Object.entries(node).flatMap(([name, value]) => (name.startsWith('$') ? [] : [value].flat().filter(isNode)));
}
