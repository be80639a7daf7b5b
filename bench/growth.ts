// How checks and edits grow with a system that has products and traffic.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage, type Usage } from './cpu-seconds.ts';
import { type Edit, editorSession, measureThreads } from './editor-session.ts';
import { writeChain, writeGrowingSystem } from './growing-system.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

const edits = 11;

/** The first team's capacity, which its timelines depend on. */
const editNumber: Edit = (text, version) => text.replace('capacity: 200/s', `capacity: ${200 + version}/s`);
const editComment: Edit = (text, version) => text.replace('// East serves', `$&${'!'.repeat(version)}`);
const editSreNumber: Edit = (text, version) => text.replace('capacity: 300/s', `capacity: ${300 + version}/s`);

const zones = ['east_b', 'east_c', 'west_a', 'west_b', 'west_c'];
const placements = zones.flatMap((second) => zones.map((third) => `[east_a, ${second}, ${third}]`));
/** The written placement is the second of the list. */
const editPlacement: Edit = (text, version) => text.replace('[east_a, east_b, east_c]', placements[version + 1] as string);

function measureCheck(text: string): Usage {
  const file = join(folder, 'main.dsys');
  writeFileSync(file, text);
  return measureUsage(['check', file], 0);
}

function reportChecks(): void {
  const hundred = measureCheck(writeGrowingSystem(100)).seconds;
  const threeHundred = measureCheck(writeGrowingSystem(300)).seconds;
  const reference = { name: 'a tiny file', value: measureCheck('system Tiny { node a }').seconds };
  report({ name: 'dsys check, 100 services', value: hundred, unit: 'CPU-s', reference, maxRatio: 18 });
  report({ name: 'dsys check, 300 services', value: threeHundred, unit: 'CPU-s', reference, maxRatio: 60 });
}

function reportChain(): void {
  const half = measureCheck(writeChain(250));
  const whole = measureCheck(writeChain(500));
  const compare = (name: string, figure: keyof Usage, unit: string): void =>
    report({ name, value: whole[figure], unit, reference: { name: '250 services', value: half[figure] }, maxRatio: 2.2 });
  compare('dsys check, a chain of 500 services', 'seconds', 'CPU-s');
  compare('dsys check, a chain of 500 services, memory', 'peakMegabytes', 'MB');
}

async function measureEdit(text: string, edit: Edit): Promise<number> {
  const { times } = await editorSession(root, [text], edits, edit);
  return percentile(times.flat(), 0.5);
}

async function reportEdit(what: string, text: string, edit: Edit): Promise<void> {
  report({ name: `edit of ${what}, median`, value: await measureEdit(text, edit), unit: 'ms' });
}

async function reportGrowth(what: string, edit: Edit): Promise<void> {
  await reportEdit(`${what}, 30 services`, writeGrowingSystem(30), edit);
  const reference = { name: '10 services', value: await measureEdit(writeGrowingSystem(10), edit) };
  for (const { services, maxRatio } of [
    { services: 100, maxRatio: 1.2 },
    { services: 300, maxRatio: 2 },
  ]) {
    const value = await measureEdit(writeGrowingSystem(services), edit);
    report({ name: `edit of ${what}, ${services} services, median`, value, unit: 'ms', reference, maxRatio });
  }
}

async function reportThreads(): Promise<void> {
  const { all, main } = await measureThreads(root, writeGrowingSystem(30), edits, editNumber);
  const reference = { name: 'the main thread', value: main };
  report({ name: 'all threads, for an edit of 30 services', value: all, unit: 'CPU-s', reference, maxRatio: 2 });
}

const sre = readFileSync(join(root, 'test/pipeline/replay/reported/sre.dsys'), 'utf8');
reportChecks();
reportChain();
await reportGrowth('a number', editNumber);
await reportGrowth('a placement', editPlacement);
await reportEdit('a number, sre.dsys', sre, editSreNumber);
await reportEdit('a comment, 30 services', writeGrowingSystem(30), editComment);
await reportThreads();
