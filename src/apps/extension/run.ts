import * as vscode from 'vscode';
import type { ComparisonView } from '../../output/editor-api/comparison-view.ts';
import type { ShrinkResult } from '../../output/editor-api/messages.ts';
import {
  type CompareParams,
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
import { mayRun } from './trust.ts';

/** The arguments that a code lens or the panel passes in addition to the file. */
export interface RunChoice {
  readonly system?: string;
  readonly scenario?: string;
  readonly seed?: number;
  readonly variant?: string;
  readonly shrinks?: boolean;
  readonly after?: readonly string[];
  readonly lines?: readonly string[];
  readonly compares?: boolean;
}

/** The result of all seeds of a scenario, or of an exploration. */
export interface FinishedRun {
  readonly uri: vscode.Uri;
  readonly result: RunResult;
}

/**
 * `dsys.run` runs a scenario or an exploration and shows the result. It resolves with the run once that is drawn and
 * shrunk, or with undefined if there was nothing to run or the user stopped it.
 */
export function registerRun(server: Server, panel: RunPanel, onResult: (run: FinishedRun) => void): vscode.Disposable {
  const live = new LiveRuns(server, panel);
  let shrinking: vscode.CancellationTokenSource | undefined;
  const run = async (file?: unknown, choice?: RunChoice, asking: Asking = 'ask'): Promise<RunResult | undefined> => {
    const uri = fileOf(file);
    if (!uri) {
      void vscode.window.showInformationMessage('Open a .dsys file to run one of its scenarios.');
      return undefined;
    }
    if (!(await mayRun())) return undefined;
    const chosen = choice?.scenario ? choice : await chooseScenario(server, uri, choice);
    if (!chosen) return undefined;
    return chosen.compares ? compare(live, panel, uri, chosen) : play(uri, chosen, asking);
  };
  const play = async (uri: vscode.Uri, chosen: RunChoice, asking: Asking): Promise<RunResult | undefined> => {
    const programs = await programsOf(server, uri, chosen.system, asking);
    if (!programs) return undefined;
    const seeds = vscode.workspace.getConfiguration('dsys', uri).get<number>('run.seeds', 0);
    const params: RunParams = { uri: uri.toString(), ...chosen, ...(seeds > 0 ? { runs: seeds } : {}), keepsEvents: true, programs };
    // A single seed says nothing about the scenario as a whole.
    const isWhole = chosen.seed === undefined && !chosen.after && !chosen.lines?.length;
    if (isWhole) shrinking?.cancel();
    const result = await live.request<RunResult>(requests.run, { ...params, shrinks: false, isLight: true });
    if (!result) return undefined;
    if (isWhole) onResult({ uri, result });
    await panel.showRun(uri, result, chosen.lines);
    if (result.passed || !isWhole) return result;
    shrinking = new vscode.CancellationTokenSource();
    const shrunk = await shrink(server, { ...params, scenario: result.scenario }, shrinking.token);
    if (shrunk) panel.offer(result, shrunk.title, { type: 'showShrunk', params: shrunk.params });
    return result;
  };
  panel.onRerun = ({ uri, system, scenario, seed, variant, lines, compares }, after) => {
    void run(
      uri,
      {
        system,
        ...(compares ? { compares } : {}),
        ...(scenario ? { scenario } : {}),
        ...(seed === undefined ? {} : { seed }),
        ...(variant ? { variant } : {}),
        ...(after ? { after } : {}),
        ...(lines ? { lines } : {}),
      },
      'reuse',
    );
  };
  return vscode.commands.registerCommand('dsys.run', (file?: unknown, choice?: RunChoice) => run(file, choice));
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

/** The scenario under the cursor, the only one, or the one that the user picks. */
async function chooseScenario(server: Server, uri: vscode.Uri, choice: RunChoice | undefined): Promise<RunChoice | undefined> {
  const params: ScenariosParams = { uri: uri.toString() };
  const all = await server.request<ScenariosResult>(requests.scenarios, params);
  const offered = choice?.system ? all.filter(({ system }) => system === choice.system) : all;
  if (offered.length === 0) return chooseReplay(server, params, choice?.system);
  const line = cursorLine(uri);
  const under = offered.find(({ startLine, endLine }) => line !== undefined && startLine <= line && line <= endLine);
  const only = offered.length === 1 ? offered[0] : undefined;
  const picked = under ?? only ?? (await pick(offered));
  return picked && { ...choice, system: picked.system, scenario: picked.scenario };
}

/** Without scenarios, the user picks a finding or a worst case. Its command starts the run, so there is nothing left to choose. */
async function chooseReplay(server: Server, file: ScenariosParams, system: string | undefined): Promise<undefined> {
  const all = await server.request<ReplaysResult>(requests.replays, file);
  const offered = all.filter(({ params }) => system === undefined || params.system === system);
  if (offered.length === 0) {
    void vscode.window.showInformationMessage(
      'This file has no scenarios. Add one to a system: `scenario Name under Faults (duration: 10s) { … }`.',
    );
    return undefined;
  }
  const items = offered.map(({ title, params }) => ({ label: title.replaceAll('`', ''), description: params.system, params }));
  const item = await vscode.window.showQuickPick(items, { title: 'Run Simulation', placeHolder: 'Finding or worst case to replay' });
  if (item) await vscode.commands.executeCommand(simulateCommand, item.params);
  return undefined;
}

async function pick(offered: readonly ScenarioInfo[]): Promise<ScenarioInfo | undefined> {
  const items = offered.map((info) => ({
    label: info.scenario,
    description: `${info.system}${info.explores ? ', tries every run' : ''}`,
    info,
  }));
  const item = await vscode.window.showQuickPick(items, { title: 'Run Simulation', placeHolder: 'Scenario' });
  return item?.info;
}

async function compare(live: LiveRuns, panel: RunPanel, uri: vscode.Uri, { system, scenario }: RunChoice): Promise<undefined> {
  const runs = vscode.workspace.getConfiguration('dsys', uri).get<number>('run.seeds') || undefined;
  const params: CompareParams = { uri: uri.toString(), system, scenario, runs };
  const comparison = await live.request<ComparisonView>(requests.compare, params);
  if (comparison) await panel.showComparison(uri, comparison);
}
