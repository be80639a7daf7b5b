import { fileURLToPath } from 'node:url';
import { UsageError } from '../../../../apps/api/exit-code.ts';
import type { Version } from '../../../../apps/cli/diff/versions.ts';
import { shellWord } from '../../../../base/shell-word.ts';
import { uniqueBy } from '../../../../base/unique-by.ts';
import { listed } from '../../../../base/units.ts';
import { inBoth, sides, type Versions } from '../../../../base/versions.ts';
import type { Library } from '../../../../language/frontend/library.ts';
import type { Change, Uncompared } from '../../../../pipeline/diff/change.ts';
import type { DataFile } from '../../diff/audits.ts';
import { type EditedFile, editedFiles, uncomparedFile } from '../../diff/edited-files.ts';
import { planStarts } from '../../terraform/plan.ts';
import { readableNames } from '../../terraform/source/folders.ts';
import { developmentFiles, isGuessed } from '../repository/development.ts';
import { Origins } from '../repository/origins.ts';
import { irrelevantFolderIn, pathBelow, reasonForUnread } from '../repository/skipped-files.ts';
import { type ComparedBundle, deployedIn } from './deployed-version.ts';
import { environmentChanges } from './environments.ts';
import { mentionsSources } from './mentions-sources.ts';
import { reasonOf, skippedFileChanges, type UnrenderedChange, unknownFileChanges, unrenderedChanges } from './unread-files.ts';

/** The comparison of everything but `.dsys` files. */
export interface InfrastructureChanges {
  /** With only the files that belong to no bundle. */
  readonly rest: Versions<Version>;
  readonly bundles: Versions<readonly ComparedBundle[]>;
  readonly changes: readonly Change[];
  /** Those that make the comparison incomplete come first. */
  readonly uncompared: readonly Uncompared[];
  readonly isIncomplete: boolean;
  readonly hasEditedManifests: boolean;
  /** Whether an edited part of the new version couldn't be rendered. A broken old version must not block its repair. */
  readonly hasFailed: boolean;
  readonly origins: Origins;
  /** Of a file in the new version. */
  textOf(uri: string): string | undefined;
}

export async function infrastructureChanges(
  given: Versions<Version>,
  args: readonly string[],
  mayRun: boolean,
  library: Library,
): Promise<InfrastructureChanges> {
  // A model may name any file as its source.
  const local = mentionsSources(given) ? { old: [], now: [] } : developmentIn(given);
  const judged = inBoth(sides, (side) => withoutFiles(given[side], local[side]));
  const terraform = readsTerraform(judged) ? await (await import('./terraform.ts')).withTerraform(judged) : undefined;
  const versions = terraform?.versions ?? judged;
  const deployed = inBoth(versions, (version) => deployedIn(version, mayRun));
  const bundles = inBoth(deployed, ({ groups }) => groups.flatMap((group) => group.bundles));
  const results = environmentChanges(deployed, mayRun, library);
  const unknown = inBoth(sides, (side) =>
    deployed[side].loose.filter(({ uri }) => results.some(({ foreign }) => foreign[side].includes(uri))),
  );
  refuseUnknown(versions, unknown);
  const unrendered = unrenderedChanges(bundles);
  const reached = unrendered.filter(({ isReached }) => isReached);
  const files = [...versions.now.data, ...(terraform?.modules ?? []), ...bundles.now.flatMap((each) => [...each.files, ...each.inputs])];
  const texts = new Map(files.map(({ uri, text }) => [uri, text]));
  const textOf = (uri: string): string | undefined => texts.get(uri) ?? versions.now.data[0]?.readOther?.(uri);
  const undeployed = editedFiles(inBoth(sides, (side) => [...local[side], ...deployed[side].omitted]));
  const others: readonly Uncompared[] = [
    ...(terraform?.uncompared ?? []),
    ...results.flatMap(({ uncompared }) => uncompared),
    ...unknownFileChanges(unknown),
    ...skippedFileChanges(versions),
    ...unrenderedTexts(
      unrendered.filter(({ isReached }) => !isReached),
      args,
    ),
    ...undeployed.map(undeployedChange),
  ];
  const open = others.filter(({ openIn }) => openIn !== undefined && !reasonForUnread(openIn));
  return {
    rest: inBoth(sides, (side) => ({ ...versions[side], data: deployed[side].loose })),
    bundles,
    changes: results.flatMap(({ changes }) => changes),
    uncompared: uniqueBy([...unrenderedTexts(reached, args), ...open, ...others], ({ subject, fields }) => `${subject} ${fields}`),
    isIncomplete: reached.length + open.length > 0,
    hasEditedManifests: results.some(({ hasEditedManifests }) => hasEditedManifests),
    hasFailed: mayRun && reached.some(({ gaps }) => typeof gaps.now?.of === 'string'),
    origins: new Origins(files, textOf),
    textOf,
  };
}

