// `dsys check` of half-typed files, compared with their finished versions. Starting a process for each would take too long, so all
// are first checked in this one, and the slowest of each file are then measured as commands.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { thorough } from '../src/pipeline/api.ts';
import { checkFile } from '../src/pipeline/check.ts';
import { type HalfTyped, listFinishedFiles, listHalfTyped, readFinished } from '../test/support/half-typed.ts';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

interface Comparison {
  readonly name: string;
  readonly seconds: number;
  readonly finished: number;
}

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(pathToFileURL(join(root, 'package.json')).href) });
const uri = 'file:///typed.dsys';
const slowestPerFile = 2;

function findSlowest(finished: string): HalfTyped[] {
  checkHere(finished);
  const timed = listHalfTyped(finished).map((version) => {
    const start = process.cpuUsage();
    checkHere(version.text);
    const { user, system } = process.cpuUsage(start);
    return { version, time: user + system };
  });
  timed.sort((a, b) => b.time - a.time);
  return timed.slice(0, slowestPerFile).map(({ version }) => version);
}

/** Returns the exit code of the command. */
function checkHere(text: string): number {
  workspace.setText(uri, text);
  return Number(checkFile(workspace, uri, { effort: thorough }).findings.some(({ severity }) => severity === 'error'));
}

function measureCommand(text: string, status: number = checkHere(text)): number {
  const file = join(folder, 'typed.dsys');
  writeFileSync(file, text);
  return measureUsage(['check', file], status).seconds;
}

function compareSlowest(path: string): Comparison[] {
  const text = readFinished(root, path);
  const slowest = findSlowest(text);
  const finished = measureCommand(text);
  return slowest.map(({ name, text }) => ({ name: `${path}, ${name}`, seconds: measureCommand(text), finished }));
}

function reportRatio({ name, seconds, finished }: Comparison): void {
  report({ name, value: seconds, unit: 'CPU-s', reference: { name: 'the finished file', value: finished }, maxRatio: 3 });
}

function writeNetwork(nodes: number, link: string, faults: string = ''): string {
  return `system Started {\n  node p[${nodes}]\n  link ${link}\n  ${faults}\n  requires stays_connected\n}\n`;
}

const comparisons = listFinishedFiles(root).flatMap(compareSlowest);
const worst = comparisons.reduce((a, b) => (b.seconds / b.finished > a.seconds / a.finished ? b : a));
process.stdout.write(`The worst is ${worst.name}.\n`);
reportRatio({ ...worst, name: 'dsys check, the worst half-typed template or example' });

for (const faults of ['', 'crash 1 of p', 'crash 1 of p[0..9]']) {
  const model = faults && `faults Some { ${faults} }`;
  const seconds = measureCommand(writeNetwork(20, 'p[0] -- p[1]', model));
  const finished = measureCommand(writeNetwork(20, 'ring(p)', model));
  reportRatio({ name: `20 nodes with one link, ${faults || 'no faults'}`, seconds, finished });
}

const dense = writeNetwork(100_000, 'erdos_renyi(p, probability: 50%)');
report({ name: 'refusal of a dense `erdos_renyi` on 100,000 nodes', value: measureCommand(dense), unit: 'CPU-s', maxValue: 1 });
rmSync(folder, { recursive: true });
