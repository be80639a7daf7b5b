// Edits of a file with one typo, whose fix is tried before the diagnostics appear. Reference: the language server of release 0.7
// (d2f5681c) in DSYS_BENCH_RELEASE_07. The builds take turns, and the fastest round of each counts, so a busy machine matters less.
import { join } from 'node:path';
import { type Edit, editorSession } from './editor-session.ts';
import { writeGrowingSystem } from './growing-system.ts';
import { percentile, report } from './report.ts';
import { realisticSystems } from './systems.ts';

const root = join(import.meta.dirname, '../..');
const released = process.env.DSYS_BENCH_RELEASE_07;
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
async function measure(build: string): Promise<number[]> {
  const texts = cases.map(({ text }) => text);
  const { times } = await editorSession(build, texts, edits, addConstant);
  return times.map((each) => percentile(each, 0.5));
}

function sumFastest(measured: readonly (readonly number[])[], name: string): number {
  return cases.reduce((sum, each, at) => sum + (each.name === name ? Math.min(...measured.map((round) => round[at] as number)) : 0), 0);
}

const now: number[][] = [];
const before: number[][] = [];
for (let round = 0; round < rounds; round++) {
  now.push(await measure(root));
  if (released !== undefined) before.push(await measure(released));
}

for (const name of new Set(cases.map((each) => each.name))) {
  const reference = released === undefined ? undefined : { name: 'release 0.7', value: sumFastest(before, name) };
  report({ name: `edit to diagnostics, ${name}`, value: sumFastest(now, name), unit: 'ms', reference, maxRatio: reference && 1.2 });
}
