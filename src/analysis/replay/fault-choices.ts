/* The faults of generated runs. Each run spends every budget of its fault model, and each class of nodes gets its turn. */

import { uniqueBy } from '../../base/unique-by.ts';
import type { FaultKind, ReplayFault } from '../../findings/replay.ts';
import type { Budget, CutBudget } from '../../language/model/budget.ts';
import { canCut, linksAmong } from '../../language/model/cut-links.ts';
import { endsOf } from '../../language/model/network/link-id.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { takeFitting } from '../../language/model/stake.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { describeParts, findPureClients, listClasses } from './node-classes.ts';
import { briefFault, buildCutFault, zoneFault } from './witness-faults.ts';

export type NodeBudget = Extract<Budget, { readonly side: unknown }>;
type OutageBudget = Extract<Budget, { readonly kind: 'outage' }>;

/** One way to spend a budget. It avoids the nodes that earlier budgets have hit, and adds its own. */
type Choice = (hit: Set<number>) => ReplayFault[];

/** The nodes of one choice. */
type Pick = (hit: ReadonlySet<number>) => number[];

/** A full mesh has too many links to list, and a few nodes stand for their class. */
const nodesPerClass = 3;

/** Narrows the choices to those that come closest to some nodes. */
interface Aim {
  /** They are hit before all others. */
  readonly first: readonly number[];
  /** An expression that chooses the nodes of a budget during the run instead. */
  readonly draw?: (budget: NodeBudget) => string;
  readonly cutOff?: (budget: CutBudget) => ReplayFault | null;
}

export class FaultChoices {
  private readonly parts: readonly string[];
  private readonly clients: ReadonlySet<number>;

  /** @param watched sets of nodes that goals tell apart from the others. */
  constructor(
    private readonly system: System,
    watched: readonly (readonly number[])[] = [],
    private readonly aim?: Aim,
  ) {
    this.parts = describeParts(system, watched);
    this.clients = findPureClients(system);
  }

  /** The k-th run takes the k-th choice of each budget. `loss` and `duplicate` budgets act without a fault of their own. */
  under({ budgets, cuts = [] }: FaultModel): ReplayFault[][] {
    const zonesFirst = budgets.toSorted((a, b) => Number(b.kind === 'outage') - Number(a.kind === 'outage'));
    const all = [...zonesFirst.map((budget) => this.ofBudget(budget)), ...cuts.map((cut) => this.ofCuts(cut))];
    const spendable = all.filter(({ length }) => length > 0);
    const length = Math.max(1, ...spendable.map((choices) => choices.length));
    return Array.from({ length }, (_, run) => {
      const hit = new Set<number>();
      return spendable.flatMap((choices) => choices[run % choices.length]!(hit));
    });
  }

  private ofBudget(budget: Budget): Choice[] {
    if (budget.kind === 'partition') return this.ofPartition(budget);
    if (budget.kind === 'outage') return this.ofOutages(budget);
    if (!('side' in budget)) return [];
    if (budget.externals) return ofExternals(budget, budget.externals);
    const drawn = budget.whole || budget.count === 0 ? undefined : this.aim?.draw?.(budget);
    const repaired = (fault: ReplayFault, nodes: readonly number[] = budget.nodes): ReplayFault[] => [
      budget.kind === 'crash' ? endByRepair(fault, budget, this.findSlowestRepair(nodes)) : fault,
    ];
    if (drawn) return listForms(budget).map((form) => () => repaired(form([drawn])));
    const picks = budget.count > 0 ? this.listPicks(budget) : [];
    return listForms(budget).flatMap((form) => [
      ...this.listLeaders(budget).map(
        (nodes): Choice =>
          () =>
            repaired(form(nodes)),
      ),
      ...picks.map((pick) => this.hitting(pick, (nodes) => repaired(form(nodeNames(this.system, nodes)), nodes))),
    ]);
  }

  /** Null unless all of them have an `mttr`. */
  private findSlowestRepair(nodes: readonly number[]): number | null {
    const { groups, nodes: all } = this.system;
    const longest = nodes.reduce((most, node) => Math.max(most, groups[all[node]!.group]!.attributes.mttr ?? Infinity), 0);
    return longest < Infinity ? longest : null;
  }

  private hitting(pick: Pick, write: (nodes: readonly number[]) => ReplayFault[]): Choice {
    return (hit) => {
      const nodes = pick(hit);
      for (const node of nodes) hit.add(node);
      return nodes.length === 0 ? [] : write(nodes);
    };
  }

