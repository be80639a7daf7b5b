import { isSpan } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode } from '../code.ts';
import { isDomain } from '../domains.ts';
import { deploymentEnvironment, systemEnvironment } from '../environment.ts';
import { evaluate } from '../evaluate/evaluate.ts';
import { fingerprintOf } from '../fingerprint.ts';
import type { Dependencies, Service } from '../service.ts';
import type { Budget, Deployment, FaultModel, System, SystemNode } from '../system.ts';
import type { ChangeCode, GroupCode, RunCode, SystemCode } from '../system-code.ts';
import { nodesOf } from '../value-operations.ts';
import type { Value } from '../values.ts';
import { walkExpression } from '../walk.ts';
import { coveringNewDomains, type JoinedDomain, joinDomains, nodesLiteral, nodesType } from './change-domains.ts';
import { argumentKey, type Expansion, expand, type Overrides } from './expand.ts';

/*
 * Builds the system as it is at one point of a change. The nodes that the change declares come after all others, so every node and
 * zone has the same index in every state and in the original system.
 */

/** The members and settings of a deployment at one point of a change. Nodes are in ascending order. */
export interface Configuration {
  /** The nodes of the role that changes. */
  readonly voters: readonly number[];
  /** They have no vote, so no check counts them. */
  readonly learners: readonly number[];
  /** The settings that differ from the `run` line. */
  readonly settings: Readonly<Record<string, Value>>;
  /** By node, the stakes that steps have set. */
  readonly stakes: Readonly<Record<number, number>>;
}

export class ChangeStates {
  readonly deployment: Deployment;
  readonly protocol: ProtocolCode;
  readonly start: Configuration;
  /** For each group that the change declares, the system's group that it resembles. */
  readonly templates: ReadonlyMap<string, string>;
  /** Whether the new nodes would alter a need or invalidate a goal. Every state keeps the original needs, since they may not run yet. */
  readonly needsNewNodes: boolean;
  /** For each service, with the new nodes on the sides. */
  private readonly partitionGoals: readonly Service['partitionGoals'][];
  private readonly code: SystemCode;
  /** With the needs, if requests flow along them. They follow the members of the deployment. */
  private readonly flowing: SystemCode | null;
  private readonly constants: Overrides['constants'];

  constructor(
    code: SystemCode,
    readonly original: System,
    readonly change: ChangeCode,
    joined: readonly JoinedDomain[] = [],
  ) {
    this.deployment = original.deployments[change.run] as Deployment;
    this.protocol = original.protocols[this.deployment.protocol] as ProtocolCode;
    const voters = change.role === null ? this.deployment.members : this.nodesOfRole(change.role);
    this.start = { voters, learners: [], settings: {}, stakes: {} };
    this.constants = Object.fromEntries(original.constants.map(({ name, value }) => [name, value]));
    this.templates = new Map(change.groups.map((group) => [group.name, this.templateOf(group)]));
    const widen = <T>(part: T): T => withNewNodes(part, this.templates);
    this.code = {
      ...code,
      groups: [...code.groups, ...change.groups.map((group) => withAttributesOf(group, code, this.templates.get(group.name)))],
      domains: joinDomains(code.domains, widen(code.domains), joined),
      links: code.links.map((link) => {
        const { edges } = link;
        return edges.kind === 'pairs' && edges.owners ? { ...widen(link), edges: { ...widen(edges), owners: edges.owners } } : widen(link);
      }),
      networkGoals: widen(code.networkGoals ?? []),
      channels: widen(code.channels),
      ...(code.demands && { demands: code.demands.map((line) => ('table' in line ? line : widen(line))) }),
      faultModels: code.faultModels.map((model) => ({
        ...model,
        ...(model.cuts && { cuts: widen(model.cuts) }),
        budgets: model.budgets
          .map((budget) => ('targets' in budget && budget.targets ? { ...budget, targets: widen(budget.targets) } : budget))
          .map((budget) => coveringNewDomains(budget, code.domains, joined)),
      })),
      workloads: code.workloads.map((workload) => ({
        ...workload,
        calls: workload.calls.map((call) => (call.run === change.run ? { ...call, target: null } : call)),
      })),
      serviceCalls: undefined,
      services: [],
      dependencies: [],
      standbys: undefined,
      backups: undefined,
      rebuilds: undefined,
      scenarios: [],
      explorations: [],
    };
    const { quorums, services, dependencies, serviceCalls } = code;
    const { system, findings } = this.expandAt(this.start, { ...this.code, serviceCalls, ...widen({ quorums, services, dependencies }) });
    this.flowing = original.traffic ? { ...this.code, services, dependencies, serviceCalls, standbys: code.standbys } : null;
    this.partitionGoals = original.services.map(({ index }) => system?.services[index]?.partitionGoals ?? []);
    this.needsNewNodes =
      change.groups.length > 0 &&
      (findings.some(({ severity }) => severity === 'error') ||
        fingerprintOf([system?.services, system?.dependencies]) !==
          fingerprintOf([this.withSides(original.services), original.dependencies]));
  }

