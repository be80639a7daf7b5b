/*
 * The gaps that the declarations of attributes ask for (`Impact.gap`). They take no search, so every check reports them.
 * An attribute's type decides what it is compared with. `pipeline/unused` finds all other values that don't count.
 */

import type { Distribution } from '../../../base/distribution.ts';
import { isLibraryUri } from '../../../base/source.ts';
import { formatBandwidth, formatDuration, formatRatio } from '../../../base/units.ts';
import { gapId } from '../../../findings/gap-names.ts';
import type { Budget } from '../../../language/model/budget.ts';
import { channelAttributes, domainAttributes, nodeAttributes } from '../../../language/model/builtins/attributes.ts';
import type { Impact, LikelyFault, UncomparedCapacity, UncoveredCondition } from '../../../language/model/builtins/impact.ts';
import { isEveryday } from '../../../language/model/builtins/impact.ts';
import type { AttributeWord, AttributeWords } from '../../../language/model/builtins/value-word.ts';
import { mean } from '../../../language/model/distributions.ts';
import { isDomain, isZoneWithin, zonesOfBudget, zonesPhrase } from '../../../language/model/domains.ts';
import type { LinkAttributes } from '../../../language/model/network/network.ts';
import type { Deployment, NodeGroup, System, Zone } from '../../../language/model/system.ts';
import { zoneNames } from '../../../language/model/text/node-names.ts';
import { declaredChance } from '../../../theory/probability/uptimes.ts';
import { areLinked } from '../../facts/links.ts';
import { hasLoad } from '../../facts/load.ts';
import { NodeSubset } from '../../facts/node-subset.ts';
import { protocolsBehind, reaches, requirementsCover, requirementsUse } from '../../rules/gaps/fault-coverage.ts';
import { shortName } from '../../wording/names.ts';
import { deploymentGap, type Gap } from './gap.ts';
import type { Surroundings } from './surroundings.ts';
import { isNarrow } from './surroundings.ts';

type GapRule = NonNullable<Impact['gap']>;

type Declared<Rule extends GapRule> = AttributeWord & { readonly name: string; readonly gap: Rule };

/** A condition, such as "5% message loss", that no requirement of a deployment takes into account. */
export interface Condition {
  readonly attribute: string;
  readonly text: string;
  /** Whether it is listed as an assumption rather than as not checked. */
  readonly isMild: boolean;
}

export function listUncoveredConditions(around: Surroundings): Condition[] {
  const ofLinks = listDeclared<UncoveredCondition>(channelAttributes, 'uncovered-attribute');
  const ofNodes = listDeclared<UncoveredCondition>(nodeAttributes, 'uncovered-attribute');
  const groups = listGroups(around.system, around.deployment.members).map(({ attributes }) => attributes);
  return [
    ...ofLinks.flatMap((word) => (word.takes === 'Real | bursty(share, length)' ? judgeLoss : judge)(around, word, around.links)),
    // Shares come before times.
    ...ofNodes.toReversed().flatMap((word) => judge(around, word, groups)),
  ];
}

function judge(around: Surroundings, word: Declared<UncoveredCondition>, owners: readonly object[]): Condition[] {
  const { system, deployment, protocol, timer } = around;
  const value = findWorst(word, owners);
  if (value === null || requirementsUse([protocol], word.gap.coveredBy ?? [])) return [];
  switch (word.takes) {
    case 'Bandwidth':
      return isNarrow(around, value) ? [describe(word, formatBandwidth(value))] : [];
    case 'Distribution<Duration>': {
      // A member may have to handle a message from each of its peers, of which even large systems have few, within one timer period.
      const isBusy = 2 * value * Math.min(deployment.members.length, 10) > timer;
      return isBusy && !hasLoad(system) ? [describe(word, formatDuration(value))] : [];
    }
    default:
      if (!word.gap.needsTimers) return judgeShare(around, word, value);
      return protocol.timers.length > 0 && !isEveryday(word, value) ? judgeShare(around, word, value) : [];
  }
}

/** The library's protocols are built for everyday shares. */
function judgeShare({ protocol }: Surroundings, word: Declared<UncoveredCondition>, share: number | null): Condition[] {
  if (!share) return [];
  return [{ ...describe(word, formatRatio(share)), isMild: isLibraryUri(protocol.span.uri) && isEveryday(word, share) }];
}

/** Requirements only see the loss on direct links between members. A link that loses everything is reported separately. */
function judgeLoss(around: Surroundings, word: Declared<UncoveredCondition>, links: readonly LinkAttributes[]): Condition[] {
  const { system, deployment, protocol, clientLinks } = around;
  const isLossy = ({ loss }: LinkAttributes): boolean => loss > 0 && loss < 1;
  if (!links.some(isLossy)) return [];
  const isAsked = requirementsCover([protocol], 'loss') && requirementsUse([protocol], word.gap.coveredBy ?? [], 'liveness');
  const uncovered = isAsked && areLinked(system, NodeSubset.of(deployment.members)) ? clientLinks : links;
  const steady = uncovered.filter((link) => isLossy(link) && link.burst === null);
  const coversBursts = requirementsUse(protocolsBehind(system, deployment), ['loss_in_a_row']);
  const bursty = links.filter((link) => isLossy(link) && link.burst !== null && !coversBursts);
  const inBursts = ({ text }: Condition): Condition => ({ attribute: 'burst', text: `${text} in bursts`, isMild: false });
  return [...judgeShare(around, word, findWorst(word, steady)), ...judgeShare(around, word, findWorst(word, bursty)).map(inBursts)];
}

