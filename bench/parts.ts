// A check of a system with parts against one of its written-out text, fresh and after an edit, and how it grows with the copies.
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { checkFile } from '../src/pipeline/check.ts';
import { summaryOf } from '../src/pipeline/summary.ts';
import { percentile, report } from './report.ts';

const library = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
const zones = ['a', 'b', 'c'];

const writeCell = (own: string, home: string): string => `
  node ${own}api[2] in ${home} (capacity: capacity)
  node ${own}store[3] in ${home}
  run Etcd as ${own}db on ${own}store
  service ${own}Api { needs serving(${own}api), ${own}db }
  workload ${own}tenants { call ${own}Api with (rate: 100/s) }`;

/** @param capacity differs in each round, so that no analysis is reused. */
type Write = (copies: number, capacity: number) => string;

const writeHead = (capacity: number): string => `import Etcd from "dsys/products"\nconst capacity = ${capacity}/s\n`;

const writeParts: Write = (copies, capacity) => `${writeHead(capacity)}
part Cell(home: Zone) {${writeCell('', 'home')}
}
system S {
  zone a, b, c
  part cell[${copies}] = Cell([a, b, c])
  faults One { crash any node }
}`;

const writeOut: Write = (copies, capacity) => {
  const cells = Array.from({ length: copies }, (_, at) => {
    const own = `cell${at}_`;
    return `${writeCell(own, zones[at % zones.length]!)}\n  domain cell cell${at} = ${own}api + ${own}store`;
  });
  return `${writeHead(capacity)}system S {\n  zone a, b, c${cells.join('')}\n  faults One { crash any node }\n}`;
};

let round = 0;

/** CPU time suffers less than the clock from other work on the machine. */
function timed<Value>(work: () => Value): { readonly value: Value; readonly ms: number } {
  const before = process.threadCpuUsage();
  const value = work();
  const { user, system } = process.threadCpuUsage(before);
  return { value, ms: (user + system) / 1000 };
}

function check(workspace: Workspace, uri: string, text: string): number {
  const { value, ms } = timed(() => {
    workspace.setText(uri, text);
    const checked = checkFile(workspace, uri);
    return summaryOf(checked, { scenarios: 'apart' });
  });
  if (value.some(({ kind }) => kind === 'breaks')) throw new Error('the system has errors');
  return ms;
}

const checkFresh = (write: Write, copies: number): number => check(library.fork(), `file:///${++round}.dsys`, write(copies, 200 + round));

/** The medians of some measurements that take turns, after as many rounds to warm up. */
function measure(rounds: number, ...works: readonly (() => number)[]): number[] {
  const samples = Array.from({ length: 2 * rounds }, () => works.map((work) => work())).slice(rounds);
  return works.map((_, at) =>
    percentile(
      samples.map((row) => row[at]!),
      0.5,
    ),
  );
}

function edit(write: Write, copies: number): () => number {
  const [workspace, uri] = [library.fork(), `file:///${++round}.dsys`];
  return () => check(workspace, uri, write(copies, 200 + ++round));
}

const comparisons = {
  'check of 30 copies': measure(
    9,
    () => checkFresh(writeParts, 30),
    () => checkFresh(writeOut, 30),
  ),
  'check of 30 copies after an edit': measure(9, edit(writeParts, 30), edit(writeOut, 30)),
};
for (const [name, [value = 0, reference = 0]] of Object.entries(comparisons))
  report({ name, value, unit: 'CPU-ms', reference: { name: 'written out', value: reference }, maxRatio: 1.2 });

function elaborate(copies: number): number {
  const workspace = library.fork();
  workspace.setText('file:///copies.dsys', writeParts(copies, 200));
  return timed(() => workspace.check('file:///copies.dsys')).ms;
}

const growths = {
  'names and types of 1,000 copies': measure(
    3,
    () => elaborate(1000),
    () => elaborate(100),
  ),
  'check of 1,000 copies': [checkFresh(writeParts, 1000), ...measure(3, () => checkFresh(writeParts, 100))],
};
for (const [name, [value = 0, reference = 0]] of Object.entries(growths))
  report({ name, value, unit: 'CPU-ms', reference: { name: '100 copies', value: reference }, maxRatio: 12 });
