import { Engine } from '../../analysis/engine/index.ts';
import { measureRecoveryUnder } from '../../analysis/goals/recovery/figures.ts';
import { ifDecided } from '../../base/work.ts';
import type { Finding } from '../../findings/finding.ts';
import { findDowntimeLimit } from '../../language/model/service-goal.ts';
import type { System } from '../../language/model/system.ts';
import { modelOf } from './suspects.ts';
import type { Version } from './trials.ts';

/* How far a version is from its goals. An error has only the worst figure, which stays the same until its last cause is gone. */

/** A missed figure counts by its logarithm, and by at most this much. */
const mostExcess = 8;

/** Whether an error is a missed goal for time or data, and this version has none of the figures behind it any lower. */
export function stillMisses(before: System, after: System, error: Finding): boolean {
  const old = listMisses(before, error);
  if (old.size === 0) return false;
  const now = listMisses(after, error);
  return [...old].every(([part, { value }]) => (now.get(part)?.value ?? 0) >= value);
}

/** By how much the figures miss their goals. Each miss counts at least 1. */
export function sumExcess({ checked, errors, system }: Version): number {
  const ofYears = checked.services.map(({ availability: year }) => (year?.holds === false ? year.down.low / (1 - year.goal) : 1));
  const ofErrors = errors.flatMap((error) => {
    const misses = [...listMisses(system, error).values()].map(({ value, limit }) => Math.E * (value / limit));
    const measure = error.replay?.measure;
    if (misses.length > 0 || measure === undefined || !('goal' in measure) || !measure.goal) return misses;
    return typeof measure.predicted === 'number' ? measure.predicted / measure.goal : Infinity;
  });
  return [...ofYears, ...ofErrors].reduce((sum, ratio) => sum + Math.min(mostExcess, Math.log(Math.max(1, ratio))), 0);
}

interface Miss {
  readonly value: number;
  readonly limit: number;
}

/** Each need of the error's service that is out for too long, and each store that loses too much. */
function listMisses(system: System, error: Finding): Map<string, Miss> {
  const service = system.services.find(({ name }) => name === error.service);
  const model = modelOf(system, error);
  if (!service || !model || (error.code !== 'DS3906' && error.code !== 'DS3904')) return new Map();
  const figures = ifDecided(() => measureRecoveryUnder(Engine.of(system), service, [model])) ?? [];
  return new Map(
    figures.flatMap(({ kind, part, value, limit: stated }): [string, Miss][] => {
      const limit = stated ?? (kind === 'loss' ? null : findDowntimeLimit(service, model.name)) ?? Infinity;
      return value > limit ? [[part, { value, limit }]] : [];
    }),
  );
}

/** The violated requirements, of which a report may show only the service that they stop. */
export function countViolations({ checked }: Version): number {
  return checked.findings.filter(
    ({ severity, expected, requirementIndex }) => severity === 'error' && !expected && requirementIndex !== undefined,
  ).length;
}

/** How far the storms that a version warns of exceed its capacity. */
export function sumOverloads({ risks }: Version): number {
  return risks.reduce((sum, { numbers }) => sum + Math.min(1, Math.log(Math.max(1, numbers?.utilization ?? 1))), 0);
}
