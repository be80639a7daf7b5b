import type { Expression } from './code.ts';
import type { NeedCode } from './system-code.ts';
import { someExpression } from './walk.ts';

/** One of `count` nodes to which `own` deals others. */
export interface Owner {
  readonly position: number;
  readonly count: number;
}

export function dealNodes(nodes: readonly number[], { position, count }: Owner): number[] {
  const turn = Math.min(count, nodes.length);
  return nodes.filter((_, at) => at % turn === position % turn);
}

export function usesOwn(expression: Expression): boolean {
  return someExpression(expression, ({ kind }) => kind === 'own');
}

export function needUsesOwn(need: NeedCode): boolean {
  switch (need.kind) {
    case 'service':
    case 'deployment':
      return false;
    case 'nodes':
      return usesOwn(need.value);
    case 'serving':
      return [need.rate, need.nodes].some(usesOwn);
    case 'served':
      return needUsesOwn(need.of) || need.attributes.some(({ value }) => usesOwn(value));
    case 'failover':
      return usesOwn(need.after) || ('kind' in need.of ? usesOwn(need.of) : need.of.some(needUsesOwn));
    case 'grace':
      return usesOwn(need.length) || needUsesOwn(need.of);
    case 'atleast':
      return (typeof need.count !== 'number' && usesOwn(need.count)) || need.of.some(needUsesOwn);
  }
}
