import { existsSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isLibraryUri, libraryPath, libraryUri } from '../../language/frontend/library.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Value } from '../../language/model/values.ts';
import { canonicalUri } from '../../language/project/read-file.ts';
import type { CampaignHeader, StoredSource } from '../../stored/campaign/campaign-file.ts';
import { lacksGoals, releaseText } from '../../stored/campaign/releases.ts';
import { hasSameMeaning } from '../../stored/same-code.ts';
import { keepReading } from '../../stored/text/former-readings.ts';
import { type RewrittenBudget, withStoredBudgets } from '../../stored/text/rewritten-budgets.ts';
import { upgradeText, withEditedTexts } from '../../stored/text/upgrade-text.ts';
import { Checker, disk, type FileSource } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import { displayPath, singleFile } from '../api/files.ts';
import { installed, toolVersion } from '../api/installation.ts';
import type { QueuedSpecification } from './queue/batches.ts';

/** The checked specification of a campaign file, which is needed to compute the verdicts for its seeds. */
export interface CampaignSpecification {
  readonly checker: Checker;
  readonly uri: string;
  /** The path to use in suggested commands. */
  readonly path: string;
  readonly code: SystemCode;
  readonly constants: Readonly<Record<string, Value>>;
  /** Whether the current files still have the code that the seeds ran. Null if the campaign doesn't record its code. */
  readonly isCurrent: boolean | null;
  /** The system as the files define it today, if it exists and can run. */
  readonly today: Pick<CampaignSpecification, 'code' | 'constants'> | null;
}

export interface NamedHeader {
  readonly path: string;
  readonly header: CampaignHeader;
}

const libraryPrefix = 'dsys/';
/** These systems are run as files, and can also be imported, so the two need different names. */
const readyMadePrefix = 'dsys:maelstrom/';

/** Such a campaign is only read. */
export function isOfOtherRelease({ tool }: CampaignHeader): boolean {
  return tool !== toolVersion();
}

/** The paths and sources for a copy of `campaign` at `copy`. Another release's text stays as it is, because its seeds refer to it. */
export function relocate(
  campaign: string,
  header: CampaignHeader,
  { checker, uri }: CampaignSpecification,
  copy: string,
): Pick<CampaignHeader, 'file' | 'sources'> {
  if (!header.sources) return { file: pathFrom(copy, uri) };
  if (!isOfOtherRelease(header)) return { file: pathFrom(copy, uri), sources: sourcesOf(copy, checker, uri) };
  const move = (path: string): string => pathFrom(copy, uriFrom(campaign, path));
  return { file: move(header.file), sources: header.sources.map(({ path, text }) => ({ path: move(path), text })) };
}

/** The source files to store in the campaign file at `campaign`. */
export function sourcesOf(campaign: string, checker: Checker, uri: string): readonly StoredSource[] {
  return checker.filesOf(uri).map(({ uri: each, text }) => ({ path: pathFrom(campaign, each), text }));
}

/** A file's path relative to the folder of a campaign file. What dsys ships has a name instead, which is valid anywhere. */
export function pathFrom(campaign: string, uri: string): string {
  if (isLibraryUri(uri)) return libraryPrefix + libraryPath(uri);
  const path = fileURLToPath(uri);
  if (dirname(path) === installed('library/maelstrom')) return readyMadePrefix + basename(path, '.dsys');
  return relative(dirname(resolve(campaign)), path)
    .split(sep)
    .join('/');
}

/**
 * Loads a campaign's specification from the current files if they still have the code that its seeds ran, and otherwise
 * from the stored copy. `named` is the value of `--spec`, the specification's current path.
 */
export function specificationOf(campaign: string, header: CampaignHeader, named?: string): CampaignSpecification {
  const found = loaded(campaign, header, named);
  return lacksGoals(header) ? { ...found, code: { ...found.code, skipsGoals: true } } : found;
}

function loaded(campaign: string, header: CampaignHeader, named?: string): CampaignSpecification {
  const path = named ?? displayPath(uriFrom(campaign, header.file));
  const isThere = named !== undefined || existsSync(fileURLToPath(uriFrom(campaign, header.file)));
  if (!header.sources) {
    const found = isThere && systemOf(openStored(singleFile(path), disk, header.tool).checker, header, path);
    if (found) return { ...found, isCurrent: null, today: found };
    throw new UsageError(
      `\`${path}\` has no system \`${header.system}\` that can run, and \`${campaign}\` keeps no copy of it; name the specification with --spec`,
    );
  }
  const now = isThere ? systemOf(new Checker([singleFile(path)]), header, path) : null;
  // Another release may have read the same text differently.
  const isUnchanged = now && !isOfOtherRelease(header) && isSameText(sourcesOf(campaign, now.checker, now.uri), header.sources);
  if (isUnchanged) return { ...now, isCurrent: true, today: now };
  const { checker, rewritten } = openStored(uriFrom(campaign, header.file), storedFiles(campaign, header.sources), header.tool);
  const before = systemOf(checker, header, path);
  if (!before) {
    throw new UsageError(
      `this dsys cannot read the specification that \`${campaign}\` keeps; use the version that wrote it (${releaseText(header.tool)})`,
    );
  }
  const isCurrent = now !== null && hasSameMeaning(now.code, before.code);
  if (isCurrent && rewritten.length === 0) return { ...now, isCurrent, today: now };
  return { ...before, code: withStoredBudgets(before.code, rewritten), isCurrent, today: now };
}

