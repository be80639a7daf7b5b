/*
 * Members that send each other messages need routes between them. A protocol can say which: with a network figure, or with the quorums
 * that must be available. One that doesn't, or that asks only for any one member, gets the requirement `stays_connected`.
 */
import { WeakMemo } from '../../base/memo.ts';
import type { Outcomes } from '../../findings/outcomes.ts';
import { deploymentNames } from './builtins/names.ts';
import type { Expression, ProtocolCode, Requirement, Risk } from './code.ts';
import { conjuncts } from './conjuncts.ts';
import { networkFigures } from './network-goal.ts';
import { someExpression, walkExpression, walkStatements } from './walk.ts';

const reachNames: readonly string[] = ['connectivity', 'edge_connectivity', ...networkFigures];

const stating = new WeakMemo<ProtocolCode, boolean>();
const extended = new WeakMemo<ProtocolCode, ProtocolCode>();

/** Whether the requirements of a protocol say which members must reach each other. */
export function statesRoutes(protocol: ProtocolCode): boolean {
  return stating.get(protocol, () => {
    const parts = listParts(protocol);
    if (parts.some((part) => part.kind === 'given' && reachNames.includes(part.name))) return true;
    const [quorum, ...others] = parts.flatMap((part) => (part.kind === 'intrinsic' && part.name === 'available' ? part.arguments : []));
    if (quorum === undefined) return false;
    return others.length > 0 || !isAnyOne(quorum, protocol) || protocol.risks.some(isAlwaysStale);
  });
}

/** A protocol without liveness requirements promises nothing that routes could break. Its faults are listed as not checked. */
export function needsAllRoutes(protocol: ProtocolCode): boolean {
  return protocol.messages.length > 0 && protocol.requirements.some(({ kind }) => kind === 'liveness') && !statesRoutes(protocol);
}

export function requireAllRoutes(protocol: ProtocolCode): ProtocolCode {
  return extended.get(protocol, () => ({ ...protocol, requirements: [...protocol.requirements, buildRequirement(protocol)] }));
}

/** Members that are cut off suffer whatever a partition does to them. */
function buildRequirement({ nameSpan: span, requirements }: ProtocolCode): Requirement {
  const ofPartition = requirements.filter(rulesOutPartitions).flatMap(({ outcomes }) => outcomes);
  const outcomes: Outcomes = ['stops', ...new Set(ofPartition.filter((outcome) => outcome !== 'stops'))];
  const condition: Expression = { kind: 'given', name: 'stays_connected', type: { kind: 'Bool' }, span };
  const because = 'its members send each other messages, so they need routes between them';
  return { kind: 'liveness', condition, text: 'stays_connected', outcomes, sentences: [], because, isImplied: true, span };
}

function rulesOutPartitions({ condition }: Requirement): boolean {
  return conjuncts(condition).some(
    (part) => part.kind === 'binary' && part.operator === '==' && part.left.kind === 'given' && part.left.name === 'longest_partition',
  );
}

function listParts({ requirements, constants, functions }: ProtocolCode): Expression[] {
  const parts: Expression[] = [];
  const add = (part: Expression): void => void parts.push(part);
  for (const { condition } of requirements) walkExpression(condition, add);
  for (const { value } of constants) walkExpression(value, add);
  for (const { body } of functions) walkStatements(body, () => {}, add);
  return parts;
}

/** Whether a quorum system is written as `atleast(1, NODES)`. */
function isAnyOne(quorum: Expression, protocol: ProtocolCode): boolean {
  const written = quorum.kind === 'quorum' ? protocol.quorums.find(({ name }) => name === quorum.name)?.value : quorum;
  if (written?.kind !== 'intrinsic' || written.name !== 'atleast') return false;
  const [count, parts] = written.arguments;
  const isOfNodes = parts?.type.kind === 'Set' && parts.type.of.kind === 'Node';
  return isOfNodes && count?.kind === 'literal' && count.type.kind === 'Int' && count.value === 1;
}

/** Members that answer from their own copies whatever the faults, as those of a CRDT do, go on alone. */
function isAlwaysStale({ outcomes, condition, trigger }: Risk): boolean {
  const readsFaults = (part: Expression): boolean =>
    part.kind === 'intrinsic' || (part.kind === 'given' && Object.hasOwn(deploymentNames, part.name));
  return outcomes.includes('stale_reads') && trigger === null && !(condition && someExpression(condition, readsFaults));
}
