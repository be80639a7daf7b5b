import type { ExportFormat } from '../../output/report/exports/formats.ts';

// The parsed options of each command.

import type { DesignGoal, DesignRequest } from '../../analysis/design/request.ts';
import type { IsolationLevel } from '../../execution/history/transactions/model.ts';
import type { Criterion } from '../../language/model/builtins/criteria.ts';
import type { Schedule } from '../../language/model/builtins/schedules.ts';
import type { Shard } from '../../stored/campaign/campaign-record.ts';
import type { ColorChoice } from './terminal.ts';

/** The formats that are written as one document at the end, unlike text, which is streamed. */
export const documentFormats = ['json', 'sarif', 'junit', 'github', 'markdown'] as const;
/** Only commands that describe whole systems offer HTML. */
export type DocumentFormat = (typeof documentFormats)[number] | 'html' | 'csv';
export type Format = 'text' | DocumentFormat;

/** Options of `check`, `run` and `test`. */
export interface CommonOptions {
  readonly format: Format;
  /** Additional reports to write to files. */
  readonly report: readonly { readonly format: DocumentFormat; readonly path: string }[];
  readonly set: readonly string[];
  readonly stdinFilename?: string;
  readonly verbose: boolean;
  readonly quiet: boolean;
  /** Whether anything that was not checked is a failure. */
  readonly strict?: boolean;
  readonly color: ColorChoice;
}

/** Options of `check` and `test`. */
export interface Watched {
  readonly watch: boolean;
}

export interface FixOptions {
  readonly fix?: boolean;
  readonly dryRun?: boolean;
}

export const diffDocumentFormats = ['json', 'markdown'] as const;
export const commentHosts = ['github', 'gitlab'] as const;
export type CommentHost = (typeof commentHosts)[number];

export interface DiffOptions extends Pick<CommonOptions, 'verbose' | 'color'> {
  readonly format: 'text' | (typeof diffDocumentFormats)[number];
  readonly report: readonly { readonly format: (typeof diffDocumentFormats)[number]; readonly path: string }[];
  readonly failIfWorse: boolean;
  readonly render?: boolean;
  readonly comment?: CommentHost;
  /** The names of two systems of one file. */
  readonly old?: string;
  readonly new?: string;
}

export interface FmtOptions {
  readonly check: boolean;
  readonly upgrade: boolean;
  readonly stdinFilename?: string;
}

export interface InitOptions {
  readonly out?: string;
}

/** How `audit` and `import` read charts, overlays and Compose files. */
export interface RepositoryOptions {
  readonly render?: boolean;
  readonly profile?: readonly string[];
  readonly envFile?: readonly string[];
}

export interface AuditOptions extends Omit<CommonOptions, 'set'>, RepositoryOptions {
  readonly failOn?: 'error' | 'warning';
  /** The name of a list of inputs in `dsys.json`. */
  readonly environment?: string;
}

export interface ImportOptions extends RepositoryOptions {
  readonly out?: string;
  readonly force: boolean;
  readonly trusted: boolean;
  readonly columns?: string;
}

export interface RunOptions extends CommonOptions {
  readonly program: readonly string[];
  readonly seed?: number;
  readonly runs?: number;
  readonly jobs?: number;
  /** The URL of the queue whose workers run the seeds. */
  readonly queue?: string;
  /** How long to wait for the queue or for a lock, ns. */
  readonly wait?: number;
  readonly campaign?: string;
  readonly shard?: Shard;
  readonly coverage: boolean;
  readonly plot?: string;
  readonly schedule?: Schedule;
  readonly search?: number;
  readonly shrink?: boolean;
  readonly shrinkRuns?: number;
  readonly trace?: string;
  /** The trace keeps one in every `traceSample` messages. */
  readonly traceSample: number;
  readonly traceWhen: 'always' | 'failing';
  readonly export: readonly ExportChoice[];
  readonly system?: string;
  /** Whether to run scenarios that dsys writes itself, and whether to add them to the file. */
  readonly findings?: boolean;
  readonly worstCases?: boolean;
  readonly save?: boolean;
}