/** The one way in which the text of a stored file reaches the front end. `tool` is the version that stored it. */
function openStored(uri: string, files: FileSource, tool: string): { checker: Checker; rewritten: readonly RewrittenBudget[] } {
  if (tool === toolVersion()) return { checker: new Checker([uri], files), rewritten: [] };
  const asRead = keepReading(files.host, tool);
  const upgraded = upgradeText([uri], asRead);
  const host = withEditedTexts(asRead, (each, text) => upgraded.get(each)?.text ?? text);
  const readNamed = (each: string): string => upgraded.get(each)?.text ?? files.readNamed(each);
  return { checker: new Checker([uri], { readNamed, host }), rewritten: upgraded.get(uri)?.rewritten ?? [] };
}

/** Whether the seeds of two campaign files ran the same code. */
export function isSameCode(a: NamedHeader, b: NamedHeader): boolean {
  if (!a.header.sources || !b.header.sources) return a.header.content === b.header.content;
  if (isSameText(a.header.sources, b.header.sources)) return true;
  return hasSameMeaning(specificationOf(a.path, a.header).code, specificationOf(b.path, b.header).code);
}

const isSameText = (a: readonly StoredSource[], b: readonly StoredSource[]): boolean =>
  JSON.stringify(a.map(({ text }) => text)) === JSON.stringify(b.map(({ text }) => text));

/** Packages a system's sources and settings for remote workers. */
export function queuedSpecification(checker: Checker, { uri, name }: SystemCode, settings: readonly string[]): QueuedSpecification {
  const beside = join(dirname(fileURLToPath(uri)), 'campaign');
  return { file: pathFrom(beside, uri), sources: [...sourcesOf(beside, checker, uri)], system: name, settings: [...settings] };
}

/** Loads the system from a packaged specification. It uses only the packaged sources, never this machine's files. */
export function queuedSystem(
  { file, sources, system, settings }: QueuedSpecification,
  tool: string = toolVersion(),
): {
  readonly rewritten: readonly RewrittenBudget[];
  readonly code: SystemCode;
  readonly constants: Readonly<Record<string, Value>>;
} {
  // A virtual folder that is deep enough for relative imports from parent folders.
  const campaign = resolve(`/${'queue/'.repeat(Math.max(...sources.map(({ path }) => path.split('/').length)))}campaign`);
  const uri = uriFrom(campaign, file);
  const { checker, rewritten } = openStored(uri, storedFiles(campaign, sources), tool);
  // Each setting can change which copies of parts exist.
  const findCode = (): SystemCode => {
    const code = checker.systemsOf(uri).find(({ name }) => name === system);
    if (!code) throw new Error(`there is no system \`${system}\` in it`);
    return code;
  };
  // A command with several files may set constants that only other systems declare.
  let constants = checker.override([]);
  for (const setting of settings) {
    if (findCode().constants.some(({ name }) => name === /^\s*([^\s=]+)/.exec(setting)?.[1])) constants = checker.override([setting], true);
  }
  return { code: findCode(), constants, rewritten };
}

function systemOf(checker: Checker, header: CampaignHeader, path: string): Omit<CampaignSpecification, 'isCurrent' | 'today'> | null {
  const [uri = ''] = checker.uris;
  const found = checker.check(uri).systems.find(({ code }) => code.name === header.system);
  if (!found?.code.scenarios.some(({ name }) => name === header.scenario)) return null;
  const constants = checker.override(header.settings, true);
  // The settings can change which copies of parts exist.
  const code = checker.systemsOf(uri).find(({ name }) => name === header.system);
  return found.runnable && code ? { checker, uri, path, code, constants } : null;
}

function uriFrom(campaign: string, path: string): string {
  if (path.startsWith(readyMadePrefix))
    return pathToFileURL(join(installed('library/maelstrom'), `${path.slice(readyMadePrefix.length)}.dsys`)).href;
  // A file in the user's own folder `dsys` has an extension.
  if (path.startsWith(libraryPrefix) && extname(path) === '') return libraryUri(path.slice(libraryPrefix.length));
  return pathToFileURL(resolve(dirname(campaign), path)).href;
}

function storedFiles(campaign: string, sources: readonly StoredSource[]): FileSource {
  const texts = new Map(sources.map(({ path, text }) => [uriFrom(campaign, path), text]));
  // "dsys/products" is resolved by scanning the list of library files.
  const list = (): string[] => [...texts.keys()].filter(isLibraryUri).map(libraryPath);
  return {
    readNamed: (uri) => texts.get(uri) ?? '',
    host: { readText: (uri) => texts.get(uri), canonicalUri, library: { list, read: (path) => texts.get(libraryUri(path)) } },
  };
}
