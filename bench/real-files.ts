// The editor and the commands on realistic, broken and large systems.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { editorSession } from './editor-session.ts';
import { cpuTimeIn } from './promela.ts';
import { percentile, report } from './report.ts';
import { realisticSystems } from './systems.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

function largeSystem(webZones: string, services: readonly string[]): string {
  return `system Big {
  zone a, b, c (mtbf: 365d, mttr: 50min)
  node web[3] in ${webZones} (mtbf: 30d, mttr: 2min)
  faults ZoneLoss { outage 1 of [a, b, c] }
  ${services.join('\n  ')}
}`;
}

/** 2,000 services, each of which needs the next. The last needs a node in `zones`. */
function chain(zones: string): string {
  const services = Array.from({ length: 1999 }, (_, i) => `service S${i} { needs S${i + 1} }`);
  return largeSystem(zones, [...services, 'service S1999 { needs atleast(1, web) }']);
}

/** 200 services with their own nodes. Many depend on `S1`, whose nodes are in `zones`. */
function graph(zones: string): string {
  const services = Array.from({ length: 200 }, (_, i) => [
    `node n${i}[3] in ${i === 1 ? zones : '[a, b, c]'} (mtbf: 30d, mttr: 2min)`,
    `service S${i} { needs atleast(2, n${i})${i > 3 ? `, S${i >> 1}, S${Math.floor(i / 3)}` : ''} }`,
  ]);
  return largeSystem('[a, b, c]', services.flat());
}

function cpuSeconds(command: string, exitCode = 0): number {
  const dsys = `"${process.execPath}" "${join(root, 'dist/cli/dsys.cjs')}"`;
  return cpuTimeIn(folder, `${dsys} ${command} > /dev/null; [ $? = ${exitCode} ]`).seconds;
}

function medianSeconds(command: string, exitCode = 0): number {
  const times = Array.from({ length: 3 }, () => cpuSeconds(command, exitCode));
  return percentile(times, 0.5);
}

/** Reports and returns the CPU time of a command. */
function reportCommand(command: string, exitCode = 0): number {
  const value = medianSeconds(command, exitCode);
  report({ name: `dsys ${command}`, value, unit: 'CPU-s' });
  return value;
}

function measureCommands(): void {
  cpuSeconds('init etcd');
  reportCommand('check tickets.dsys');
  reportCommand('analyze tickets.dsys');
  reportCommand('diff tickets.dsys tickets-pr.dsys');
  reportCommand('test etcd.dsys');

  const diff = reportCommand('diff graph.dsys broken-graph.dsys');
  const both = { name: 'analyzing both', value: medianSeconds('analyze graph.dsys') + medianSeconds('analyze broken-graph.dsys', 1) };
  report({ name: 'diff of 200 services', value: diff, unit: 'CPU-s', reference: both });

  const failing = reportCommand('check broken-chain.dsys', 1);
  const passing = { name: 'a passing one', value: medianSeconds('check chain.dsys') };
  report({ name: 'a failing chain of 2,000 services', value: failing, unit: 'CPU-s', reference: passing, maxRatio: 2 });
}

async function measureOneFile(tickets: string): Promise<void> {
  const { times, peakMegabytes } = await editorSession(root, [tickets], 7);
  report({ name: 'edit to complete diagnostics, tickets, median', value: percentile(times.flat(), 0.5), unit: 'ms' });
  report({ name: 'peak memory of the language server, tickets', value: peakMegabytes, unit: 'MB', maxValue: 250 });
}

async function measureEditor(tickets: string, brokenTickets: string): Promise<void> {
  const recovery = readFileSync(join(root, 'examples/disaster-recovery.dsys'), 'utf8').replace(
    'node db_us in us_a',
    '$& (mtbf: 90d, mttr: 1h)',
  );
  const systems = [
    ...realisticSystems(root),
    { name: 'tickets', text: tickets, broken: brokenTickets },
    { name: 'disaster recovery', text: recovery, broken: recovery.replace('node web_us[4]', 'node web_us[3]') },
  ];
  const names = systems.flatMap(({ name }) => [name, `broken ${name}`]);
  const texts = systems.flatMap(({ text, broken }) => [text, broken]);
  // With fewer edits, the 95th percentile would be the maximum.
  const { times, peakMegabytes } = await editorSession(root, texts, 21);
  const delays = times.map((each) => percentile(each, 0.95));
  const reportDelay = (name: string | undefined, value: number): void =>
    report({ name: `edit to complete diagnostics, ${name}, 95th percentile`, value, unit: 'ms' });
  for (const [at, delay] of delays.entries()) reportDelay(names[at], delay);
  reportDelay('slowest system', Math.max(...delays));
  report({ name: 'peak memory of the language server, all systems', value: peakMegabytes, unit: 'MB', maxValue: 250 });
}

const files = {
  tickets: readFileSync(join(root, 'test/analysis/engine/reported/tickets.dsys'), 'utf8'),
  'tickets-pr': readFileSync(join(root, 'test/analysis/engine/reported/tickets-pr.dsys'), 'utf8'),
  graph: graph('[a, b, c]'),
  'broken-graph': graph('[a, a, c]'),
  chain: chain('[a, b, c]'),
  'broken-chain': chain('a'),
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, `${name}.dsys`), text);
await measureOneFile(files.tickets);
await measureEditor(files.tickets, files['tickets-pr']);
measureCommands();