function describe({ name, gap }: Declared<UncoveredCondition>, amount: string): Condition {
  return { attribute: name, text: gap.phrase.replace('…', amount), isMild: false };
}

/** The load checks can't tell which calls are reads. A rate below every declared capacity is safe either way. */
export function listUncomparedCapacities(system: System, deployment: Deployment): Gap[] {
  const words = listDeclared<UncomparedCapacity>(nodeAttributes, 'declared-capacity');
  const groups = listGroups(system, deployment.members).map(({ attributes }) => attributes);
  const rates = system.workloads.flatMap(({ clients, calls }) =>
    calls.map((call) => (call.deployment === deployment.index ? (call.rate ?? 0) * clients.length : 0)),
  );
  const total = rates.reduce((sum, rate) => sum + rate, 0);
  if (words.every((word) => total <= (findWorst(word, groups) ?? total))) return [];
  const names = words.map(({ name }) => `\`${name}\``).join(' or ');
  const text = `whether the workloads exceed the ${names} of ${shortName(system, deployment)}, because load is computed from \`cpu\``;
  return [deploymentGap(deployment, 'declared-capacity', text)];
}

/**
 * Faults that are declared to be likely, but that no fault model allows. DS3505 covers budgets that are too small.
 * @param hasGoal whether a goal counts the outages of zones. By default, the requirements of protocols tell.
 */
export function listLikelyFaults(system: System, members: ReadonlySet<number>, hasGoal?: boolean): Gap[] {
  const { zones, nodes, faultModels, protocols } = system;
  const listBudgets = ({ gap }: Declared<LikelyFault>): Budget[] =>
    faultModels.flatMap(({ budgets }) => budgets.filter(({ kind }) => kind === gap.budget));
  const isAllowed = (word: Declared<LikelyFault>, affected: readonly number[]): boolean =>
    listBudgets(word).some((budget) => reaches(system, budget, new Set(affected)));
  const judgeZone = (word: Declared<LikelyFault>, zone: Zone): Gap[] => {
    const availability = declaredChance(zone)?.up ?? 1;
    if (isEveryday(word, availability) || !zone.nodes.some((node) => members.has(node))) return [];
    const isListed = listBudgets(word)
      .flatMap(zonesOfBudget)
      .some((outer) => isZoneWithin(zones, zone.index, outer));
    if (isDomain(zone) ? isListed : isAllowed(word, zone.nodes)) return [];
    if (hasGoal ?? requirementsUse(protocols, word.gap.coveredBy)) return [];
    const text = `an outage of ${zonesPhrase(system, [zone.index])}, which is up only ${formatRatio(availability)} of the time but is in no fault model`;
    return [{ gap: gapId(word.gap.name, zoneNames(system, [zone.index])), text, span: zone.span }];
  };
  const judgeGroup = (word: Declared<LikelyFault>, { index, name, attributes, nameSpan }: NodeGroup): Gap[] => {
    const chance = findWorst(word, [attributes]);
    if (chance === null || isEveryday(word, chance) || requirementsUse(protocols, word.gap.coveredBy)) return [];
    const inside = [...members].filter((node) => nodes[node]?.group === index);
    if (inside.length === 0 || isAllowed(word, inside)) return [];
    const text = `Byzantine nodes in \`${name}\`, which no fault model allows although \`${word.name}\` is ${formatRatio(chance)}`;
    return [{ gap: gapId(word.gap.name, [name]), text, span: nameSpan }];
  };
  return [
    ...listDeclared<LikelyFault>(domainAttributes, 'likely-outage').flatMap((word) => zones.flatMap((zone) => judgeZone(word, zone))),
    ...listDeclared<LikelyFault>(nodeAttributes, 'likely-compromise').flatMap((word) =>
      system.groups.flatMap((group) => judgeGroup(word, group)),
    ),
  ];
}

function listDeclared<Rule extends GapRule>(words: AttributeWords, gap: Rule['name']): Declared<Rule>[] {
  return Object.entries(words).flatMap(([name, word]) => (word.gap?.name === gap ? [{ ...word, name } as Declared<Rule>] : []));
}

function listGroups({ groups, nodes }: System, members: readonly number[]): NodeGroup[] {
  return [...new Set(members.map((member) => nodes[member]!.group))].map((group) => groups[group]!);
}

/** Null if no owner has a value. An expanded node or link has each attribute under its name in camel case. */
function findWorst({ name, worse }: Declared<GapRule>, owners: readonly object[]): number | null {
  const field = name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  const values = owners.flatMap((owner) => (owner as Readonly<Record<string, number | Distribution | null>>)[field] ?? []);
  const amounts = values.map((value) => (typeof value === 'number' ? value : Math.min(mean(value), Number.MAX_SAFE_INTEGER)));
  const pick = worse === 'lower' ? Math.min : Math.max;
  return amounts.length === 0 ? null : amounts.reduce((one, other) => pick(one, other));
}
