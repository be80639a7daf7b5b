// The custom requests that extend the Language Server Protocol: their names, parameters and results. Both the client
// and the server import this file, so they can't disagree.

import type { Mark } from '../../findings/mark.ts';
import type { Repair } from '../../findings/repair.ts';
import type { Replay } from '../../findings/replay.ts';
import type { StatementKind } from '../../findings/statement.ts';
import type { Based, Basis, Move } from './basis.ts';
import type { DetailLevel } from './run-details.ts';
import type { LiveProgress } from './running-view.ts';
import type { ConcreteFailure, Preview, SourceRange, SystemsView, SystemView } from './system-view.ts';
import type { RunView, SourcePlace, StepsView, TopologyView } from './view-model.ts';

/** Names of the custom requests. */
export const requests = {
  run: 'dsys/run',
  shrink: 'dsys/shrink',
  scenarios: 'dsys/scenarios',
  tests: 'dsys/tests',
  testFile: 'dsys/testFile',
  basis: 'dsys/basis',
  areCurrent: 'dsys/areCurrent',
  topology: 'dsys/topology',
  systemView: 'dsys/systemView',
  changes: 'dsys/changes',
  failureScenario: 'dsys/failureScenario',
  replays: 'dsys/replays',
  addLines: 'dsys/addLines',
  steps: 'dsys/steps',
  libraryText: 'dsys/libraryText',
  details: 'dsys/details',
  checkWorkspace: 'dsys/checkWorkspace',
  exportFormats: 'dsys/exportFormats',
  exportRun: 'dsys/exportRun',
  evaluate: 'dsys/evaluate',
  prove: 'dsys/prove',
  repair: 'dsys/repair',
  compare: 'dsys/compare',
  runDetails: 'dsys/runDetails',
} as const;

/** `initializationOptions` of the VS Code extension. */
export interface InitializationOptions {
  /** Other clients get library files as ordinary files, no VS Code icons, and code lenses that the server executes. */
  readonly isExtension: true;
}

/** The fields that the server adds to `textDocument/publishDiagnostics` for the extension. */
export interface PendingDiagnostics {
  /** The file is still being checked, and its diagnostics will be sent again. Any that may change have the source `updatingSource`. */
  readonly pending?: true;
}

export const updatingSource = 'dsys, updating…';

/** The server sends this notification to the extension after every change, in the editor or on disk. */
export const filesChangedNotification: string = 'dsys/filesChanged';

export interface FilesChangedParams {
  /** The files that have changed, come or gone, and those that depend on them. */
  readonly files: readonly string[];
  /** Closed files that have gone, while their text has appeared elsewhere. */
  readonly moves: readonly Move[];
}

/** `dsys/areCurrent` says for each basis whether its results still apply. `dsys/basis` takes `ScenariosParams`, and gives the present one. */
export interface AreCurrentParams {
  readonly bases: readonly Basis[];
}

/** The endings of the files that can implement an external protocol. */
export const programEndings: readonly string[] = ['js', 'cjs', 'wasm'];

/**
 * Commands of code lenses, with their arguments: `dsys.run` (uri: string, choice?: { system, scenario, seed?, compares? }),
 * `dsys.step` (uri: string, choice: { system, scenario, path? }), `dsys.showTopology` (uri: string, system?: string) and `dsys.showProblems` (uri: string, system?: string).
 */
export const lensCommands = {
  run: 'dsys.run',
  step: 'dsys.step',
  showTopology: 'dsys.showTopology',
  showProblems: 'dsys.showProblems',
} as const;

/** The command of the code lens on a `lemmas` block (uri: string, name: string). Only the extension has it. */
export const proveCommand = 'dsys.prove';

/** The command of the code action that simulates a finding (params: FailureScenarioParams). Only the extension has it. */
export const simulateCommand = 'dsys.simulateFailure';

/** The extension's command that repairs a file (argument: its URI). */
export const repairCommand = 'dsys.repair';

export interface RepairParams {
  readonly uri: string;
  readonly workDoneToken?: string | number;
}

/** `dsys/repair` searches for the changes that meet all goals of that file. */
export interface RepairResult extends Repair {
  /** What to change, or why nothing helps. */
  readonly lines: readonly string[];
  /** For each repaired system: "2 changes and 1 more node". */
  readonly sizes: readonly string[];
  /** Null if no system needs a repair. */
  readonly preview: Preview | null;
}

/** The extension's command that shows a change in the system view, before it is applied. */
export const previewCommand: string = 'dsys.previewFix';

export interface PreviewParams {
  readonly uri: string;
  readonly system?: string | undefined;
  readonly preview: Preview;
}

/** URI scheme under which the VS Code extension shows the built-in library's files, read-only. */
export const libraryScheme = 'dsys-library';

/**
 * `dsys/run` judges a scenario or an exploration as `dsys test` does. The server reports progress through `$/progress` on
 * `workDoneToken` and stops when the request is canceled. It defaults to the first system and that system's first
 * scenario.
 */
