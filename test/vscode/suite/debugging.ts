import { strict as assert } from 'node:assert';
import * as vscode from 'vscode';
import { open } from './editor.ts';
import { test, withTimeout } from './harness.ts';

interface Stopped {
  readonly reason: string;
  readonly threadId: number;
}

test('a run is stepped through, forward and backward', async () => {
  const document = await open('faults.dsys');
  const line = document
    .getText()
    .split('\n')
    .findIndex((text) => text.includes('on m: Alive'));
  const place = new vscode.Location(document.uri, new vscode.Position(line, 0));
  const breakpoint = new vscode.SourceBreakpoint(place, true, 'm.beats == 3');
  vscode.debug.addBreakpoints([breakpoint]);
  const stops: Stopped[] = [];
  let heard: () => void = () => undefined;
  const tracking = vscode.debug.registerDebugAdapterTrackerFactory('dsys', {
    createDebugAdapterTracker: () => ({
      onDidSendMessage: ({ event, body }) => {
        if (event !== 'stopped') return;
        stops.push(body);
        heard();
      },
    }),
  });
  const stop = async (act: () => unknown): Promise<Stopped> => {
    const before = stops.length;
    const stopped = new Promise<void>((resolve) => {
      heard = resolve;
    });
    await act();
    if (stops.length === before) await withTimeout(stopped, 30_000, () => 'the debugger did not stop');
    return stops.at(-1) as Stopped;
  };
  try {
    const choice = { system: 'Hospital', scenario: 'EveryFault', seed: 9 };
    const first = await stop(() => vscode.commands.executeCommand('dsys.debug', document.uri, choice));
    assert.equal(first.reason, 'breakpoint');
    const session = vscode.debug.activeDebugSession;
    assert.ok(session);
    const { stackFrames } = await session.customRequest('stackTrace', { threadId: first.threadId });
    assert.match(stackFrames[0].name, /^on Alive at /);
    assert.equal(stackFrames[0].line, line + 1);
    const next = await stop(() => session.customRequest('next', { threadId: first.threadId }));
    assert.equal(next.reason, 'step');
    const back = await stop(() => session.customRequest('stepBack', { threadId: next.threadId }));
    assert.equal(back.threadId, first.threadId);
  } finally {
    await vscode.debug.stopDebugging();
    vscode.debug.removeBreakpoints([breakpoint]);
    tracking.dispose();
  }
});

test('after an edit, the debugger makes a new run instead of replaying the old one', async () => {
  const document = await open('counter.dsys');
  const choice = { system: 'Counting', scenario: 'OneCrash', seed: 1 };
  await vscode.commands.executeCommand('dsys.run', document.uri, choice);
  const edit = new vscode.WorkspaceEdit();
  edit.insert(document.uri, new vscode.Position(0, 0), '\n'.repeat(40));
  await vscode.workspace.applyEdit(edit);
  const stopped = Promise.withResolvers<Stopped>();
  const tracking = vscode.debug.registerDebugAdapterTrackerFactory('dsys', {
    createDebugAdapterTracker: () => ({ onDidSendMessage: ({ event, body }) => event === 'stopped' && stopped.resolve(body) }),
  });
  try {
    await vscode.commands.executeCommand('dsys.debug', document.uri, choice);
    const { threadId } = await withTimeout(stopped.promise, 30_000, () => 'the debugger did not stop');
    const { stackFrames } = await vscode.debug.activeDebugSession!.customRequest('stackTrace', { threadId });
    assert.match(document.lineAt(stackFrames[0].line - 1).text, /on start/);
  } finally {
    await vscode.debug.stopDebugging();
    tracking.dispose();
    const undone = new vscode.WorkspaceEdit();
    undone.delete(document.uri, new vscode.Range(0, 0, 40, 0));
    await vscode.workspace.applyEdit(undone);
    await document.save();
  }
});
