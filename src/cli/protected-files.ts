import { closeSync, openSync, readSync, type Stats, statSync } from 'node:fs';
import { isSpecification } from '../language/library.ts';
import { campaignFormat } from '../pipeline/campaign-file.ts';
import { UsageError } from './exit-code.ts';

/** The options of any command that name a file to overwrite. */
export interface OutputOptions {
  readonly report?: readonly { readonly path: string }[];
  readonly export?: readonly { readonly path: string }[];
  readonly trace?: string;
  readonly plot?: string;
  readonly out?: string;
}

/**
 * Throws UsageError if an output option would destroy one of the command's inputs, a specification or a campaign.
 * A forgotten file name is enough for that, as in `dsys run --trace bank.dsys other.dsys`.
 */
export function refuseOverwriting(command: string, inputs: readonly string[], options: OutputOptions): void {
  for (const [option, path] of outputsOf(command, options)) {
    const file = existingFile(path);
    if (!file) continue;
    const isInput = inputs.map(existingFile).some((input) => input?.ino === file.ino && input.dev === file.dev);
    // `merge` reads all campaigns before it replaces its output, which may be one of them.
    const loss = isSpecification(path) ? 'specification' : command === 'merge' && option === '--out' ? null : lossOf(path, isInput);
    if (loss) throw new UsageError(`${option} would overwrite the ${loss} \`${path}\`; name another file`);
  }
}

function outputsOf(command: string, { report = [], export: exports = [], trace, plot, out }: OutputOptions): (readonly [string, string])[] {
  const outputs: (readonly [string, string | undefined])[] = [
    ...report.map(({ path }) => ['--report', path] as const),
    ...exports.map(({ path }) => ['--export', path] as const),
    ['--trace', trace],
    ['--plot', plot],
    // `init` and `import` write specifications, and have their own protection.
    ['--out', command === 'init' || command === 'import' ? undefined : out],
  ];
  return outputs.filter((output): output is readonly [string, string] => output[1] !== undefined);
}

function lossOf(path: string, isInput: boolean): string | null {
  if (isInput) return 'input';
  return startsWith(path, `{"format":"${campaignFormat}"`) ? 'campaign' : null;
}

/** Null for folders, devices and pipes, and if there is no access. The command reports those when it opens the file. */
function existingFile(path: string): Stats | null {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size > 0 ? stats : null;
  } catch {
    return null;
  }
}

function startsWith(path: string, opening: string): boolean {
  const bytes = Buffer.alloc(opening.length);
  try {
    const fd = openSync(path, 'r');
    readSync(fd, bytes);
    closeSync(fd);
  } catch {
    return false;
  }
  return bytes.toString() === opening;
}
