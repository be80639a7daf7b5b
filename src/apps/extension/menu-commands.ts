import * as vscode from 'vscode';
import type { Middleware } from 'vscode-languageclient';

/** Far more than a menu has, because VS Code goes on asking for actions while one is open. */
const maxCommands = 100;

/**
 * VS Code forgets the arguments of an open quick fix menu when the file's diagnostics change, as they do when background work ends. A click
 * then fails with "Actual command not found". So each action gets a command of its own, which needs no arguments.
 */
export class MenuCommands implements vscode.Disposable {
  private readonly registered: vscode.Disposable[] = [];
  private count = 0;

  readonly middleware: Middleware = {
    provideCodeActions: async (document, range, context, token, next) => {
      const actions = await next(document, range, context, token);
      for (const action of actions ?? []) {
        if (action instanceof vscode.CodeAction && action.command) action.command = this.bind(action.command);
      }
      return actions;
    },
  };

  private bind({ title, command, arguments: values = [] }: vscode.Command): vscode.Command {
    const bound = `${command}.${++this.count}`;
    this.registered.push(vscode.commands.registerCommand(bound, () => vscode.commands.executeCommand(command, ...values)));
    if (this.registered.length > maxCommands) this.registered.shift()?.dispose();
    return { title, command: bound };
  }

  dispose(): void {
    for (const each of this.registered.splice(0)) each.dispose();
  }
}