export interface ExploreOptions extends CommonOptions {
  readonly jobs?: number;
  /** The URL of the queue whose workers share the exploration. */
  readonly queue?: string;
  /** How long to wait for the queue or for a lock, ns. */
  readonly wait?: number;
  /** The memory limit for the states in each worker, in MB. */
  readonly memory?: number;
  /** The folder for the exploration's checkpoints. */
  readonly resume?: string;
  readonly system?: string;
  readonly hunt?: boolean;
  /** The seed of a hunt. */
  readonly seed?: number;
}

export interface ProveOptions {
  readonly suggest: boolean;
  readonly steps: number;
  readonly format: 'text' | 'json';
  readonly color: ColorChoice;
  readonly stdinFilename?: string;
}

export type WorkerOptions = Pick<ExploreOptions, 'jobs' | 'memory'> & Pick<RunOptions, 'program'>;

export interface PlanOptions extends Pick<CommonOptions, 'set' | 'stdinFilename'> {
  readonly format: 'text' | 'json';
  readonly simulate: boolean;
  readonly jobs?: number;
  readonly runs?: number;
}

export interface ExportOptions {
  readonly system?: string;
  readonly change?: string;
  readonly out?: string;
  /** `from` and `to` are in nanoseconds. */
  readonly from?: number;
  readonly to?: number;
  readonly nodes?: readonly string[];
  readonly limit?: number;
}

export interface JudgeOptions extends Pick<CommonOptions, 'strict'> {
  /** Undefined unless the user chose one, because the default depends on the model. */
  readonly criterion: Criterion | IsolationLevel | undefined;
  readonly failedCas: 'no-effect' | 'mismatch';
  readonly initial?: string;
  readonly total?: number;
  readonly negativeBalances?: boolean;
  readonly specification?: string;
  readonly effort: number;
  readonly format: 'text' | 'json' | 'html' | 'markdown';
  readonly color: ColorChoice;
}

export interface TraceOptions {
  readonly deployment?: string;
  readonly hidden: number;
  readonly strict?: boolean;
  readonly format: 'text' | 'json';
  readonly color: ColorChoice;
}

export interface MergeOptions extends Omit<CommonOptions, 'set'> {
  readonly out?: string;
  readonly spec?: string;
  readonly plot?: string;
}

export interface TestOptions extends CommonOptions {
  readonly program: readonly string[];
  readonly seed?: number;
  readonly runs?: number;
  readonly jobs?: number;
  /** The URL of the queue whose workers run the seeds. */
  readonly queue?: string;
  /** How long to wait for the queue or for a lock, ns. */
  readonly wait?: number;
  readonly schedule?: Schedule;
  readonly search?: number;
  readonly shrink?: boolean;
  readonly shrinkRuns?: number;
}

export interface AnalyzeOptions extends Pick<CommonOptions, 'strict'> {
  readonly format: 'text' | 'json' | 'markdown' | 'html' | 'svg';
  readonly set: readonly string[];
  readonly stdinFilename?: string;
  /** Name of the system. */
  readonly system?: string;
  /** Name of the protocol that is deployed. */
  readonly deployment?: string;
  /** Whether to show one table with a column for each system, and for each value of a constant that `set` gives several. */
  readonly compare?: boolean;
  /** The file for the plot of latency against traffic. */
  readonly plot?: string;
  /** Of a map, separated by commas. */
  readonly columns?: string;
  /** The most failures in a cut set. */
  readonly cutSets?: number;
  readonly effort: number;
  readonly verbose: boolean;
  readonly color: ColorChoice;
}

export interface DesignOptions {
  readonly goal: DesignGoal;
  readonly reads: DesignRequest['workload'];
  /** In operations per second. */
  readonly minThroughput?: number;
  /** In nanoseconds. */
  readonly maxLatency?: number;
  readonly maxNodes?: number;
  readonly survive?: number;
  readonly surviveZones?: number;
  readonly spare: number;
  readonly from?: string;
  readonly nodes?: readonly string[];
  readonly quorums?: readonly [string, string];
  readonly system?: string;
  readonly effort: number;
  readonly fix: boolean;
  readonly plot?: string;
  readonly format: 'text' | 'json';
  readonly set: readonly string[];
  readonly stdinFilename?: string;
  readonly color: ColorChoice;
}

/** The value of one `--export` option. */
export interface ExportChoice {
  readonly format: ExportFormat;
  readonly path: string;
}
