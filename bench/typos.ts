// Edits of a file with one typo, whose fix is tried before the diagnostics appear.
// The fastest round counts, so a busy machine matters less.
import { join } from 'node:path';
import { type Edit, editorSession } from './editor-session.ts';
import { writeGrowingSystem } from './growing-system.ts';
import { percentile, report } from './report.ts';
import { realisticSystems } from './systems.ts';

const root = join(import.meta.dirname, '../..');
const rounds = 3;
const edits = 40;

const typos: Readonly<Record<string, (text: string) => string>> = {
  keyword: (text) => text.replace(/^ {2}run /m, '  rnu '),
  name: (text) => text.replace(/^( {2}run .* on (?:\w+: )?)(\w+)/m, '$1$2x'),
};

const sizes: Readonly<Record<string, readonly string[]>> = {
  'ten realistic systems': realisticSystems(root).map(({ text }) => text),
  '60 services': [writeGrowingSystem(60)],
  '300 services': [writeGrowingSystem(300)],
};

const cases = Object.entries(sizes).flatMap(([size, texts]) =>
  Object.entries(typos).flatMap(([kind, mistype]) => texts.map((text) => ({ name: `${size}, a mistyped ${kind}`, text: mistype(text) }))),
);

/** Changes the system itself, so that neither it nor its fixed copy is parsed from a cache. */
const addConstant: Edit = (text, version) => text.replace(/^system \w+ \{/m, `$&\n  const edit = ${version}`);

/** The median milliseconds of an edit, for each case. */
async function measure(): Promise<number[]> {
  const texts = cases.map(({ text }) => text);
  const { times } = await editorSession(root, texts, edits, addConstant);
  return times.map((each) => percentile(each, 0.5));
}

function sumFastest(measured: readonly (readonly number[])[], name: string): number {
  return cases.reduce((sum, each, at) => sum + (each.name === name ? Math.min(...measured.map((round) => round[at] as number)) : 0), 0);
}

const measured: number[][] = [];
for (let round = 0; round < rounds; round++) measured.push(await measure());

for (const name of new Set(cases.map((each) => each.name))) {
  report({ name: `edit to diagnostics, ${name}`, value: sumFastest(measured, name), unit: 'ms' });
}
