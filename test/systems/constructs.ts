/* Names the constructs that a `system` can have, and those that a text has, in the same words. */

import { type AstNode, AstUtils } from 'langium';
import type * as ast from '../../src/language/frontend/generated/ast.ts';
import { compiledGrammar } from '../../src/language/frontend/generated/rules.ts';
import { parseText } from '../../src/language/frontend/parser.ts';
import type { Element } from '../../src/language/frontend/syntax/grammar.ts';
import * as attributes from '../../src/language/model/builtins/attributes.ts';
import { faultVerbs } from '../../src/language/model/builtins/faults.ts';
import { distributionFunctions, quorumFunctions } from '../../src/language/model/builtins/functions.ts';
import { linkShapes } from '../../src/language/model/builtins/link-shapes.ts';
import { metricTable } from '../../src/language/model/builtins/metrics.ts';
import * as services from '../../src/language/model/builtins/services.ts';
import { trafficAttributes, trafficFileAttributes } from '../../src/language/model/builtins/traffic-attributes.ts';
import { networkFigures } from '../../src/language/model/network-goal.ts';

/**
 * The types of syntax nodes (`Budget`), their properties (`Budget.unit`), the keywords that those can hold (`Budget.kind=crash`), and
 * their other keywords (`Budget 'with'`).
 * @param skipped rules that aren't entered.
 */
export function constructsOfGrammar(skipped: readonly string[]): Set<string> {
  const found = new Set<string>();
  const rules = new Set(['System']);
  const visit = (element: Element, type: string, property?: string): void => {
    if ('rule' in element) rules.add(element.rule);
    else if ('token' in element) {
      if (compiledGrammar.keywords.includes(element.token))
        found.add(property ? `${property}=${element.token}` : `${type} '${element.token}'`);
    } else if ('assign' in element) {
      found.add(type).add(`${type}.${element.assign}`);
      if (element.operator !== '?=') visit(element.value, type, `${type}.${element.assign}`);
    } else if ('choice' in element) for (const each of element.choice) visit(each, type, property);
    else if ('sequence' in element) {
      let current = type;
      for (const each of element.sequence) {
        if ('become' in each || 'wrap' in each) {
          current = 'become' in each ? each.become : each.wrap;
          found.add(current);
        } else visit(each, current, property);
      }
    }
  };
  for (const name of rules) {
    const { type, body } = compiledGrammar.rules[name]!;
    if (skipped.includes(name)) found.add(name);
    else if (type !== null) visit(body, type);
  }
  return found;
}

/** Where each table of attributes applies: a type of syntax node, a kind of budget, a timing model or a function. */
const tables: Readonly<Record<string, object>> = {
  Zone: attributes.zoneAttributes,
  Domain: attributes.domainAttributes,
  NodeGroup: attributes.groupAttributes(true),
  Link: attributes.linkAttributes,
  Traffic: { ...trafficAttributes, ...trafficFileAttributes },
  WorkloadCall: attributes.callAttributes,
  serving: services.servingArguments,
  External: services.externalAttributes,
  Survives: services.survivesAttributes,
  Standby: services.standbyAttributes,
  Backup: services.backupAttributes,
  Rebuild: services.rebuildAttributes,
  Assume: services.assumeAttributes,
  failover: services.failoverArguments,
  grace: services.graceArguments,
  ...Object.fromEntries(Object.entries(faultVerbs).map(([verb, word]) => [verb, word.attributes])),
  ...attributes.timingModels,
};

/** The exported tables of attributes that aren't listed above. */
export function unlistedTables(): string[] {
  const listed: unknown[] = [
    ...Object.values(tables),
    services.serviceCallAttributes,
    attributes.nodeAttributes,
    attributes.channelAttributes,
    attributes.mapAttributes,
    attributes.groupAttributes,
  ];
  const all = Object.entries({ ...attributes, ...services }).filter(([name]) => /Attributes$|Arguments$/.test(name));
  return all.flatMap(([name, table]) => (listed.includes(table) ? [] : name));
}

/** Attributes (`NodeGroup(cpu)`), functions (`majority()`), goals and timing models. */
export function constructsOfBuiltIns(): string[] {
  const functions = { ...services.needWords, ...quorumFunctions, ...distributionFunctions, ...linkShapes, bursty: attributes.bursty };
  return [
    ...Object.entries(tables).flatMap(([owner, table]) => Object.keys(table).map((name) => `${owner}(${name})`)),
    ...Object.keys(functions).map((name) => `${name}()`),
    ...[...metricTable].flatMap(([name, { limit }]) => (limit ? `NameUse.name=${name}` : [])),
    ...networkFigures.map((name) => `NameUse.name=${name}`),
    ...['zone', 'domain', 'provider', 'duct', 'db', 'node', 'link'].map((label) => `Budget.unit=${label}`),
    ...['hubs()', 'links()', 'own()', 'NameUse.name=link_utilization'],
    'serving(key)',
    ...Object.keys(attributes.timingModels).map((name) => `Timing.model=${name}`),
  ];
}

/** The words and signs of a node that belong to none of its children. */
function ownTokensOf(node: AstNode, text: string): string[] {
  const children = [...AstUtils.streamContents(node)].map((child) => child.$cstNode!).sort((a, b) => a.offset - b.offset);
  const starts = [node.$cstNode!.offset, ...children.map(({ end }) => end)];
  const gaps = starts.map((start, at) => text.slice(start, children[at]?.offset ?? node.$cstNode!.end));
  return gaps.join(' ').match(/"[^"]*"|\w+|--|->|=>|\S/g) ?? [];
}

function attributeOwnerOf(node: AstNode): string {
  const owner = node.$container!.$container as ast.SystemMember | ast.Budget | ast.NameUse;
  if (owner.$type === 'Budget') return owner.kind;
  if (owner.$type === 'Timing') return owner.model;
  if (owner.$type === 'Channel') return 'Link';
  return owner.$type === 'NameUse' ? owner.name : owner.$type;
}

function* constructsOfNode(node: AstNode, text: string): Generator<string> {
  const { $type: type } = node;
  const { name, arguments: given } = node as Partial<ast.NameUse>;
  yield type;
  for (const token of ownTokensOf(node, text)) yield `${type} '${token}'`;
  for (const [property, value] of Object.entries(node)) {
    if (property.startsWith('$') || value === undefined || value === false || value?.length === 0) continue;
    yield `${type}.${property}`;
    if (typeof value === 'string') yield `${type}.${property}=${value}`;
  }
  if (type === 'NameUse' && given) yield `${name}()`;
  if (type === 'Attribute' || type === 'Argument') yield `${attributeOwnerOf(node)}(${name})`;
}

export function constructsOfText(text: string): string[] {
  const systems = parseText('file:///generated.dsys', text).ast.declarations.filter(({ $type }) => $type === 'System');
  return systems.flatMap((system) => AstUtils.streamAst(system).toArray()).flatMap((node) => [...constructsOfNode(node, text)]);
}
