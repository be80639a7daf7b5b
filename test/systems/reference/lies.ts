/* Which services believe some Byzantine nodes, as "Dependencies that lie" in the manual has it. Deployments answer for themselves. */
import { type Budget, type Design, type Leaf, type Need, named, needsOf, nodesOf } from '../design.ts';
import { allMachines, nodesIn } from './disasters.ts';

export function listMisled(design: Design, liars: readonly string[]): string[] {
  const misled = new Set<string>();
  const listWrong = (name: string): boolean[] =>
    nodesOf(named(design.groups, name)!).map((node) => misled.has(name) || liars.includes(node));
  const isWrongLeaf = (leaf: Leaf): boolean => {
    const hasWrongCache = leaf.kind === 'called' && leaf.cache !== null && isAnyWrong(leaf.cache.name);
    const group = named(design.groups, leaf.name);
    if (!group) return hasWrongCache || isAnyWrong(leaf.name);
    const isWeighted = leaf.kind === 'weighted' || (leaf.kind === 'share' && leaf.isWeighted);
    const weights = listWrong(leaf.name).map((_, at) => (isWeighted && at === 0 ? (group.weight ?? 1) : 1));
    const add = (counts: (at: number) => boolean) => weights.reduce((sum, weight, at) => (counts(at) ? sum + weight : sum), 0);
    const wrong = add((at) => listWrong(leaf.name)[at]!);
    return (
      hasWrongCache ||
      (wrong > 0 &&
        wrong >=
          countAgreeing(
            leaf,
            add(() => true),
          ))
    );
  };
  const isAnyWrong = (name: string): boolean =>
    named(design.groups, name) ? listWrong(name).includes(true) : misled.has(name) && !named(design.deployments, name);
  const isWrong = (need: Need): boolean => {
    if (!('of' in need)) return isWrongLeaf(need);
    return need.of.filter(isWrong).length >= (need.kind === 'some' && need.count < need.of.length ? need.count : 1);
  };
  for (let before = -1; before < misled.size;) {
    before = misled.size;
    for (const { name } of [...design.services, ...design.groups]) if (needsOf(design, name, ['needs']).some(isWrong)) misled.add(name);
  }
  return design.services.flatMap(({ name }) => (misled.has(name) ? name : []));
}

/** The weight of the nodes whose answers must match. */
export function countAgreeing(leaf: Leaf, total: number): number {
  if (leaf.kind === 'part' || leaf.kind === 'all') return total;
  if (leaf.kind === 'majority') return Math.floor(total / 2) + 1;
  if (leaf.kind === 'share') return Math.ceil((leaf.percent * total) / 100);
  return 'count' in leaf ? leaf.count : 1;
}

/** Whether a service is misled if every node lies that may. A store that can be replaced by a lying standby counts as lying itself. */
export function mayBeMisled(design: Design, budgets: readonly Budget[]): boolean {
  const listSuspects = ({ targets }: Budget) =>
    targets.length === 0 ? allMachines(design) : targets.flatMap((target) => nodesIn(design, target));
  const suspects = budgets.filter(({ kind }) => kind === 'byzantine').flatMap(listSuspects);
  const stores = design.standbys.map(({ name, original }) => [...nodesIn(design, name), ...nodesIn(design, original)]);
  const hasLyingStore = stores.some((nodes) => nodes.some((node) => suspects.includes(node)));
  return suspects.length > 0 && listMisled(design, hasLyingStore ? [...suspects, ...stores.flat()] : suspects).length > 0;
}
