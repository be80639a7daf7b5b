import { formatNumber, listed, pluralOf } from '../../../base/units.ts';
import { canCutBetween } from '../../../language/model/cut-links.ts';
import { sharedNoun, zonesOfBudget, zonesPhrase } from '../../../language/model/domains.ts';
import { canStrike } from '../../../language/model/expand/change-states.ts';
import type { Budget, FaultModel } from '../../../language/model/system.ts';
import type { Migration } from './migration.ts';
import type { Step } from './steps.ts';

/** What the check of these steps assumes, as sentences without a full stop. */
export function assumptionsOf(migration: Migration, steps: readonly Step[]): string[] {
  const { system, states, models } = migration;
  const joined = listJoined(migration, steps);
  const groups = joined.map((node) => system.groups[system.nodes[node]?.group ?? -1]?.name ?? '');
  const templates = [...new Set(groups.flatMap((name) => states.templates.get(name) ?? []))];
  const ofModels = models.flatMap(({ name, budgets }) =>
    budgets.flatMap((budget, at) => {
      const written = states.original.faultModels.find((model) => model.name === name)?.budgets[at];
      const known = (written ? zonesOfBudget(written) : []).map((zone) => states.original.zones[zone]?.name);
      const isUsed = (zone: number): boolean => joined.some((node) => system.zones[zone]?.nodes.includes(node));
      const added = zonesOfBudget(budget).filter((zone) => !known.includes(system.zones[zone]?.name) && isUsed(zone));
      const nouns = pluralOf(sharedNoun(system, added));
      const isAffected = (node: number): boolean => canStrike(system, budget, node);
      const spared =
        states.start.voters.some(isAffected) && !states.start.voters.every(isAffected) ? joined.filter((node) => !isAffected(node)) : [];
      return [
        ...(added.length > 0 ? [`${zonesPhrase(system, added)} can fail like the ${nouns} that \`${name}\` lists`] : []),
        ...(spared.length > 0 ? [`a budget of \`${name}\` that affects other members doesn't affect ${migration.quote(...spared)}`] : []),
      ];
    }),
  );
  const has = (kind: Step['kind']): boolean => steps.some((step) => step.kind === kind);
  return [
    ...new Set([
      `each step begins only after the previous one is complete and any ${migration.down.length > 0 ? 'new ' : ''}fault is repaired`,
      ...(templates.length > 0 ? [`new nodes have the attributes, links and faults of ${listed(templates)}`] : []),
      ...(joined.length > 0 || has('remove') ? ['clients learn the new members before an old one leaves'] : []),
      ...describeNewVoters(migration, steps),
      ...ofModels,
      ...(has('upgrade')
        ? ["the old and the new version work together and behave alike (dsys doesn't check version numbers or upgrade paths)"]
        : []),
      ...(has('set') ? ['members with the old and the new value of a setting work together'] : []),
      ...steps.flatMap(({ allowed }) => allowed.assumes || []),
    ]),
  ];
}

/** The faults and needs that the check of these steps leaves out. While there are any, nothing is claimed about the change. */
export function faultGapsOf(migration: Migration, steps: readonly Step[]): string[] {
  const { system, states, models, subject } = migration;
  const { voters } = states.start;
  const joined = listJoined(migration, steps);
  const canFail = models.some(({ budgets }) => budgets.some((budget) => voters.some((node) => canStrike(system, budget, node))));
  const gaps = [
    ...(canFail ? [] : [`any failure of a member of ${subject}, because no fault model of the change allows one`]),
    ...(states.needsNewNodes ? ['the needs and goals that name the zone or group of a new node'] : []),
    ...models.flatMap((model) => {
      const { name } = model;
      return [
        ...listGeneralBudgets(migration, model).flatMap((budget) => describeUnreached(migration, name, budget, joined)),
        ...(canCutBetween(system, model, [...states.deployment.members, ...joined]) ? [`the cut links of \`${name}\``] : []),
      ];
    }),
  ];
  return [...new Set(gaps)];
}

function listJoined({ joining }: Migration, steps: readonly Step[]): number[] {
  return joining.filter((node) => steps.some(({ after }) => after.voters.includes(node)));
}

/** The budgets that can affect every present member. */
function listGeneralBudgets({ system, states }: Migration, { budgets }: FaultModel): Budget[] {
  return budgets.filter((budget) => states.start.voters.every((node) => canStrike(system, budget, node)));
}

/** The new voters that some budget spares, although it can affect every present member. */
export function listUnreached(migration: Migration, steps: readonly Step[]): number[] {
  const general = migration.models.flatMap((model) => listGeneralBudgets(migration, model));
  return listJoined(migration, steps).filter((node) => general.some((budget) => !canStrike(migration.system, budget, node)));
}

function describeUnreached(migration: Migration, model: string, budget: Budget, joined: readonly number[]): string[] {
  const { system } = migration;
  const spared = joined.filter((node) => !canStrike(system, budget, node));
  if (spared.length === 0) return [];
  const noun = sharedNoun(system, zonesOfBudget(budget));
  const failures = `failures of ${migration.quote(...spared)}`;
  if (noun === 'zone') return [`${failures}, which no zone of \`${model}\` contains`];
  const line = `domain ${noun === 'domain' ? '' : `${noun} `}NAME = ${migration.nameOf(spared[0]!)}`;
  const hasNone = noun !== 'domain' && listOutside(migration, noun, spared).length === spared.length;
  const why = hasNone ? `${spared.length === 1 ? 'has' : 'have'} no ${noun}` : `no ${noun} of \`${model}\` contains`;
  return [`${failures}, which ${why} (add \`${line}\` to the change)`];
}

/** Those of the nodes that are in no domain with this label. */
function listOutside({ system }: Migration, noun: string, nodes: readonly number[]): number[] {
  return nodes.filter((node) => !system.zones.some((zone) => zone.domainKind === noun && zone.nodes.includes(node)));
}

/** The stakes that new voters get without declaring them, and the kinds of domain that they lack although members have them. */
function describeNewVoters(migration: Migration, steps: readonly Step[]): string[] {
  const { system, states, stakes } = migration;
  const unreached = listUnreached(migration, steps);
  const joined = listJoined(migration, steps);
  const used = system.zones.filter(({ nodes }) => nodes.some((node) => states.start.voters.includes(node)));
  const nouns = new Set(used.flatMap(({ domainKind = 'domain' }) => (domainKind === 'domain' ? [] : domainKind)));
  const unplaced = [...nouns].flatMap((noun) => {
    const outside = listOutside(migration, noun, joined).filter((node) => !unreached.includes(node));
    return outside.length > 0 ? `${migration.quote(...outside)} ${outside.length === 1 ? 'has' : 'have'} no ${noun}` : [];
  });
  const firstStake = (node: number): number => stakes.of(node, steps.find(({ after }) => after.voters.includes(node))!.after);
  const unstaked = joined.filter((node) => stakes.lacking.includes(node) && stakes.usual !== 1);
  const given = [...Map.groupBy(unstaked, firstStake)].map(
    ([stake, nodes]) => `${migration.quote(...nodes)} ${nodes.length === 1 ? 'gets' : 'each get'} a stake of ${formatNumber(stake)}`,
  );
  return [...given, ...unplaced];
}
