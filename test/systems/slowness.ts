/* Adds workers, limits and slowdowns to a system with traffic, and often calls of operations that share those workers. */
import { type Budget, type Design, type Need, named, namesOf, withLines } from './design.ts';
import type { Dice } from './dice.ts';
import { workloadsOf } from './scenery.ts';

export function addSlowness(dice: Dice, design: Design): Design {
  const limit = (need: Need): Need => {
    if ('of' in need) return { ...need, of: need.of.map(limit) };
    if (need.kind !== 'called') return need;
    const ofNodes = named(design.groups, need.name) ? ['cpu: exponential(2ms)', ...(need.keys ? [] : ['choices: 2'])] : [];
    return { ...need, extras: dice.each(30, ['timeout: 300ms', 'concurrency: 8', ...ofNodes]) };
  };
  const slowDown = (): Budget => ({
    kind: 'timing',
    count: 1,
    isOfPlaces: false,
    targets: [dice.pick(namesOf([...design.groups, ...design.externals]))],
    recovers: null,
    loses: null,
    length: null,
    extras: [`factor: ${dice.pick([3, 30])}`, ...dice.each(50, ['for: 20s'])],
  });
  const extend = <Item extends { readonly extras: readonly string[] }>(item: Item, ...more: string[]) => ({
    ...item,
    extras: [...new Set([...item.extras, ...more])],
  });
  const own = dice.fork();
  const addsCalls = own.chance(50) && !design.scenery.some(({ doubt }) => doubt === 'overload');
  return {
    ...withLines(design, (lines) => lines.map((line) => ({ ...line, need: limit(line.need) }))),
    groups: design.groups.map((group) => extend(group, 'cpu: 1ms', ...dice.each(50, ['workers: 16']), ...dice.each(20, ['queue: 500ms']))),
    scenery: [...design.scenery, ...(addsCalls ? workloadsOf(own, design) : [])],
    externals: design.externals.map((external) => extend(external, 'latency: 20ms')),
    services: design.services.map((service) => ({ ...service, loadGoals: [...service.loadGoals, ...dice.each(20, ['success >= 90%'])] })),
    models: design.models.map((model) => ({ ...model, budgets: [...model.budgets, ...dice.times(0, 1, slowDown)] })),
  };
}
