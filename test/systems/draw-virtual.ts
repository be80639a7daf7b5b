/* Lets a service have one of its needs through a virtual node, which no budget may hit. */
import type { Design, Group, Line } from './design.ts';
import type { Dice } from './dice.ts';

const ledger: Group = { name: 'ledger', size: 1, zones: [], rates: null, capacity: 100, weight: null, extras: ['virtual: true'] };

export function addVirtualNode(dice: Dice, design: Design): Design {
  const isPlain = ({ edge, need }: Line): boolean =>
    edge === 'needs' && !('of' in need) && !['serving', 'called', 'active'].includes(need.kind);
  const [line] = dice.several(design.services.flatMap(({ lines }) => lines).filter(isPlain), 1);
  if (!line) return design;
  const through: Line = { edge: 'needs', need: { kind: 'all', name: ledger.name } };
  return {
    ...design,
    groups: [...design.groups, ledger],
    dependencies: [...design.dependencies, { name: ledger.name, lines: [line] }],
    services: design.services.map((service) => ({ ...service, lines: service.lines.map((each) => (each === line ? through : each)) })),
  };
}
