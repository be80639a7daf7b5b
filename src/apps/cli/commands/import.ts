import { existsSync, writeFileSync } from 'node:fs';
import { TableError } from '../../../base/csv.ts';
import { groupBy } from '../../../base/group-by.ts';
import { printableLine } from '../../../base/printable.ts';
import { describeUnread, type UnreadNote } from '../../../base/unread.ts';
import { formatText } from '../../../language/frontend/format/format.ts';
import { maxFileLength } from '../../../language/frontend/limits.ts';
import { nodeLibrary } from '../../../language/frontend/node-library.ts';
import { citation } from '../../../output/report/citation.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { ImportError, type ImportedNetwork, trustedOnly } from '../../../platforms/import/network.ts';
import { readStellar } from '../../../platforms/import/stellar.ts';
import { readUniqueNodeLists } from '../../../platforms/import/unique-node-lists.ts';
import { readValidators, wholeSet } from '../../../platforms/import/validators.ts';
import { writeNetwork } from '../../../platforms/import/write.ts';
import { writeValidators } from '../../../platforms/import/write-validators.ts';
import { observedCalls } from '../../../tools/audit/application/observed.ts';
import { audit } from '../../../tools/audit/audit.ts';
import { AuditInput } from '../../../tools/audit/cli/audit-input.ts';
import { composeReader } from '../../../tools/audit/compose/reader.ts';
import { Judge } from '../../../tools/audit/judge.ts';
import { manifestsOf } from '../../../tools/audit/kubernetes/manifests.ts';
import { objectsOf } from '../../../tools/audit/kubernetes/objects.ts';
import { kubernetesReader } from '../../../tools/audit/kubernetes/reader.ts';
import { writeSystems } from '../../../tools/audit/kubernetes/write-system.ts';
import { readerOf } from '../../../tools/audit/readers.ts';
import { terraformReader } from '../../../tools/audit/terraform/reader.ts';
import { writeResources } from '../../../tools/audit/terraform/write-system.ts';
import { UsageError } from '../../api/exit-code.ts';
import { displayPath, readData } from '../../api/files.ts';
import { installed } from '../../api/installation.ts';
import { importMap } from '../map-input.ts';
import type { ImportOptions } from '../options.ts';
import { outFailure } from '../out-file.ts';
import type { Terminal } from '../terminal.ts';

type NetworkFormat = 'stellar' | 'unl';
export type ImportFormat = NetworkFormat | 'kubernetes' | 'compose' | 'terraform' | 'validators' | 'graph';

/** Each node gets at least a comment line, so a network with too many nodes is refused before it is written. */
const leastBytesPerNode = 8;
const tooLarge = `the .dsys file would be over ${maxFileLength / 1024} KiB`;

const terraformFormats = `\`.tf\` files or ${terraformReader.format}`;

const readers: Readonly<Record<NetworkFormat, (text: string) => ImportedNetwork>> = { stellar: readStellar, unl: readUniqueNodeLists };

/** `dsys import FORMAT FILE` converts another tool's description of a system to a .dsys file. */
export async function importNetwork(
  terminal: Terminal,
  format: ImportFormat,
  files: readonly string[],
  options: ImportOptions,
): Promise<void> {
  const text = await textOf(terminal, format, files, options);
  if (options.out === undefined) {
    terminal.print(text);
    return;
  }
  if (existsSync(options.out) && !options.force) throw new UsageError(`\`${options.out}\` already exists; overwrite it with --force`);
  try {
    writeFileSync(options.out, text);
  } catch (error) {
    throw outFailure(options.out, '', error);
  }
}

async function textOf(terminal: Terminal, format: ImportFormat, files: readonly string[], options: ImportOptions): Promise<string> {
  if (format === 'graph') return graphText(terminal, files, options);
  if (options.columns !== undefined) throw new UsageError('--columns works only with graph');
  if (format === 'kubernetes' || format === 'compose') return manifestsText(terminal, format, files, options);
  if (format === 'terraform') return terraformText(terminal, files);
  return format === 'validators' ? validatorsText(terminal, files) : networkText(format, files, options.trusted);
}

function printNotes(terminal: Terminal, notes: readonly UnreadNote[]): void {
  for (const { message, help } of notes) terminal.complain(`dsys: ${printableLine(help ? `${message}. ${help}` : message)}\n`);
}

function graphText(terminal: Terminal, files: readonly string[], options: ImportOptions): string {
  const { text, notes } = importMap(files, options);
  printNotes(terminal, notes);
  return text;
}

function validatorsText(terminal: Terminal, files: readonly string[]): string {
  const inputs = files.map((file) => readData(file));
  const pages = inputs.map(({ text, shown }) => importing(shown, () => readValidators(text)));
  printNotes(
    terminal,
    inputs.flatMap(({ shown }, at) => pages[at]?.unread?.map((part) => describeUnread(shown, part)) ?? []),
  );
  const from = inputs.map(({ shown }) => shown).join(', ');
  return importing(from, () => {
    const text = formatted(writeValidators(wholeSet(pages), from, pages[0]?.chain));
    if (Buffer.byteLength(text) > maxFileLength)
      throw new ImportError(`${tooLarge}; remove columns, or merge the validators of each operator`);
    return text;
  });
}

