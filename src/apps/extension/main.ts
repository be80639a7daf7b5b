// The VS Code extension: registers what the editor shows and starts the language server. Nothing here waits for the
// server, so that activation stays instant; each feature waits for it when it is used.

import * as vscode from 'vscode';
import { registerAgentTools } from '#agent-tools';
import { registerCheckWorkspace } from './check-workspace.ts';
import { registerDebugger } from './debugger.ts';
import { registerDetails } from './details.ts';
import { registerExamples } from './examples.ts';
import { registerExport } from './export.ts';
import { registerLibraryContent } from './library-content.ts';
import { startOnDemand } from './on-demand.ts';
import { registerProve } from './prove.ts';
import { registerRepair } from './repair.ts';
import { Simulations } from './run.ts';
import { RunPanel } from './run-panel.ts';
import { Server } from './server.ts';
import { registerShowFix } from './show-fix.ts';
import { registerStatus } from './status.ts';
import { registerStepping } from './stepping.ts';
import { registerTopology } from './topology.ts';
import { registerTraceEditor } from './trace-editor.ts';
import { registerValuesAtCursor } from './values-at-cursor.ts';

/** What other extensions and the tests may use. */
export interface DsysApi {
  /** Starts the language server if no document has, and resolves when it answers. */
  readonly ready: Promise<void>;
}

let server: Server | undefined;

export function activate(context: vscode.ExtensionContext): DsysApi {
  const started = new Server(context);
  server = started;
  const panel = new RunPanel(context, started);
  const simulations = new Simulations(started, panel);
  context.subscriptions.push(
    simulations,
    server,
    panel,
    registerLibraryContent(server),
    registerDetails(server),
    registerExamples(context),
    registerShowFix(),
    registerStepping(server, panel),
    registerProve(context, server, panel),
    registerTopology(server, panel),
    registerExport(server, panel),
    registerTraceEditor(context, (problem) => started.log(problem)),
    registerDebugger(server, panel),
    registerCheckWorkspace(server),
    registerRepair(server),
    registerAgentTools(context),
    registerStatus(server),
    registerValuesAtCursor(panel),
    // The target of a system's code lens when that reports problems.
    vscode.commands.registerCommand('dsys.showProblems', () => vscode.commands.executeCommand('workbench.actions.view.problems')),
    vscode.commands.registerCommand('dsys.restartServer', () => server?.restart()),
    startOnDemand(server, simulations),
  );
  const start = server.start.bind(server);
  return {
    get ready(): Promise<void> {
      return start();
    },
  };
}

export async function deactivate(): Promise<void> {
  await server?.stop();
}
