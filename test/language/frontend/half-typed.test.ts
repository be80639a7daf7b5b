/* Files are half typed most of the time. The check must survive that state, and the editor's preferred fixes must not make it worse. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { withEdits } from '../../../src/findings/edits.ts';
import type { Finding, Fix } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { parseText } from '../../../src/language/frontend/parser.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { listFinishedFiles, listHalfTyped, listTokens, readFinished } from '../../support/half-typed.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const uri = 'file:///typed.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function listPreferred(findings: readonly Finding[]): Fix[] {
  return findings.flatMap(({ fixes = [] }) => fixes.filter(({ preferred }) => preferred));
}

/** Each syntax error as its code and the text that it marks. */
function listErrors(text: string): string[] {
  return parseText(uri, text).findings.map(({ code, span }) => `${code} ${text.slice(span.start, span.end)}`);
}

function withoutLayout(text: string): string {
  return listTokens(text).join(' ');
}

/** The text after each preferred fix of a syntax error. */
function listFixed(text: string): string[] {
  workspace.setText(uri, text);
  const errors = workspace.check(uri).findings.filter(({ code }) => code.startsWith('DS0'));
  return listPreferred(errors).map(({ edits }) => withEdits(text, edits));
}

describe.each(listFinishedFiles(root))('%s', (path) => {
  const finished = readFinished(root, path);
  const versions = listHalfTyped(finished);

  test('is checked in every state, and no preferred fix adds a syntax error', () => {
    for (const { name, text } of versions) {
      workspace.setText(uri, text);
      const before = listErrors(text);
      for (const { title, edits } of listPreferred(checkFile(workspace, uri).findings)) {
        const after = listErrors(withEdits(text, edits));
        expect(before, `${name}: ${title}`).toEqual(expect.arrayContaining(after));
        expect(after.length, `${name}: ${title}`).toBeLessThanOrEqual(before.length);
      }
    }
  });

  test('gets back a `}` that ended a line', () => {
    const lines = finished.split('\n');
    for (const [at, line] of lines.entries()) {
      if (listTokens(line).at(-1) !== '}' || !line.endsWith('}')) continue;
      const fixed = listFixed(lines.with(at, line.slice(0, -1)).join('\n'));
      expect(fixed.map(withoutLayout), `line ${at + 1}`).toEqual([withoutLayout(finished)]);
    }
  });

  test('gets all its open blocks closed by one fix', () => {
    const closed = versions.filter(({ kind, text }) => kind === 'closed' && listErrors(text).length === 0);
    for (const { name, text } of closed) {
      const open = text.replace(/(^\}\n)+(?![\s\S])/m, '');
      if (open !== text) expect(listFixed(open).map(withoutLayout), name).toEqual([withoutLayout(text)]);
    }
  });
});

test.each([
  ['system Net {\n  node peer[4]\n  faults One { crash 1 of peer‸ }‸\n  link ring(peer)\n  requires stays_connected\n}\n'],
  ['system Net {\nnode peer[4]\nfaults One { crash 1 of peer‸ }‸\nlink ring(peer)\n}\n'],
  ['system Net {\n  faults One { crash 1 of a\n  crash 1 of b }\n  faults Two { crash 2 of a‸ }‸\n  node a[3]\n}\n'],
  ['system Net {\n  zone a, b\n  faults One { outage 1 of [a, b‸]‸ }\n}\n'],
  ['system Net {\n  node peer[4]\n  link ring(peer) with ‸(‸latency: 4ms)\n}\n'],
  ['system Net {\n  zone a, b\n  node peer[4] in ‸[‸a, b]\n}\n'],
])('the preferred fix restores what is between the carets of %j', (marked) => {
  expect(listFixed(marked.replace(/‸.*‸/, ''))).toEqual([marked.replaceAll('‸', '')]);
});
