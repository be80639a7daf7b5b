/* What `check` says about a design. */
import type { RecoveryFigure } from '../../src/findings/recovery-row.ts';
import { check } from '../analysis/engine/commands.ts';
import type { Design } from './design.ts';
import { packedTextOf, unpackNames } from './print-parts.ts';

export type Verdict = boolean | 'undecided';

export function allHold(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes(false)) return false;
  return verdicts.includes('undecided') ? 'undecided' : true;
}

export const conditionOf = (figure: RecoveryFigure) => (figure as { metIf?: { names: string[]; limit: number } }).metIf;

function ask(design: Design) {
  const { checked, system, errors: found } = check(packedTextOf(design));
  const { errors, services } = unpackNames(design, { errors: found, services: checked.services });
  const rows = services.flatMap(({ name, recovery = [] }) => recovery.map((row) => ({ service: name, ...row })));
  return {
    /** It has the names of the text, such as `one.web`. */
    system,
    errors,
    rows,
    services,
    /** Whether all `survives` lines are met. */
    meetsGoals: allHold(rows.flatMap(({ downtime, loss }) => [downtime.meetsGoal ?? true, loss.meetsGoal ?? true])),
    service: (name: string) => services.find((each) => each.name === name)!,
    row: (service: string, model: string) => rows.find((row) => row.service === service && row.faultModel === model),
    errorsOf: (service: string) => errors.filter((error) => error.service === service),
    /** Whether an error needs failures that follow each other, which the reference doesn't play. */
    hasSequence: (model: string) => errors.some(({ faultModel, witness }) => faultModel === model && witness && 'sequence' in witness),
    hasCondition: (model: string) => rows.some((row) => row.faultModel === model && (conditionOf(row.downtime) ?? conditionOf(row.loss))),
  };
}

export type Answers = ReturnType<typeof ask>;

const known = new WeakMap<Design, Answers>();

export function answersOf(design: Design): Answers {
  if (!known.has(design)) known.set(design, ask(design));
  return known.get(design)!;
}
