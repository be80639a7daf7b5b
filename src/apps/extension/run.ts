import * as vscode from 'vscode';
import { markSigns } from '../../findings/mark.ts';
import type { Based } from '../../output/editor-api/basis.ts';
import type { ComparisonView } from '../../output/editor-api/comparison-view.ts';
import type { ShrinkResult } from '../../output/editor-api/messages.ts';
import {
  type CompareParams,
  type FileTestResult,
  type ReplaysResult,
  type RunParams,
  type RunResult,
  requests,
  type ScenarioInfo,
  type ScenariosParams,
  type ScenariosResult,
  simulateCommand,
} from '../../output/editor-api/messages.ts';
import { cursorLine, fileOf } from './active-file.ts';
import { LiveRuns } from './live-runs.ts';
import { type Asking, programsOf } from './programs.ts';
import type { RunPanel } from './run-panel.ts';
import type { Server } from './server.ts';
import { checksLabel } from './test-tree.ts';
import { mayRun } from './trust.ts';

/** The arguments that a code lens or the panel passes in addition to the file. */
export interface RunChoice {
  readonly system?: string;
  readonly scenario?: string;
  readonly seed?: number;
  readonly variant?: string;
  readonly schedule?: string;
  readonly shrinks?: boolean;
  readonly after?: readonly string[];
  readonly lines?: readonly string[];
  readonly compares?: boolean;
}

/** The result of all seeds of a scenario, of an exploration, or of a file's checks and generated runs. */
export type Finished = { readonly uri: vscode.Uri } & ({ readonly run: RunResult } | { readonly file: FileTestResult });

/** Runs scenarios and explorations, and shows them in the panel. */
export class Simulations implements vscode.Disposable {
  private readonly live: LiveRuns;
  private readonly finished = new vscode.EventEmitter<Finished>();
  private readonly command: vscode.Disposable;
  private shrinking: vscode.CancellationTokenSource | undefined;

  /** Fires for the results that `dsys test` would give too. */
  readonly onFinished: vscode.Event<Finished> = this.finished.event;

  constructor(
    private readonly server: Server,
    private readonly panel: RunPanel,
  ) {
    this.live = new LiveRuns(server, panel);
    this.command = vscode.commands.registerCommand('dsys.run', (file?: unknown, choice?: RunChoice) => this.run(file, choice, 'ask'));
    panel.onRerun = ({ uri, system, scenario, seed, variant, schedule, lines, compares }, after) =>
      void this.run(uri, { system, scenario, seed, variant, schedule, lines, compares, after }, 'reuse');
  }

  /** For the Testing view, which records the result itself and doesn't wait for the panel. */
  async test(params: RunParams, token: vscode.CancellationToken): Promise<RunResult | undefined> {
    const result = await this.simulate(params, token);
    if (result) void this.show(params, result);
    return result;
  }

  dispose(): void {
    this.command.dispose();
    this.finished.dispose();
  }

  /** `dsys.run` resolves with the run once that is drawn and shrunk, or with undefined if nothing has run to its end. */
  private async run(file: unknown, choice: RunChoice | undefined, asking: Asking): Promise<RunResult | undefined> {
    const uri = fileOf(file);
    if (!uri) return void vscode.window.showInformationMessage('Open a .dsys file to run one of its scenarios.');
    if (!(await mayRun())) return undefined;
    try {
      const chosen = choice?.scenario ? choice : await chooseScenario(this.server, uri, choice);
      if (!chosen) return undefined;
      if (chosen === 'file') return await this.testFile(uri);
      return await (chosen.compares ? compare(this.live, this.panel, uri, chosen) : this.play(uri, chosen, asking));
    } catch (error) {
      return void vscode.window.showErrorMessage(`Couldn't run it: ${error instanceof Error ? error.message : String(error)}`);
    }
  }

  private async play(uri: vscode.Uri, chosen: RunChoice, asking: Asking): Promise<RunResult | undefined> {
    const programs = await programsOf(this.server, uri, chosen.system, asking);
    if (!programs) return undefined;
    const runs = vscode.workspace.getConfiguration('dsys', uri).get<number>('run.seeds') || undefined;
    const params: RunParams = { uri: uri.toString(), ...chosen, runs, programs };
    const run = await this.simulate(params);
    if (!run) return undefined;
    // Another number of seeds may miss what `dsys test` finds.
    if (isWhole(params) && (runs === undefined || run.mark === 'breaks')) this.finished.fire({ uri: fileOfResult(run, params), run });
    await this.show(params, run);
    return run;
  }

  private simulate(params: RunParams, token?: vscode.CancellationToken): Promise<RunResult | undefined> {
    if (isWhole(params)) this.shrinking?.cancel();
    return this.live.request<RunResult>(requests.run, { ...params, keepsEvents: true, shrinks: false, isLight: true }, token);
  }

  private async show(params: RunParams, run: RunResult): Promise<void> {
    await this.panel.showRun(fileOfResult(run, params), run, params.lines);
    if (run.passed || !isWhole(params)) return;
    this.shrinking = new vscode.CancellationTokenSource();
    const shrunk = await shrink(this.server, { ...params, scenario: run.scenario }, this.shrinking.token);
    if (shrunk) this.panel.offer(run, shrunk.title, { type: 'showShrunk', params: shrunk.params });
  }

