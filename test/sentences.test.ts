/* Code decides by typed fields, so that rewording a message can't change a result. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const root = new URL('../', import.meta.url);
const prose = String.raw`\b(text|message|title|help|sentences?|headline|detail|phrase|notChecked)`;

/** Searching for a phrase is suspect everywhere. */
const phraseSearch = new RegExp(String.raw`${prose}\??\.(includes|startsWith|endsWith|replace|split)\(.[^)]*[a-z]{2,} [a-z]{2,}`);

/** These folders hardly see any text but our own, so any search is suspect there. */
const judgingFolders =
  /^src\/(analysis\/|pipeline\/|output\/report\/[^/]+$|tools\/(audit\/(audit|overview|words|diff\/|sources\/|cli\/audit-text)|prover\/(pipeline|report|workers)\/|explorer\/workers\/)|execution\/simulator\/verdicts\/)/;
const anySearch = new RegExp(
  [
    String.raw`${prose}\??\.(includes|startsWith|endsWith|match|indexOf)\(`,
    String.raw`${prose}\??\.(replace|split)\((/.*[:,] .*/s?[,)]|'[:,] ?')`,
    String.raw`\.(test|exec)\((\w+\.)*${prose}\)`,
    String.raw`${prose} [!=]== ('[^']* |\x60|[a-z]+[A-Z])`,
    String.raw`\b(sentenceOf|leadOf|topicOf)\(|\bmessage\.split\(`,
  ].join('|'),
);

/** So is taking a sentence apart by a name, by its joints or by another sentence. */
const dissection = new RegExp(
  [
    String.raw`\b(message|title|help|headline|sentence|claim)\??\.((startsWith|endsWith|includes)\(\x60|slice\(\w+\.length)`,
    String.raw`\.(replace|replaceAll|split|includes)\(('\. \w|/ (is|are) /|(\w+\.)+(title|help|headline|sentence)\b)`,
    String.raw`\b(help|result)\.replace\(/\^|/\^\w+ .*/s?\.exec\(result\)`,
  ].join('|'),
);

/** These folders have the names themselves, so they needn't get one back from its quoted form. */
const namingFolders = /^(src\/execution|src\/tools\/(?!audit\/(?!editor))\w+|language-server)\//;
const unquoting = /\.replaceAll\('`', ''\)/;

type Exceptions = Readonly<Record<string, readonly [lines: number, reason: string]>>;

/** These search in text that isn't one of our sentences. */
const otherText: Exceptions = {
  'analysis/checks/lint/index-out-of-range.ts': [1, 'source text'],
  'pipeline/repair/write-edits.ts': [1, 'source text'],
  'apps/panel/editor.ts': [1, 'an error of the browser'],
  'tools/prover/report/proof-text.ts': [1, 'source text'],
  'output/report/finding-text.ts': [1, 'an edit'],
  'output/report/trace-text.ts': [1, 'a value'],
  'tools/audit/diff/audits.ts': [1, 'the text of a manifest'],
  'tools/audit/diff/edited-files.ts': [1, 'the text of a template'],
  'tools/audit/diff/resource-settings.ts': [1, 'a value'],
  'tools/prover/pipeline/suggest-lemmas.ts': [1, 'source text'],
};

function searchesIn(file: string, text = readFileSync(new URL(file, root), 'utf8')): number {
  const patterns = judgingFolders.test(file) ? [phraseSearch, anySearch] : [phraseSearch];
  patterns.push(dissection, ...(namingFolders.test(file) ? [unquoting] : []));
  const lines = text.split('\n');
  return lines.filter((line) => patterns.some((pattern) => pattern.test(line))).length;
}

test('only the listed lines search in sentences', () => {
  const files = ['src', 'language-server']
    .flatMap((folder) => readdirSync(new URL(folder, root), { recursive: true }).map((path) => `${folder}/${path}`))
    .filter((file) => file.endsWith('.ts') && !file.includes('/generated/'));
  const found = files.map((file) => [file, searchesIn(file)] as const).filter(([, lines]) => lines > 0);
  const listed = Object.entries(otherText).map(([file, [lines]]) => [`src/${file}`, lines]);
  expect(Object.fromEntries(found)).toEqual(Object.fromEntries(listed));
});

test.each([
  "text.replace(fix.title.toLowerCase(), '')",
  "help.replace(/^Fix: /, '')",
  '/^returned (.*)$/s.exec(result)',
  'headline.slice(name.length + 1)',
  "said.replaceAll('. It ', ' · ')",
  "label.replace(/ is /, ' was ')",
  "store.replaceAll('`', '')",
])('%s is a search', (line) => {
  expect(searchesIn('language-server/any.ts', line)).toBe(1);
});
