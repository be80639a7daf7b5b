/* Nothing that users read teaches the old words for faults. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { beginnings, faultActions } from '../language-server/completion/keywords.ts';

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
      // The kinds of a trace's events are stored data.
      return text.split('\n').filter((line) => !(file.endsWith('formats.md') && /\| (messages|nodes) \|$/.test(line)));
    };
    expect(findRetired(['README.md', ...files], shownOf)).toEqual([]);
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