  private listPicks(budget: NodeBudget): Pick[] {
    const { nodes, count, whole } = budget;
    const allowed = nodes.filter((node) => !this.clients.has(node));
    if (whole) {
      const inside = (zones: readonly number[]): Set<number> => new Set(zones.flatMap((zone) => this.system.zones[zone]!.nodes));
      return this.chooseZones(whole)
        .map(inside)
        .map((own) => () => allowed.filter((node) => own.has(node)));
    }
    if (this.aim) {
      const order = new Set([...this.aim.first.filter((node) => allowed.includes(node)), ...allowed]);
      return [(hit) => takeFitting(budget, [...order.difference(hit)]).sort((a, b) => a - b)];
    }
    // The first or the last member often has a role that the file doesn't show, such as that of a fixed leader.
    const ends = listClasses(this.system, this.parts, allowed).flatMap((own) => (own.length > count ? [own, own.toReversed()] : [own]));
    return ends.map((own) => {
      const { group } = this.system.nodes[own[0]!]!;
      const order = new Set([...own, ...allowed.filter((node) => this.system.nodes[node]!.group === group), ...allowed]);
      return (hit) => takeFitting(budget, [...order.difference(hit)]).sort((a, b) => a - b);
    });
  }

  /** As expressions, because only the run knows who leads. */
  private listLeaders({ nodes, count, whole }: NodeBudget): string[][] {
    const { system } = this;
    const allowed = new Set(nodes);
    const led = listRunning(system).filter(
      ({ protocol, members }) =>
        system.protocols[protocol]!.shows?.some(({ kind }) => kind === 'leader') && members.every((node) => allowed.has(node)),
    );
    const isNamed = ({ called }: Deployment): boolean => system.deployments.filter((each) => each.called === called).length === 1;
    return whole || count === 0 || this.aim ? [] : led.filter(isNamed).map(({ called }) => [`any(leader(${called}))`]);
  }

  /** Each kind of zone comes first in one set. */
  private chooseZones({ zones, count }: { readonly zones: readonly number[]; readonly count: number }): number[][] {
    const { aim, system } = this;
    if (aim && count > 0) {
      const countFirst = (zone: number): number => aim.first.filter((node) => system.zones[zone]!.nodes.includes(node)).length;
      return [zones.toSorted((a, b) => countFirst(b) - countFirst(a)).slice(0, count)];
    }
    const describe = (zone: number): string => {
      const { nodes, links, fault } = this.system.zones[zone]!;
      return links || fault || nodes.length === 0 ? `#${zone}` : `${nodes.map((node) => this.parts[node]).sort()}`;
    };
    const startingWith = (zone: number): number[] => [zone, ...zones.filter((other) => other !== zone)].slice(0, count);
    return count === 0 ? [] : uniqueBy(zones, describe).map(startingWith);
  }

  private ofOutages(budget: OutageBudget): Choice[] {
    const { zones } = this.system;
    return listEndings(budget).flatMap(({ loses, lasts }) =>
      this.chooseZones(budget).map(
        (chosen): Choice =>
          (hit) => {
            for (const node of chosen.flatMap((zone) => zones[zone]!.nodes)) hit.add(node);
            return chosen.map((index) => {
              const zone = zones[index]!;
              const fault = { ...zoneFault(zone, loses), at: 0, lasts: zone.fault?.kind === 'corruption' ? null : lasts };
              return endByRepair(fault, budget, zone.mttr ?? null);
            });
          },
      ),
    );
  }

  /** It cuts off one node of each class, either half of each deployment, and all members that only relays join. The callers stay behind. */
  private ofPartition({ for: lasts, delays }: Extract<Budget, { readonly kind: 'partition' }>): Choice[] {
    const { system } = this;
    const servers = [...system.nodes.keys()].filter((node) => !this.clients.has(node));
    const halves = listRunning(system).flatMap(({ members }) => {
      const size = Math.floor(members.length / 2);
      return size > 1 ? [members.slice(0, size), members.slice(-size)] : [members.slice(0, size)];
    });
    const isRelayed = (members: readonly number[]): boolean =>
      !system.network.complete && members.length > 2 && linksAmong(system, members).length === 0;
    const wholes = listRunning(system).flatMap(({ members }) => (isRelayed(members) ? [members] : []));
    const singles = listClasses(system, this.parts, servers).map((own) => own.slice(0, 1));
    const all = this.aim?.first.length ? [this.aim.first] : uniqueBy([...halves, ...wholes, ...singles], String);
    const sides = all.filter(({ length }) => length > 0 && length < system.nodes.length);
    return sides.map((side) => () => {
      const own = nodeNames(system, side);
      if (!delays || lasts === null) return [{ kind: 'partition', sides: [own], at: 0, lasts }];
      const rest = nodeNames(
        system,
        [...system.nodes.keys()].filter((node) => !side.includes(node)),
      );
      return [
        { kind: 'hold', sides: [own, rest], at: 0, lasts },
        { kind: 'hold', sides: [rest, own], at: 0, lasts },
      ];
    });
  }

