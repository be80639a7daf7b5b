import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { TableError } from '../../../base/csv.ts';
import { printableLine } from '../../../base/printable.ts';
import { describeUnread, type UnreadNote } from '../../../findings/unread.ts';
import { addCometConfig } from '../../../readers/import/comet-config.ts';
import { ImportError, type ImportedNetwork, trustedOnly } from '../../../readers/import/network.ts';
import { readStellar } from '../../../readers/import/stellar.ts';
import { readUniqueNodeLists } from '../../../readers/import/unique-node-lists.ts';
import { cometChain, type ValidatorPage } from '../../../readers/import/validator.ts';
import { readValidators, wholeSet } from '../../../readers/import/validators.ts';
import { writeNetwork } from '../../../readers/import/write.ts';
import { writeValidators } from '../../../readers/import/write-validators.ts';
import { maxFileLength } from '../../../readers/limits.ts';
import { UsageError } from '../../api/exit-code.ts';
import { readData } from '../../api/files.ts';
import { formatted, tooLarge } from '../imported-text.ts';
import { importMap } from '../map-input.ts';
import type { ImportOptions } from '../options.ts';
import type { Terminal } from '../terminal.ts';
import { tools } from '../tools.ts';
import { writeWhole } from '../whole-file.ts';

type NetworkFormat = 'stellar' | 'unl';

/** Each node gets at least a comment line, so a network with too many nodes is refused before it is written. */
const leastBytesPerNode = 8;

const readers: Readonly<Record<NetworkFormat, (text: string) => ImportedNetwork>> = { stellar: readStellar, unl: readUniqueNodeLists };

/** `dsys import FORMAT FILE` converts another tool's description of a system to a .dsys file. */
export async function importNetwork(terminal: Terminal, format: string, files: readonly string[], options: ImportOptions): Promise<void> {
  const text = await textOf(terminal, format, files, options);
  if (options.out === undefined) {
    terminal.print(text);
    return;
  }
  if (existsSync(options.out) && !options.force) throw new UsageError(`\`${options.out}\` already exists; overwrite it with --force`);
  writeWhole(options.out, text);
}

async function textOf(terminal: Terminal, format: string, files: readonly string[], options: ImportOptions): Promise<string> {
  if (format === 'graph') return graphText(terminal, files, options);
  if (options.columns !== undefined) throw new UsageError('--columns works only with graph');
  const [importer] = tools.flatMap(({ importers }) => importers?.[format] ?? []);
  if (importer) return importer(terminal, files, options);
  return format === 'validators' ? validatorsText(terminal, files) : networkText(format as NetworkFormat, files, options.trusted);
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
  const notes = inputs.flatMap(({ shown }, at) => pages[at]?.unread?.map((part) => describeUnread(shown, part)) ?? []);
  const config = findCometConfig(files, inputs[0]!.text, pages[0]!);
  if (config) {
    const { page, unread } = importing(config.shown, () => addCometConfig(pages[0]!, config.text));
    pages[0] = page;
    notes.push(...unread.map((part) => describeUnread(config.shown, part)));
  }
  printNotes(terminal, notes);
  const from = [...inputs, ...(config ? [config] : [])].map(({ shown }) => shown).join(', ');
  return importing(from, () => {
    const text = formatted(writeValidators(wholeSet(pages), from, pages[0]?.chain));
    if (Buffer.byteLength(text) > maxFileLength)
      throw new ImportError(`${tooLarge}; remove columns, or merge the validators of each operator`);
    return text;
  });
}

/** A node keeps it in the folder of its genesis file. */
function findCometConfig([file = '-']: readonly string[], text: string, { chain }: ValidatorPage): ReturnType<typeof readData> | null {
  const path = join(dirname(file), 'config.toml');
  const isGenesis = file !== '-' && chain?.product === cometChain.product && text.includes('"chain_id"');
  return isGenesis && existsSync(path) ? readData(path) : null;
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
