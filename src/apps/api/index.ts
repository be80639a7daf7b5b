/*
 * The public API, `import { check, simulate, explore } from 'dsys'` (docs/reference/cli.md).
 *
 * Each call gets a worker thread of its own, which runs the same functions as the command line (`worker.ts`). Even a check
 * evaluates the specification's code and fills caches, so this keeps both out of the host: it never loads the bundle.
 */
import type { Repair } from '../../findings/repair.ts';
import type { Report } from '../../output/report/json-report.ts';
import { callInWorker } from './call.ts';

export type * from '../../findings/repair.ts';
export type * from '../../output/report/json-report.ts';

/** The path of a file, or a text with the path from which its imports are resolved. The file needn't exist then. */
export type Source = string | { readonly path: string; readonly text: string };

export interface CheckOptions {
  /** Other values for constants, as expressions of the language: `{ n: 5, timeout: '200ms' }`. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** Aborting ends all work and rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

export interface SimulateOptions extends CheckOptions {
  /** Default: all systems of the file. */
  readonly system?: string | undefined;
  /** Default: all scenarios. */
  readonly scenario?: string | undefined;
  /** The first seed. Default: set by the scenario, or 1. */
  readonly seed?: number | undefined;
  /** The number of seeds. Default: set by the scenario. */
  readonly runs?: number | undefined;
  /** Further runs with each adversarial message order, after the seeds have passed. Default: 5, or fewer for long runs of the library. */
  readonly search?: number | undefined;
  /** The number of workers. Default: one per processor, up to 16. */
  readonly jobs?: number | undefined;
  /** The file that implements all external protocols, or one for each name. JavaScript runs with the rights of this process. */
  readonly program?: string | Readonly<Record<string, string>> | undefined;
}

export interface ExploreOptions extends CheckOptions {
  /** Default: all systems of the file. */
  readonly system?: string | undefined;
  /** Default: all explorations. */
  readonly exploration?: string | undefined;
  /** Megabytes that the states may take in each worker. */
  readonly memory?: number | undefined;
  /** The number of workers. Default: one per processor, up to 16. */
  readonly jobs?: number | undefined;
}

/** Finds problems in specifications, like `dsys check`. A path can also name a folder or be a pattern. */
export function check(sources: Source | readonly Source[], options: CheckOptions = {}): Promise<Report> {
  return callInWorker('check', Array.isArray(sources) ? sources : [sources], options);
}

/** Finds the smallest changes that meet all goals of a file, like `dsys check --fix --dry-run`. It writes nothing. */
export function repair(source: Source, options: Pick<CheckOptions, 'signal'> = {}): Promise<Repair> {
  return callInWorker('repair', [source], options);
}

/** Simulates the scenarios of a file, like `dsys run`. */
export function simulate(source: Source, options: SimulateOptions = {}): Promise<Report> {
  return callInWorker('simulate', [source], options);
}

/** Tries every run of the explorations of a file, like `dsys explore`. */
export function explore(source: Source, options: ExploreOptions = {}): Promise<Report> {
  return callInWorker('explore', [source], options);
}