  /** Each kind of link comes first in one set, followed by the other links of its first end. */
  private ofCuts(budget: CutBudget): Choice[] {
    const { system, parts } = this;
    const aimed = this.aim?.cutOff?.(budget);
    if (aimed) return [() => [aimed]];
    const servers = budget.nodes.filter((node) => !this.clients.has(node));
    const sample = (own: readonly number[]): number[] => own.slice(0, budget.count + nodesPerClass);
    const ends = system.network.complete && !budget.links ? listClasses(system, parts, servers).flatMap(sample) : servers;
    const links = linksAmong(
      system,
      ends.sort((a, b) => a - b),
    ).filter(canCut(budget));
    const firsts =
      budget.count === 0
        ? []
        : uniqueBy(
            links,
            (link) =>
              `${endsOf(link)
                .map((node) => parts[node])
                .sort()}`,
          );
    return firsts.map((first) => () => {
      const order = new Set([first, ...links.filter((link) => endsOf(link).includes(first[0])), ...links]);
      return [...order].slice(0, budget.count).map((link) => ({ ...buildCutFault(system, link), at: 0, lasts: null }));
    });
  }
}

function ofExternals({ factor, for: lasts }: NodeBudget, { names, count }: NonNullable<NodeBudget['externals']>): Choice[] {
  return names.map((first) => () => {
    const chosen = [first, ...names.filter((name) => name !== first)].slice(0, count);
    return chosen.map((name) => ({ kind: 'slow', nodes: [name], amount: factor, at: 0, lasts: lasts ?? null }));
  });
}

interface Ending {
  readonly loses: Extract<FaultKind, { readonly kind: 'crash' }>['loses'];
  readonly lasts: ReplayFault['lasts'];
}

/** A stop lasts as long as its budget allows. If it ends, it can also be a quick restart, which shows what a disk has lost. */
function listEndings({ recovers, lasts, loses }: NodeBudget | OutageBudget): Ending[] {
  if (!recovers) return [{ loses: null, lasts: null }];
  const restart = { loses: loses ?? null, lasts: Math.min(briefFault, lasts ?? Infinity) };
  return restart.lasts === lasts ? [restart] : [{ loses: loses ?? null, lasts: lasts ?? 'unknown' }, restart];
}

/** Without a `for`, a stop that recovers ends after its `mttr`. */
function endByRepair(fault: ReplayFault, budget: NodeBudget | OutageBudget, mttr: number | null): ReplayFault {
  if (fault.lasts === null || mttr === null || (budget.lasts ?? null) !== null) return fault;
  return { ...fault, lasts: fault.lasts === 'unknown' ? mttr : Math.min(fault.lasts, mttr) };
}

/** The different faults that a budget allows on the same nodes. */
function listForms(budget: NodeBudget): ((nodes: readonly string[]) => ReplayFault)[] {
  const { kind, side, pause, skew, factor } = budget;
  const forever = { at: 0, lasts: null };
  if (kind === 'crash') return listEndings(budget).map((ending) => (nodes) => ({ kind, nodes, at: 0, ...ending }));
  if (kind === 'byzantine') return (['silence', 'lie'] as const).map((attack) => (nodes) => ({ kind, nodes, attack, ...forever }));
  if (kind === 'omission') {
    const sides = side === 'both' ? (['both', 'receive', 'send'] as const) : [side];
    return sides.map((own) => (nodes) => ({ kind, nodes, side: own, ...forever }));
  }
  if (pause) return [(nodes) => ({ kind: 'pause', nodes, at: 0, lasts: pause })];
  if (skew) return [(nodes) => ({ kind: 'skew', nodes, amount: skew, ...forever })];
  return factor > 1 ? [(nodes) => ({ kind: 'slow', nodes, amount: factor, at: 0, lasts: budget.for ?? null })] : [];
}