export interface RunParams {
  readonly uri: string;
  readonly system?: string;
  readonly scenario?: string;
  /** Show this seed instead of the one the server would choose (the first failing one, else the worst). */
  readonly seed?: number;
  /** Under `vary`, the value to show, as `RunView.variant` has it. The default is the first that fails, or else the first. */
  readonly variant?: string;
  /** With `seed`, another order of messages, as `RunView.schedule` has it. Only safety is then checked. */
  readonly schedule?: string;
  /** For an exploration: start from the state that these steps of `dsys/steps` lead to. */
  readonly after?: readonly string[];
  /** The number of seeds to try. The default is the scenario's own setting. */
  readonly runs?: number;
  /** Whether to shrink a failing run, which takes time. The default is true unless a seed is given. */
  readonly shrinks?: boolean;
  /** Ends a seed after so many events. */
  readonly maxEvents?: number;
  /** Whether to keep the run's events for `dsys/exportRun`, replacing those of the previous run. Set it for runs that will be shown. */
  readonly keepsEvents?: boolean;
  /** The path of the program for each of `ScenarioInfo.programs`. Send only files that the user has picked, because they are executed. */
  readonly programs?: Readonly<Record<string, string>>;
  /** Further lines of the scenario, for this run only. */
  readonly lines?: readonly string[];
  readonly workDoneToken?: string | number;
  /** Whether the `requires` lines that only runs judge are left out, as for the replay of a finding. */
  readonly skipsGoals?: boolean;
  /** Whether the result may leave out its heavy parts. Its `deferred` then says how to get them from `dsys/runDetails`. */
  readonly isLight?: boolean;
  /** If set, the server sends `dsys/runProgress` with this token. */
  readonly progressToken?: string;
}

/** The server sends this notification when a run begins, and then at most twice a second. */
export const runProgressNotification: string = 'dsys/runProgress';

export interface RunProgressParams {
  readonly token: string;
  readonly progress: LiveProgress;
}

/** `dsys/runDetails` returns the `RunDetails` of one of the last few light runs, even if its file has changed since. */
export interface RunDetailsParams {
  /** The `deferred.key` of its view. */
  readonly key: string;
  readonly level: DetailLevel;
}

/** Verdicts over all seeds, and the whole trace of the one seed to show. */
export type RunResult = RunView;

/** `dsys/shrink` takes the `RunParams` of a failed run, and adds the smallest failing run to its findings. Null if there is none. */
export type ShrinkResult = { readonly title: string; readonly params: FailureScenarioParams } | null;

/** `dsys/scenarios` lists the scenarios and explorations of a file. */
export interface ScenariosParams {
  readonly uri: string;
}

/** `dsys/compare` is `dsys/run` for all alternatives of a system, and returns a `ComparisonView`. */
export type CompareParams = Pick<RunParams, 'uri' | 'system' | 'scenario' | 'runs' | 'workDoneToken' | 'progressToken'>;

export interface ScenarioInfo {
  readonly system: string;
  readonly scenario: string;
  /** Whether this is an `explore` block rather than a scenario. */
  readonly explores: boolean;
  /** The deployments of external protocols, which need a program. Absent if there are none. */
  readonly programs?: readonly string[];
  /** First and last line of the scenario, zero-based, to find the one under the cursor. */
  readonly startLine: number;
  readonly endLine: number;
}

export type ScenariosResult = readonly ScenarioInfo[];

/** `dsys/tests` lists the files that have a system or an error. */
export interface TestsParams {
  /** By default, all that are open or in a folder of the workspace. */
  readonly files?: readonly string[];
  /** Whether the server first looks for changes on disk that it hasn't been told of. */
  readonly rereads?: boolean;
}

export interface TestedFile {
  readonly uri: string;
  readonly scenarios: ScenariosResult;
}

/** `dsys/testFile` takes `ScenariosParams`, and does the rest of `dsys test`: the checks and the generated runs. */
export interface FileTestResult extends Based {
  readonly mark: Mark;
  /** The errors, or else the open promises. */
  readonly problems: readonly { readonly text: string; readonly place: SourcePlace | null }[];
  /** What holds, as sentences without final periods. */
  readonly claims: readonly string[];
  /** Shows the first error that a run can show. */
  readonly replay?: FailureScenarioParams | undefined;
}

/** `dsys/topology`: nodes, zones and links of a system, without a run. */
export interface TopologyParams {
  readonly uri: string;
  readonly system?: string;
}

export type TopologyResult = TopologyView;

/** `dsys/systemView`: what each system of a file survives, or each cluster of a manifest. */
export interface SystemViewParams {
  readonly uri: string;
  /** Answers as soon as it has this much. By default, it waits for the complete view. */
  readonly upTo?: 'outline' | 'verdict' | undefined;
}

/** Null if the text has changed in the meantime. */
export type SystemViewResult = SystemsView | null;

