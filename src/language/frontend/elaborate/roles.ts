import { listed } from '../../../base/units.ts';
import type { Fix } from '../../../findings/finding.ts';
import type { Expression as ExpressionNode, Run, RunAlternative, Runs } from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { spanOf, spanOfProperty, textOf } from '../syntax.ts';
import type { Declaration, Elaboration } from './context.ts';

/** Whether roles are written in braces by mistake, as in `run P on { server: a }`. */
export function isBraced(nodes: ExpressionNode): boolean {
  return nodes.$type === 'BraceLiteral' && nodes.entries.some(({ value }) => value !== undefined);
}

/** The quick fix that removes the braces from `run P on { server: a }`. */
function withoutBraces(nodes: ExpressionNode): Fix[] {
  const inner = /^\{\s*(\w+\s*:.*?)\s*\}$/s.exec(textOf(nodes))?.[1];
  return inner === undefined ? [] : [{ title: 'Remove the braces', edits: [{ span: spanOf(nodes), text: inner }], preferred: true }];
}

/** The roles that a line can bind. For a product, `optional` lists those with a default, and plain nodes are allowed too. */
export interface Roles {
  readonly roles: ReadonlyMap<string, Declaration>;
  readonly optional?: readonly string[] | undefined;
}

/** Checks the roles after `on`, in a `run` line or a product's `runs` line. */
export function checkRoles(
  node: Run | Runs,
  { roles: declared, optional }: Roles,
  context: Elaboration,
  chosen: Run | Runs | RunAlternative = node,
): void {
  const roles = [...declared.keys()];
  const what = `${optional ? 'product' : 'protocol'} \`${chosen.protocol}\``;
  const head = `${node.$type === 'Run' ? 'run' : 'runs'} ${chosen.protocol}`;
  for (const binding of node.roles) {
    const declaration = declared.get(binding.role);
    if (declaration) context.use(spanOfProperty(binding, 'role'), declaration);
  }
  const nameSpan = spanOfProperty(chosen, 'protocol');
  const example = roles.map((role) => `${role}: …`).join(', ');
  if (roles.length === 0 && node.roles.length > 0) {
    const first = node.roles[0]!;
    context.error('DS1232', spanOf(first), `${what} has no roles`, {
      help: `Write \`${head} on nodes\`.`,
    });
    return;
  }
  if (roles.length > 0 && node.nodes && (!optional || isBraced(node.nodes))) {
    context.error('DS1232', spanOf(node.nodes), `${what} has the roles ${listed(roles)}, and each needs nodes`, {
      help: `Write \`${head} on ${example}\`.`,
      fixes: withoutBraces(node.nodes),
    });
    return;
  }
  const bound = new Set<string>();
  for (const binding of node.roles) {
    const span = spanOfProperty(binding, 'role');
    if (!roles.includes(binding.role)) {
      const near = nearest(binding.role, roles);
      context.error('DS1232', span, `${what} has no role \`${binding.role}\``, didYouMean(near, span, `Its roles are ${listed(roles)}.`));
    } else if (bound.has(binding.role)) {
      context.error('DS1232', span, `role \`${binding.role}\` is listed twice`, { help: 'Join its nodes: `a + b`.' });
    }
    bound.add(binding.role);
  }
  const missing = roles.filter((role) => !bound.has(role) && !optional?.includes(role));
  const unknown = node.roles.some((binding) => !roles.includes(binding.role));
  if (node.nodes || missing.length === 0 || unknown) return;
  context.error(
    'DS1232',
    nameSpan,
    `role${missing.length === 1 ? '' : 's'} ${listed(missing)} of \`${chosen.protocol}\` ${missing.length === 1 ? 'has' : 'have'} no nodes`,
    {
      help: `Write \`${head} on ${example}\`, with \`{}\` for a role without nodes.`,
    },
  );
}
