/* Old spellings of faults keep working, but nothing that users read teaches them. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { beginnings, faultActions } from '../language-server/completion/keywords.ts';
import { matchedBy } from '../src/analysis/views/summary/accepted-gaps.ts';
import { actionText } from '../src/language/model/text/action-text.ts';
import { nameBudget } from '../src/language/model/text/fault-verbs.ts';
import { systemOf } from './support/compile-text.ts';

const root = new URL('../', import.meta.url);

const retired = new RegExp(
  [
    /(?<![\w.])(?:disconnect|lose|omit)\((?!s\))|`(?:disconnect|lose|omit|heals|slowdown)\\?`|\b(?:heals|slowdown): /,
    /\btiming (?:any |\S+ of )\w*(?:\[.*\])? *(?:with \(|[}`]|$)|`timing\\?` (?:budget|fault)/,
    /\bcrash \S+ (?:domain|zone)s? of\b/,
    // A hint may filter `$members`, because `leader(…)` can't tell two unnamed deployments of one protocol apart.
    /\(\w+\.filter\(\w+ => \w+\.(?:role == Role\.(?:Leader|Primary)|leading|primary)\)[,)]/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

function listFiles(folders: readonly string[], ending: RegExp): string[] {
  const all = folders.flatMap((folder) => readdirSync(new URL(folder, root), { recursive: true }).map((path) => `${folder}/${path}`));
  return all.filter((file) => ending.test(file) && !file.includes('/generated/'));
}

function findRetired(files: readonly string[], shownOf: (text: string, file: string) => readonly string[]): string[] {
  return files.flatMap((file) =>
    shownOf(readFileSync(new URL(file, root), 'utf8'), file).flatMap((line) => (retired.test(line) ? `${file}: ${line.trim()}` : [])),
  );
}

describe('no retired word is in', () => {
  test('the manual, the examples and the templates', () => {
    const files = listFiles(
      ['docs', 'examples', 'templates', 'walkthrough', 'src/apps/cli/templates', 'library/maelstrom'],
      /\.(md|dsys|bug)$/,
    );
    const shownOf = (text: string, file: string) => {
      if (file.endsWith('built-ins.md')) return text.replace(/^#+ Old spellings$.*?(?=^#|$(?!\n))/ms, '').split('\n');
      // The kinds of a trace's events are stored data.
      return text.split('\n').filter((line) => !(file.endsWith('formats.md') && /\| (messages|nodes) \|$/.test(line)));
    };
    expect(findRetired(['README.md', ...files.filter((file) => !file.endsWith('upgrading.md'))], shownOf)).toEqual([]);
  });

  test("the library's comments, whose hints become scenarios", () => {
    expect(findRetired(listFiles(['library'], /\.dsys$/), (text) => text.match(/(?:^ *\/?\*|\/\/).*/gm) ?? [])).toEqual([]);
  });

  test('messages and printed source', () => {
    const shownOf = (text: string) =>
      (text.match(/^(?! *(?:\/\/|\/?\*)).*\b(?:disconnect|lose|omit|heals|slowdown|timing|crash)\b.*/gm) ?? [])
        .flatMap((line) => line.match(/'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`(?:[^`\\]|\\.)*`/g) ?? [])
        .map((literal) => literal.slice(1, -1).replace(/\$\{[^}]*\}/g, '1'));
    expect(findRetired(listFiles(['src', 'language-server'], /\.tsx?$/), shownOf)).toEqual([]);
  });

  test("completion's offers", () => {
    const offers = [...faultActions, ...Object.values(beginnings).flat()];
    const texts = offers.flatMap(({ label, snippet, about }) => [`\`${label}\``, snippet.replace(/\$\{\d+:([^}]*)\}/g, '$1'), about]);
    expect(texts.filter((text) => retired.test(text))).toEqual([]);
  });
});

test('old spellings are printed as new ones that allow the same', () => {
  const system = systemOf('', {
    system: `system S {
      node r[3]
      faults F {
        timing 1 of r
        timing 1 of r with (pause: 1s)
        timing 1 of r with (pause: 1s, slowdown: 1)
        timing 1 of r with (skew: 1s, slowdown: 1)
      }
      scenario T (duration: 1s) { disconnect(r[0], r[1])  lose(r[0], r[2])  omit(r[1]) }
    }`,
  });
  expect(system.faultModels[0]!.budgets.map(nameBudget)).toEqual(['slow', 'slow', 'pause', 'skew']);
  expect(system.scenarios[0]!.actions.map((action) => actionText(action, system))).toEqual([
    'cut(r[0], r[1])',
    'loss(r[0], r[2])',
    'omission(r[1])',
  ]);
});

test.each([
  ['the `timing` faults of `F`, because they affect no node', 'the `pause` faults of `F`, because they affect no node'],
  ['the `slow` faults of `F`', 'the `slow` faults of `F`, because they affect no node'],
  ["requests to services don't follow `lose` faults of links", "requests to services don't follow `loss` faults of links"],
  ['disconnect(a, b): it never happened', 'cut(a, b): it never happened'],
  ['service-fault: timing', 'how services cope with slow answers'],
  ['service-fault: slow', 'how services cope with slow answers'],
])('`accept unchecked "%s"` matches', (item, text) => {
  const others = [{ text: 'the `crash` faults of `F`, because they affect no node' }, { text: 'cut(a, c): it never happened' }];
  expect(matchedBy({ item }, [...others, { text, gap: { name: 'service-fault', subjects: ['timing'] } }])).toEqual([text]);
});
