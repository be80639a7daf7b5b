import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { protocolEnvironment } from '../../../language/model/environment.ts';
import type { Environment } from '../../../language/model/evaluate/evaluate.ts';
import { isQuorum } from '../../../language/model/value-operations.ts';
import type { QuorumSystem, Value } from '../../../language/model/values.ts';
import { tryEvaluate } from '../../facts/expressions.ts';
import { mentioned, mentions } from '../../facts/mentions.ts';
import { combinations } from './possible-values.ts';

/** A deployment that a protocol's requirements allow: its size, its parameters and an environment for evaluating its names. */
export interface SmallDeployment {
  readonly n: number;
  /** The values of the free parameters, by name. A parameter with a default has that value. */
  readonly parameters: ReadonlyMap<string, number>;
  readonly environment: Environment;
}

/** The largest size that is tried. Thresholds that are linear in n and the parameters show no new behavior beyond it. */
const maxSize = 16;

const numeric: ReadonlySet<string> = new Set(['Int', 'Real', 'Duration', 'Rate', 'Size', 'Bandwidth']);

/**
 * Enumerates the deployments of 1 to 16 nodes that the requirements allow, smallest first. Parameters with a default
 * keep it, and the other integer parameters in `free` take every value from 1 to n. Clauses that depend on faults or
 * the network are assumed to hold.
 */
export function* smallDeployments(protocol: ProtocolCode, free: ReadonlySet<string>): Generator<SmallDeployment> {
  const tried = protocol.parameters.filter(({ name, type, value }) => free.has(name) && value === null && type.kind === 'Int');
  if (tried.length > 2) return;
  for (let n = 1; n <= maxSize; n++) {
    const upToN = Array.from({ length: n }, (_, at) => at + 1);
    for (const values of combinations(tried.map(() => upToN))) {
      const parameters = new Map(tried.map(({ name }, at) => [name, values[at] as number]));
      const environment = environmentOf(protocol, n, parameters);
      if (admitted(protocol, environment)) yield { n, parameters: numbersOf(protocol, free, environment), environment };
    }
  }
}

/** An environment for evaluating a protocol's names in a deployment of `n` nodes, with the given parameters or their defaults. */
export function environmentOf(protocol: ProtocolCode, n: number, given: ReadonlyMap<string, number>): Environment {
  // Callers try numbers for every parameter that a threshold mentions, but a list or a set has to keep its default.
  const takesNumber = (name: string): boolean => protocol.parameters.some((each) => each.name === name && numeric.has(each.type.kind));
  const values = new Map<string, Value>([...given].filter(([name]) => takesNumber(name)));
  const quorums = new Map<string, QuorumSystem | undefined>();
  const members = Array.from({ length: n }, (_, node) => node);
  const environment = protocolEnvironment(
    protocol,
    // Every role gets all the nodes, because a threshold is compared with the size of only one role.
    {
      members,
      roles: protocol.roles.map(({ name }) => ({ name, nodes: members })),
      delay: null,
      parameter: (name) => values.get(name),
      quorum: (name) => quorumOf(name),
    },
    {},
  );
  for (const { name, value } of protocol.parameters) {
    if (values.has(name) || value === null) continue;
    const known = tryEvaluate(value, environment);
    if (known !== undefined) values.set(name, known);
  }
  // Quorum systems are evaluated lazily, because they are large if there are many members.
  const quorumOf = (name: string): QuorumSystem | undefined => {
    if (quorums.has(name)) return quorums.get(name);
    quorums.set(name, undefined);
    const value = protocol.quorums.find((quorum) => quorum.name === name)?.value;
    const known = value ? tryEvaluate(value, environment) : undefined;
    if (known !== undefined && isQuorum(known)) quorums.set(name, known);
    return quorums.get(name);
  };
  return environment;
}

function admitted(protocol: ProtocolCode, environment: Environment): boolean {
  return protocol.requirements.every(({ condition }) => conjuncts(condition).every((clause) => tryEvaluate(clause, environment) !== false));
}

function numbersOf(protocol: ProtocolCode, names: ReadonlySet<string>, environment: Environment): Map<string, number> {
  const numbers = new Map<string, number>();
  for (const { name } of protocol.parameters) {
    const value = names.has(name) ? environment.parameter?.(name) : undefined;
    if (typeof value === 'number') numbers.set(name, value);
  }
  return numbers;
}

/** The parameters that an expression mentions, directly or through constants. */
export function parametersIn(expression: Expression, protocol: ProtocolCode): Set<string> {
  const constants = protocol.constants.filter(({ name }) => mentions(expression, 'constant', name));
  const names = new Set(mentioned([expression, ...constants.map(({ value }) => value)], 'parameter'));
  // The parameters of a product's protocol are computed from its settings.
  for (const { name, value, isDerived } of protocol.parameters.toReversed()) {
    if (isDerived && names.has(name)) for (const setting of mentioned(value, 'parameter')) names.add(setting);
  }
  return names;
}
