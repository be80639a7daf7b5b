import { listed } from '../../../base/units.ts';
import { leaderEntry } from '../../model/builtins/fault-action-entries.ts';
import type { Expression, ShowCode } from '../../model/code.ts';
import { shownMember } from '../../model/show.ts';
import type { ActionTargetCode, SetOperation, WhenCode } from '../../model/system-code.ts';
import type { Type } from '../../model/types.ts';
import type { Argument, Expression as ExpressionNode, NameUse } from '../generated/ast.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { BOOL, NODES } from '../types/type.ts';
import { elaborateAmount } from './amounts.ts';
import { elaborateConnections, isConnections } from './connections.ts';
import { type Declaration, wordDeclaration } from './context.ts';
import { elaborateNodeSet, readsNodeState } from './fault-states.ts';
import { anyOf, calledAs, type ElaboratedRun, type SystemContext } from './system-context.ts';

/* The nodes of a fault action. `leader`, `connections(…)` and `any(…)` are terms of its sets, but mean nothing elsewhere. */

export const leaderDeclaration: Declaration = wordDeclaration('leader', leaderEntry);

type Operation = Omit<SetOperation<ExpressionNode>, 'text'>;

const setOperators = new Map<string, Operation['operator']>([
  ['+', '+'],
  ['|', '+'],
  ['\\', '\\'],
  ['-', '\\'],
  ['&', '&'],
]);

/** Returns null after reporting an error. */
export function elaborateFaultTargets(name: string, node: ExpressionNode, system: SystemContext): ActionTargetCode | null {
  // A set that reads the state of nodes also sees the names of a protocol, such as a role `leader`.
  const scopes = readsNodeState(node) ? system.deployments.map(({ protocol }) => protocol.scope) : [];
  const own = [system.scope, ...scopes].flatMap((scope) => scope.find('leader') ?? []);
  const hiding = own.filter(({ declaration }) => declaration.kind !== 'state');
  const isLeader = (use: NameUse): boolean =>
    use.name === 'leader' && !hiding.some(({ callable }) => use.arguments === undefined || callable);

  const isChosen = (term: ExpressionNode): boolean => {
    if (term.$type === 'NameUse') return isLeader(term) || isConnections(term, system) || findDraw(term) !== null;
    return findOperation(term)?.terms.some(isChosen) ?? false;
  };

  const elaborate = (term: ExpressionNode): ActionTargetCode | null => {
    if (term.$type === 'NameUse' && isLeader(term)) return elaborateLeader(name, term, system);
    if (term.$type === 'NameUse' && isConnections(term, system)) return elaborateConnections(name, term, system);
    const draw = term.$type === 'NameUse' && findDraw(term);
    if (draw) {
      system.context.use(nameSpanOf(term), anyOf);
      const candidates = checkDrawsNodes(draw.of, system) ? elaborate(draw.of) : null;
      return candidates && drawFrom(candidates, draw, system);
    }
    const operation = isChosen(term) ? findOperation(term) : null;
    if (!operation) return elaborateNodeSet(name, term, system);
    const terms = operation.terms.map(elaborate);
    return terms.every((each) => each !== null) ? combine({ operator: operation.operator, terms, text: textOf(term) }) : null;
  };
  return elaborate(node);
}

function findOperation(node: ExpressionNode): Operation | null {
  if (node.$type === 'Parenthesized') return { operator: '+', terms: [node.value] };
  if (node.$type === 'ListLiteral') return { operator: '+', terms: node.items };
  if (node.$type === 'BraceLiteral' && node.entries.every(({ value }) => !value))
    return { operator: '+', terms: node.entries.map(({ key }) => key) };
  if (node.$type !== 'Binary') return null;
  const operator = setOperators.get(node.operator);
  return operator ? { operator, terms: [node.left, node.right] } : null;
}

function combine(parts: SetOperation<ActionTargetCode>): ActionTargetCode | null {
  const [first] = parts.terms;
  return first ? { ...first, choice: { one: false, state: null, parts } } : null;
}

interface Draw {
  readonly of: ExpressionNode;
  readonly amount: Argument | undefined;
}

function findDraw({ name, arguments: given }: NameUse): Draw | null {
  const [first, amount, ...others] = given?.items ?? [];
  return name === 'any' && first && others.length === 0 ? { of: first.value, amount } : null;
}

function drawFrom(candidates: ActionTargetCode, { of, amount }: Draw, { scope, context }: SystemContext): ActionTargetCode {
  const { choice } = candidates;
  const many = amount && { amount: elaborateAmount(amount.value, scope, context) };
  if (!choice) return { ...candidates, choice: { one: true, ...many, state: null } };
  if (!choice.one) return { ...candidates, choice: { ...choice, one: true, ...many } };
  return { ...candidates, choice: { one: true, ...many, state: null, parts: { operator: '+', terms: [candidates], text: textOf(of) } } };
}

