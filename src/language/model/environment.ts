import { WeakMemo } from '../../base/memo.ts';
import { once } from '../../base/once.ts';
import type { ProtocolCode } from './code.ts';
import { countCores, findCores } from './cores.ts';
import { countNeighbors } from './degrees.ts';
import { type Environment, evaluate as evaluateConstant } from './evaluate/evaluate.ts';
import { isBehindNat } from './network/nat.ts';
import { zonesAround } from './placement.ts';
import type { Deployment, System } from './system.ts';
import { type UsedValues, usedValues } from './uses.ts';
import type { QuorumSystem, Value } from './values.ts';

const environments = new WeakMemo<System, Environment>();

/** The environment for the expressions of an expanded system: its constants, quorums, groups, zones and node weights. */
export function systemEnvironment(system: System): Environment {
  return environments.get(system, makeSystemEnvironment);
}

function makeSystemEnvironment(system: System): Environment {
  const constants = new Map(system.constants.map((constant) => [constant.name, constant.value]));
  const range = (first: number, size: number): number[] => Array.from({ length: size }, (_, i) => first + i);
  const groups = new Map(system.groups.map((group) => [group.name, range(group.first, group.size)]));
  const zones = once(() => new Map(system.zones.map((zone) => [zone.name, zone.nodes])));
  const quorums = new Map(system.quorums.map((quorum) => [quorum.name, quorum.system]));
  return {
    constant: (name) => constants.get(name),
    quorum: (name) => quorums.get(name),
    group: (name) => groups.get(name),
    zone: (name) => zones().get(name),
    allNodes: () => range(0, system.nodes.length),
    weight: (node) => system.nodes[node]?.weight ?? 1,
    degrees: () => countNeighbors(system.network, system.nodes.length),
    isBehindNat: (node) => isBehindNat(system, node),
    cores: (node) => findCores(system, node),
    zonesAround: zonesAround(system.nodes, system.zones),
    nodeName: (node) => system.nodes[node]?.name ?? String(node),
  };
}

/**
 * The environment for a protocol's requirements in one deployment: parameters, `n`, `members`, `delay`, roles, quorums,
 * and the protocol's constants and functions. `more` adds the names that depend on a fault model (`crashed`,
 * `connectivity`, `intersect`), and its `given` takes precedence.
 */
export function deploymentEnvironment(system: System, deployment: Deployment, more: Environment = {}): Environment {
  const scope = scopes.get(system, () => new WeakMemo()).get(deployment, () => scopeOf(system, deployment));
  return protocolEnvironment(system.protocols[deployment.protocol], scope, systemEnvironment(system), more);
}

/** By system first, because a deployment can outlive its system, which it must not keep alive. */
const scopes = new WeakMemo<System, WeakMemo<Deployment, DeploymentScope>>();

function scopeOf(system: System, deployment: Deployment): DeploymentScope {
  const values = new Map(deployment.arguments.map((argument) => [argument.name, argument.value]));
  const quorums = new Map(deployment.quorums.map((quorum) => [quorum.name, quorum.system]));
  return {
    members: deployment.members,
    roles: deployment.roles,
    delay: deployment.delay ?? system.timing.delay,
    sharding: deployment.sharding,
    parameter: (name) => values.get(name),
    quorum: (name) => quorums.get(name) ?? undefined,
    used: usedValues(deployment.uses, (index) => system.deployments[index]),
  };
}

/** The part of a deployment that a protocol's expressions see. */
export interface DeploymentScope {
  readonly members: readonly number[];
  readonly roles: readonly { readonly name: string; readonly nodes: readonly number[] }[];
  readonly delay: number | null;
  /** The constant that holds the replica set of a partition. */
  readonly sharding?: { readonly name: string | null; readonly replicas: readonly number[] } | undefined;
  readonly parameter: (name: string) => Value | undefined;
  readonly quorum: (name: string) => QuorumSystem | undefined;
  /** The parameters, quorums and roles of the deployments that this one uses. */
  readonly used?: UsedValues;
}

/** The environment for a protocol's expressions on given members. It also works while the deployment is still being expanded. */
export function protocolEnvironment(
  protocol: ProtocolCode | undefined,
  scope: DeploymentScope,
  outer: Environment,
  more: Environment = {},
): Environment {
  const known = new Map<string, Value>();
  if (scope.sharding?.name) known.set(scope.sharding.name, { kind: 'set', items: scope.sharding.replicas });
  const unqualified = (name: string): string => name.slice(name.indexOf('.') + 1);
  const own: Environment = {
    parameter: (name) => {
      // Null is the value `none`.
      const value = scope.parameter(name);
      return value === undefined ? scope.used?.parameter(name) : value;
    },
    quorum: (name) => scope.quorum(name) ?? scope.used?.quorum(name),
    role: (name) => scope.roles.find((role) => role.name === name)?.nodes ?? scope.used?.role(name),
    given: (name) => {
      const found = more.given?.(name);
      if (found !== undefined) return found;
      if (name === 'n') return scope.members.length;
      if (name === 'members') return { kind: 'set', items: scope.members };
      if (name === 'cores') return countCores(scope.members, (node) => outer.cores?.(node));
      if (name === 'seed_index') return outer.seedIndex?.() ?? 0;
      if (name === 'delay') return scope.delay ?? undefined;
      return undefined;
    },
    constant: (name) => {
      const cached = known.get(name);
      if (cached !== undefined) return cached;
      const expression = protocol?.constants.find((constant) => constant.name === name)?.value;
      if (expression === undefined) return outer.constant?.(name);
      const value = evaluateConstant(expression, environment);
      known.set(name, value);
      return value;
    },
    function: (name) => protocol?.functions.find((code) => code.name === name),
    recordFields: (name) =>
      protocol?.records.find((record) => record.name === name || record.name === unqualified(name))?.fields.map((field) => field.name) ??
      outer.recordFields?.(name),
    enumMembers: (name) =>
      protocol?.enums.find((item) => item.name === name || item.name === unqualified(name))?.members ?? outer.enumMembers?.(name),
  };
  // `Object.assign` is several times faster than spreading, and one check creates hundreds of environments.
  const environment: Environment = Object.assign({}, outer, more, own);
  return environment;
}
