// Edits of the realistic systems and their broken twins. Reference: the language server in DSYS_BENCH_RELEASE_04, a built copy of 0.4.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type EditorSession, editorSession } from './editor-session.ts';
import { percentile, report } from './report.ts';
import { realisticSystems } from './systems.ts';

const root = join(import.meta.dirname, '../..');
const release = process.env.DSYS_BENCH_RELEASE_04;

function reported(name: string): string {
  return readFileSync(join(root, `test/pipeline/replay/reported/${name}.dsys`), 'utf8');
}

const systems = [
  ...realisticSystems(root).flatMap(({ name, text, broken }) => [
    { name, text },
    { name: `broken ${name}`, text: broken },
  ]),
  // A session edits a failure rate of 90 days.
  { name: 'sre', text: reported('sre').replace('mtbf: 60d', 'mtbf: 90d') },
  { name: 'web3', text: reported('web3').replace('node home', 'node home (mtbf: 90d, mttr: 1h)') },
];
const texts = systems.map(({ text }) => text);
// With fewer edits, the 95th percentile would be the maximum.
const now = await editorSession(root, texts, 21);
const before = release === undefined ? undefined : await editorSession(release, texts, 21);

function compare(name: string, unit: string, figureOf: (session: EditorSession) => number, maxRatio?: number): void {
  const reference = before && { name: 'release 0.4', value: figureOf(before) };
  report({ name, value: figureOf(now), unit, reference, maxRatio: reference && maxRatio });
}

for (const [at, { name }] of systems.entries()) {
  compare(`edit to complete diagnostics, ${name}, median`, 'ms', ({ times }) => percentile(times[at] ?? [], 0.5));
}
const sumOfMedians = ({ times }: EditorSession): number => times.reduce((sum, each) => sum + percentile(each, 0.5), 0);
const slowest = ({ times }: EditorSession): number => Math.max(...times.map((each) => percentile(each, 0.95)));
compare('edit to complete diagnostics, sum of the medians', 'ms', sumOfMedians);
compare('edit to complete diagnostics, slowest system, 95th percentile', 'ms', slowest);
compare('peak memory of the language server', 'MB', ({ peakMegabytes }) => peakMegabytes, 1);
