import { existsSync } from 'node:fs';
import { programFor, UnusableProgram, type UserProgram } from '../../execution/simulator/user-program.ts';
import { externalRuns } from '../../language/model/external-runs.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem, CheckReport } from '../../pipeline/api.ts';
import { suggestion } from './checker.ts';
import { UsageError } from './exit-code.ts';
import { reason } from './reason.ts';

/** Reads the programs that `--program [NAME=]FILE` names. No file that dsys reads can name one, because it may run with the user's rights. */
export async function readPrograms(given: readonly string[]): Promise<UserProgram[]> {
  if (given.length === 0) return [];
  const { requireRunTool } = await import('../../pipeline/run-tools.ts');
  const readProgram = await requireRunTool().loadReader();
  return given.map((text) => {
    const [, name = null, path = text] = (existsSync(text) ? null : /^(\w+)=(.*)$/s.exec(text)) ?? [];
    try {
      return readProgram(name, path);
    } catch (error) {
      throw new UsageError(error instanceof UnusableProgram ? `\`${path}\` ${error.message}` : `can't read \`${path}\`: ${reason(error)}`);
    }
  });
}

/** Rejects a program that none of these systems would run. */
export function requireUse(programs: readonly UserProgram[], systems: readonly SystemCode[]): void {
  const runs = systems.flatMap(externalRuns);
  const names = runs.flatMap(({ called, protocol }) => [called, protocol]);
  for (const program of programs) {
    const { name } = program;
    if (runs.some(({ called, protocol }) => programFor(programs, called, protocol) === program)) continue;
    if (runs.length === 0) throw new UsageError('--program needs a system that runs an `external protocol`');
    if (name !== null && !names.includes(name))
      throw new UsageError(`no external protocol is called \`${name}\`${suggestion(name, names)}`);
    throw new UsageError('two programs are named for one external protocol; name each as --program NAME=FILE');
  }
}

/** The names of a system's external deployments that have no program. */
export function withoutProgram(programs: readonly UserProgram[], code: SystemCode): string[] {
  return externalRuns(code).flatMap(({ called, protocol }) => (programFor(programs, called, protocol) ? [] : called));
}

/** Reads the programs for some systems of a file, all of whose external protocols must have one. */
export async function programsFor(
  given: readonly string[],
  chosen: readonly CheckedSystem[],
  { systems }: CheckReport,
): Promise<UserProgram[]> {
  const programs = await readPrograms(given);
  requireUse(
    programs,
    systems.map(({ code }) => code),
  );
  const [missing] = chosen.flatMap(({ code }) => withoutProgram(programs, code));
  if (missing === undefined) return programs;
  throw new UsageError(
    `\`${missing}\` is an external protocol; name its program with --program ${programs.length > 0 ? `${missing}=` : ''}FILE`,
  );
}
