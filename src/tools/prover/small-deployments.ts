import { Random } from '../../base/random.ts';
import type { Expression, Parameter, ProtocolCode } from '../../language/model/code.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { EvaluationError, evaluate, type Question } from '../../language/model/evaluate/evaluate.ts';
import { expand } from '../../language/model/expand/expand.ts';
import { resolvePercentages } from '../../language/model/percentages.ts';
import { isMet, toQuorum } from '../../language/model/quorum-values.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { RunCode, SystemCode } from '../../language/model/system-code.ts';
import type { Type } from '../../language/model/types.ts';
import type { QuorumSystem, Value } from '../../language/model/values.ts';
import { smallValue } from './random-walk.ts';
import type { Premise } from './transition-system.ts';
import { INT, NODE } from './values.ts';

/* Deploys a protocol without a `system` of the user. The constant evaluator checks the premises, independently of their formulas. */

export interface SmallDeployment {
  /** Its only deployment runs the protocol on all nodes. */
  readonly system: System;
  readonly mayLoseDisks: boolean;
}

const NODES: Type = { kind: 'Set', of: NODE };
const [attemptsPerSize, deploymentsPerSize] = [24, 2];

/** Up to two deployments of this size that meet the premises. The defaults of the parameters are tried first. */
export function smallDeployments(code: ProtocolCode, premises: readonly Premise[], size: number): SmallDeployment[] {
  if (code.uses.length > 0) return [];
  const random = new Random(size, 'deployments');
  const nodes = Array.from({ length: size }, (_, node) => node);
  const found: SmallDeployment[] = [];
  const attempts = code.parameters.length + code.roles.length > 0 ? attemptsPerSize : 1;
  for (let attempt = 0; attempt < attempts && found.length < deploymentsPerSize; attempt++) {
    const varies = found.length > 0 || attempt >= attemptsPerSize / 3;
    const deployed = resolvePercentages(systemOf(code, size, randomRun(code, nodes, varies, random)), () => {});
    const { system } = expand(deployed, { isForRuns: true });
    if (!system || system.deployments[0]?.quorums.some((quorum) => !quorum.system)) continue;
    const mayLoseDisks = meets(system, premises, 1);
    if (mayLoseDisks || meets(system, premises, 0)) found.push({ system, mayLoseDisks });
  }
  return found;
}

function randomRun(code: ProtocolCode, nodes: readonly number[], varies: boolean, random: Random): RunCode {
  const { name, span, nameSpan } = code;
  const literal = (value: Value, type: Type): Expression => ({ kind: 'literal', value, type, span });
  const nodeSet = (items: readonly number[]): Expression => literal({ kind: 'set', items }, NODES);
  const argumentFor = ({ type, value }: Parameter): Value | undefined => {
    const keepsDefault = value !== null && !(varies && ['Int', 'Bool', 'Enum'].includes(type.kind) && random.chance(0.5));
    if (keepsDefault) return undefined;
    if (type.kind === 'Quorum') return { kind: 'atleast', count: (nodes.length >> 1) + 1, of: nodes.map(toQuorum) };
    return type.kind === 'Int' ? random.nextInt(nodes.length + 2) : smallValue(type, code, nodes, random);
  };
  const given = code.parameters.flatMap((parameter) => {
    const value = argumentFor(parameter);
    return value === undefined ? [] : { name: parameter.name, value: literal(value, parameter.type), span };
  });
  const firstRoles = nodes.map(() => random.nextInt(Math.max(1, code.roles.length)));
  const roles = code.roles.map((role, at) => {
    const players = nodes.filter((node) => firstRoles[node] === at || random.chance(0.2));
    return { role: role.name, nodes: nodeSet(players.length > 0 ? players : [random.nextInt(nodes.length)]), span };
  });
  return {
    called: name,
    protocol: name,
    arguments: given,
    nodes: roles.length > 0 ? null : nodeSet(nodes),
    roles,
    uses: [],
    span,
    nameSpan,
  };
}

function systemOf(code: ProtocolCode, size: number, run: RunCode): SystemCode {
  const { name, uri, span, nameSpan } = code;
  const count: Expression = { kind: 'literal', value: size, type: INT, span };
  return {
    ...{ name, uri, span, nameSpan, documentation: '', seed: null, timing: null },
    ...{ constants: [], zones: [], domains: [], links: [], channels: [], zoneLatencies: [], faultModels: [], quorums: [] },
    ...{ services: [], dependencies: [], workloads: [], scenarios: [], explorations: [], adversaries: [], specifications: [] },
    ...{ acceptances: [], acceptedGaps: [], expectedFindings: [] },
    groups: [{ name: 'node', size: count, placement: null, attributes: [], span, nameSpan }],
    runs: [run],
    protocols: [code],
  };
}

function meets(system: System, premises: readonly Premise[], wiped: number): boolean {
  const faults: Readonly<Record<string, number>> = { wiped, byzantine: 0, message_duplication: 0 };
  const ask = ({ name, arguments: given }: Question): boolean | undefined =>
    name === 'intersect'
      ? intersect((given.length === 1 ? [...given, ...given] : given) as QuorumSystem[], system.nodes.length)
      : undefined;
  const environment = deploymentEnvironment(system, system.deployments[0] as Deployment, { given: (name) => faults[name], ask });
  try {
    return premises.every(({ axiom, condition }) => axiom === null || evaluate(condition, environment) === true);
  } catch (error) {
    if (error instanceof EvaluationError) return false;
    throw error;
  }
}

/** Whether any quorums, one of each system, have a node in common. Sets of nodes are bit masks. */
function intersect(systems: readonly QuorumSystem[], size: number): boolean {
  const sets = Array.from({ length: 2 ** size }, (_, mask) => mask);
  let common = sets.slice(-1);
  for (const system of systems) {
    const quorums = sets.filter((mask) => isMet(system, (node) => ((mask >> node) & 1) === 1));
    common = [...new Set(common.flatMap((mask) => quorums.map((quorum) => mask & quorum)))];
  }
  return !common.includes(0);
}
