import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { uriOf } from '../../../../apps/cli/diff/trees.ts';
import type { Version } from '../../../../apps/cli/diff/versions.ts';
import { inBoth, type Versions } from '../../../../base/versions.ts';
import { paired, type Uncompared } from '../../../../pipeline/diff/change.ts';
import type { DataFile } from '../../diff/audits.ts';
import { editedFiles } from '../../diff/edited-files.ts';
import { reachedGaps } from '../../diff/terraform-gaps.ts';
import { differsInCode } from '../../diff/unread-code.ts';
import type { HclParser } from '../../terraform/hcl/syntax.ts';
import { readableNames, terraformNames, variableFileNames } from '../../terraform/source/folders.ts';
import { Modules } from '../../terraform/source/modules.ts';
import { bundledHclParser, foldersWithin } from '../../terraform/source/node-folders.ts';
import { rootsOf } from '../../terraform/source/roots.ts';
import { type WrittenPart, writtenPartsOf } from '../../terraform/source/written-parts.ts';
import { boundaryOf } from '../repository/terraform.ts';

/* Makes Terraform's source part of the compared data. */

export interface TerraformVersions {
  readonly versions: Versions<Version>;
  /** The files of the new version's modules, including those outside the compared paths. */
  readonly modules: readonly DataFile[];
  /** The parts on which an edit may have an effect that dsys can't see. */
  readonly uncompared: readonly Uncompared[];
}

export async function withTerraform(given: Versions<Version>): Promise<TerraformVersions> {
  const parse = await bundledHclParser();
  const both = { old: readVersion(given.old, given.now, parse), now: readVersion(given.now, given.old, parse) };
  const roots = { old: rootsIn(both.old, 'old'), now: rootsIn(both.now, 'now') };
  const { pairs, deleted } = paired(roots, [({ path }) => path, ({ text }) => text, () => 'moved']);
  const reached = [
    ...pairs.flatMap((pair) => (pair.old.text === pair.now.text ? [] : reachedGaps(inBoth(pair, ({ parts }) => parts())))),
    ...deleted.flatMap(({ parts }) => reachedGaps({ old: parts(), now: [] })),
  ];
  const unused =
    roots.now.length > 0 ? [] : editedFiles(inBoth(both, ({ files }) => files.filter(({ uri }) => variableFileNames.test(uri))));
  return {
    versions: inBoth(both, ({ version }) => version),
    modules: [...both.now.files, ...both.now.opened.values()],
    uncompared: [
      ...reached,
      ...unused
        .filter(differsInCode)
        .map(({ path, uri }) => ({ subject: `\`${path}\`, which no \`.tf\` file of the input uses`, fields: [], openIn: uri })),
    ],
  };
}

interface ComparedRoot {
  readonly path: string;
  /** That of all files which it reaches. */
  readonly text: string;
  parts(): readonly WrittenPart[];
}

function rootsIn({ version, files }: ReadVersion, side: string): readonly ComparedRoot[] {
  if (!files[0]?.folders) return [];
  const modules = new Modules(files[0].folders);
  return rootsOf(files, modules).map((root) => ({
    path: version.pathOf(fileURLToPath(root.module.folder)),
    text: [...[...root.reached].flatMap((module) => module.files), ...root.variableFiles].map(({ text }) => text).join('\0'),
    parts: () => writtenPartsOf(root, modules, side),
  }));
}

interface ReadVersion {
  readonly version: Version;
  readonly files: readonly DataFile[];
  /** Filled as the modules are read. */
  readonly opened: ReadonlyMap<string, DataFile>;
}

function readVersion(version: Version, other: Version, parse: HclParser): ReadVersion {
  const { tree, named, data, skipped, pathOf } = version;
  const isSource = ({ uri }: DataFile): boolean => readableNames.test(uri);
  const sources = [...data, ...skipped].filter(isSource);
  const opened = new Map<string, DataFile>();
  // Two named files in one folder are two versions, and not one module.
  const isOwn = (path: string): boolean => named.includes(uriOf(path)) || !other.named.includes(uriOf(path));
  const list = (folder: string): readonly string[] =>
    tree.kindOf(resolve(folder)) === 'folder'
      ? tree.find(resolve(folder), (name) => terraformNames.test(name)).filter((path) => dirname(path) === resolve(folder) && isOwn(path))
      : [];
  const read = (path: string): string => {
    const file = opened.get(path) ?? { uri: uriOf(path), path: pathOf(path), text: tree.readInput(path) };
    opened.set(path, file);
    return file.text;
  };
  const folders = foldersWithin(version.folders.map(boundaryOf), { list, read, realPath: (path) => tree.realPath(resolve(path)) }, parse);
  const files = sources
    .map((file) => ({ ...file, isNamed: named.includes(file.uri), folders }))
    .toSorted((a, b) => named.indexOf(a.uri) - named.indexOf(b.uri));
  const rest = (all: readonly DataFile[]): readonly DataFile[] => all.filter((file) => !isSource(file));
  return { version: { ...version, data: [...rest(data), ...files], skipped: rest(skipped) }, files, opened };
}
