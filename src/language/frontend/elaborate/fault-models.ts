import { type Span, spanAfter } from '../../../base/source.ts';
import { type FaultVerb, faultVerbs } from '../../model/builtins/faults.ts';
import type { Expression } from '../../model/code.ts';
import type { AttributeCode, BudgetCode, CutCode, SystemCode } from '../../model/system-code.ts';
import { rewriteAsOutage } from '../budget-edits.ts';
import type { Budget, Expression as ExpressionNode, FaultModel, NameUse } from '../generated/ast.ts';
import { didYouMean } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty, textOf } from '../syntax.ts';
import { BOOL, INT, NODES, REAL } from '../types/type.ts';
import { elaborateAmount } from './amounts.ts';
import { reportLeaderInBlock, resolveLabel } from './budget-labels.ts';
import { errorExpression } from './context.ts';
import { checkFallible, corruptionOf, findExternal } from './copies.ts';
import { elaborateExpression } from './expressions.ts';
import { elaborateBudgetAttributes } from './fault-attributes.ts';
import { namesIn } from './fault-states.ts';
import { elaborateNodesAndLinks } from './link-selectors.ts';
import { checkStake, elaborateHolders, isStake } from './stake-budgets.ts';
import type { SystemContext } from './system-context.ts';
import { elaborateNodes } from './system-network.ts';
import { checkZone } from './system-nodes.ts';

export function elaborateFaultModel(node: FaultModel, system: SystemContext): SystemCode['faultModels'][number] | null {
  const declaration = system.declare('fault-model', 'fault model', node, system.faultModels, `faults ${node.name}`);
  const lines = node.budgets.filter(
    (budget) => checkNoLeader(budget, system) && checkStake(budget, system) && checkNoCrashOfPlaces(budget, system),
  );
  const budgets = lines.flatMap((budget) => elaborateBudget(budget, system) ?? []);
  const cuts = lines.filter(({ kind }) => kind === 'cut').flatMap((budget) => elaborateCut(budget, system) ?? []);
  return declaration && { name: node.name, budgets, ...(cuts.length > 0 && { cuts }), span: spanOf(node), nameSpan: nameSpanOf(node) };
}

/** Returns false after reporting that the budget names the built-in `leader`. */
function checkNoLeader({ kind, targets }: Budget, system: SystemContext): boolean {
  const isDeclared = system.scope.find('leader') || system.links.has('leader') || system.externals.has('leader');
  if (!targets || kind === 'corrupt' || isDeclared || !namesIn(targets).includes('leader')) return true;
  reportLeaderInBlock(spanOf(targets), kind, system);
  return false;
}

/** Returns false after reporting a budget such as `crash 1 domain of [a, b]`. */
function checkNoCrashOfPlaces(node: Budget, { context }: SystemContext): boolean {
  const edits = rewriteAsOutage(node);
  if (edits.length === 0) return true;
  context.error('DS1216', spanOfProperty(node, 'kind'), 'the failure of a listed zone or domain is an `outage`, not a `crash`', {
    fixes: [{ title: 'Change to `outage`', edits, preferred: true }],
  });
  return false;
}

function elaborateCut(node: Budget, system: SystemContext): CutCode | null {
  if (!node.count) return null;
  const count = countOf(node, system);
  const attributes = elaborateBudgetAttributes(node, 'cut', system);
  if (node.unit !== undefined && !resolveLabel(node, 'cut', system)) return null;
  const everyLink: { readonly nodes: Expression } = { nodes: { kind: 'all-nodes', type: NODES, span: spanOfProperty(node, 'unit') } };
  const { nodes: targets, ...named } = node.targets ? elaborateNodesAndLinks(node.targets, system) : everyLink;
  return { count, targets, ...named, ...(attributes.length > 0 && { attributes }), span: spanOf(node) };
}

function elaborateBudget(node: Budget, system: SystemContext): BudgetCode | null {
  const span = spanOf(node);
  const verb = node.kind;
  if (verb === 'cut') return null;
  if (verb === 'corrupt') return node.targets ? corruptBudget(node.targets, span, system) : null;
  if (verb === 'rolling') return rollingBudget(node, system);
  const attributes = elaborateBudgetAttributes(node, verb, system);
  if (verb === 'partition') return { kind: verb, attributes, span };
  if (verb === 'loss' || verb === 'duplicate') {
    const { scope, context } = system;
    const probability = node.probability ? elaborateExpression(node.probability, REAL, scope, context) : errorExpression(span);
    context.shares.push(probability);
    return { kind: verb, probability, targets: node.targets ? elaborateNodes(node.targets, system) : null, span };
  }
  const counted = countedTargets(node, verb, system);
  const ownVerb = (verb === 'pause' || verb === 'skew') && { verb };
  return counted && { kind: faultVerbs[verb].budget, ...ownVerb, ...counted, attributes, span };
}

function rollingBudget(node: Budget, system: SystemContext): BudgetCode | null {
  const span = spanOf(node);
  if (node.attributes) {
    system.context.error('DS1212', spanOf(node.attributes), 'a `rolling` budget has no options', {
      why: 'Its nodes always come back with their disks, and each restart lasts until the node has caught up.',
      help: 'For other restarts, write `crash … with (for: 30s)`.',
    });
  }
  const counted = countedTargets(node, 'rolling', system);
  return counted && { kind: 'crash', isRolling: true, ...counted, attributes: [recovery(true, span)], span };
}

function recovery(value: boolean, span: Span): AttributeCode {
  return { name: 'recovers', value: { kind: 'literal', value, type: BOOL, span }, span };
}

