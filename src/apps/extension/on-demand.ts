import * as vscode from 'vscode';
import { hasWorkload, manifestLanguage } from '../../output/editor-api/manifests.ts';
import type { Simulations } from './run.ts';
import { ScenarioTests } from './scenario-tests.ts';
import type { Server } from './server.ts';

const specifications = '**/*.dsys';

/**
 * Every YAML file activates the extension. So the server only starts for a specification or a Kubernetes workload, and the Testing view
 * only appears for a specification, open or in a folder.
 */
export function startOnDemand(server: Server, simulations: Simulations): vscode.Disposable {
  let tests: vscode.Disposable | undefined;
  const addTests = (): void => {
    tests ??= new ScenarioTests(server, simulations);
  };
  const look = (document: vscode.TextDocument): void => {
    if (document.languageId === 'dsys') addTests();
    if (!server.isStarted && (document.languageId === 'dsys' || isAudited(document))) void server.start();
  };
  const lookAtAll = (): void => {
    for (const document of vscode.workspace.textDocuments) look(document);
  };
  lookAtAll();
  if (!tests) void vscode.workspace.findFiles(specifications, '**/node_modules/**', 1).then(([found]) => found && addTests());
  const watcher = vscode.workspace.createFileSystemWatcher(specifications, false, true, true);
  return vscode.Disposable.from(
    watcher,
    watcher.onDidCreate(addTests),
    vscode.workspace.onDidOpenTextDocument(look),
    vscode.workspace.onDidChangeTextDocument(({ document }) => look(document)),
    vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('dsys.audit') && lookAtAll()),
    { dispose: () => tests?.dispose() },
  );
}

function isAudited(document: vscode.TextDocument): boolean {
  if (document.languageId !== manifestLanguage || vscode.workspace.getConfiguration('dsys.audit').get('enabled') === false) return false;
  return hasWorkload(document.getText());
}
