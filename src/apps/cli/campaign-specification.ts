import { existsSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { listed } from '../../base/units.ts';
import { isLibraryUri, libraryPath, libraryUri } from '../../language/frontend/library.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import { displayName } from '../../language/model/product.ts';
import { RunningCode } from '../../language/model/running-code.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Value } from '../../language/model/values.ts';
import { canonicalUri } from '../../language/project/read-file.ts';
import type { CampaignHeader, StoredSource } from '../../stored/campaign/campaign-file.ts';
import { releaseText } from '../../stored/campaign/campaign-file.ts';
import type { CampaignRecord } from '../../stored/campaign/campaign-record.ts';
import { Checker, type FileSource } from '../api/checker.ts';
import { UsageError } from '../api/exit-code.ts';
import { displayPath, singleFile } from '../api/files.ts';
import { installed } from '../api/installation.ts';
import {
  correctionOfRuns,
  findCorrectionOfCalls,
  findCorrectionOfChaos,
  findCorrectionOfLoad,
  findCorrectionOfReading,
  findCorrectionOfRounds,
  findCorrectionOfRoutes,
} from './corrected-runs.ts';
import { misreadConstants } from './misread-constants.ts';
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
  /** If the seeds ran with wrong values of constants or by rules that have been corrected, a sentence without a full stop that says so. */
  readonly misread?: string;
  /** The system as the files define it today, if it exists and can run. */
  readonly today: Pick<CampaignSpecification, 'code' | 'constants'> | null;
}

const libraryPrefix = 'dsys/';
/** These systems are run as files, and can also be imported, so the two need different names. */
const readyMadePrefix = 'dsys:maelstrom/';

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
export function specificationOf(
  campaign: string,
  { header, record }: { readonly header: CampaignHeader; readonly record?: CampaignRecord },
  named?: string,
): CampaignSpecification {
  const stored = loaded(campaign, header, named);
  // Earlier seeds have no results for the goals that `check` calculates.
  const found = header.correctedCalls ? stored : { ...stored, code: { ...stored.code, skipsGoals: true as const } };
  const why = header.correctedConstants ? null : misreadConstants(found.code, found.constants, header.scenario);
  const correction =
    (header.correctedRuns ? null : correctionOfRuns(found.code, header.scenario)) ??
    (header.correctedRounds ? null : findCorrectionOfRounds(found.code, header.scenario)) ??
    (header.correctedRoutes ? null : findCorrectionOfRoutes(found.code, header.scenario)) ??
    (header.correctedReading ? null : findCorrectionOfReading(found.code, header.scenario)) ??
    (header.correctedChaos ? null : findCorrectionOfChaos(found.code, header.scenario)) ??
    (header.correctedLoad ? null : findCorrectionOfLoad(found.code, header.scenario)) ??
    (header.correctedCalls ? null : findCorrectionOfCalls(stored.code, header.scenario, record));
  const outdated = (reason: string): CampaignSpecification => ({
    ...found,
    isCurrent: found.isCurrent && false,
    misread: `an earlier dsys ran the seeds in \`${campaign}\`, and ${reason}`,
  });
  if (why === null) return correction === null ? found : outdated(correction);
  // Replays must use the values that the seeds ran with.
  const code = { ...found.code, constants: found.code.constants.map(({ inlinedAs: _, ...constant }) => constant) };
  return { ...outdated(why), code };
}

function loaded(campaign: string, header: CampaignHeader, named?: string): CampaignSpecification {
  const path = named ?? displayPath(uriFrom(campaign, header.file));
  const isThere = named !== undefined || existsSync(fileURLToPath(uriFrom(campaign, header.file)));
  const now = isThere ? systemOf(new Checker([singleFile(path)]), header, path) : null;
  if (!header.sources) {
    if (now) return { ...now, isCurrent: null, today: now };
    throw new UsageError(
      `\`${path}\` has no system \`${header.system}\` that can run, and \`${campaign}\` keeps no copy of it; name the specification with --spec`,
    );
  }
  if (now && isSameText(sourcesOf(campaign, now.checker, now.uri), header.sources)) return { ...now, isCurrent: true, today: now };
  const before = systemOf(new Checker([uriFrom(campaign, header.file)], storedFiles(campaign, header.sources)), header, path);
  if (now && before && hasSameMeaning(now.code, before.code)) return { ...now, isCurrent: true, today: now };
  if (before) return { ...before, isCurrent: false, today: now };
  throw new UsageError(
    `this dsys cannot read the specification that \`${campaign}\` keeps; use the version that wrote it (${releaseText(header.tool)})`,
  );
}