/** Returns false after reporting a label of a `faults` block, as in `any(zone)`. */
function checkDrawsNodes(node: ExpressionNode, { scope, context }: SystemContext): boolean {
  if (node.$type !== 'NameUse' || !['node', 'zone', 'domain', 'link'].includes(node.name) || scope.find(node.name)) return true;
  const drawing = `Name one, or let \`chaos(rate: 1/s)\` draw from a fault model with \`any ${node.name}\`.`;
  const help = node.name === 'node' ? 'Write `any(nodes)`.' : drawing;
  context.error('DS1252', spanOf(node), `\`any(…)\` draws from a set of nodes, and \`${node.name}\` is a label`, { help });
  return false;
}

function listShows({ protocol }: ElaboratedRun): ShowCode[] {
  return protocol.code.shows?.filter(({ kind }) => kind === 'leader') ?? [];
}

function listLed(deployments: readonly ElaboratedRun[]): ElaboratedRun[] {
  return deployments.filter((deployed) => listShows(deployed).length > 0);
}

/** The correct members for which the protocol's `show leader:` holds. Each of its roles can have such a line. */
function elaborateLeader(name: string, node: NameUse, system: SystemContext): ActionTargetCode | null {
  system.context.use(nameSpanOf(node), leaderDeclaration);
  const deployed = resolveLeader(node, system);
  if (!deployed) return null;
  const { run } = deployed;
  const span = spanOf(node);
  const typed = { type: NODES, span };
  const correct: Expression = { kind: 'given', name: 'correct', ...typed };
  const ask = (method: 'any' | 'filter', operator: 'or' | '|', type: Type): Expression =>
    listShows(deployed)
      .flatMap(({ role, value: body }): Expression | [] => {
        const ofRole: Expression | null = role === null ? null : { kind: 'role', name: role, ...typed };
        const receiver: Expression = ofRole ? { kind: 'binary', operator: '&', left: correct, right: ofRole, ...typed } : correct;
        const leads: Expression | undefined = body && { kind: 'lambda', parameters: [shownMember], body, type: BOOL, span };
        return leads ? { kind: 'method', method, receiver, arguments: [leads], type, span } : [];
      })
      .reduce((left, right) => ({ kind: 'binary', operator, left, right, type, span }));
  const text = node.arguments ? `${calledAs(deployed)} has a leader` : 'there is a leader';
  const awaits: WhenCode = { run, condition: ask('any', 'or', BOOL), text, after: null, isImplied: true };
  return { name, value: ask('filter', '|', NODES), choice: { one: false, state: { run, text: textOf(node) }, awaits } };
}

function resolveLeader(node: NameUse, system: SystemContext): ElaboratedRun | null {
  const span = spanOf(node);
  const [given, extra] = node.arguments?.items ?? [];
  if (extra) {
    system.context.error('DS1252', span, '`leader` takes one deployment', { help: 'Join several: `leader(a) + leader(b)`.' });
    return null;
  }
  const asked = given ? resolveDeployments(given, system) : system.deployments;
  if (given && asked.length === 0) return null;
  const [led, ...others] = listLed(asked);
  if (led && others.length === 0) return led;
  if (system.incomplete) return null;
  const known = [...new Set(listLed(system.deployments).map((deployed) => `leader(${calledAs(deployed)})`))];
  const fixes = known.map((text) => ({ title: `Change to \`${text}\``, edits: [{ span, text }] }));
  if (led) {
    const help = known.length > 1 ? `Write one of ${listed(known, 9)}.` : 'Name them with `as`, and write `leader(NAME)`.';
    system.context.error('DS1252', span, `${others.length + 1} deployments have a leader`, { help, fixes });
  } else {
    const instead = known.length > 0 ? `Write ${listed(known, 9)}, or name a node.` : 'Name a node, or write `any(…)`.';
    const help = `${instead} Your own protocol can say who leads with \`show leader: CONDITION\`.`;
    system.context.error('DS1252', span, describeLeaderless(asked), { help });
  }
  return null;
}

/** The deployments with this name or protocol, or else those that run on the group with this name. */
function resolveDeployments(given: Argument, system: SystemContext): readonly ElaboratedRun[] {
  const [name, span] = [textOf(given), spanOf(given)];
  const group = system.groups.get(name);
  const onGroup = system.deployments.filter(({ on }) => on.includes(name));
  const isCalled = system.deployments.some((deployed) => calledAs(deployed) === name || deployed.local === name);
  if (!group || isCalled || onGroup.length === 0) return system.runsCalled({ name, span });
  system.context.use(span, group);
  return onGroup;
}

function describeLeaderless(asked: readonly ElaboratedRun[]): string {
  const names = [...new Set(asked.map(calledAs))];
  if (names.length === 0) return 'there is no leader, because the system runs no protocol';
  return `${listed(names, 9)} ${names.length === 1 ? 'shows' : 'show'} no leader`;
}
