/* Files as they are while somebody writes them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { tokenize } from '../../src/language/frontend/syntax/lexer.ts';

export interface HalfTyped {
  readonly kind: 'cut off' | 'closed' | 'deleted';
  /** What was done to the finished text, and in which line. */
  readonly name: string;
  readonly text: string;
}

interface Bracket {
  readonly text: string;
  readonly offset: number;
}

const closers: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

const examplesOfInit: readonly string[] = ['etcd-cluster', 'redis-sentinel', 'checkout', 'own-protocol'];
const otherExamples: readonly string[] = [
  'backbone',
  'bridge',
  'disaster-recovery',
  'etcd-replace-member',
  'ewd840',
  'file-search',
  'kafka-racks',
  'load-balancer',
  'mesh',
  'pbft-ledger',
];

/** The templates of `dsys init` and of the editor, and ten examples, as paths from the root. */
export function listFinishedFiles(root: string): string[] {
  const templates = ['src/apps/cli/templates', 'templates/new'].flatMap((folder) =>
    readdirSync(join(root, folder)).map((name) => `${folder}/${name}`),
  );
  return [...templates, ...[...examplesOfInit, ...otherExamples].map((name) => `examples/${name}.dsys`)];
}

export function readFinished(root: string, path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

/** The text up to each line, the same with its brackets closed as an editor does, and the text without each of its brackets. */
export function listHalfTyped(finished: string): HalfTyped[] {
  const lineEnds = [...finished.matchAll(/^[ \t]*(?!\/\/)\S.*\n/gm)].map((line) => line.index + line[0].length);
  const typed = lineEnds.flatMap((end): HalfTyped[] => {
    const text = finished.slice(0, end);
    const line = lineAt(finished, end - 1);
    return [
      { kind: 'cut off', name: `cut off after line ${line}`, text },
      { kind: 'closed', name: `closed after line ${line}`, text: closeBrackets(text) },
    ];
  });
  const deleted = listBrackets(finished).map(
    ({ text, offset }): HalfTyped => ({
      kind: 'deleted',
      name: `without a ${text} of line ${lineAt(finished, offset)}`,
      text: finished.slice(0, offset) + finished.slice(offset + 1),
    }),
  );
  return [...typed, ...deleted];
}

export function listTokens(text: string): string[] {
  const { start, end, count } = tokenize('', text, 1);
  return Array.from({ length: count }, (_, at) => text.slice(start[at], end[at]));
}

function listBrackets(text: string): Bracket[] {
  const { start } = tokenize('', text, 1);
  return listTokens(text).flatMap((token, at) => (/^[()[\]{}]$/.test(token) ? [{ text: token, offset: start[at]! }] : []));
}

function closeBrackets(text: string): string {
  const due: string[] = [];
  for (const bracket of listBrackets(text)) {
    const closer = closers[bracket.text];
    if (closer) due.unshift(`${closer}\n`);
    else due.shift();
  }
  return text + due.join('');
}

function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}
