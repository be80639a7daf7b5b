import { uniqueBy } from '../../../../base/unique-by.ts';
import { inBoth, sides, type Versions } from '../../../../base/versions.ts';
import type { Library } from '../../../../language/frontend/library.ts';
import { paired } from '../../../../pipeline/diff/change.ts';
import { type AuditChanges, auditChanges, type DataFile } from '../../diff/audits.ts';
import { Judge } from '../../judge.ts';
import { rivalsAmong } from '../../kubernetes/objects.ts';
import type { ComparedBundle, DeployedVersion } from './deployed-version.ts';

/* Compares two versions one environment at a time. */

type Files = Versions<readonly DataFile[]>;

/** @param mayRun whether charts and overlays were rendered. Otherwise, they share files, whose changes are reported once. */
export function environmentChanges(deployed: Versions<DeployedVersion>, mayRun: boolean, library: Library): readonly AuditChanges[] {
  const all = [...deployed.old.groups, ...deployed.now.groups].flatMap(({ bundles }) => bundles);
  const failed = new Set(all.flatMap(({ name, gap }) => (gap?.failure ? name : [])));
  const groups = inBoth(deployed, (version) =>
    version.groups.map(({ name, bundles }) => ({ name, bundles: bundles.filter((each) => !failed.has(each.name)) })),
  );
  const { pairs, deleted, added } = paired(groups, [({ name }) => name, ({ bundles }) => textOf(filesOf(bundles))]);
  const judge = new Judge(library);
  const compare = (files: Files): AuditChanges =>
    auditChanges(
      files,
      library,
      judge,
      inBoth(deployed, ({ followed }) => followed),
    );
  const named = pairs.flatMap((pair) =>
    joinedFiles(inBoth(pair, ({ bundles }) => bundles))
      .map(compare)
      .map((result) => (mayRun ? inEnvironment(result, pair.now.name) : result)),
  );
  // The objects of a new environment may have been loose files, or part of a deleted one.
  const rest = inBoth(sides, (side) => {
    const bundles = { old: deleted, now: added }[side].flatMap((group) => group.bundles);
    return uniqueBy([...deployed[side].loose, ...filesOf(bundles)], ({ uri }) => uri);
  });
  return [...named, ...variantsOf(rest).map(compare)];
}

function inEnvironment(result: AuditChanges, name: string): AuditChanges {
  return {
    ...result,
    changes: result.changes.map((change) => ({ ...change, system: name })),
    uncompared: result.uncompared.map((each) => ({ ...each, subject: `${each.subject} in \`${name}\`` })),
  };
}

function filesOf(bundles: readonly ComparedBundle[]): readonly DataFile[] {
  return bundles.flatMap(({ files }) => files);
}

function textOf(files: readonly DataFile[]): string {
  return files.map(({ text, namespaceOf }) => `${namespaceOf?.(null)} ${text}`).join('\0');
}

/** Bundles that define the same workload can't run together, so each of those is compared by itself. Empty if nothing has changed. */
function joinedFiles(bundles: Versions<readonly ComparedBundle[]>): readonly Files[] {
  if (textOf(filesOf(bundles.old)) === textOf(filesOf(bundles.now))) return [];
  const rivals = new Set([bundles.old, bundles.now].flatMap((own) => rivalsAmong(own, ({ files }) => files)).map(({ name }) => name));
  return split(bundles, ({ name }) => (rivals.has(name) ? name : '')).map((each) => inBoth(each, filesOf));
}

/** Files that define the same workload are grouped by their folders. In one folder, each goes with the files that have no rival. */
function variantsOf(files: Files, depth: number = 1): readonly Files[] {
  const isManifest = ({ text, folders }: DataFile): boolean => !folders && /\bkind"?\s*:/.test(text);
  const rivals = new Set(
    [files.old, files.now].flatMap((own) => rivalsAmong(own.filter(isManifest), (file) => [file])).map(({ path }) => path),
  );
  if (rivals.size === 0) return [files];
  if ([...rivals].every((path) => path.split('/').length <= depth))
    return [...rivals].map((rival) => inBoth(files, (own) => own.filter(({ path }) => path === rival || !rivals.has(path))));
  const folderOf = (file: DataFile): string => (isManifest(file) ? file.path.split('/').slice(0, -1).slice(0, depth).join('/') : '/');
  return split(files, folderOf).flatMap((each) => variantsOf(each, depth + 1));
}

function split<Item>(items: Versions<readonly Item[]>, keyOf: (item: Item) => string): readonly Versions<readonly Item[]>[] {
  const groups = inBoth(items, (own) => Map.groupBy(own, keyOf));
  return [...new Set([...groups.old.keys(), ...groups.now.keys()])].map((key) => inBoth(groups, (own) => own.get(key) ?? []));
}
