import { counted } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import { programAdvice } from './program-findings.ts';

/** A seed whose worker died before it had an outcome. */
export interface LostSeed {
  readonly seed: number;
  /** The memory limit in megabytes that the run exceeded, or null if the worker ended for another reason. */
  readonly memoryMb: number | null;
  /** The worker's exit code, if it didn't run out of memory. */
  readonly exitCode: number | null;
}

/** A scenario stops after this many lost seeds, because further workers would probably crash too. */
export const maxLostSeeds = 3;

/** Each lost seed is an error, because nothing was checked for it. `lost` must be sorted by seed. */
export function lostFindings(scenario: Scenario, lost: readonly LostSeed[], seeds: number, hasProgram = false): Finding[] {
  const ended = lost.length >= maxLostSeeds ? [`stopped after ${maxLostSeeds} lost seeds`] : [];
  return lost.map(({ seed, memoryMb, exitCode }, at): Finding => {
    const notes = [`lost ${lost.length} of ${counted(seeds, 'seed')}`, ...(at === lost.length - 1 ? ended : [])];
    const witness = { kind: 'run', scenario: scenario.name, seed, time: 0 } as const;
    const ofProgram = hasProgram && ({ code: 'DS5010', ...programAdvice.memory } as const);
    if (memoryMb !== null) return { ...memoryFinding(scenario, memoryMb, seed), ...ofProgram, notes, witness };
    return {
      code: 'DS5020',
      severity: 'error',
      span: scenario.nameSpan,
      message: `seed ${seed} of \`${scenario.name}\` was lost: its worker crashed (exit code ${exitCode ?? 'unknown'})`,
      why: 'A worker that crashes loses the seed that it was running. The results of the other seeds are kept.',
      help: `Run this seed alone with \`--seed ${seed} --runs 1\`. If its worker crashes again, it's a bug in dsys.`,
      notes,
      witness,
    };
  });
}

/** A run exceeded its memory limit; `seed` null if it had not started a seed yet. */
export function memoryFinding(scenario: Pick<Scenario, 'name' | 'nameSpan'>, memoryMb: number, seed: number | null): Finding {
  const what = seed === null ? `\`${scenario.name}\`` : `seed ${seed} of \`${scenario.name}\``;
  return {
    code: 'DS5006',
    severity: 'error',
    span: scenario.nameSpan,
    message: `${what} needed more than ${memoryMb} MB of memory and was stopped`,
    why: 'A run keeps the state of every node, every message in transit and, if asked for, its trace.',
    help: 'Look for state that only grows, shorten the scenario, or use fewer nodes.',
  };
}
