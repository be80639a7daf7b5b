import type { Expression } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import type { Budget, Expression as ExpressionNode, NameUse } from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import { NODES } from '../types/type.ts';
import type { SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';

/** Whether the targets of a budget are `stake` or `stake(nodes)`. Nodes with that name come first, but a number with it doesn't. */
export function isStake(targets: ExpressionNode, { scope }: SystemContext): targets is NameUse {
  if (targets.$type !== 'NameUse' || targets.name !== 'stake') return false;
  const declaration = scope.find('stake')?.declaration;
  return declaration === undefined || isNumeric(declaration.type);
}

function isNumeric(type: Type | undefined): boolean {
  return type?.kind === 'List' ? isNumeric(type.of) : type?.kind === 'Int' || type?.kind === 'Real';
}

/** Returns false after reporting a budget of stake that is no `crash` or `byzantine`, or that lists more than one set of nodes. */
export function checkStake({ kind, unit, targets }: Budget, system: SystemContext): boolean {
  if (!targets || !isStake(targets, system)) return true;
  if ((kind !== 'crash' && kind !== 'byzantine') || unit !== undefined) {
    system.context.error('DS1216', spanOf(targets), "this budget can't be a share of the stake", {
      help: 'Write `crash 30% of stake` or `byzantine 30% of stake`.',
    });
    return false;
  }
  const items = targets.arguments?.items;
  if (!items || (items.length === 1 && items[0]?.name === undefined)) return true;
  system.context.error('DS1216', spanOf(targets), '`stake` takes one set of nodes', {
    help: 'Write `stake(validator)`, or `stake(genesis | joined)` for several groups.',
  });
  return false;
}

/** The nodes among which those with a `stake` count. */
export function elaborateHolders(stake: NameUse, system: SystemContext): Expression {
  const among = stake.arguments?.items[0]?.value;
  return among ? elaborateNodes(among, system) : { kind: 'all-nodes', type: NODES, span: spanOf(stake) };
}
