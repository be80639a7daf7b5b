import { numbered } from '../../../base/numbered.ts';
import { type Configuration, canStrike } from '../../../language/model/expand/change-states.ts';
import { nodesOfQuorum } from '../../../language/model/quorum-values.ts';
import type { Need } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import type { Migration } from './migration.ts';
import type { Phase } from './steps.ts';

/** Sorts the nodes of a change into classes whose nodes no check can tell apart, so that the search tries only one of each class. */
export class Symmetry {
  private readonly classes = new Map<number, number>();

  constructor(migration: Migration) {
    const { system, states, joining, goal, down, models, change } = migration;
    const { network, nodes, groups, zones, deployments, workloads } = system;
    const hasList = states.deployment.arguments.some(
      ({ value, span }) => span !== null && typeof value === 'object' && value?.kind === 'list',
    );
    const setsList = change.steps.some(({ kind, value }) => kind === 'set' && value?.type.kind === 'List');
    // A list in the settings can name nodes or have an entry for each, and explicit links give each node its own neighbors.
    const areDistinct = hasList || setsList || !network.complete;
    const needed = directlyNeeded(system);
    const sets = [
      states.start.voters,
      goal ?? [],
      down,
      ...zones.map((zone) => zone.nodes),
      ...workloads.map(({ clients }) => clients),
      ...deployments.flatMap(({ members, roles }) => [members, ...roles.map((role) => role.nodes)]),
      ...(states.protocol.product?.roles ?? []).map(({ name }) => states.nodesOfRole(name)),
    ].map((set) => new Set(set));
    const numbers = new Map<string, number>();
    for (const node of [...states.start.voters, ...joining]) {
      const { group = -1, weight } = nodes[node] ?? {};
      const name = groups[group]?.name;
      const key = JSON.stringify([
        (areDistinct || needed.has(node)) && node,
        weight,
        network.kind[node],
        { ...groups[group]?.attributes, weights: null },
        system.dependencies.map(({ of, node: owner = node }) => of.kind === 'group' && of.group === name && owner === node),
        sets.map((set) => set.has(node)),
        models.map(({ budgets, cuts = [] }) => [
          budgets.map((budget) => ('probability' in budget ? budget.nodes?.includes(node) : canStrike(system, budget, node))),
          cuts.map((cut) => cut.nodes.includes(node)),
        ]),
      ]);
      this.classes.set(node, numbered(numbers, key));
    }
  }

  /** The same for sets of nodes that differ only within classes. */
  keyOfNodes(nodes: readonly number[], stakes: Configuration['stakes']): string {
    const classOf = (node: number): number => this.classes.get(node) as number;
    const plain = nodes.filter((node) => stakes[node] === undefined).map(classOf);
    const staked = nodes.filter((node) => stakes[node] !== undefined).map((node) => `${classOf(node)}:${stakes[node]}`);
    return [...plain.sort((a, b) => a - b), ...staked.sort()].join();
  }

  /** The same for phases that every check treats alike. */
  keyOf({ configuration: { voters, settings, stakes }, absent }: Phase): string {
    const votes = absent !== null && voters.includes(absent);
    const missing = votes ? this.keyOfNodes([absent], stakes) : `${this.classes.get(absent ?? -1) ?? `node ${absent}`} without a vote`;
    return `${this.keyOfNodes(voters, stakes)} ${missing} ${JSON.stringify(settings)}`;
  }
}

/** The nodes that a service or a `dependencies of` block names itself, rather than through a deployment. */
export function directlyNeeded({ services, dependencies }: Pick<System, 'services' | 'dependencies'>): Set<number> {
  const lines = [...services, ...dependencies].flatMap(({ needs, startsAfter }) => [...needs, ...startsAfter]);
  return new Set([...lines, ...dependencies.flatMap(({ leaderNeeds = [] }) => leaderNeeds)].flatMap(namedNodes));
}

/** Leaves out the conditions on load, which only repeat nodes. */
function namedNodes(need: Need): readonly number[] {
  if (need.kind === 'nodes') return nodesOfQuorum(need.quorum);
  if (need.kind !== 'atleast') return [];
  return (need.pool ? need.of.slice(0, 1) : need.of).flatMap(namedNodes);
}