/** `dsys/changes`: what has become worse or better since an earlier version of a specification. */
export interface ChangesParams {
  readonly uri: string;
  /** The earlier version of the file, and of those that it needs. The text is null if a file didn't exist. */
  readonly earlier: readonly { readonly uri: string; readonly text: string | null }[];
}

/** If `missing` names further files, the client adds them to `earlier` and asks again. */
export interface ChangesResult {
  readonly missing: readonly string[];
  /** `system` is null for a change that concerns the whole file. */
  readonly changes: readonly (NonNullable<SystemView['changes']>['items'][number] & { readonly system: string | null })[];
}

/** `dsys/failureScenario` writes a scenario that injects a failure. `dsys/run` can run it by name, even if it isn't in the file. */
export interface FailureScenarioParams {
  readonly uri: string;
  readonly system: string;
  readonly failure: ConcreteFailure;
  /** The service or deployment to watch. The default is the one that needs the most. */
  readonly row: string | null;
  /** The witness of a finding, or the worst case of a fault model. It takes the place of `failure` and `row`. */
  readonly replay?: Replay;
  readonly isWorstCase?: boolean;
  /** Whether the user has added faults to the replay, so that its prediction no longer applies. */
  readonly isAltered?: boolean;
  /** The scenario that `dsys/shrink` or `dsys/testFile` has written. It takes the place of `failure` and `row`. */
  readonly shrunk?: { readonly name: string; readonly lines: readonly string[] };
}

/** `dsys/replays` takes `ScenariosParams`, and lists the runs that dsys can write itself. `simulateCommand` starts one. */
export type ReplaysResult = readonly { readonly title: string; readonly params: FailureScenarioParams }[];

export interface FailureScenarioResult {
  readonly scenario: string;
  /** The edit that saves it. Null if the file has it already. */
  readonly edit: { readonly span: SourceRange; readonly text: string } | null;
}

/** `dsys/addLines` returns the edit that adds lines at the end of a scenario. */
export interface AddLinesParams {
  readonly uri: string;
  readonly system: string;
  readonly scenario: string;
  readonly lines: readonly string[];
}

export type AddLinesResult = NonNullable<FailureScenarioResult['edit']>;

/** `dsys/steps` lists the steps that are enabled after a path of step keys. The result is null if the exploration isn't possible. */
export interface StepsParams {
  readonly uri: string;
  readonly system: string;
  readonly exploration: string;
  readonly path: readonly string[];
  /** Whether to stop before the last step of the path. */
  readonly stopsBefore?: boolean;
}

export type StepsResult = StepsView | null;

/** `dsys/details`: the formulas, margins and sources of one deployment. The result is a Markdown document. */
export interface DetailsParams {
  readonly uri: string;
  readonly system: string;
  /** Its position among the `run` lines of the system, from 0. */
  readonly deployment: number;
}

/** The target of the link in a deployment's hover. Its argument is a `DetailsParams`. */
export const showDetailsCommand: string = 'dsys.showDetails';

/** `dsys/libraryText`: the text of a built-in file. */
export interface LibraryTextParams {
  readonly uri: string;
}

export type LibraryTextResult = string;

/** `dsys/checkWorkspace` fully checks every `.dsys` file of the workspace. */
export interface CheckWorkspaceResult {
  readonly files: readonly FileCounts[];
  /** The command line's summary of what holds and what was accepted, assumed or not checked. */
  readonly summary: readonly { readonly kind: StatementKind; readonly text: string }[];
}

export interface FileCounts {
  readonly uri: string;
  readonly errors: number;
  readonly warnings: number;
  readonly infos: number;
}

/** `dsys/evaluate`: the value of an expression before each of some steps of a recent run that was made with `keepsEvents`. */
export interface EvaluateParams {
  /** The `runKey` of the run. */
  readonly run: string;
  readonly expression: string;
  /** Whether the expression must be a Bool. */
  readonly isCondition: boolean;
  /** Rows of the run's step table. */
  readonly steps: readonly number[];
  /** The node whose variables the expression names. By default, it is the node that takes the step. */
  readonly node?: number;
}

/** The result for one step. */
export type Evaluated = { readonly value: string } | { readonly error: string };

export function runKey({ topology, scenario, seed, digest }: RunView): string {
  return `${topology.system} ${scenario} ${seed} ${digest}`;
}

/** `dsys/exportFormats` describes the formats of `dsys/exportRun` for a picker. */
export interface ExportFormatInfo {
  readonly format: string;
  readonly title: string;
  readonly opensIn: string;
  /** The file extension, without a dot. */
  readonly ending: string;
}

/** `dsys/exportRun` returns the next chunk of the last run that was made with `keepsEvents`, in another tool's format. */
export interface ExportParams {
  /** The digest that identifies the run. */
  readonly digest: string;
  readonly format: string;
  /** True to request the first chunk. */
  readonly begin: boolean;
}

/** The request returns null instead if the run's events are no longer kept. */
export interface ExportResult {
  readonly text: string;
  /** Whether another chunk follows. */
  readonly more: boolean;
  /** Whether the run had more events than are kept. */
  readonly truncated: boolean;
}
