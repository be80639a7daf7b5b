import { dirname, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { UsageError } from '../../../apps/api/exit-code.ts';
import { collectData, displayPath, readData, repositoryPath } from '../../../apps/api/files.ts';
import type { RepositoryOptions } from '../../../apps/cli/options.ts';
import { trackedButIgnored } from '../../../apps/cli/tracked-files.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { shellWord } from '../../../base/shell-word.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { searchedFolder } from '../../../language/project/find-files.ts';
import type { Sources } from '../../../output/report/sources.ts';
import { ConflictError } from '../input.ts';
import { type Delivery, deliveryKey } from '../kubernetes/delivery.ts';
import { listingReader } from '../listings/reader.ts';
import type { InputError, InputFile, ReadOptions } from '../reader.ts';
import { readers } from '../readers.ts';
import type { HclParser } from '../terraform/hcl/syntax.ts';
import { planStarts } from '../terraform/plan.ts';
import { readableNames } from '../terraform/source/folders.ts';
import { bundledHclParser, diskAccess, foldersWithin } from '../terraform/source/node-folders.ts';
import { type UnreadFormat, unreadFormatOf, unreadNames } from '../unread.ts';
import type { AuditEnvironment } from './repository/audit-environment.ts';
import { joinBundles } from './repository/audit-environment.ts';
import { isWithin } from './repository/delivered-folders.ts';
import { findDeployed } from './repository/deployed.ts';
import { developmentFiles } from './repository/development.ts';
import { failureTexts, type GapText, gapTexts } from './repository/gap-texts.ts';
import { Origins } from './repository/origins.ts';
import { textAt } from './repository/overlays.ts';
import { irrelevantFolderIn, pathBelow, type SkippedFiles } from './repository/skipped-files.ts';
import { boundaryOf, terraformEnvironments } from './repository/terraform.ts';

const dataNames = /\.(ya?ml|json)$|^Kustomization$/i;
const inputNames = new RegExp(`${dataNames.source}|${unreadNames.source}`, 'i');
const uriOf = (path: string): string => pathToFileURL(path).href;
const shown = (path: string): string => (path === process.cwd() ? '.' : displayPath(uriOf(path)));

interface InputOptions extends RepositoryOptions {
  /** Whether to keep the files for development, and each chart and overlay apart, because a model or a format chooses among them. */
  readonly takesAll?: boolean;
}

/** The files that `dsys audit` and `dsys import` read. */
export class AuditInput {
  readonly environments: AuditEnvironment[] = [];
  /** What was left out, as phrases for "Not checked". */
  readonly gaps: string[] = [];
  /** The same for charts and overlays, each with the URI of one of their files. */
  readonly unrendered: readonly GapText[];
  /** The URIs of the files within the given paths. An overlay can refer to others. */
  readonly found: ReadonlySet<string>;
  /** The URI of the first file, at which statements about the whole input are reported. */
  readonly home: string;
  readonly readOptions: ReadOptions;
  readonly skipped: SkippedFiles;
  /** The objects of Flux and Argo CD whose folders are audited. */
  readonly followed: readonly Delivery[];
  readonly origins: Origins;
  private readonly failures: readonly string[];
  /** The URIs of the files that the command line names, as opposed to those found in a folder or by a pattern. */
  private readonly named = new Set<string>();
  private readonly texts = new Map<string, string>();

  /** The paths of Terraform's source, which `open` reads. */
  private readonly terraform: readonly string[];

  /** Also reads Terraform's source, whose parser must be loaded first. */
  static async open(paths: readonly string[], options?: InputOptions, command?: string): Promise<AuditInput> {
    const input = new AuditInput(paths, options, command);
    if (input.terraform.length > 0) input.readTerraform(await bundledHclParser());
    return input;
  }

  constructor(
    private readonly paths: readonly string[],
    { render = false, profile, envFile, takesAll }: InputOptions = {},
    private readonly command: string = 'audit',
  ) {
    const variables = envFile?.map((path) => readData(path).text).join('\n');
    const absolute = (path: string): string => (path === '-' ? path : resolve(path));
    const skip = (folder: string): number => this.gaps.push(`the folder \`${shown(folder)}\`, which can't be read`);
    const named = new Set(paths.map(absolute));
    const listed = collectData(paths, inputNames, 'files with manifests', skip).map(absolute);
    const { searched } = this;
    const folders = searched.filter((folder) => named.has(folder));
    const all = [...new Set([...listed, ...folders.flatMap((folder) => trackedButIgnored(folder, (name) => inputNames.test(name)))])];
    const irrelevant = new Map<string, string>();
    const unread = new Map<string, UnreadFormat>();
    const given = all.filter((path) => {
      if (named.has(path)) return true;
      const [uri, rule] = [uriOf(path), irrelevantFolderIn(pathBelow(searched, path))];
      const format = readableNames.test(path) ? undefined : unreadFormatOf({ uri, text: '' });
      if (rule) irrelevant.set(uri, rule);
      else if (format) unread.set(uri, format);
      return !rule && !format;
    });
    if (given.length === 0) throw new UsageError(nothingToRead(paths, unread));
    const local = new Set(takesAll ? [] : this.developmentAmong(given, named));
    const found = given.filter((path) => !local.has(uriOf(path)));
    const opened = new Map<string, readonly InputFile[]>();
    const read = (path: string): readonly InputFile[] => getOrInsert(opened, path, () => this.read(path, named.has(path)));
    const manifests = found.filter((path) => !readableNames.test(path));
    const { loose, groups, followed, delivered, omitted } = findDeployed(manifests, named, {
      mayRun: render,
      read,
      nameOf: shown,
      boundaryOf: this.boundaryOf,
    });
    if (loose.files.length === found.length && loose.files.every(({ text }) => text.trim() === ''))
      throw new UsageError(`no manifests found: \`${paths.join(', ')}\` is empty`);
    const files = loose.files.filter((file) => {
      const format = file.isNamed ? undefined : unreadFormatOf(file);
      if (format) unread.set(file.uri, format);
      return !format;
    });
    const sources = found.filter((path) => readableNames.test(path));
    // A plan knows more than its source.
    const isPlanned = !sources.some((path) => named.has(path)) && files.some(({ text }) => planStarts(text).length > 0);
    for (const uri of isPlanned ? sources.map(uriOf) : []) unread.set(uri, unreadFormatOf({ uri, text: '' }) as UnreadFormat);
    this.terraform = isPlanned
      ? []
      : [...sources.filter((path) => !named.has(path)), ...[...named].filter((path) => sources.includes(path))];
    const bundles = groups.flatMap((group) => group.bundles);
    this.found = new Set([...found, ...delivered].map(uriOf));
    this.home = files[0]?.uri ?? uriOf(found[0] as string);
    this.environments.push({ ...loose, files }, ...(takesAll ? bundles : groups.flatMap(joinBundles)));
    this.unrendered = uniqueBy(gapTexts(bundles, render ? undefined : this.renderCommand), ({ text }) => text);
    this.failures = [...new Set(failureTexts(bundles))];
    for (const { uri, text } of this.files) this.texts.set(uri, text);
    this.origins = new Origins(this.files, this.readOther);
    // An overlay can refer to a file that would otherwise be left out.
    for (const path of bundles.flatMap(({ inputs }) => inputs)) for (const left of [irrelevant, local]) left.delete(uriOf(path));
    this.skipped = { irrelevant, unread, undeployed: [...local, ...omitted.map(({ uri }) => uri)] };
    this.followed = followed;
    const keys = new Set(followed.map(({ resource }) => deliveryKey(resource)));
    this.readOptions = { profiles: profile, variables, followed: keys };
  }

  private readTerraform(parse: HclParser): void {
    const access = diskAccess((path) => this.readOther(uriOf(path)));
    const folders = foldersWithin(this.searched.map(boundaryOf), access, parse);
    const named = new Set(this.paths.map((path) => resolve(path)));
    const files = this.terraform.flatMap((path) => this.read(path, named.has(path))).map((file) => ({ ...file, folders }));
    this.environments.push(...terraformEnvironments(files, shown));
  }

  /** The URIs of the files for development. */
  private developmentAmong(paths: readonly string[], named: ReadonlySet<string>): readonly string[] {
    const { searched } = this;
    const found = paths.filter((path) => !named.has(path));
    const files = found.map((path) => ({ uri: uriOf(path), path: pathBelow(searched, path), text: this.readOther(uriOf(path)) ?? '' }));
    return developmentFiles(files).map(({ uri }) => uri);
  }

  private get renderCommand(): string {
    return `run \`dsys ${this.command} --render ${this.paths.map(shellWord).join(' ')}\``;
  }

  /** The outermost folder that a file in this one may refer to. */
  private readonly boundaryOf = (folder: string): string =>
    boundaryOf(this.searched.filter((each) => isWithin(folder, each)).sort((a, b) => a.length - b.length)[0] ?? folder);

  private get searched(): readonly string[] {
    return this.paths.flatMap((path) => (path === '-' ? [] : (searchedFolder(path) ?? dirname(resolve(path)))));
  }

  get files(): readonly InputFile[] {
    return filesOf(this.environments);
  }

  /** Whether all files could be opened, and all charts and overlays were rendered or need no rendering. */
  get isComplete(): boolean {
    return this.gaps.length + this.unrendered.length + this.failures.length === 0;
  }

  get unpatchedFiles(): readonly InputFile[] {
    return filesOf(this.environments.filter(({ unapplied }) => !unapplied?.size));
  }

  private read(path: string, isNamed: boolean): readonly InputFile[] {
    const { uri, text } = isNamed ? readData(path) : { uri: uriOf(path), text: this.readOther(uriOf(path)) };
    if (text === undefined) {
      this.gaps.push(`\`${shown(path)}\`, which can't be read`);
      return [];
    }
    if (path === '-' && text.trim() === '') throw new UsageError('standard input is empty');
    this.texts.set(uri, text);
    if (isNamed) this.named.add(uri);
    return [{ uri, text, isNamed, readOther: this.readOther }];
  }

  private readonly readOther = (uri: string): string | undefined => {
    const text = this.texts.get(uri) ?? textAt(fileURLToPath(uri));
    if (text !== undefined) this.texts.set(uri, text);
    return text;
  };

  /** Whether the errors of a file that nobody named only make it unread: it is a template, Terraform's source, or no manifest at all. */
  isTemplate(error: InputError): boolean {
    if (error instanceof ConflictError || this.isNamed(error.uri)) return false;
    if (readableNames.test(error.uri)) return true;
    const text = this.texts.get(error.uri) ?? '';
    const hasPlaceholder = /^ *\{[{%]/m.test(text) || /\{\{|\$[{A-Z]/.test(text.split('\n')[error.line - 1] ?? '');
    return hasPlaceholder || !/\b(kind|format_version|members)"?\s*:|^(services|include):|\0/m.test(text);
  }

  /** The URIs of the text files in the folders that look like listings. They may be outdated, so only named listings are audited. */
  skippedListings(): string[] {
    return [...new Set(collectData(this.paths, new RegExp(`\\.(txt|out)$|${inputNames.source}`, 'i'), '', () => undefined))].flatMap(
      (path) => {
        try {
          if (this.paths.includes(path) || !/(?<!readme)\.(txt|out)$/i.test(path)) return [];
          const file = readData(path);
          return !this.texts.has(file.uri) && listingReader.detects(file) ? file.uri : [];
        } catch {
          // Nobody asked for this file, so it must not fail the audit if it is too large or unreadable.
          return [];
        }
      },
    );
  }

  isNamed(uri: string): boolean {
    return this.named.has(uri);
  }

  /** What is wrong with a file of no known format, as a predicate. */
  foreignText(uri: string): string {
    return this.texts.get(uri)?.trim() === '' ? 'is empty' : "isn't in a format that dsys can audit";
  }

  /** A message for each invalid input, and for each named file of no known format. */
  refusals(errors: readonly InputError[], foreign: readonly string[]): readonly string[] {
    const formats = `; it reads ${readers.map(({ format }) => format).join(', ')}`;
    const withPaths = (message: string): string =>
      this.files.reduce((text, { uri }) => text.replaceAll(`${uri}:`, () => `${displayPath(uri)}:`), message);
    return [
      ...this.failures,
      ...errors
        .filter((error) => !this.isTemplate(error))
        .map(({ uri, line, message }) => `${displayPath(uri)}:${line}: ${withPaths(message)}`),
      ...foreign
        .filter((uri) => this.isNamed(uri))
        .map((uri) => `\`${displayPath(uri)}\` ${this.foreignText(uri)}${this.texts.get(uri)?.trim() ? formats : ''}`),
    ];
  }

  readonly sources: Sources = {
    textOf: (uri) => this.texts.get(uri),
    isConfidential: true,
    pathOf: displayPath,
    repositoryPathOf: repositoryPath,
  };
}

function nothingToRead(paths: readonly string[], unread: SkippedFiles['unread']): string {
  const [format] = unread.values();
  const lead = `\`${paths.join(', ')}\` contains no files with manifests`;
  if (!format) return `${lead} outside \`vendor/\` and \`testdata/\`; name the files to include them`;
  return `${lead}, and dsys doesn't read ${format.name}${format.next ? `; ${format.next}` : ''}`;
}

function filesOf(environments: readonly AuditEnvironment[]): readonly InputFile[] {
  return uniqueBy(
    environments.flatMap(({ files }) => files),
    ({ uri }) => uri,
  );
}
