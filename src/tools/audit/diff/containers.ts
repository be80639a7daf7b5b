/* Compares the services of Compose projects: whether they still run, restart, and find their data. */

import type { Span } from '../../../base/source.ts';
import { inBoth, sides, type Versions } from '../../../base/versions.ts';
import { type LocalChange, paired } from '../../../pipeline/diff/change.ts';
import type { ComposeProject, ComposeService } from '../compose/project.ts';
import { child, dataMountsOf, isVolumeName, listOf, mountOf, type Tree } from '../compose/tree.ts';
import { entryOfImage, imageName } from '../kubernetes/recognize.ts';
import { locationOf } from '../locations.ts';

/** @param paths the path of each file by its URI. */
export function containerChanges(
  projects: Versions<readonly ComposeProject[]>,
  paths: Versions<ReadonlyMap<string, string>>,
): LocalChange[] {
  const { pairs, deleted } = paired(projects, [
    ({ at }, side) => paths[side].get(at.uri),
    ({ services }) => `${services.map(({ name }) => name).sort()}`,
    () => 'moved',
  ]);
  return [...pairs.flatMap(serviceChanges), ...deleted.map(({ name }) => worse(name, 'is gone, so it is no longer checked', null))];
}

function serviceChanges(projects: Versions<ComposeProject>): LocalChange[] {
  const { pairs, deleted } = paired(
    inBoth(projects, ({ services }) => services),
    [({ name }) => name, imageOf],
  );
  const edits = pairs.flatMap((pair) => {
    const { old, now } = pair;
    const { at } = child(now.tree, 'volumes') ?? now.tree;
    return [
      ...lostDirectories(pair, projects).map((path) =>
        worse(now.name, `no longer finds its data in \`${locationOf(path)}\`, because its volume has changed`, at),
      ),
      ...(restarts(old) && !restarts(now) ? [worse(now.name, 'is no longer restarted after a crash', now.tree.at)] : []),
      ...(now.replicas < old.replicas
        ? [worse(now.name, `runs ${now.replicas} of its former ${old.replicas} containers`, now.tree.at)]
        : []),
    ];
  });
  return [...edits, ...deleted.map(({ name }) => worse(name, 'no longer runs', null))];
}

/** A folder of the host may hold code or settings, so it only counts for a known database, or if it is named like data. */
function lostDirectories(services: Versions<ComposeService>, projects: Versions<ComposeProject>): readonly string[] {
  // The two versions may be copies in different folders.
  const prefixes = inBoth(projects, ({ prefix }) => (projects.old.isNamedByFolder && projects.now.isNamedByFolder ? '' : prefix));
  const identify = inBoth(sides, (side) => (volume: Tree): string => {
    const { source, target } = mountOf(volume);
    const { volumes, prefix } = projects[side];
    const isGlobal = !isVolumeName(source) || child(volumes, source, 'external')?.text === 'true';
    const name = child(volumes, source, 'name')?.text ?? (isGlobal ? source : `${prefix}_${source}`);
    return `${name.startsWith(prefix) && !isGlobal ? prefixes[side] + name.slice(prefix.length) : name}/:${target}/`.replace(/\/+/g, '/');
  });
  const kept = new Set(listOf(child(services.now.tree, 'volumes')).map(identify.now));
  const isStore = entryOfImage(imageOf(services.old)) !== undefined;
  const lost = dataMountsOf(services.old.tree)
    .filter((volume) => !kept.has(identify.old(volume)))
    .map(mountOf);
  return lost.flatMap(({ source, target }) => (isStore || isVolumeName(source) || /data|\/var\/lib\//.test(source + target) ? target : []));
}

function restarts({ tree }: ComposeService): boolean {
  const policy = child(tree, 'deploy', 'restart_policy');
  return policy ? child(policy, 'condition')?.text !== 'none' : !/^(no|false)$/.test(child(tree, 'restart')?.text ?? 'no');
}

function imageOf({ tree }: ComposeService): string {
  return imageName(child(tree, 'image')?.text ?? '');
}

function worse(name: string, predicate: string, span: Span | null): LocalChange {
  return { effect: 'worse', kind: 'survival', text: `\`${name}\` ${predicate}`, span, about: [name] };
}
