/* Lists the numbers in the attributes of a system, and replaces them. */

import type { Distribution } from '../../base/distribution.ts';
import { fixedSpan } from '../../base/source.ts';
import type { IgnoredValue, ValueOwner } from '../../findings/ignored-value.ts';
import { withUnit } from './attributes.ts';
import type { Bounds } from './bounds.ts';
import { bounds } from './bounds.ts';
import { callAttributes, domainAttributes, nodeAttributes, zoneAttributes } from './builtins/attributes.ts';
import { isEveryday } from './builtins/impact.ts';
import { channelAttributes, linkAttributes } from './builtins/link-attributes.ts';
import {
  assumeAttributes,
  backupAttributes,
  externalAttributes,
  rebuildAttributes,
  serviceCallAttributes,
  standbyAttributes,
} from './builtins/services.ts';
import { trafficAttributes, trafficFileAttributes } from './builtins/traffic-attributes.ts';
import type { AttributeWord, AttributeWords } from './builtins/value-word.ts';
import { median } from './distributions.ts';
import { systemEnvironment } from './environment.ts';
import { evaluate } from './evaluate/evaluate.ts';
import { canStrike } from './expand/change-states.ts';
import { isWrittenFor } from './parts.ts';
import type { System } from './system.ts';
import type { AttributeCode, SystemCode } from './system-code.ts';
import { isDistribution } from './value-operations.ts';
import type { Value } from './values.ts';

export interface AttributeList {
  readonly owner: ValueOwner;
  readonly words: AttributeWords;
  readonly attributes: readonly AttributeCode[];
}

/** Maps the attributes of each declaration that describes the system. Faults, goals, needs and scenarios are questions about it. */
export function mapAttributes(code: SystemCode, map: (list: AttributeList) => readonly AttributeCode[]): SystemCode {
  const mapLines = <Line extends { readonly attributes: readonly AttributeCode[]; readonly name?: string; readonly workload?: string }>(
    lines: readonly Line[],
    kind: ValueOwner['kind'],
    words: AttributeWords,
    name: string | null = null,
  ): Line[] =>
    lines.map((line) => ({
      ...line,
      attributes: map({ owner: { kind, name: line.name ?? line.workload ?? name }, words, attributes: line.attributes }),
    }));
  const { serviceCalls, demands, standbys, backups, rebuilds, assumptions } = code;
  return {
    ...code,
    groups: mapLines(code.groups, 'group', nodeAttributes),
    zones: mapLines(code.zones, 'zone', zoneAttributes),
    domains: mapLines(code.domains, 'zone', domainAttributes),
    links: mapLines(code.links, 'link', linkAttributes),
    channels: mapLines(code.channels, 'link', channelAttributes),
    services: code.services.map((service) => {
      const { name, external: attributes } = service;
      return { ...service, external: attributes && map({ owner: { kind: 'external', name }, words: externalAttributes, attributes }) };
    }),
    workloads: code.workloads.map((each) => ({ ...each, calls: mapLines(each.calls, 'workload', callAttributes, each.name) })),
    ...(serviceCalls && { serviceCalls: mapLines(serviceCalls, 'workload', serviceCallAttributes) }),
    ...(demands && { demands: mapLines(demands, 'traffic', { ...trafficAttributes, ...trafficFileAttributes }) }),
    ...(standbys && { standbys: mapLines(standbys, 'recovery', standbyAttributes) }),
    ...(backups && { backups: mapLines(backups, 'recovery', backupAttributes) }),
    ...(rebuilds && { rebuilds: mapLines(rebuilds, 'recovery', rebuildAttributes) }),
    ...(assumptions && { assumptions: mapLines(assumptions, 'recovery', assumeAttributes) }),
  };
}

export function isInfrastructure({ kind }: ValueOwner): boolean {
  return kind === 'group' || kind === 'zone' || kind === 'link' || kind === 'external';
}

/** The two extremes of an attribute. Without a direction, either may be the worse one. */
export interface Ends {
  readonly worse: Value;
  readonly better: Value;
}

export interface WrittenValue {
  readonly list: AttributeList;
  readonly code: AttributeCode;
  readonly word: AttributeWord;
  readonly ends: Ends;
  readonly described: IgnoredValue;
}

/** The doubtful ones come first. */
export function listWrittenValues(code: SystemCode, system: System): WrittenValue[] {
  const values: WrittenValue[] = [];
  mapAttributes(code, (list) => {
    for (const attribute of list.attributes) {
      const word = list.words[attribute.name];
      const ends = word && findEnds(word, system, list.owner);
      if (!ends || attribute.span.uri !== code.uri || !isWrittenFor(code, attribute.span)) continue;
      values.push({ list, code: attribute, word, ends, described: describe(system, list, attribute) });
    }
    return list.attributes;
  });
  return values.sort((a, b) => Number(b.described.isDoubtful) - Number(a.described.isDoubtful));
}

/** Only a value of the infrastructure beyond an everyday size can fail `--strict` by being unused. */
export function canBeGap({ list, described }: WrittenValue): boolean {
  return described.isDoubtful && isInfrastructure(list.owner);
}

