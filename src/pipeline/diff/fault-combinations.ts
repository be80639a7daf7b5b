import { counted } from '../../base/units.ts';
import { joined } from '../../findings/words/grammar.ts';
import type { CutBudget } from '../../language/model/budget.ts';
import { isDomainBudget, withChosenDomains, zonesOfBudget, zonesPhrase } from '../../language/model/domains.ts';
import { endsOf } from '../../language/model/network/link-id.ts';
import { describeStake, isStakeBudget, renumberStake } from '../../language/model/stake.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import { linksInOther } from './links.ts';
import type { SystemMatch } from './system-match.ts';

export interface Faults {
  readonly budgets: readonly Budget[];
  readonly cuts?: readonly CutBudget[] | undefined;
}

/** A part of a fault model: certain zones, a number of nodes in each group, and some of the faults of the network. */
export interface Combination extends Faults {
  /** "the loss of zone `a` together with 1 failed node of `etcd`" */
  readonly text: string;
}

interface Part extends Faults {
  readonly size: number;
  readonly phrases: readonly string[];
}

const maxCombinations = 2_000;

/** The combinations that reach these nodes, the smallest first. Null if there are too many. */
export function combinationsWithin(system: System, model: FaultModel, nodes: readonly number[]): Combination[] | null {
  const own = new Set(nodes);
  const cuts = (model.cuts ?? []).map((cut) =>
    upTo(cut.count, (count) => ({ budgets: [], cuts: [{ ...cut, count }], size: count, phrases: [counted(count, 'cut link')] })),
  );
  const parts = product([...model.budgets.map((budget) => partsOf(system, budget, own)), ...cuts], Infinity);
  if (parts === null) return null;
  const textOf = ([first = 'no fault', ...others]: readonly string[]): string =>
    others.length === 0 ? first : `${first} together with ${joined(others)}`;
  return parts.sort((a, b) => a.size - b.size).map(({ budgets, cuts, phrases }) => ({ budgets, cuts, text: textOf(phrases) }));
}

function upTo(most: number, partOf: (count: number) => Part): Part[] | null {
  return most > maxCombinations ? null : Array.from({ length: most }, (_, at) => partOf(at + 1));
}

/** Every way to take at most one part from each list, with at most `most` faults in all. */
function product(lists: readonly (readonly Part[] | null)[], most: number): Part[] | null {
  const all: Part[] = [{ budgets: [], cuts: [], size: 0, phrases: [] }];
  for (const list of lists) {
    if (list === null) return null;
    for (const first of [...all]) {
      for (const next of list.filter(({ size }) => size > 0 && first.size + size <= most)) {
        const [budgets, cuts] = [
          [...first.budgets, ...next.budgets],
          [...(first.cuts ?? []), ...(next.cuts ?? [])],
        ];
        all.push({ budgets, cuts, size: first.size + next.size, phrases: [...first.phrases, ...next.phrases] });
      }
      if (all.length > maxCombinations) return null;
    }
  }
  return all;
}

const adjectives = { crash: 'failed', omission: 'lossy', timing: 'slow', byzantine: 'Byzantine' } as const;

function partsOf(system: System, budget: Budget, own: ReadonlySet<number>): Part[] | null {
  if (budget.kind === 'outage' || isDomainBudget(budget)) {
    const zones = zonesOfBudget(budget).filter(
      (zone) => system.zones[zone]?.links || system.zones[zone]?.nodes.some((node) => own.has(node)),
    );
    const single = (zone: number): Part => ({
      budgets: [budget.kind === 'outage' ? { ...budget, zones: [zone], count: 1 } : withChosenDomains(system.zones, budget, [zone])],
      size: 1,
      phrases: [`${budget.kind === 'outage' ? 'the loss of' : `${adjectives[budget.kind]} nodes in`} ${zonesPhrase(system, [zone])}`],
    });
    return product(
      zones.map((zone) => [single(zone)]),
      budget.kind === 'outage' ? budget.count : budget.whole.count,
    );
  }
  if (isStakeBudget(budget)) {
    const phrases = [`${adjectives[budget.kind]} nodes with ${describeStake(budget.stake)}`];
    return [{ budgets: [budget], size: budget.count, phrases }];
  }
  if (!('count' in budget)) {
    const phrase = { partition: 'a partition', loss: 'lost messages', duplicate: 'duplicated messages' }[budget.kind];
    return [{ budgets: [budget], size: 1, phrases: [phrase] }];
  }
  const groups = Map.groupBy(
    budget.nodes.filter((node) => own.has(node)),
    (node) => system.groups[system.nodes[node]?.group ?? -1]?.name,
  );
  const lists = [...groups].map(([name, nodes]) =>
    upTo(Math.min(budget.count, nodes.length), (count) => ({
      budgets: [{ ...budget, nodes, count }],
      size: count,
      phrases: [`${counted(count, `${adjectives[budget.kind]} node`)} of \`${name}\``],
    })),
  );
  return product(lists, budget.count);
}

/** The same faults in the old version. Zones and nodes that it didn't have can't fail there. */
export function inOldVersion(match: SystemMatch, { budgets, cuts = [] }: Faults): Faults {
  const nodesOf = (nodes: readonly number[]): number[] => match.nodesInOther('now', nodes);
  const zonesOf = (zones: readonly number[]): number[] => zones.flatMap((zone) => match.partner('now', 'zones', zone) ?? []);
  const translated = (budget: Budget): Budget[] => {
    if (budget.kind === 'partition') return [budget];
    if (budget.kind === 'outage') {
      const zones = zonesOf(budget.zones);
      return zones.length === 0 ? [] : [{ ...budget, zones, count: Math.min(budget.count, zones.length) }];
    }
    if (!('count' in budget)) return [{ ...budget, nodes: budget.nodes && nodesOf(budget.nodes) }];
    const nodes = nodesOf(budget.nodes);
    const whole = budget.whole && { whole: { ...budget.whole, zones: zonesOf(budget.whole.zones) } };
    const stake = renumberStake(budget, () => match.systems.old.nodes.map(({ index }) => match.nodesInOther('old', [index])[0] ?? -1));
    return nodes.length === 0 ? [] : [{ ...budget, ...whole, ...stake, nodes, count: Math.min(budget.count, nodes.length) }];
  };
  return { budgets: budgets.flatMap(translated), cuts: cuts.map((cut) => ({ ...cut, ...translateCut(match, cut) })) };
}

function translateCut(match: SystemMatch, cut: CutBudget): Pick<CutBudget, 'nodes' | 'links'> {
  if (!cut.links) return { nodes: match.nodesInOther('now', cut.nodes) };
  const links = linksInOther(match, 'now', cut.links);
  return { links, nodes: [...new Set(links.flatMap(endsOf))].sort((a, b) => a - b) };
}
