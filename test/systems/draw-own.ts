/* Gives the nodes of a group needs of their own. */
import { allEdges, type Design, type Leaf, type Line, leavesOf, named, namesOf, needsOf, reachable, targetsOf } from './design.ts';
import type { Dice } from './dice.ts';

export function addOwnNeeds(dice: Dice, design: Design): Design {
  const { standbys, backups, rebuilds, models, dependencies } = design;
  const corrupted = models.flatMap(({ budgets }) => budgets.flatMap(({ kind, targets }) => (kind === 'corrupt' ? targets : [])));
  const copied = [...[...standbys, ...backups, ...rebuilds].map(({ original }) => original), ...namesOf(standbys), ...corrupted];
  const groups = design.groups.filter(({ name }) => !copied.includes(name));
  // The reference counts a stated rate once, and with `own` each node has it.
  const statesRate = (name: string) => needsOf(design, name, allEdges).some((need) => leavesOf(need).some((leaf) => 'rate' in leaf));
  const [owner] = dice.several(namesOf(groups.filter(({ name, size }) => size > 1 && !statesRate(name))), 1);
  const leadsBack = (name: string) => reachable([name], (each) => targetsOf(design, each, allEdges)).has(owner!);
  const [name] = dice.several(
    namesOf(groups).filter((each) => !leadsBack(each)),
    1,
  );
  if (!owner || !name) return design;
  const need = dice.pick<Leaf>([
    { kind: 'all', name, owner },
    { kind: 'majority', name, owner },
    { kind: 'atleast', count: 1, name, owner },
  ]);
  const line: Line = { edge: dice.pick(['needs', 'needs', 'needs', 'verifies']), need };
  const block = { name: owner, lines: [...(named(dependencies, owner)?.lines ?? []), line] };
  return { ...design, dependencies: [...dependencies.filter((each) => each.name !== owner), block] };
}
