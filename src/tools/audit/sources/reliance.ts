import { allNeeds, type Need, type Store } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import type { QuorumSystem } from '../../../language/model/values.ts';

/* Which parts of a model can have an effect on another. Too many are harmless here, because they only leave more goals unchecked. */

/** With its index in the system. */
export type ModelPart = `${'group' | 'deployment' | 'service' | 'backup'} ${number}`;

/** The part itself and all that it leads to. With `all`, that includes what a service only prefers. */
export function partsBehind(system: System, start: ModelPart, needs: 'all' | 'hard'): ReadonlySet<ModelPart> {
  const found = new Set<ModelPart>([start]);
  for (const part of found) for (const next of partsNextTo(system, part, needs)) found.add(next);
  return found;
}

/** The node groups or the external service that hold the data of a store. */
export function holdersOf(system: System, store: Store): readonly ModelPart[] {
  if (store.kind !== 'deployment') return [partOfStore(system, store)];
  return groupsOf(system, system.deployments[store.deployment]?.members ?? []);
}

export function groupsOf({ nodes }: System, members: readonly number[]): readonly ModelPart[] {
  return [...new Set(members.map((node): ModelPart => `group ${nodes[node]?.group ?? -1}`))];
}

function partOfStore({ groups }: System, store: Store): ModelPart {
  if (store.kind === 'group') return `group ${groups.findIndex(({ name }) => name === store.group)}`;
  return store.kind === 'deployment' ? `deployment ${store.deployment}` : `service ${store.service}`;
}

function partsNextTo(system: System, part: ModelPart, needs: 'all' | 'hard'): readonly ModelPart[] {
  const { services, deployments, dependencies, standbys = [], backups = [] } = system;
  const isOwn = (store: Store): boolean => partOfStore(system, store) === part;
  const service = services.find(({ index }) => part === `service ${index}`);
  const deployment = deployments.find(({ index }) => part === `deployment ${index}`);
  const lines = [
    ...(service ? [...service.needs, ...service.startsAfter, ...(needs === 'all' ? service.prefers : [])] : []),
    ...dependencies.filter(({ of }) => isOwn(of)).flatMap((each) => [...each.needs, ...each.startsAfter, ...(each.leaderNeeds ?? [])]),
    ...backups.flatMap((backup, index) => (part === `backup ${index}` ? backup.needs : [])),
  ];
  return [
    ...allNeeds(lines).flatMap((need) => partsOfNeed(system, need)),
    ...groupsOf(system, deployment?.members ?? []),
    ...(deployment?.uses ?? []).flatMap(({ providers }) => providers.map((index): ModelPart => `deployment ${index}`)),
    ...standbys.filter(({ original }) => isOwn(original)).map(({ copy }) => partOfStore(system, copy)),
    ...backups.flatMap(({ original }, index): ModelPart[] => (isOwn(original) ? [`backup ${index}`] : [])),
  ];
}

function partsOfNeed(system: System, need: Need): readonly ModelPart[] {
  if (need.kind === 'nodes') return groupsOf(system, nodesIn(need.quorum));
  return need.kind === 'atleast' ? [] : [partOfStore(system, need)];
}

function nodesIn(quorum: QuorumSystem): readonly number[] {
  if (quorum.kind === 'node') return [quorum.node];
  if (quorum.kind === 'atleast') return quorum.of.flatMap(nodesIn);
  return quorum.kind === 'slices' ? [] : quorum.nodes;
}
