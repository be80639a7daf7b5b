import { closeSync, openSync, realpathSync, type Stats, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { firstLineOf } from '../../base/append-only-file.ts';
import { isSpecification } from '../../language/frontend/library.ts';
import { campaignFormat } from '../../stored/campaign/campaign-file.ts';
import { UsageError } from '../api/exit-code.ts';

/** The options of any command that name a file to overwrite. */
export interface OutputOptions {
  readonly report?: readonly { readonly path: string }[];
  readonly export?: readonly { readonly path: string }[];
  readonly trace?: string;
  readonly plot?: string;
  readonly out?: string;
  readonly campaign?: string;
}

/**
 * Throws UsageError if an output option would destroy one of the command's inputs, a specification, the settings, a campaign or another output.
 * A forgotten file name is enough for that, as in `dsys run --trace bank.dsys other.dsys`.
 */
export function refuseOverwriting(command: string, inputs: readonly string[], options: OutputOptions): void {
  const taken = new Map<string, string>(options.campaign === undefined ? [] : [[resolve(options.campaign), '--campaign']]);
  for (const [option, path] of outputsOf(options)) {
    const other = taken.get(resolve(path));
    if (other && !isDevice(path)) throw new UsageError(`${other} and ${option} both name \`${path}\`; name another file`);
    taken.set(resolve(path), option);
    // Even a new file of this name does harm, because later commands would read it as their settings.
    if (basename(path) === 'dsys.json') throw new UsageError(`${option} would overwrite the settings in \`${path}\`; name another file`);
    const file = existingFile(path);
    if (!file) continue;
    const isInput = inputs.map(existingFile).some((input) => input?.ino === file.ino && input.dev === file.dev);
    const loss = lossOf([path, realpathSync(path)], isInput, option === '--out' ? replaceable[command] : undefined);
    if (loss) throw new UsageError(`${option} would overwrite the ${loss} \`${path}\`; name another file`);
  }
}

function outputsOf({ report = [], export: exports = [], trace, plot, out }: OutputOptions): (readonly [string, string])[] {
  const outputs: (readonly [string, string | undefined])[] = [
    ...report.map(({ path }) => ['--report', path] as const),
    ...exports.map(({ path }) => ['--export', path] as const),
    ['--trace', trace],
    ['--plot', plot],
    ['--out', out],
  ];
  return outputs.filter((output): output is readonly [string, string] => output[1] !== undefined);
}

type Replaceable = 'specification' | 'campaign';

/** The kind of file that a command's `--out` is meant to write. These commands decide themselves whether to replace such a file. */
const replaceable: Readonly<Partial<Record<string, Replaceable>>> = { init: 'specification', import: 'specification', merge: 'campaign' };

/** @param names the path as it was given, and the target if it is a symbolic link. */
function lossOf(names: readonly [string, string], isInput: boolean, allowed: Replaceable | undefined): string | null {
  if (names.some(isSpecification) && (allowed !== 'specification' || isInput)) return 'specification';
  if (campaignHeaderOf(names[0])) return allowed === 'campaign' ? null : isInput ? 'input' : 'campaign';
  if (isInput) return 'input';
  if (names.some((name) => basename(name) === 'dsys.json')) return 'settings in';
  return names.some((name) => name.endsWith('.search')) ? 'saved exploration' : null;
}

const isDevice = (path: string): boolean => path.startsWith('/dev/');

/** Null for folders, devices and pipes, and if there is no access. The command reports those when it opens the file. */
function existingFile(path: string): Stats | null {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size > 0 ? stats : null;
  } catch {
    return null;
  }
}

/** The unverified fields of a campaign's header; null if the file is missing or of another kind. */
export function campaignHeaderOf(path: string): Readonly<Record<string, unknown>> | null {
  const file = existingFile(path);
  if (!file) return null;
  try {
    const fd = openSync(path, 'r');
    const { fields } = firstLineOf(fd, file.size);
    closeSync(fd);
    return fields?.format === campaignFormat ? fields : null;
  } catch {
    return null;
  }
}