/** A file that was deployed in one version counts in both. */
function developmentIn(versions: Versions<Version>): Versions<readonly DataFile[]> {
  const all = inBoth(versions, ({ data, skipped, named, folders }) => {
    const own = [...data, ...skipped].map((file) => ({
      ...file,
      file,
      path: pathBelow(folders, fileURLToPath(file.uri)),
      isNamed: named.includes(file.uri),
    }));
    const local = new Set([...developmentFiles(own), ...own.filter(({ path }) => irrelevantFolderIn(path))].map(({ file }) => file));
    return own.map(({ file }) => ({ file, isLocal: local.has(file) }));
  });
  const deployed = new Set([...all.old, ...all.now].flatMap(({ file, isLocal }) => (isLocal ? [] : file.path)));
  return inBoth(all, (own) => own.flatMap(({ file }) => (deployed.has(file.path) ? [] : file)));
}

function undeployedChange(file: EditedFile): Uncompared {
  const subject = `\`${file.path}\`, which nothing seems to deploy`;
  return isGuessed(file.path) && !irrelevantFolderIn(file.path) ? uncomparedFile(file, subject, 'copies') : { subject, fields: [] };
}

function withoutFiles(version: Version, files: readonly DataFile[]): Version {
  const left = new Set(files);
  return { ...version, data: version.data.filter((file) => !left.has(file)), skipped: version.skipped.filter((file) => !left.has(file)) };
}

/** A plan in either version stands for the source, unless that was named. */
function readsTerraform({ old, now }: Versions<Version>): boolean {
  if ([...old.named, ...now.named].some((uri) => readableNames.test(uri))) return true;
  const data = [...old.data, ...now.data];
  return (
    [...data, ...old.skipped, ...now.skipped].some(({ uri }) => readableNames.test(uri)) &&
    !data.some(({ text }) => planStarts(text).length > 0)
  );
}

function refuseUnknown({ old, now }: Versions<Version>, unknown: Versions<readonly DataFile[]>): void {
  // If only the new file has no known format, its workloads are reported as gone.
  const wasKnown = (path: string): boolean =>
    old.data.some((file) => file.path === path) && !unknown.old.some((file) => file.path === path);
  const named = unknown.now.find(({ uri, path }) => now.named.includes(uri) && !wasKnown(path));
  if (named) throw new UsageError(`\`${named.path}\` is neither a .dsys file nor in a format that dsys can audit`);
  if (old.files.length + now.files.length === 0 && unknown.old.length + unknown.now.length === old.data.length + now.data.length)
    throw new UsageError('neither version has a .dsys file or a manifest');
}

function unrenderedTexts(changes: readonly UnrenderedChange[], args: readonly string[]): readonly Uncompared[] {
  const advice = ` (run \`dsys diff --render ${args.map(shellWord).join(' ')}\`)`;
  return [...Map.groupBy(changes, ({ gaps }) => reasonOf(gaps.now) ?? reasonOf(gaps.old))].map(([reason, same]) => {
    const paths = [...new Set(same.flatMap(({ edited }) => edited.map(({ path }) => path)))];
    const lead = `what Helm or Kustomize makes of ${listed(same.map(({ name }) => name))}${reason ? '' : advice}`;
    return {
      subject: `${lead}${paths.length > 0 ? ` with the edited ${listed(paths, 3)}` : ''}${reason ? `, because ${reason}` : ''}`,
      fields: [],
    };
  });
}