  /** The panel replays an error. Any other result is a message. */
  private async testFile(uri: vscode.Uri): Promise<undefined> {
    const progress = { location: vscode.ProgressLocation.Notification, title: checksLabel, cancellable: true };
    const file = await vscode.window.withProgress(progress, (_, token) =>
      this.server
        .request<FileTestResult>(requests.testFile, { uri: uri.toString() }, token)
        .catch((error: unknown) => (token.isCancellationRequested ? undefined : Promise.reject(error))),
    );
    if (!file) return undefined;
    this.finished.fire({ uri, file });
    const { mark, problems, claims, replay } = file;
    if (replay) return void (await vscode.commands.executeCommand(simulateCommand, replay));
    const text = `${markSigns[mark]} ${problems[0]?.text ?? `${claims[0] ?? 'Nothing breaks'}.`}`.replaceAll('`', '');
    return void (mark === 'holds' ? vscode.window.showInformationMessage(text) : vscode.window.showWarningMessage(text));
  }
}

/** The file may have moved during the run. */
function fileOfResult({ basis }: Based, { uri }: RunParams): vscode.Uri {
  return vscode.Uri.parse(basis?.files[0].file ?? uri);
}

/** A single seed says nothing about the scenario as a whole. */
function isWhole({ seed, after, lines }: RunParams): boolean {
  return seed === undefined && !after && !lines?.length;
}

async function shrink(server: Server, params: RunParams, token: vscode.CancellationToken): Promise<ShrinkResult> {
  const progress = { location: vscode.ProgressLocation.Window, title: 'dsys: shrinking the failing run' };
  try {
    return await vscode.window.withProgress(progress, () => server.request<ShrinkResult>(requests.shrink, params, token));
  } catch (error) {
    if (!token.isCancellationRequested) server.log(`Couldn't shrink the run: ${error}`);
    return null;
  }
}

/** It stands for the file's checks and generated runs. */
const fileItem = { label: checksLabel, description: 'as in dsys test', chosen: 'file' } as const;

/** The scenario under the cursor, the only one, or what the user picks. */
async function chooseScenario(server: Server, uri: vscode.Uri, choice: RunChoice | undefined): Promise<RunChoice | 'file' | undefined> {
  const params: ScenariosParams = { uri: uri.toString() };
  const all = await server.request<ScenariosResult>(requests.scenarios, params);
  const offered = choice?.system ? all.filter(({ system }) => system === choice.system) : all;
  if (offered.length === 0) return chooseReplay(server, params, choice?.system);
  const line = cursorLine(uri);
  const under = offered.find(({ startLine, endLine }) => line !== undefined && startLine <= line && line <= endLine);
  const only = offered.length === 1 ? offered[0] : undefined;
  const picked = under ?? only ?? (await pick(offered));
  return typeof picked === 'object' ? { ...choice, system: picked.system, scenario: picked.scenario } : picked;
}

/** Without scenarios, the user picks a finding or a worst case. Its command starts the run, so there is nothing left to choose. */
async function chooseReplay(server: Server, file: ScenariosParams, system: string | undefined): Promise<'file' | undefined> {
  const all = await server.request<ReplaysResult>(requests.replays, file);
  const offered = all.filter(({ params }) => system === undefined || params.system === system);
  if (offered.length === 0) {
    void vscode.window.showInformationMessage(
      'This file has no scenarios. Add one to a system: `scenario Name under Faults (duration: 10s) { … }`.',
    );
    return undefined;
  }
  const items = offered.map(({ title, params }) => ({ label: title.replaceAll('`', ''), description: params.system, chosen: params }));
  const options = { title: 'Run Simulation', placeHolder: 'Finding or worst case to replay' };
  const chosen = (await vscode.window.showQuickPick([...items, fileItem], options))?.chosen;
  return typeof chosen === 'object' ? void (await vscode.commands.executeCommand(simulateCommand, chosen)) : chosen;
}

async function pick(offered: readonly ScenarioInfo[]): Promise<ScenarioInfo | 'file' | undefined> {
  const items = offered.map((info) => ({
    label: info.scenario,
    description: `${info.system}${info.explores ? ', tries every run' : ''}`,
    chosen: info,
  }));
  return (await vscode.window.showQuickPick([...items, fileItem], { title: 'Run Simulation', placeHolder: 'Scenario' }))?.chosen;
}

async function compare(live: LiveRuns, panel: RunPanel, uri: vscode.Uri, { system, scenario }: RunChoice): Promise<undefined> {
  const runs = vscode.workspace.getConfiguration('dsys', uri).get<number>('run.seeds') || undefined;
  const params: CompareParams = { uri: uri.toString(), system, scenario, runs };
  const comparison = await live.request<ComparisonView>(requests.compare, params);
  if (comparison) await panel.showComparison(fileOfResult(comparison, params), comparison);
}
