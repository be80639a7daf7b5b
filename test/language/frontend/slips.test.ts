// One slip gives one error, and its fixes do no harm.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Finding, Fix } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { tokensOf } from '../../fuzz/mutated-tokens.ts';

const uri = 'file:///draft.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function listErrors(text: string, which: 'findings' | 'proposed' = 'findings'): Finding[] {
  workspace.setText(uri, text);
  return structuredClone(workspace.check(uri)[which].filter(({ severity }) => severity === 'error'));
}

function apply(text: string, { edits }: Fix): string {
  const lastFirst = edits.toSorted((a, b) => b.span.start - a.span.start);
  return lastFirst.reduce((now, edit) => now.slice(0, edit.span.start) + edit.text + now.slice(edit.span.end), text);
}

/** Swaps two letters of a word. A short word or a single mark repeats its end, and a longer operator loses it. */
function mistype(word: string): string {
  if (/^\w/.test(word) && word.length > 2 && word[1] !== word[2]) return `${word[0]}${word[2]}${word[1]}${word.slice(3)}`;
  return /^[a-z]/i.test(word) || word.length === 1 ? word + word.at(-1) : word.slice(0, -1);
}

const templates = new URL('../../../templates/new/', import.meta.url);

test.each(readdirSync(templates))('nine in ten slips in %s give exactly one error, and no fix leaves more than it found', (name) => {
  const template = readFileSync(new URL(name, templates), 'utf8');
  const slips = tokensOf(template).flatMap(({ start, end, word }) =>
    ['', mistype(word)].map((typed) => template.slice(0, start) + typed + template.slice(end)),
  );
  let single = 0;
  for (const text of slips) {
    const errors = listErrors(text);
    single += Number(errors.length === 1);
    for (const fix of errors.flatMap(({ fixes = [] }) => fixes))
      expect(listErrors(apply(text, fix), 'proposed').length, `${fix.title} in\n${text}`).toBeLessThanOrEqual(errors.length);
  }
  // Some slips give no error, such as another name for a scenario. They count against it too.
  expect(single / slips.length).toBeGreaterThanOrEqual(0.9);
});

const store = `import Raft from "dsys/consensus/raft"
system Store {
  zone eu, us, asia
  node server[5] in [eu, us, asia]
  node app
  link mesh(nodes) with (latency: 5ms)
  faults Split { partition with (for: 5s) }
  run Raft on server
  workload users on app { call Submit(command: unique) to any(server) with (rate: 2/s, timeout: 1s) }
  scenario Cut under Split (duration: 10s) {
    at 2s partition(eu, us + asia, for: 5s)
    expect success(Submit) >= 90%
    expect downtime(Submit) == 0s
  }
}`;

test.each([
  ['Split {', 'Split'],
  ['10s) {', '10s)'],
  ['Store {', 'Store'],
  ['Store {', 'Store {{'],
  ['1s) }', '1s) }}'],
  ['== 0', '= 0'],
  ['import Raft', 'import Rafft'],
  ['zone eu', 'zones eu'],
  ['[5] in', '[5 in'],
  ['import', 'improt'],
  ['with (latency', 'wiht (latency'],
  ['under', 'unter'],
  ['at 2s', 'att 2s'],
  ['success', 'sucess'],
  ['90%', '90'],
])('%j as %j gives one error, whose only fix restores it', (meant, typed) => {
  const text = store.replace(meant, typed);
  const fixed = listErrors(text).map(({ fixes = [] }) => fixes.map((fix) => apply(text, fix)));
  expect(fixed).toEqual([[store]]);
});

test('a slip hides no mistake in another line', () => {
  const text = store.replace('Split {', 'Split').replace('on server', 'on srever');
  expect(listErrors(text).map(({ code }) => code)).toEqual(['DS0002', 'DS1001']);
});
