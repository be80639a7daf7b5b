import { expect, it } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { examplesOf, pagesOf } from '../../support/check-pages.ts';

/* A protocol that an edit has only moved keeps its code and its cached findings. All of their spans must move with it. */

const library = nodeLibrary(import.meta.url);
const workspace = () => new Workspace({ readText: () => undefined, library });

const shown = pagesOf(/^DS[2-9]/).flatMap((code) => {
  const text = examplesOf(code).find(({ name }) => name === undefined)?.text ?? '';
  return /^protocol /m.test(text) && /^system /m.test(text) && !/^import /m.test(text) ? [{ code, text }] : [];
});

function said(within: Workspace, uri: string, text: string): unknown {
  within.setText(uri, text);
  const { findings, systems } = checkFile(within, uri);
  const all = [findings, systems.map(({ system, cards, runnable }) => [system, cards, runnable])];
  return JSON.parse(JSON.stringify(all).replaceAll(uri, ''));
}

it.each(shown)('$code points to the same places after an edit as in a new file', ({ code, text }) => {
  const edited = workspace();
  const uri = `file:///${code}.dsys`;
  said(edited, uri, text);
  // Only places change; then what the systems say changes too; then they move back.
  for (const [i, above] of ['// A line.\n', 'const unheard_of = 1\n', 'const unheard_of = 22222\n', ''].entries()) {
    expect(said(edited, uri, above + text)).toEqual(said(workspace(), `file:///${code}-${i}.dsys`, above + text));
  }
});

it('the protocols of these texts are moved, not elaborated again', () => {
  const moved = shown.filter(({ text }) => {
    const edited = workspace();
    const [before, after] = [text, `\n${text}`].map((each) => {
      edited.setText('file:///moved.dsys', each);
      return edited.check('file:///moved.dsys').systems.flatMap(({ protocols }) => protocols);
    });
    return after!.some((protocol) => before!.includes(protocol));
  });
  expect(moved.length).toBeGreaterThan(30);
});

it('places in an imported protocol follow an edit of its file', () => {
  const lock = `protocol Lock {
  quorum Most = majority(members)
  requires liveness available(Most)
}`;
  const edited = workspace();
  const labeled = (above: string, size: number): string[] => {
    edited.setText('file:///lock.dsys', above + lock);
    edited.setText(
      'file:///shop.dsys',
      `import Lock from "./lock"\nsystem Shop { node a[${size}]  faults F { crash 2 of a }  run Lock on a }`,
    );
    const labels = checkFile(edited, 'file:///shop.dsys').findings.flatMap(({ labels = [] }) => labels);
    return labels.flatMap(({ span }) => (span.uri === 'file:///lock.dsys' ? (above + lock).slice(span.start, span.end) : []));
  };
  const clause = ['requires liveness available(Most)'];
  expect([labeled('', 3), labeled('// A line.\n', 3), labeled('\n', 4)]).toEqual([clause, clause, clause]);
});
