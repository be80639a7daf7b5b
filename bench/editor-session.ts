// Edits systems in the language server of any build. The client of the tests can only start that of the working tree.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { createMessageConnection, type MessageConnection } from 'vscode-jsonrpc/node';
import type { PublishDiagnosticsParams } from 'vscode-languageserver-protocol';
import { serverFlags } from '../src/apps/extension/server-flags.ts';
import type { PendingDiagnostics } from '../src/output/editor-api/messages.ts';

export interface EditorSession {
  /** For each text, the milliseconds from each edit to its complete diagnostics. */
  readonly times: readonly (readonly number[])[];
  readonly peakMegabytes: number;
}

/** Each version must be a new text, because a remembered answer takes no time. */
export type Edit = (text: string, version: number) => string;

const editFailureRate: Edit = (text, version) => text.replace('mtbf: 90d', `mtbf: ${90 + version}d`);

/** Opens and edits one text after the other, and leaves them all open. */
export async function editorSession(
  build: string,
  texts: readonly string[],
  edits: number,
  edit: Edit = editFailureRate,
): Promise<EditorSession> {
  const { connection, proc, stop } = await startServer(build);
  const times: number[][] = [];
  for (const [at, text] of texts.entries()) times.push(await editTimes(connection, `file:///bench/${at}.dsys`, text, edits, edit));
  const status = readFileSync(`${proc.all}/status`, 'latin1');
  await stop();
  return { times, peakMegabytes: Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1024 };
}

type ByThreads<T> = Readonly<Record<'all' | 'main', T>>;

/** The mean CPU seconds of an edit, including all that it starts in the background. */
export async function measureThreads(build: string, text: string, edits: number, edit: Edit): Promise<ByThreads<number>> {
  const { connection, proc, stop } = await startServer(build);
  const uri = 'file:///bench/threads.dsys';
  await openText(connection, uri, text);
  const before = await waitUntilIdle(proc);
  let after = before;
  for (let version = 1; version <= edits; version++) {
    await changeText(connection, uri, version, edit(text, version));
    after = await waitUntilIdle(proc);
  }
  await stop();
  return { all: (after.all - before.all) / edits, main: (after.main - before.main) / edits };
}

/** Returns the CPU seconds so far, once they haven't changed for a second. */
export async function waitUntilIdle(proc: Server['proc']): Promise<ByThreads<number>> {
  for (;;) {
    const all = readCpuSeconds(proc.all);
    await setTimeout(1000);
    if (readCpuSeconds(proc.all) === all) return { all, main: readCpuSeconds(proc.main) };
  }
}

/** Linux counts `utime` and `stime` in hundredths of a second. */
export function readCpuSeconds(folder: string): number {
  const stat = readFileSync(`${folder}/stat`, 'latin1');
  const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12);
  return (Number(user) + Number(system)) / 100;
}

interface Server {
  readonly connection: MessageConnection;
  /** Its folders in `/proc`. */
  readonly proc: ByThreads<string>;
  stop(): Promise<void>;
}

export async function startServer(build: string): Promise<Server> {
  const server = spawn(process.execPath, [...serverFlags, join(build, 'dist/server/server.cjs'), '--stdio']);
  server.stderr.pipe(process.stderr);
  const connection = createMessageConnection(server.stdout, server.stdin);
  connection.listen();
  const initializationOptions = { isExtension: true };
  await connection.sendRequest('initialize', { processId: process.pid, rootUri: null, capabilities: {}, initializationOptions });
  await connection.sendNotification('initialized', {});
  const stop = async (): Promise<void> => {
    await connection.sendRequest('shutdown');
    await connection.sendNotification('exit');
    await once(server, 'exit');
  };
  return { connection, proc: { all: `/proc/${server.pid}`, main: `/proc/${server.pid}/task/${server.pid}` }, stop };
}

async function editTimes(connection: MessageConnection, uri: string, text: string, edits: number, edit: Edit): Promise<number[]> {
  if (edit(text, 1) === text) throw new Error(`${uri} has nothing to edit.`);
  await openText(connection, uri, text);
  const times: number[] = [];
  for (let version = 1; version <= edits; version++) {
    const edited = edit(text, version);
    const started = performance.now();
    await changeText(connection, uri, version, edited);
    times.push(performance.now() - started);
  }
  return times;
}

export function openText(connection: MessageConnection, uri: string, text: string): Promise<void> {
  void connection.sendNotification('textDocument/didOpen', { textDocument: { uri, languageId: 'dsys', version: 0, text } });
  return completeDiagnostics(connection, uri, 0);
}

function changeText(connection: MessageConnection, uri: string, version: number, text: string): Promise<void> {
  void connection.sendNotification('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text }] });
  return completeDiagnostics(connection, uri, version);
}

function completeDiagnostics(connection: MessageConnection, uri: string, version: number): Promise<void> {
  return new Promise((resolve) => {
    connection.onNotification('textDocument/publishDiagnostics', (published: PublishDiagnosticsParams & PendingDiagnostics) => {
      if (published.uri === uri && published.version === version && !published.pending) resolve();
    });
  });
}