type Targets = Pick<
  Extract<BudgetCode, { readonly count: Expression }>,
  'targets' | 'zones' | 'isWhole' | 'isOfAllDomains' | 'isOfStake' | 'externals'
>;

function countedTargets(node: Budget, verb: FaultVerb, system: SystemContext): (Targets & { readonly count: Expression }) | null {
  const count = countOf(node, system);
  const targets = node.unit === undefined ? listedTargets(node, verb, system) : labeledTargets(node, verb, system);
  return targets && { count, ...targets };
}

/** The targets of `crash 1 of web`. */
function listedTargets(node: Budget, verb: FaultVerb, system: SystemContext): Targets | null {
  const { targets } = node;
  if (!targets) return null;
  if (isStake(targets, system)) return { targets: elaborateHolders(targets, system), zones: [], isOfStake: true };
  if (verb === 'outage') return listedPlaces(node, targets, system);
  const canBeExternal = faultVerbs[verb].budget === 'timing';
  const externals = canBeExternal ? zoneParts(targets)?.map((part) => findExternal(part, system)) : undefined;
  if (!externals?.length || !externals.every((name) => name !== null)) return { targets: elaborateNodes(targets, system), zones: [] };
  return { targets: { kind: 'set', items: [], type: NODES, span: spanOf(targets) }, zones: [], externals: [...new Set(externals)] };
}

/** The targets of `crash any web` and of `byzantine 1 domain of [a, b]`. */
function labeledTargets(node: Budget, verb: FaultVerb, system: SystemContext): Targets | null {
  const label = resolveLabel(node, verb, system);
  if (!label) return null;
  const span = spanOfProperty(node, 'unit');
  if (label.counts === 'group') return { targets: { kind: 'group', name: label.word, type: NODES, span }, zones: [] };
  if (label.counts !== 'places') return { targets: { kind: 'all-nodes', type: NODES, span }, zones: [] };
  const unwritten = spanAfter(span);
  const all = label.names.map((name) => ({ name, span: unwritten }));
  const places = node.targets ? listedPlaces(node, node.targets, system) : joinPlaces(all, unwritten);
  return places && { ...places, isWhole: true, ...(label.word === 'domain' && !node.targets && { isOfAllDomains: true }) };
}

function listedPlaces(node: Budget, targets: ExpressionNode, system: SystemContext): Targets | null {
  const places = zonesOf(node, targets, system)?.map((zone) => ({ name: zone.name, span: spanOf(zone) }));
  return places ? joinPlaces(places, spanOf(targets)) : null;
}

function joinPlaces(places: readonly { readonly name: string; readonly span: Span }[], span: Span): Targets {
  const [first, ...rest] = places.map((place): Expression => ({ kind: 'zone', type: NODES, ...place }));
  const union = rest.reduce<Expression>(
    (left, right) => ({ kind: 'binary', operator: '|', left, right, type: NODES, span }),
    first ?? { kind: 'set', items: [], type: NODES, span },
  );
  return { targets: { ...union, span }, zones: places.map(({ name }) => name) };
}

/** `any` is an ordinary name, so that a constant can still have it. */
function countOf(node: Budget, { scope, context }: SystemContext): Expression {
  const { count, targets } = node;
  if (!count) return errorExpression(spanOf(node));
  if (textOf(count) !== 'any' || scope.find('any')) return elaborateAmount(count, scope, context);
  const span = spanOf(count);
  if (targets) context.error('DS1216', span, 'a budget with `of` needs a number', didYouMean('1', span));
  return { kind: 'literal', value: 1, type: INT, span };
}

/** All of the listed stores can be damaged at once, and no repair undoes that. */
function corruptBudget(node: ExpressionNode, span: Span, system: SystemContext): BudgetCode {
  const zones = (zoneParts(node) ?? [node]).flatMap((part) => corruptionOf(part, system) ?? []);
  const count: Expression = { kind: 'literal', value: zones.length, type: INT, span };
  return {
    kind: 'outage',
    count,
    targets: { kind: 'set', items: [], type: NODES, span: spanOf(node) },
    zones,
    attributes: [recovery(false, span)],
    span,
  };
}

/** Resolves a list of zones, written as `[eu, us]`, `{eu, us}`, `eu + us` or a single name. */
function zonesOf({ kind, unit }: Budget, node: ExpressionNode, system: SystemContext): NameUse[] | null {
  const parts = zoneParts(node);
  if (!parts) {
    const message = unit ? 'this budget needs the names of zones or domains' : 'an outage needs the names of zones';
    system.context.error('DS1216', spanOf(node), message, {
      help: `Write \`${kind} 1 ${unit ? 'zone ' : ''}of [eu, us]\`.`,
    });
    return null;
  }
  return parts.filter((part) => (kind === 'outage' ? checkFallible : checkZone)(part.name, nameSpanOf(part), system));
}

function zoneParts(node: ExpressionNode): NameUse[] | null {
  switch (node.$type) {
    case 'NameUse':
      return node.arguments ? null : [node];
    case 'Parenthesized':
      return zoneParts(node.value);
    case 'ListLiteral':
      return joined(node.items.map(zoneParts));
    case 'BraceLiteral':
      return joined(node.entries.map((entry) => (entry.value ? null : zoneParts(entry.key))));
    case 'Binary':
      return node.operator === '+' || node.operator === '|' ? joined([zoneParts(node.left), zoneParts(node.right)]) : null;
    default:
      return null;
  }
}

function joined(parts: readonly (NameUse[] | null)[]): NameUse[] | null {
  return parts.some((part) => part === null) ? null : parts.flatMap((part) => part ?? []);
}
