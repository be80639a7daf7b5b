/* The rows of the Served picture, and their sums. Times are in ns. */

export interface Served {
  /** The steps of each row divide this time evenly. */
  readonly duration: number;
  /** `measure_from`. As in the verdicts, calls that end earlier don't count. */
  readonly from: number;
  readonly rows: readonly ServedRow[];
}

/** The good, late and failed calls that began in a step. A late one misses the goal or, without one, is answered after a timeout. */
export type Step = [good: number, late: number, failed: number];

/** The calls of some callers to one operation or service. The rows of one name have all of its calls, each once. */
export interface ServedRow {
  /** `Submit`, `db.Write` or `Checkout`. Empty in the row for the operations and services that have none of their own. */
  readonly name: string;
  /** The innermost zone of all its callers. */
  readonly zone?: string;
  /** What tells it from other rows of its name and zone: a workload, or callers as an `expect` line chooses them. */
  readonly group?: string;
  /** How many rows were merged into it. */
  readonly others?: number;
  /** Set if a line that counts or times its calls has failed. */
  readonly isMissed?: boolean;
  /** The first of the nodes that call, and the number of all. */
  readonly callers: readonly number[];
  readonly callerCount: number;
  readonly steps: readonly Readonly<Step>[];
  /** The calls that can still be answered in time. They are in no step. */
  readonly open: number;
  /** These by the step in which they began. Only set if one has waited longer than answers usually take, and may get none. */
  readonly openSteps?: readonly number[];
  /** The answered writes that are gone at the end of the run. Only set if there are any, and the summary tells of them. */
  readonly lostSteps?: readonly number[];
  /** Of the answered calls. Null without any, or if the row mixes operations or services. */
  readonly p99: number | null;
  /** A line's limit for the latency of these callers, and its statistic of their answered calls. */
  readonly goal?: { readonly statistic: string; readonly limit: number; readonly measured: number | null };
}

export type StepCounts = Readonly<Record<'good' | 'late' | 'failed' | 'total', number>>;

export const stepCount: number = 60;
/** Callers with a smaller share of failed calls are hardly hurt. */
export const minHurtShare: number = 0.1;

export function createSteps(): Step[] {
  return Array.from({ length: stepCount }, () => [0, 0, 0]);
}

export function findStep(time: number, duration: number): number {
  return Math.max(0, Math.min(stepCount - 1, Math.floor((time * stepCount) / duration) || 0));
}

export function addSteps(all: readonly ServedRow['steps'][]): Step[] {
  const add = (at: number, kind: number): number => all.reduce((sum, steps) => sum + (steps[at]?.[kind] ?? 0), 0);
  return createSteps().map((_, at) => [add(at, 0), add(at, 1), add(at, 2)]);
}

export function addOpenSteps(all: readonly Pick<ServedRow, 'openSteps'>[]): Pick<ServedRow, 'openSteps'> {
  const known = all.flatMap(({ openSteps }) => (openSteps ? [openSteps] : []));
  return known.length > 0 ? { openSteps: addCounts(known) } : {};
}

/** The sum for each step. */
export function addCounts(all: readonly (readonly number[] | undefined)[]): number[] {
  return Array.from({ length: stepCount }, (_, at) => all.reduce((sum, counts) => sum + (counts?.[at] ?? 0), 0));
}

export function countSteps(steps: ServedRow['steps']): StepCounts {
  const add = (kind: 0 | 1 | 2): number => steps.reduce((sum, step) => sum + step[kind], 0);
  const [good, late, failed] = [add(0), add(1), add(2)];
  return { good, late, failed, total: good + late + failed };
}