/** Whether the seeds of two campaign files ran the same code. */
export function isSameCode(a: { path: string; header: CampaignHeader }, b: { path: string; header: CampaignHeader }): boolean {
  const corrections = [
    'correctedConstants',
    'correctedRuns',
    'correctedRounds',
    'correctedRoutes',
    'correctedLoad',
    'correctedChaos',
    'correctedReading',
    'correctedCalls',
  ] as const;
  if (corrections.some((mark) => a.header[mark] !== b.header[mark])) return false;
  if (!a.header.sources || !b.header.sources) return a.header.content === b.header.content;
  return isSameText(a.header.sources, b.header.sources) || hasSameMeaning(specificationOf(a.path, a).code, specificationOf(b.path, b).code);
}

const isSameText = (a: readonly StoredSource[], b: readonly StoredSource[]): boolean =>
  JSON.stringify(a.map(({ text }) => text)) === JSON.stringify(b.map(({ text }) => text));

export function hasSameMeaning(a: SystemCode, b: SystemCode): boolean {
  const [one, other] = [new RunningCode(a, false), new RunningCode(b, false)];
  return one.meaning === other.meaning && one.inlinings.join() === other.inlinings.join() && hasSameServers(a, b) && hasSameCarriers(a, b);
}

/** Digests leave out `carried by` lines too. If a stored library predates one, `findCorrectionOfRoutes` says whether that matters. */
function hasSameCarriers(a: SystemCode, b: SystemCode): boolean {
  return a.protocols.every(({ carriers: one }, at) => {
    const other = b.protocols[at]?.carriers;
    if (one && other) return fingerprintOf(one) === fingerprintOf(other);
    const only = one ?? other;
    return !only || isLibraryUri(only.span.uri);
  });
}

/** Digests leave out `serves` lines, which only route the requests along needs. Stored libraries can predate theirs. */
function hasSameServers(a: SystemCode, b: SystemCode): boolean {
  const isSame = a.protocols.every(({ serves: one }, at) => {
    const other = b.protocols[at]?.serves;
    if (one && other) return fingerprintOf(one) === fingerprintOf(other);
    const only = one ?? other;
    return !only || isLibraryUri(only.nodes.span.uri);
  });
  return isSame || a.services.length + a.dependencies.length === 0;
}

/** The protocols and products of `now` that had other code in `before`. */
export function changedProtocols(before: SystemCode, now: SystemCode): ProtocolCode[] {
  return now.protocols.filter((protocol) => {
    const old = before.protocols.find((each) => displayName(each) === displayName(protocol));
    return old !== undefined && !hasSameMeaning({ ...now, protocols: [old] }, { ...now, protocols: [protocol] });
  });
}

/** A clause that names the library's changed protocols and products, or null if there are none. */
export function libraryChange(before: SystemCode, now: SystemCode): string | null {
  const changed = changedProtocols(before, now).filter(({ uri, product }) => isLibraryUri(product?.span.uri ?? uri));
  if (changed.length === 0) return null;
  const names = listed(changed.map(displayName));
  return changed.length === 1 ? `the library protocol ${names} has changed` : `the library protocols ${names} have changed`;
}

/** Packages a system's sources and settings for remote workers. */
export function queuedSpecification(checker: Checker, { uri, name }: SystemCode, settings: readonly string[]): QueuedSpecification {
  const beside = join(dirname(fileURLToPath(uri)), 'campaign');
  return { file: pathFrom(beside, uri), sources: [...sourcesOf(beside, checker, uri)], system: name, settings: [...settings] };
}

/** Loads the system from a packaged specification. It uses only the packaged sources, never this machine's files. */
export function queuedSystem({ file, sources, system, settings }: QueuedSpecification): {
  readonly code: SystemCode;
  readonly constants: Readonly<Record<string, Value>>;
} {
  // A virtual folder that is deep enough for relative imports from parent folders.
  const campaign = resolve(`/${'queue/'.repeat(Math.max(...sources.map(({ path }) => path.split('/').length)))}campaign`);
  const uri = uriFrom(campaign, file);
  const checker = new Checker([uri], storedFiles(campaign, sources));
  const code = checker.systemsOf(uri).find(({ name }) => name === system);
  if (!code) throw new Error(`there is no system \`${system}\` in it`);
  // A command with several files may set constants that only other systems declare.
  const own = settings.filter((setting) => code.constants.some(({ name }) => name === /^\s*([^\s=]+)/.exec(setting)?.[1]));
  return { code, constants: checker.override(own) };
}

function systemOf(checker: Checker, header: CampaignHeader, path: string): Omit<CampaignSpecification, 'isCurrent' | 'today'> | null {
  const [uri = ''] = checker.uris;
  const found = checker.check(uri).systems.find(({ code }) => code.name === header.system);
  if (!found?.code.scenarios.some(({ name }) => name === header.scenario)) return null;
  const constants = checker.override(header.settings);
  return found.runnable ? { checker, uri, path, code: found.code, constants } : null;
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
