import type { Span } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { backupAttributes, rebuildAttributes, standbyAttributes } from '../../model/builtins/services.ts';
import type { Store } from '../../model/service.ts';
import { isSameStore, type StoreFault } from '../../model/service.ts';
import type { BackupCode, DomainCode, RebuildCode, ServiceCode, StandbyCode } from '../../model/system-code.ts';
import type * as ast from '../generated/ast.ts';
import { didYouMean, nearest } from '../suggestions.ts';
import { nameSpanOf, spanOf, spanOfProperty } from '../syntax.ts';
import { NODES } from '../types/type.ts';
import { elaborateAttributes } from './attributes.ts';
import { calledAs, type Qualifier, type SystemContext } from './system-context.ts';
import { checkZone } from './system-nodes.ts';

/* Elaborates what names a store of data: `standby`, `backup`, `rebuild`, `corrupt`, and the outages of external services. */

export function elaborateStandbys(nodes: readonly ast.Standby[], system: SystemContext): StandbyCode[] {
  const { scope, context } = system;
  const standbys: StandbyCode[] = [];
  const originals = new Map<string, Store>();
  const originalOf = (store: Store): Store | undefined => originals.get(JSON.stringify(store));
  const follows = (store: Store | undefined, first: Store): boolean =>
    store !== undefined && (isSameStore(store, first) || follows(originalOf(store), first));
  for (const node of nodes) {
    const span = spanOf(node);
    const copy = storeNamed({ name: node.copy, span: spanOfProperty(node, 'copy') }, system);
    const original = storeNamed({ name: node.original, span: spanOfProperty(node, 'original') }, system);
    const attributes = elaborateAttributes(node.attributes, standbyAttributes, 'a standby', span, scope, context);
    if (copy === null || original === null) continue;
    if (follows(original, copy)) {
      context.error('DS1274', span, `\`${node.copy}\` would be a standby of itself`, {
        help: 'Keep only the direction in which data is copied today.',
      });
    } else if (originalOf(copy)) {
      context.error('DS1274', span, `\`${node.copy}\` is already a standby`, { help: 'Give each original a standby of its own.' });
    } else {
      standbys.push({ original, copy, attributes, span });
      originals.set(JSON.stringify(copy), original);
    }
  }
  return standbys;
}

export function elaborateBackup(node: ast.Backup, system: SystemContext): Omit<BackupCode, 'needs'> | null {
  const { name, place } = node;
  const [nameSpan, placeSpan] = [nameSpanOf(node), spanOfProperty(node, 'place')];
  const original = storeNamed({ name: node.original, span: spanOfProperty(node, 'original') }, system);
  const attributes = elaborateAttributes(node.attributes, backupAttributes, 'a backup', nameSpan, system.scope, system.context);
  if (!checkFallible(place, placeSpan, system) || original === null) return null;
  return { name, span: spanOf(node), nameSpan, original, place, placeSpan, attributes };
}

export function elaborateRebuild(node: ast.Rebuild, system: SystemContext): RebuildCode | null {
  const { scope, context } = system;
  const { group, place = null } = node;
  const span = spanOf(node);
  const store = storeNamed({ name: group, span: spanOfProperty(node, 'group') }, system);
  const attributes = elaborateAttributes(node.attributes, rebuildAttributes, '`rebuild`', span, scope, context);
  const isPlaced = place === null || checkZone(place, spanOfProperty(node, 'place'), system);
  if (store === null || !isPlaced) return null;
  if (store.kind === 'group') return { group, place, attributes, span };
  const what = store.kind === 'deployment' ? 'a deployment' : 'an external service';
  context.error('DS1274', spanOfProperty(node, 'group'), `\`${group}\` is ${what}, but \`rebuild\` only replaces stateless nodes`, {
    help: `To bring it back with its data, write \`backup NAME of ${group} in PLACE (every: …, restore: …)\`.`,
  });
  return null;
}

/** Whether there is such a zone, domain or external service; reports it when not. */
export function checkFallible(name: string, span: Span, system: SystemContext): boolean {
  if (system.zones.has(name) || !system.externals.has(name)) return checkZone(name, span, system);
  system.storeFaults.push({ kind: 'outage', name, span });
  return true;
}

/** The name of an external service, where nodes could stand too. */
export function findExternal(node: ast.Expression, { externals, services, scope, context }: SystemContext): string | null {
  if (node.$type !== 'NameUse' || node.arguments || !externals.has(node.name) || scope.find(node.name)) return null;
  const declaration = services.get(node.name);
  if (declaration) context.use(nameSpanOf(node), declaration);
  return node.name;
}

/** The name of the domain whose outage stands for `corrupt NAME`. */
export function corruptionOf(node: ast.Expression, system: SystemContext): string | null {
  if (node.$type !== 'NameUse' || node.arguments) {
    system.context.error('DS1274', spanOf(node), `\`corrupt\` needs the name of a ${storeNouns}`, {
      help: 'Replication copies the damage to every node. For one damaged disk, write `crash 1 of … with (loses: all)`.',
    });
    return null;
  }
  const fault = { kind: 'corruption', name: node.name, span: nameSpanOf(node) } as const;
  system.storeFaults.push(fault);
  return domainName(fault);
}

/** The domains for the faults that the system names. Call it after everything that can name one. */
export function elaborateStoreFaults(services: readonly ServiceCode[], system: SystemContext): DomainCode[] {
  const domains = system.storeFaults.flatMap(({ kind, name, span }): DomainCode | [] => {
    const store = storeNamed({ name, span }, system);
    if (store === null) return [];
    const published = kind === 'outage' && store.kind === 'service' ? services[store.service]?.external : null;
    return {
      name: domainName({ kind, name }),
      noun: kind === 'outage' ? 'external service' : 'fault',
      fault: { kind, store, name },
      nodes: { kind: 'set', items: [], type: NODES, span },
      attributes: published?.filter((attribute) => attribute.name === 'mttr') ?? [],
      span,
      nameSpan: span,
    };
  });
  return uniqueBy(domains, ({ name }) => name);
}

function domainName({ kind, name }: Omit<StoreFault, 'store'>): string {
  return kind === 'outage' ? name : `corrupt ${name}`;
}

const storeNouns = 'deployment, node group or external service';

function storeNamed({ name, span }: Qualifier, system: SystemContext): Store | null {
  const { context, services, groups, deployments, externals } = system;
  const service = services.get(name);
  if (service !== undefined) {
    context.use(span, service);
    if (externals.has(name)) return { kind: 'service', service: [...services.keys()].indexOf(name) };
    context.error('DS1274', span, `\`${name}\` is a service, which holds no data of its own`, { help: `Name a ${storeNouns}.` });
    return null;
  }
  const runs = deployments.some((each) => calledAs(each) === name || each.local === name) ? system.runsCalled({ name, span }) : [];
  if (runs.length > 1)
    context.error('DS1274', span, `\`${name}\` can mean ${runs.length} deployments`, { help: 'Name each one with `as`.' });
  if (runs[0]) return { kind: 'deployment', deployment: runs[0].run };
  const group = groups.get(name);
  if (group) {
    context.use(span, group);
    return { kind: 'group', group: name };
  }
  if (system.incomplete || system.file.failed.has(name)) return null;
  const names = [...deployments.map(calledAs), ...groups.keys(), ...externals];
  context.unknown('DS1271', span, `there is no ${storeNouns} \`${name}\``, didYouMean(nearest(name, names), span, 'Declare it first.'));
  return null;
}
