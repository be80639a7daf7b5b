import { acceptHead } from '../../analysis/harms/accept-lines.ts';
import { serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { type Condition, componentsIn, leavesOf } from '../../analysis/services/graph.ts';
import { shortName } from '../../analysis/wording/names.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { isSpan } from '../../base/source.ts';
import { counted, formatDuration, formatRatio, listed } from '../../base/units.ts';
import { inBoth, type Versions } from '../../base/versions.ts';
import { ifDecided } from '../../base/work.ts';
import { onOneLine } from '../../findings/words/grammar.ts';
import { isLibraryUri } from '../../language/frontend/library.ts';
import type { Expression, ProtocolCode } from '../../language/model/code.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import { allNeeds, type Need, type PartitionGoal, type Service } from '../../language/model/service.ts';
import type { DeclaredUptime, Deployment, NodeGroup, System } from '../../language/model/system.ts';
import type { Acceptance } from '../../language/model/system-code.ts';
import { valueText } from '../../language/model/text/value-text.ts';
import { nodesOf } from '../../language/model/value-operations.ts';
import type { QuorumSystem } from '../../language/model/values.ts';
import { type LocalChange, paired } from './change.ts';
import type { SystemMatch } from './system-match.ts';

const worse = (text: string, span: LocalChange['span']): LocalChange => ({ effect: 'worse', kind: 'declaration', text, span });

/** Deleted services and deployments, weakened goals, changed needs and settings, and deleted properties of the protocols that they run. */
export function declarationChanges(match: SystemMatch): LocalChange[] {
  const { old, now } = match.systems;
  const services = old.services.flatMap((before) => {
    const after = now.services[match.partner('old', 'services', before.index) ?? -1];
    if (before.external) return [];
    if (after && !after.external)
      return [changedSides, changedNeeds, changedGraces].flatMap((changesOf) => changesOf(match, { old: before, now: after }));
    return [worse(`The service ${before.name} ${after ? 'is now external' : 'was deleted'}, so it is no longer checked`, now.nameSpan)];
  });
  const deployments = old.deployments.flatMap((before) => {
    const after = now.deployments[match.partner('old', 'deployments', before.index) ?? -1];
    if (before.goal) return [];
    if (!after || after.goal)
      return [worse(`The deployment ${shortName(old, before)} was deleted, so it is no longer checked`, now.nameSpan)];
    const protocols = { old: old.protocols[before.protocol] as ProtocolCode, now: now.protocols[after.protocol] as ProtocolCode };
    const versions = { old: before, now: after };
    return [
      ...changedSettings(match, versions),
      ...changedAssumptions(versions),
      ...(isLibraryUri(protocols.now.uri) ? [] : propertyChanges(protocols)),
    ];
  });
  return [...services, ...deployments, ...droppedDependencies(match), ...changedRates(match), ...changedCopies(match)];
}

/** An assumed figure can turn an open or missed goal into a met one although the design is the same, so the reviewer has to confirm it. */
function changedAssumptions({ old, now }: Versions<Deployment>): LocalChange[] {
  return (['failover', 'lag'] as const).flatMap((figure): LocalChange | [] => {
    const [before, after] = [old.assumed?.[figure] ?? null, now.assumed?.[figure] ?? null];
    if (before === after) return [];
    const subject = `The \`${figure}\` of \`${now.called}\``;
    const former = before === null ? '' : ` instead of \`${formatDuration(before)}\``;
    const text =
      after === null ? `${subject} is no longer assumed` : `${subject} is now assumed to be \`${formatDuration(after)}\`${former}`;
    return { effect: 'neutral', kind: 'declaration', text, span: now.assumed?.span ?? now.nameSpan };
  });
}

/** The settings in which each kind of copy states its time and its loss. */
const figureNames = {
  standby: { time: 'failover', loss: 'lag' },
  backup: { time: 'restore', loss: 'every' },
  rebuild: { time: 'takes', loss: '' },
} as const;

/** A shorter promotion or restore can meet a goal although nothing has become faster, so the reviewer has to confirm it. */
function changedCopies({ systems }: SystemMatch): LocalChange[] {
  const copies = inBoth(systems, (system) => ifDecided(() => serviceGraphOf(system))?.copies ?? []);
  const pairs = paired(copies, [({ kind, name }) => `${kind} ${name}`]).pairs;
  return pairs.flatMap(({ old, now }) =>
    (['time', 'loss'] as const).flatMap((figure): LocalChange | [] => {
      if (old[figure] === now[figure]) return [];
      const edit = `from \`${formatDuration(old[figure])}\` to \`${formatDuration(now[figure])}\``;
      const text = `The \`${figureNames[now.kind][figure]}\` of the ${now.kind} \`${now.name}\` changed ${edit}`;
      return { effect: 'neutral', kind: 'declaration', text, span: systems.now.nameSpan };
    }),
  );
}

/** An edited failure rate changes the downtime although the design is the same, so the reviewer has to confirm it. */
function changedRates(match: SystemMatch): LocalChange[] {
  const { old, now } = match.systems;
  const uptimeOf = (item: NodeGroup | Service | DeclaredUptime): DeclaredUptime | null =>
    'attributes' in item ? item.attributes : 'external' in item ? item.external : item;
  return (['availability', 'mtbf', 'mttr'] as const).flatMap((key) => {
    const format = key === 'availability' ? formatRatio : formatDuration;
    const edits = new Map<string, string[]>();
    for (const list of ['zones', 'groups', 'services'] as const) {
      for (const item of now[list]) {
        const partner = old[list][match.partner('now', list, item.index) ?? -1];
        const [before, after] = [partner && uptimeOf(partner)?.[key], uptimeOf(item)?.[key]];
        if (typeof before !== 'number' || typeof after !== 'number' || before === after) continue;
        getOrInsert(edits, `changed from \`${format(before)}\` to \`${format(after)}\``, () => []).push(item.name);
      }
    }
    return [...edits].map(([edit, names]): LocalChange => {
      const text = `The \`${key}\` of ${listed(names)} ${edit}`;
      return { effect: 'neutral', kind: 'declaration', text, span: now.nameSpan };
    });
  });
}

/** A setting can matter in ways that no check measures, so each one that either `run` line writes is named if its value differs. */
function changedSettings(match: SystemMatch, deployment: Versions<Deployment>): LocalChange[] {
  const { systems, renames } = match;
  const written = [...deployment.old.arguments, ...deployment.now.arguments].flatMap(({ name, span }) => (span ? name : []));
  return [...new Set(written)].flatMap((name): LocalChange | [] => {
    if (hasSameNodes(match, deployment, name)) return [];
    const [before = '', after] = (['old', 'now'] as const).map((side) => {
      const { protocol, arguments: given } = deployment[side];
      const at = given.findIndex((each) => each.name === name);
      const parameter = systems[side].protocols[protocol]?.parameters[at];
      return parameter ? valueText(given[at]?.value ?? null, parameter.type, systems[side]) : 'none';
    });
    if (before === after || before.replace(/\w+/g, (word) => [...(renames.get(word) ?? [word])].join()) === after) return [];
    const text = `The setting \`${name}\` of ${shortName(systems.now, deployment.now)} changed from \`${before}\` to \`${after}\``;
    return { effect: 'neutral', kind: 'declaration', text, span: deployment.now.nameSpan };
  });
}

/** The text of a set of nodes depends on the order of their declarations. */
function hasSameNodes(match: SystemMatch, deployment: Versions<Deployment>, setting: string): boolean {
  const [before, after] = (['old', 'now'] as const).map((side) => {
    const { protocol, arguments: given } = deployment[side];
    const at = given.findIndex(({ name }) => name === setting);
    const type = match.systems[side].protocols[protocol]?.parameters[at]?.type;
    return type?.kind === 'Set' && type.of.kind === 'Node' ? nodesOf(given[at]!.value) : null;
  });
  if (!before || before.length !== after?.length) return false;
  return `${match.nodesInOther('old', before)}` === `${after.toSorted((a, b) => a - b)}`;
}

function droppedDependencies({ systems: { old, now }, versions }: SystemMatch): LocalChange[] {
  const itemsOf = ({ dependencies, services }: System): number =>
    dependencies.reduce(
      (sum, { needs }) => sum + needs.length,
      [...dependencies, ...services].flatMap(({ startsAfter }) => startsAfter).length,
    );
  const dropped = itemsOf(old) - itemsOf(now);
  const text = `\`${versions.now.code.name}\` has ${counted(dropped, 'item')} fewer in its \`dependencies of\` and \`starts_after\` lines`;
  return dropped > 0 ? [{ effect: 'neutral', kind: 'declaration', text, span: now.nameSpan }] : [];
}

function changedSides(match: SystemMatch, { old, now }: Versions<Service>): LocalChange[] {
  const isSame = (before: readonly number[] | null, after: readonly number[] | null): boolean =>
    `${before && match.nodesInOther('old', before)}` === `${after?.toSorted((a, b) => a - b) ?? null}`;
  const sourceIn = ({ span }: PartitionGoal<unknown>, side: 'old' | 'now'): string => onOneLine(match.versions[side].textOf(span));
  const sides = (old.partitionGoals ?? []).filter(
    (before) =>
      !now.partitionGoals?.some(
        (after) =>
          sourceIn(before, 'old') === sourceIn(after, 'now') || (isSame(before.side, after.side) && isSame(before.from, after.from)),
      ),
  );
  return sides.map((goal) => worse(`The goal \`${sourceIn(goal, 'old')}\` of ${now.name} was changed or deleted`, now.nameSpan));
}

/** Only the reviewer can tell whether the service has really become independent. */
function changedNeeds(match: SystemMatch, service: Versions<Service>): LocalChange[] {
  const [before, after] = [partsIn(match, 'old', linesOf(match, 'old', service)), partsIn(match, 'now', linesOf(match, 'now', service))];
  const say = (verb: string, own: Map<string, string>, other: Map<string, string>): LocalChange[] => {
    const names = [...own].flatMap(([id, name]) => (other.has(id) ? [] : [name]));
    const text = `${service.now.name} ${verb} ${listed(names)}`;
    return names.length === 0 ? [] : [{ effect: 'neutral', kind: 'declaration', text, span: service.now.nameSpan }];
  };
  const changes = [...say('no longer needs', before, after), ...say('now needs', after, before)];
  const least = inBoth(service, ({ needs }) => fewestItems({ kind: 'atleast', count: needs.length, of: needs }));
  // The total can't show a lowered threshold if another one was raised, or if a dependency was added or removed.
  const [oldCounts, newCounts] = [nodesNeeded(match, 'old', service.old.needs), nodesNeeded(match, 'now', service.now.needs)];
  const ofGroups = [...oldCounts].reduce((sum, [groups, count]) => sum + Math.max(0, count - (newCounts.get(groups) ?? count)), 0);
  const fall = Math.max(ofGroups, changes.length > 0 ? 0 : least.old - least.now);
  if (fall === 0) return changes;
  const text = `${service.now.name} has a lower threshold in its \`needs\`: the number of nodes or dependencies that must be up fell by ${fall}`;
  return [...changes, { effect: 'neutral', kind: 'declaration', text, span: service.now.nameSpan }];
}

function linesOf(match: SystemMatch, side: 'old' | 'now', service: Versions<Service>): readonly Condition[] {
  return serviceGraphOf(match.systems[side]).components[service[side].index]?.needs ?? [];
}

/** The names of what some needs are about, by ids that both versions share. */
function partsIn(match: SystemMatch, side: 'old' | 'now', needs: readonly Condition[]): Map<string, string> {
  const system = match.systems[side];
  const graph = serviceGraphOf(system);
  const named = componentsIn(graph, needs).flatMap((component) => graph.components[component] ?? []);
  const groups = leavesOf(needs).nodes.map((node) => system.groups[system.nodes[node]?.group ?? -1] as NodeGroup);
  const lists = { service: 'services', external: 'services', deployment: 'deployments', group: 'groups' } as const;
  const all = [...named, ...groups.map(({ name, index }) => ({ kind: 'group' as const, name, index }))];
  return new Map(all.map(({ kind, index, name }) => [`${lists[kind]} ${match.id(side, lists[kind], index)}`, name]));
}

/** Other comparisons only see a grace period if the outages that it covers have a stated length. */
function changedGraces(match: SystemMatch, service: Versions<Service>): LocalChange[] {
  const gracesOf = (side: 'old' | 'now'): Map<string, { readonly name: string; readonly time: number }> => {
    const graces = new Map<string, { readonly name: string; readonly time: number }>();
    const visit = (need: Condition, time: number): void => {
      if (need.kind === 'atleast') for (const part of need.isGuard ? [] : need.of) visit(part, time + (need.grace ?? 0));
      else
        for (const [id, name] of partsIn(match, side, [need])) graces.set(id, { name, time: Math.min(time, graces.get(id)?.time ?? time) });
    };
    for (const need of linesOf(match, side, service)) visit(need, 0);
    return graces;
  };
  if (![service.old, service.now].some(({ needs }) => allNeeds(needs).some((need) => 'grace' in need))) return [];
  const before = gracesOf('old');
  return [...gracesOf('now')].flatMap(([id, { name, time }]): LocalChange | [] => {
    const old = before.get(id)?.time ?? time;
    const outage = time === 0 ? `no outage of \`${name}\`` : `an outage of \`${name}\` for ${formatDuration(time)}`;
    const text = `${service.now.name} rides out ${outage} (was ${formatDuration(old)})`;
    return time === old ? [] : { effect: time < old ? 'worse' : 'better', kind: 'declaration', text, span: service.now.nameSpan };
  });
}

/** The highest threshold on nodes that the needs have for each combination of groups. */
function nodesNeeded(match: SystemMatch, side: 'old' | 'now', needs: readonly Need[]): Map<string, number> {
  const counts = new Map<string, number>();
  const visit = (need: Need): void => {
    if (need.kind === 'atleast') need.of.forEach(visit);
    if (need.kind !== 'nodes') return;
    const ids = nodesOfQuorum(need.quorum).map((node) => match.id(side, 'groups', match.systems[side].nodes[node]?.group ?? -1));
    const groups = [...new Set(ids)].sort().join();
    counts.set(groups, Math.max(counts.get(groups) ?? 0, fewestItems(need)));
  };
  needs.forEach(visit);
  return counts;
}

/** How many nodes, deployments and services it takes to meet a need. A weighted or federated quorum counts as one. */
function fewestItems(need: Need | QuorumSystem): number {
  if (need.kind === 'nodes') return fewestItems(need.quorum);
  if (need.kind !== 'atleast') return 1;
  const sizes = need.of.map(fewestItems).sort((a, b) => a - b);
  return sizes.slice(0, need.count).reduce((sum, size) => sum + size, 0);
}

/** The requirements, risks and properties that a protocol has lost. dsys can't tell whether a changed condition is stronger. */
export function propertyChanges(protocols: Versions<ProtocolCode>): LocalChange[] {
  const claimsOf = (protocol: ProtocolCode) => {
    const { requirements, risks, invariants, eventualities, responses, persistences } = protocol;
    // A condition also changes with the functions and constants that it uses.
    const contentOf = (parts: unknown): string => meaningOf(parts, protocol);
    return [
      ...requirements.map(({ text, condition, outcomes }) => ({
        what: `requirement \`${onOneLine(text)}\``,
        content: contentOf([condition, outcomes]),
      })),
      ...risks.map(({ outcomes, condition, trigger }) => ({
        what: `\`risks ${outcomes.join(', ')}\` line`,
        content: contentOf([outcomes, condition, trigger]),
      })),
      ...[...invariants, ...eventualities, ...responses, ...persistences].map((property) => ({
        what: `property \`${property.name}\``,
        content: contentOf([property.condition, 'within' in property && property.within, 'after' in property && property.after]),
      })),
    ];
  };
  const { deleted } = paired(inBoth(protocols, claimsOf), [({ content }) => content]);
  return deleted.map(({ what }) => worse(`The ${what} of \`${protocols.now.name}\` was changed or deleted`, protocols.now.nameSpan));
}

/** Code as JSON without locations, followed by the functions and constants of the protocol that it uses. */
export function meaningOf(code: unknown, { functions, constants }: ProtocolCode): string {
  const parts = new Set([code]);
  const replacer = (key: string, value: unknown): unknown => {
    if (isSpan(value) || ['documentation', 'text', 'type', 'inlines', 'hasPercentSign'].includes(key)) return undefined;
    const part = value as Expression | null | undefined;
    if (part?.kind === 'call') parts.add(functions.find(({ name }) => name === part.function));
    if (part?.kind === 'constant') parts.add(constants.find(({ name }) => name === part.name));
    return value;
  };
  let text = '';
  for (const part of parts) text += JSON.stringify(part, replacer);
  return text;
}

/** The `accept` lines that accept more than the old ones did, even if that hides nothing yet. */
export function acceptanceChanges(match: SystemMatch): LocalChange[] {
  const isSame = (old: string, now: string | null): boolean => now !== null && match.renames.get(old)?.has(now) === true;
  const covers = (old: Acceptance, now: Acceptance): boolean =>
    old.outcome === now.outcome &&
    isSame(old.deployment, now.deployment) &&
    (old.faultModel === null || isSame(old.faultModel, now.faultModel));
  return match.versions.now.code.acceptances
    .filter((now) => !match.versions.old.code.acceptances.some((old) => covers(old, now)))
    .map(({ outcome, deployment, faultModel, span }) => ({
      effect: 'worse',
      kind: 'accepted',
      text: `Newly accepted: \`${acceptHead(outcome, deployment, faultModel ?? undefined)}\``,
      span,
    }));
}