export type Replacement = keyof Ends | 'omitted';

export function replaceValues(code: SystemCode, values: readonly WrittenValue[], by: Replacement): SystemCode {
  const chosen = new Map(values.map((value) => [value.code, value]));
  return mapAttributes(code, ({ attributes }) =>
    attributes.flatMap((attribute) => {
      // The length of a burst is stored beside its `loss`, and limits it.
      if (attribute.name === 'length' && attributes.some((each) => each.name === 'loss' && chosen.has(each))) return [];
      const ends = chosen.get(attribute)?.ends;
      if (!ends) return attribute;
      const { type, span } = attribute.value;
      return by === 'omitted' ? [] : { ...attribute, value: { kind: 'literal', value: ends[by], type, span } };
    }),
  );
}

/** Null for what isn't a number, or is only meant for reports. */
export function findEnds(word: AttributeWord, system: System, owner: ValueOwner): Ends | null {
  if (word.takes === 'Real | List<Real>') return { worse: { kind: 'list', items: listWorstWeights(system, owner) }, better: 1 };
  const range = word.isFigure ? [] : listExtremes(word).filter((value) => !('allowed' in word) || word.allowed.holds(value));
  if (range.length === 0) return null;
  const [low, high] = [Math.min(...range), Math.max(...range)];
  return word.worse === 'lower' ? { worse: low, better: high } : { worse: high, better: low };
}

/** One node gets nearly all the weight. That only does harm if it can fail. */
function listWorstWeights(system: System, { name }: ValueOwner): number[] {
  const { nodes, groups, faultModels } = system;
  const members = nodes.flatMap(({ group }, node) => (groups[group]!.name === name ? node : []));
  const budgets = faultModels.flatMap((model) => model.budgets);
  const heavy = members.find((node) => budgets.some((budget) => canStrike(system, budget, node))) ?? members[0];
  return members.map((node) => (node === heavy ? 1e12 : 1));
}

/** Not 0, because a check that only asks whether a fault can happen at all still ignores how often it does. */
const tinyShare = 1e-9;

function listExtremes(word: AttributeWord): readonly number[] {
  switch (word.takes) {
    case 'Duration':
    case 'Distribution<Duration>':
      return [1e3, 30 * 86_400e9];
    case 'Bandwidth':
    case 'Distribution<Bandwidth>':
    case 'Size':
      return [8, 1e15];
    case 'Rate':
      return [0.001, 1e9];
    case 'Int':
      // Where more is better, each one takes memory.
      return word.worse === 'lower' ? [1, 64] : [0, 1, 1e3, 1e6];
    case 'Real':
      if (!word.allowed.isRatio) return [0.001, 1e6];
      return word.worse === 'lower' ? [0.01, 1 - tinyShare] : [tinyShare, 0.9];
    case 'Real | bursty(share, length)':
      return [tinyShare, 0.9];
    default:
      return [];
  }
}

function describe(system: System, list: AttributeList, { name, span, value: expression }: AttributeCode): IgnoredValue {
  const { owner, words } = list;
  const word = words[name]!;
  const value = evaluateAttribute(system, list, name);
  const amount = value?.kind === 'constant' ? withUnit(value.value, findBounds(word), expression.type) : null;
  const isDoubtful = isInfrastructure(owner) && !isHarmless(system, list, name);
  return { owner, attribute: name, amount, span: fixedSpan(span), isDoubtful };
}

function findBounds(word: AttributeWord): Bounds {
  if ('allowed' in word) return word.allowed;
  return word.takes === 'Real | List<Real>' ? bounds.any : bounds.probability;
}

function isHarmless(system: System, list: AttributeList, attribute: string): boolean {
  const word = list.words[attribute]!;
  if (word.everyday === 'equal') return hasEqualWeights(system, list.owner);
  const measure = (name: string): number | null => {
    const value = evaluateAttribute(system, list, name);
    return value && median(value);
  };
  if (word.everyday !== 'uptime') return isEveryday(word, measure(attribute) ?? Number.NaN);
  const [up, down] = [measure('mtbf'), measure('mttr')];
  return up === null || down === null || isEveryday(list.words.availability!, up / (up + down));
}

function hasEqualWeights({ deployments, nodes, groups }: System, { name }: ValueOwner): boolean {
  return deployments
    .filter(({ goal, members }) => !goal && members.some((member) => groups[nodes[member]!.group]!.name === name))
    .every(({ members }) => members.every((member) => nodes[member]!.weight === nodes[members[0]!]!.weight));
}

/** A number counts as a constant distribution. Null if it is missing or neither. */
function evaluateAttribute(system: System, { attributes }: AttributeList, name: string): Distribution | null {
  const attribute = attributes.find((each) => each.name === name);
  if (!attribute) return null;
  const value = evaluate(attribute.value, systemEnvironment(system));
  if (typeof value === 'number') return { kind: 'constant', value };
  return isDistribution(value) ? value : null;
}
