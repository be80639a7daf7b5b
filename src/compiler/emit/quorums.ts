import type { MethodOf } from '../../language/model/builtins/methods.ts';
import type { Expression } from '../../language/model/code.ts';
import { findLeastSum } from '../../language/model/quorum-values.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import type { Context, Module } from '../context.ts';
import { maskOf } from '../runtime/node-set.ts';
import { arrayOf } from './collections.ts';
import { emit } from './expression.ts';
import { topConstant } from './given.ts';
import type { MethodCall } from './lambda-methods.ts';
import { setFromArray } from './values.ts';

type Emitter = (call: MethodCall) => string;

/** Translates a method that tests a set of nodes against the quorum slices of one node. */
const ofNode =
  (test: 'satisfiedBy' | 'blockedBy'): Emitter =>
  ({ receiver, arguments: [nodes, node], c }) =>
    `${test}(${emit(receiver, c)},${setOfNodes(nodes as Expression, c)},${emit(node as Expression, c)})`;

export const quorumMethods: Readonly<Record<MethodOf<'Quorum'>, Emitter>> = {
  met: ({ receiver, arguments: [nodes, by], c }) => emitMet(receiver, nodes as Expression, c, by),
  satisfied: ofNode('satisfiedBy'),
  blocked: ofNode('blockedBy'),
  trusted: ({ receiver, arguments: [node], c }) =>
    setFromArray(`trustedBy(${emit(receiver, c)},${emit(node as Expression, c)})`, { kind: 'Node' }, c),
};

/** Translates `Q.met(nodes)` or `Q.met(nodes, node)`. The test is inlined if the quorum system is known at compile time. */
function emitMet(receiver: Expression, nodes: Expression, c: Context, by?: Expression): string {
  if (by !== undefined) return `metWith(${emit(receiver, c)},${setOfNodes(nodes, c)},${emit(by, c)})`;
  const isKnown = (receiver.kind === 'quorum' || receiver.kind === 'parameter') && !receiver.name.includes('.');
  if (!isKnown) return `metBy(${emit(receiver, c)},${setOfNodes(nodes, c)})`;
  const isSet = nodes.type.kind === 'Set';
  const given = isSet ? emitVoters(nodes, c) : setOfNodes(nodes, c);
  const held = c.temp();
  return `(${held}=${given},${metText(receiver, held, isSet, c.module)})`;
}

/**
 * An expression that tests whether the nodes in a variable contain a quorum of one of the deployment's quorum systems.
 * `isSet` is true if the variable holds a dsys set, and false if it holds a JavaScript `Set`.
 */
function metText(receiver: Extract<Expression, { name: string }>, nodes: string, isSet: boolean, module: Module): string {
  const argument = module.deployment.arguments.find(({ name }) => name === receiver.name)?.value as QuorumSystem | undefined;
  const system = receiver.kind === 'quorum' ? declaredQuorum(receiver.name, module) : (argument ?? null);
  if (system === null) return `fail('this quorum system could not be worked out for this deployment',${module.span(receiver.span)})`;
  if (isSet && module.smallNodes)
    return system.kind === 'slices' ? `metBy(${module.constant(system)},new Set(nodesOfMask(${nodes})))` : maskTest(system, nodes);
  const plain = isSet ? plainThreshold(system) : null;
  if (plain === null) return `metBy(${module.constant(system)},${nodes})`;
  return `${nodes}.sharedWith(${topConstant(`NodeSet.of([${plain.nodes.join(',')}])`, { module })})>=${plain.count}`;
}

/** The deployment's quorum system of this name, or null if it could not be evaluated. */
export function declaredQuorum(name: string, { deployment }: Module): QuorumSystem | null {
  return deployment.quorums.find((each) => each.name === name)?.system ?? null;
}

interface Threshold {
  readonly nodes: readonly number[];
  readonly count: number;
}

/** Null unless all weights are equal. They are added one by one, so that they are rounded as in `metBy`. */
function countEqualWeights(system: Extract<QuorumSystem, { kind: 'weighted' }>): Threshold | null {
  const { nodes, weights } = system;
  if (new Set(weights).size !== 1 || new Set(nodes).size < nodes.length) return null;
  const needed = findLeastSum(system);
  let count = 0;
  for (let sum = 0; sum < needed && count <= nodes.length; sum += weights[0] as number) count++;
  return { nodes, count };
}

function plainThreshold(system: QuorumSystem): Threshold | null {
  if (system.kind === 'node') return { nodes: [system.node], count: 1 };
  if (system.kind === 'weighted') return countEqualWeights(system);
  if (system.kind !== 'atleast') return null;
  const nodes: number[] = [];
  for (const part of system.of) {
    if (part.kind !== 'node' || nodes.includes(part.node)) return null;
    nodes.push(part.node);
  }
  return { nodes, count: system.count };
}

/** An expression that tests whether the bit mask in the variable `mask` contains a quorum. */
function maskTest(system: QuorumSystem, mask: string): string {
  switch (system.kind) {
    case 'node':
      return `(${mask}>>>${system.node}&1)===1`;
    case 'atleast': {
      const plain = plainThreshold(system);
      if (plain !== null) {
        if (plain.count === plain.nodes.length) return `(${mask}&${maskOf(plain.nodes)})===${maskOf(plain.nodes)}`;
        return `population(${mask}&${maskOf(plain.nodes)})>=${plain.count}`;
      }
      if (system.of.length === 0) return String(system.count <= 0);
      const parts = system.of.map((part) => `(${maskTest(part, mask)}?1:0)`);
      return `${parts.join('+')}>=${system.count}`;
    }
    case 'weighted': {
      if (system.nodes.length === 0) return String(system.threshold <= 0);
      const parts = system.nodes.map((node, i) => `(${mask}>>>${node}&1)*${system.weights[i] ?? 0}`);
      return `${parts.join('+')}>=${findLeastSum(system)}`;
    }
    case 'slices':
      throw new Error('a federated system is no part of another one');
  }
}

function setOfNodes(nodes: Expression, c: Context): string {
  if (nodes.type.kind !== 'Set') return `new Set(${arrayOf(nodes, c)})`;
  return c.module.smallNodes ? `new Set(nodesOfMask(${emitVoters(nodes, c)}))` : emit(nodes, c);
}

function emitVoters(set: Expression, c: Context): string {
  if (!c.isTraced || !c.module.smallNodes) return emit(set, c);
  const mask = c.temp();
  return `(${mask}=${emit(set, c)},this.h.counted?.(this.node,${mask}),${mask})`;
}
