import type { CutBudget } from './budget.ts';
import type { PlainAction } from './builtins/fault-actions.ts';
import { targetedCopy, targetedLinks } from './fault-targets.ts';
import type { LinkId } from './network/link-id.ts';
import { distinctLinks, filterLinks } from './network/link-id.ts';
import type { FaultAction } from './scenario.ts';
import type { FaultModel, System } from './system.ts';

/** The links between these nodes, which must be ascending. Without `link` lines, every pair has one. */
export function linksAmong({ network }: Pick<System, 'network'>, nodes: readonly number[]): LinkId[] {
  if (network.complete) return nodes.flatMap((a, at) => nodes.slice(at + 1).map((b): LinkId => [a, b]));
  const inside = new Set(nodes);
  return filterLinks(network, (row) => inside.has(network.from[row]!) && inside.has(network.to[row]!));
}

/** Returns a test of whether a budget can cut a link. */
export function canCut({ nodes, links }: CutBudget): (link: LinkId) => boolean {
  const [ends, named] = [new Set(nodes), links && new Set(links.map(String))];
  return (link) => ends.has(link[0]) && ends.has(link[1]) && (named?.has(`${link}`) ?? true);
}

/** The links that fail with these zones and domains. */
export function listLinksIn({ zones }: Pick<System, 'zones'>, outages: readonly number[]): LinkId[] {
  return distinctLinks(outages.flatMap((zone) => zones[zone]?.links ?? []));
}

/** The links that the outages of a fault model can take. */
export function listDuctedLinks(system: Pick<System, 'zones'>, model: Pick<FaultModel, 'budgets'> | null): LinkId[] {
  return listLinksIn(system, model?.budgets.flatMap((budget) => (budget.kind === 'outage' ? budget.zones : [])) ?? []);
}

export function countLinksAmong(network: System['network'], nodes: readonly number[]): number {
  return network.complete ? (nodes.length * (nodes.length - 1)) / 2 : linksAmong({ network }, nodes).length;
}

/** Whether a fault model can cut a link that messages between these nodes may use. With listed links, that can be any link. */
export function canCutBetween(system: System, model: FaultModel | null, nodes: readonly number[]): boolean {
  return (model?.cuts ?? []).some(({ count, nodes: ends }) => {
    if (count === 0 || nodes.length < 2) return false;
    const { complete, from, to } = system.network;
    const inside = new Set(ends);
    if (complete) return nodes.filter((node) => inside.has(node)).length > 1;
    return from.some((node, link) => node !== to[link] && inside.has(node) && inside.has(to[link] as number));
  });
}

/** The links on which an action drops messages. Null if it is another kind of action. */
export function linksCutBy(system: System, action: PlainAction): LinkId[] | null {
  const ends = action.kind === 'cut' || action.kind === 'loss' ? targetedLinks(action) : null;
  const all = [...system.nodes.keys()];
  if (ends !== null) {
    const [from, to] = [new Set(ends.from), new Set(ends.to)];
    const isCut = ([a, b, copy = 0]: LinkId): boolean =>
      copy === (targetedCopy(action) ?? copy) && ((from.has(a) && to.has(b)) || (from.has(b) && to.has(a)));
    return linksAmong(
      system,
      all.filter((node) => from.has(node) || to.has(node)),
    ).filter(isCut);
  }
  if (action.kind !== 'partition' && action.kind !== 'isolate') return null;
  const sides = action.kind === 'partition' ? action.sides : action.nodes.map((node) => [node]);
  const sideOf = new Map(sides.flatMap((side, at) => side.map((node) => [node, at])));
  return linksAmong(system, all).filter(([a, b]) => sideOf.get(a) !== sideOf.get(b));
}

/** Whether the `cut` budgets of a model allow an action of a scenario, together with the cuts that are active at its time. */
export function isWithinCuts(system: System, { cuts }: FaultModel, actions: readonly FaultAction[], timed: FaultAction): boolean {
  if (cuts === undefined || linksCutBy(system, timed.action) === null) return false;
  const earlier = actions.slice(0, Math.max(0, actions.indexOf(timed)));
  const healed = earlier.findLastIndex(({ action, when }) => action.kind === 'heal' && !when);
  const active = earlier.filter(({ action, at, when, choices }, index) => {
    const isOver = ('for' in action && action.for !== null && at + action.for <= timed.at) || (index < healed && action.kind !== 'loss');
    return !isOver && !when && !choices;
  });
  return canCover(cuts, distinctLinks([...active, timed].flatMap(({ action }) => linksCutBy(system, action) ?? [])));
}

/** Budgets can overlap, so the links are assigned to them by bipartite matching. */
export function canCover(cuts: readonly CutBudget[], links: readonly LinkId[]): boolean {
  const taken = cuts.map((): LinkId[] => []);
  const tests = cuts.map(canCut);
  const assign = (link: LinkId, visited: Set<number>): boolean =>
    cuts.some(({ count }, index) => {
      if (visited.has(index) || !tests[index]!(link)) return false;
      visited.add(index);
      const own = taken[index] as LinkId[];
      const slot = own.length < count ? own.length : own.findIndex((other) => assign(other, visited));
      if (slot >= 0) own[slot] = link;
      return slot >= 0;
    });
  return links.every((link) => assign(link, new Set()));
}
