import { connectionsEntry } from '../../model/builtins/fault-action-entries.ts';
import type { Expression } from '../../model/code.ts';
import type { ActionTargetCode } from '../../model/system-code.ts';
import type { NameUse } from '../generated/ast.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { NODE, NODES } from '../types/type.ts';
import { type Declaration, wordDeclaration } from './context.ts';
import { elaborateExpression } from './expressions.ts';
import { resolveLayer } from './layers.ts';
import type { SystemContext } from './system-context.ts';

export const connectionsDeclaration: Declaration = wordDeclaration('connections', connectionsEntry);

export function isConnections({ name, arguments: given }: NameUse, { scope }: SystemContext): boolean {
  return name === 'connections' && given !== undefined && !scope.find(name)?.callable;
}

/** `connections(LAYER, NODE)` in a fault action. Returns null after reporting an error. */
export function elaborateConnections(name: string, node: NameUse, system: SystemContext): ActionTargetCode | null {
  const { context, scope } = system;
  const span = spanOf(node);
  context.use(nameSpanOf(node), connectionsDeclaration);
  const [layer, member, surplus] = node.arguments?.items ?? [];
  if (!layer?.value || !member?.value || surplus) {
    context.error('DS1252', span, '`connections` takes a deployment and one of its members', {
      help: `Write it as in \`${connectionsEntry.example}\`.`,
    });
    return null;
  }
  const deployed = resolveLayer({ name: textOf(layer.value), span: spanOf(layer.value) }, system);
  const owner = elaborateExpression(member.value, NODE, scope, context);
  const lists = (deployed?.protocol.code.connects ?? []).map(
    (variable): Expression => ({ kind: 'remote-state', node: owner, name: variable, type: NODES, span }),
  );
  if (!deployed || lists.length === 0) return null;
  const value = lists.reduce((left, right) => ({ kind: 'binary', operator: '|', left, right, type: NODES, span }));
  return { name, value, choice: { one: false, state: { run: deployed.run, text: textOf(node) } } };
}
