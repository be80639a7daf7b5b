import { mean } from '../model/distributions.ts';
import type { System } from '../model/system.ts';

/** Mean service time of a message by node, ns; 0 where nothing is said. */
export function serviceTimes({ nodes, groups }: Pick<System, 'nodes' | 'groups'>): number[] {
  const times = groups.map(({ attributes: { cpu } }) => (cpu === null ? 0 : Math.max(0, mean(cpu))));
  return nodes.map(({ group }) => (Number.isFinite(times[group]) ? (times[group] as number) : 0));
}
