import * as vscode from 'vscode';
import { requests, type StepsParams, type StepsResult } from '../../output/editor-api/messages.ts';
import type { StepsView } from '../../output/editor-api/view-model.ts';
import type { RunPanel } from './run-panel.ts';
import type { Server } from './server.ts';
import { mayRun } from './trust.ts';

/** The arguments that a code lens or the panel passes in addition to the file. */
interface StepChoice {
  readonly system: string;
  readonly scenario: string;
  readonly path?: readonly string[];
  readonly stopsBefore?: boolean;
}

/** `dsys.step` steps through an exploration by hand. It resolves with the current view, or with undefined if stepping isn't possible. */
export function registerStepping(server: Server, panel: RunPanel): vscode.Disposable {
  const walk = async (
    uri: vscode.Uri,
    { system, scenario, path = [], stopsBefore = false }: StepChoice,
  ): Promise<StepsView | undefined> => {
    if (!(await mayRun())) return undefined;
    const params: StepsParams = { uri: uri.toString(), system, exploration: scenario, path, stopsBefore };
    try {
      const steps = await server.request<StepsResult>(requests.steps, params);
      // Either a newer step superseded this one, or the Problems view explains why stepping isn't possible.
      if (!steps) return undefined;
      await panel.showSteps(uri, steps);
      return steps;
    } catch (error) {
      void vscode.window.showErrorMessage(`Couldn't take the step: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  };
  panel.onWalk = ({ uri, scenario = '', ...choice }) => void walk(vscode.Uri.parse(uri), { ...choice, scenario });
  panel.onAddScenario = async (shown, { uri, system, path }) => {
    // An edit may have moved the place for the scenario, or ended the path.
    const isCurrent = await server.results.isCurrent(shown.basis);
    const steps = isCurrent ? shown : await walk(vscode.Uri.parse(uri), { system, scenario: shown.exploration, path });
    if (steps) await addScenario(steps);
  };
  return vscode.commands.registerCommand('dsys.step', (file: string, choice: StepChoice) => walk(vscode.Uri.parse(file), choice));
}

/** Inserts the path as a scenario after the exploration, and selects it. */
async function addScenario({ scenario, insertAt }: StepsView): Promise<void> {
  if (!scenario || !insertAt) return;
  const uri = vscode.Uri.parse(insertAt.uri);
  const position = new vscode.Position(insertAt.line, insertAt.character);
  const edit = new vscode.WorkspaceEdit();
  edit.insert(uri, position, `\n\n${scenario.text}`);
  await vscode.workspace.applyEdit(edit);
  const lines = scenario.text.split('\n').length;
  const range = new vscode.Range(insertAt.line + 2, 0, insertAt.line + 1 + lines, Number.MAX_SAFE_INTEGER);
  const shown = vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString());
  const editor = await vscode.window.showTextDocument(uri, { viewColumn: shown?.viewColumn ?? vscode.ViewColumn.One });
  editor.selection = new vscode.Selection(range.end, range.start);
  editor.revealRange(range, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
}
