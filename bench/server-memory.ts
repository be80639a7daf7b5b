// Memory of the language server with the whole library open, as an editor opens it. Reference: Node itself with nothing to do.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LspClient } from '../test/support/lsp-client.ts';
import { report } from './report.ts';

const library = join(import.meta.dirname, '../../library');
const texts = readdirSync(library, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.dsys'))
  .map((name) => join(library, name))
  .map((path) => ({ uri: pathToFileURL(path).href, text: readFileSync(path, 'utf8') }));
const range = { start: { line: 0, character: 0 }, end: { line: 60, character: 0 } };
/** What editors ask about each text that they show. */
const questions = {
  'textDocument/codeLens': {},
  'textDocument/documentSymbol': {},
  'textDocument/foldingRange': {},
  'textDocument/semanticTokens/full': {},
  'textDocument/inlayHint': { range },
  'textDocument/codeAction': { range, context: { diagnostics: [] } },
};

const client = await LspClient.start();
for (const { uri, text } of texts) await client.open(uri, text);
for (const { uri } of texts) {
  for (const [method, more] of Object.entries(questions)) await client.request(method, { textDocument: { uri }, ...more });
}
const value = megabytesOf(client.child);
await client.stop();

const empty = spawn(process.execPath, ['-e', "console.log('up'); setInterval(() => {}, 1000)"]);
await once(empty.stdout, 'data');
const reference = { name: 'node with nothing to do', value: megabytesOf(empty) };
empty.kill();
report({ name: 'the language server with the whole library open', value, unit: 'MB', reference, maxValue: 150 });

/** What a process has in memory now. */
function megabytesOf({ pid }: ChildProcess): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]) / 1024;
}