async function manifestsText(terminal: Terminal, format: ImportFormat, paths: readonly string[], options: ImportOptions): Promise<string> {
  const input = await AuditInput.open(
    paths,
    { ...options, render: options.render && format !== 'compose', takesAll: format === 'compose' },
    `import ${format}`,
  );
  const library = nodeLibrary(installed('package.json'));
  const judge = new Judge(library);
  const reader = format === 'compose' ? composeReader : kubernetesReader;
  const files = input.unpatchedFiles.filter((file) => readerOf(file) === reader || observedCalls(file));
  const { applications, clusters, errors, foreign } = audit(files, library, judge, input.readOptions);
  const others = input.files.filter((file) => file.isNamed && !files.includes(file));
  const refused = [
    ...input.refusals(errors, foreign),
    ...others.map(({ uri }) => `\`import ${format}\` can't read \`${displayPath(uri)}\`; it takes ${reader.format}`),
  ];
  if (refused.length > 0) throw new UsageError(refused.join('\ndsys: '));
  for (const gap of [
    ...input.gaps,
    ...(format === 'compose' ? [] : input.unrendered.map(({ text }) => text)),
    ...errors.map(({ uri }) => `the template \`${displayPath(uri)}\``),
  ])
    terminal.complain(`dsys: left out ${printableLine(gap)}\n`);
  if (files.length === 0) throw new UsageError(`found no ${reader.format}`);
  const places = new SourceLocator(input.sources);
  const text = writeSystems(manifestsOf(objectsOf(files).resources), paths.join(', '), judge, {
    applications,
    clusters,
    format,
    cite: (span) => citation(input.origins.locate(span), places),
  });
  if (text === null) throw new UsageError('found no service whose quorum is known; name it with the annotation `dsys-quorum`');
  if (text.length > maxFileLength) throw new UsageError(`there are too many services: ${tooLarge}; import one namespace at a time`);
  return formatted(text);
}

async function terraformText(terminal: Terminal, paths: readonly string[]): Promise<string> {
  const input = await AuditInput.open(paths, {}, 'import terraform');
  const library = nodeLibrary(installed('package.json'));
  const judge = new Judge(library);
  const files = input.files.filter((file) => file.folders ?? terraformReader.detects(file));
  const { facts, clusters, errors } = audit(files, library, judge);
  const others = input.files.filter((file) => file.isNamed && !files.includes(file));
  const refused = [
    ...input.refusals(errors, []),
    ...others.map(({ uri }) => `\`import terraform\` can't read \`${displayPath(uri)}\`; it takes ${terraformFormats}`),
  ];
  if (refused.length > 0) throw new UsageError(refused.join('\ndsys: '));
  if (files.length === 0) throw new UsageError(`found nothing of Terraform; pass ${terraformFormats}`);
  const [repeated] = [...groupBy(facts(), ({ address }) => address)].find(([, same]) => same.length > 1) ?? [];
  if (repeated) throw new UsageError(`several files have \`${repeated}\`; import one environment at a time`);
  const invalid = errors.map(({ uri, line, message }) => `\`${displayPath(uri)}\`, which has an error in line ${line}: ${message}`);
  for (const gap of [...input.gaps, ...invalid]) terminal.complain(`dsys: left out ${printableLine(gap)}\n`);
  const text = writeResources(facts(), clusters, paths.join(', '), judge);
  if (text === null) throw new UsageError('found no database or broker that dsys knows');
  if (text.length > maxFileLength) throw new UsageError(`there are too many resources: ${tooLarge}`);
  return formatted(text);
}

function formatted(text: string): string {
  const result = formatText('file:///import.dsys', text);
  return 'text' in result ? result.text : text;
}

function networkText(format: NetworkFormat, [file = '', ...more]: readonly string[], onlyTrusted: boolean): string {
  if (more.length > 0) throw new UsageError(`\`import ${format}\` takes one file`);
  const { text, shown } = readData(file);
  return converted(format, text, shown, onlyTrusted);
}

function converted(format: NetworkFormat, json: string, shown: string, onlyTrusted: boolean): string {
  return importing(shown, () => {
    const network = readers[format](json);
    const kept = onlyTrusted ? trustedOnly(network) : network;
    if (kept.nodes.length === 0) throw new ImportError('no node trusts another one');
    if (kept.nodes.length * leastBytesPerNode <= maxFileLength) {
      const text = writeNetwork(kept, { from: shown, kind: format === 'unl' ? 'lists' : 'slices' });
      if (Buffer.byteLength(text) <= maxFileLength) return text;
    }
    const help = onlyTrusted ? '' : '; leave out nodes that nobody trusts with --trusted';
    throw new ImportError(`the network is too large: ${tooLarge}${help}`);
  });
}

function importing<Result>(shown: string, convert: () => Result): Result {
  try {
    return convert();
  } catch (error) {
    if (error instanceof ImportError || error instanceof TableError) throw new UsageError(`can't import \`${shown}\`: ${error.message}`);
    throw error;
  }
}