  /** The system in a configuration, or the error that prevents it. */
  systemAt(configuration: Configuration, { isForRuns = false } = {}): System | Finding {
    const { original } = this;
    const { system, findings } = this.expandAt(configuration, this.flowing ?? this.code, isForRuns);
    const error = findings.find(({ severity }) => severity === 'error');
    if (error !== undefined || system === null) return error as Finding;
    const { services, dependencies } = this.flowing ? system : original;
    const inherited = [...this.templates].flatMap(([group, template]) => this.inherit(system, dependencies, group, template));
    const { standbys, backups, rebuilds, acceptances, traffic } = original;
    return {
      ...system,
      standbys,
      backups,
      rebuilds,
      acceptances,
      traffic,
      services: this.withSides(services),
      dependencies: [...dependencies, ...inherited],
    };
  }

  /** With `own`, the new nodes repeat the turn of the present ones, as their links do. */
  private inherit({ groups, nodes }: System, dependencies: readonly Dependencies[], group: string, template: string): Dependencies[] {
    const nameOf = (node: SystemNode): string => groups[node.group]!.name;
    const joining = nodes.filter((node) => this.templates.get(nameOf(node)) === template);
    return dependencies.flatMap((block) => {
      if (block.of.kind !== 'group' || block.of.group !== template) return [];
      const copy: Dependencies = { ...block, of: { kind: 'group', group } };
      if (block.node === undefined) return copy;
      const owner = nodes[block.node]!;
      const heirs = joining.filter((node, at) => nameOf(node) === group && at % groups[owner.group]!.size === owner.position);
      return heirs.map(({ index }) => ({ ...copy, node: index }));
    });
  }

  private withSides(services: readonly Service[]): Service[] {
    return services.map((each) => ({ ...each, partitionGoals: this.partitionGoals[each.index] ?? [] }));
  }

  nodesOfRole(role: string): readonly number[] {
    return nodesOf(this.deployment.arguments.find(({ name }) => name === role)?.value ?? null) ?? [];
  }

  private expandAt(configuration: Configuration, code: SystemCode, isForRuns = false): Expansion {
    const settings = Object.entries({ ...this.listsPerMember(configuration.voters), ...configuration.settings });
    return expand(
      { ...code, runs: code.runs.map((run, index) => this.runAt(run, index, configuration.voters)) },
      {
        constants: this.constants,
        arguments: Object.fromEntries(settings.map(([name, value]) => [argumentKey(this.change.run, name), value])),
        weights: configuration.stakes,
        isForRuns,
      },
    );
  }

  /** The group of a member in the same zone, or else of the first member. */
  private templateOf({ placement }: GroupCode): string {
    const { nodes, zones, groups } = this.original;
    const members = this.start.voters.flatMap((node) => nodes[node] ?? []);
    const member = members.find(({ zone }) => zones[zone]?.name === placement?.zones[0]) ?? members[0];
    return groups[member?.group ?? 0]?.name ?? '';
  }

  /** Every `run` line gets its nodes as literals, because `on nodes` or a zone would otherwise include the new nodes. */
  private runAt(run: RunCode, index: number, voters: readonly number[]): RunCode {
    const { original, change, start } = this;
    const { span } = run;
    if (index !== change.run) {
      // A deployment that uses this one names its members too.
      const isUser = original.deployments[index]?.uses.some(({ bound }) => bound.includes(change.run));
      const pinned = (expression: Expression, follows = false): Expression => {
        const nodes = nodesOf(evaluate(expression, systemEnvironment(original))) ?? [];
        return nodesLiteral(follows && `${nodes}` === `${start.voters}` ? voters : nodes, span);
      };
      const roles = run.roles.map((role) => ({ ...role, nodes: pinned(role.nodes, isUser) }));
      return { ...run, nodes: run.nodes && pinned(run.nodes), roles };
    }
    if (change.role === null) return { ...run, nodes: nodesLiteral(voters, span) };
    const roles = (this.protocol.product?.roles ?? []).map(({ name, otherwise }) => {
      // A node that joins leaves the optional roles, such as that of a spare or an observer.
      const isOptional = otherwise?.kind === 'set' && otherwise.items.length === 0;
      const nodes = name === change.role ? voters : this.nodesOfRole(name).filter((node) => !(isOptional && voters.includes(node)));
      return { role: name, nodes: nodesLiteral(nodes, span), span };
    });
    return { ...run, nodes: null, roles };
  }

