// Edits of the realistic systems and their broken twins.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { editorSession } from './editor-session.ts';
import { percentile, report } from './report.ts';
import { realisticSystems } from './systems.ts';

const root = join(import.meta.dirname, '../..');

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
const { times, peakMegabytes } = await editorSession(root, texts, 21);

function reportDelay(what: string, value: number): void {
  report({ name: `edit to complete diagnostics, ${what}`, value, unit: 'ms' });
}

const medians = times.map((each) => percentile(each, 0.5));
for (const [at, median] of medians.entries()) reportDelay(`${systems[at]?.name}, median`, median);
const sumOfMedians = medians.reduce((sum, each) => sum + each, 0);
reportDelay('sum of the medians', sumOfMedians);
reportDelay('slowest system, 95th percentile', Math.max(...times.map((each) => percentile(each, 0.95))));
report({ name: 'peak memory of the language server', value: peakMegabytes, unit: 'MB' });