  /** A list whose default has one entry per member, such as priorities, follows the members. New ones get the default. */
  private listsPerMember(voters: readonly number[]): Record<string, Value> {
    const { original, deployment, protocol, change, start } = this;
    const lists: Record<string, Value> = {};
    for (const { name, value, span } of deployment.arguments) {
      const otherwise = protocol.parameters.find((parameter) => parameter.name === name)?.value;
      if (span === null || !otherwise || typeof value !== 'object' || value?.kind !== 'list') continue;
      let isPerMember = false;
      walkExpression(otherwise, (part) => {
        isPerMember ||= part.kind === 'parameter' && part.name === change.role;
      });
      if (!isPerMember) continue;
      const [usual = null] = (evaluate(otherwise, deploymentEnvironment(original, deployment)) as typeof value).items;
      lists[name] = { kind: 'list', items: voters.map((node) => value.items[start.voters.indexOf(node)] ?? usual) };
    }
    return lists;
  }
}

function withAttributesOf(group: GroupCode, { groups }: SystemCode, template: string | undefined): GroupCode {
  const excluded = ['weight', 'stake', ...group.attributes.map(({ name }) => name)];
  const inherited = groups.find(({ name }) => name === template)?.attributes.filter(({ name }) => !excluded.includes(name)) ?? [];
  return { ...group, attributes: [...inherited, ...group.attributes] };
}

/** A copy of some code in which the name of a group also stands for the new groups that resemble it. */
function withNewNodes<T>(code: T, templates: ReadonlyMap<string, string>): T {
  if (typeof code !== 'object' || code === null || isSpan(code) || templates.size === 0) return code;
  if (Array.isArray(code)) return code.map((item) => withNewNodes(item, templates)) as T;
  const expression = code as unknown as Expression;
  // `validator[-1]` remains the same node.
  if (expression.kind === 'index') return code;
  const group = expression.kind === 'convert' ? expression.value : expression;
  if (group.kind !== 'group' || expression.type?.kind !== 'Set') {
    return Object.fromEntries(Object.entries(code).map(([key, value]) => [key, withNewNodes(value, templates)])) as T;
  }
  const common = { type: nodesType, span: expression.span };
  return [...templates].reduce<Expression>(
    (left, [name, template]) =>
      template === group.name ? { kind: 'binary', operator: '|', left, right: { kind: 'group', name, ...common }, ...common } : left,
    expression,
  ) as T;
}

/**
 * A fault model in which the nodes that join can fail like the present members. A budget that covers every member is extended to
 * them or to their zones, since a plan must not pass only because the model was written before they existed.
 */
export function coveringNewNodes(system: System, model: FaultModel, members: readonly number[], joining: readonly number[]): FaultModel {
  const { zones, nodes } = system;
  const pathTo = (zone: number): number[] => (zone < 0 ? [] : [...pathTo(zones[zone]?.parent ?? -1), zone]);
  const union = (a: readonly number[], b: readonly number[]): number[] => [...new Set([...a, ...b])].sort((x, y) => x - y);
  const budgets = model.budgets.map((budget): Budget => {
    if (!('count' in budget) || !members.every((node) => canStrike(system, budget, node))) return budget;
    if (budget.kind !== 'outage') return budget.whole || budget.stake ? budget : { ...budget, nodes: union(budget.nodes, joining) };
    if (budget.zones.some((zone) => isDomain(zones[zone]))) return budget;
    const depth = Math.min(...budget.zones.map((zone) => pathTo(zone).length));
    const outside = joining.filter((node) => !canStrike(system, budget, node));
    return {
      ...budget,
      zones: union(
        budget.zones,
        outside.flatMap((node) =>
          pathTo(nodes[node]?.zone ?? -1)
            .slice(0, depth)
            .slice(-1),
        ),
      ),
    };
  });
  return { ...model, budgets };
}

export function canStrike({ zones }: System, budget: Budget, node: number): boolean {
  if (budget.kind === 'outage') return budget.zones.some((zone) => zones[zone]?.nodes.includes(node));
  return 'count' in budget && budget.nodes.includes(node);
}
