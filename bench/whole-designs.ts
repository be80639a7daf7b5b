// The CPU time of checking the files of designs/: in a new process, and after an edit in the editor.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage, type Usage } from './cpu-seconds.ts';
import { type Edit, measureThreads } from './editor-session.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const edits = 5;

/** The targets in seconds are those of a machine on which a small file takes this long. */
const smallSeconds = 0.4;

interface Design {
  readonly name: string;
  readonly text: string;
  readonly status: number;
  readonly maxColdSeconds: number;
  readonly maxEditSeconds?: number;
  readonly maxMegabytes?: number;
}

const read = (name: string): string => readFileSync(join(root, `bench/designs/${name}.dsys`), 'utf8');

/** Ten nodes for each site, and no goal about time or load. */
function writeSites(sites: number, shape: string): string {
  return `import CometBFT from "dsys/products"
system Sites {
  node router[${sites}] (forwards: true, mtbf: 90d, mttr: 1h)
  node validator[router.size] (forwards: false)
  node signer[3 * router.size] (forwards: false)
  node sentry[2 * router.size] (forwards: true)
  node api[3 * router.size] (forwards: false)
  link ${shape}
  link validator -- own(signer) + own(sentry)
  link router -- own(api)
  link mesh(sentry)
  link router -- own(sentry)
  dependencies of validator { needs majority(own(signer)) }
  run CometBFT(full_nodes: sentry) as chain on validator
  service Api { needs majority(api), chain }
  faults Machines { crash 2 of signer + sentry + api + router }
}`;
}

const designs: readonly Design[] = [
  {
    name: '300 nodes without time or load',
    text: writeSites(30, 'small_world(router, neighbors: 4)'),
    status: 0,
    maxColdSeconds: 1.5,
    maxEditSeconds: 0.2,
  },
  { name: 'chain', text: read('chain'), status: 1, maxColdSeconds: 2, maxEditSeconds: 1 },
  { name: 'storage', text: read('storage'), status: 1, maxColdSeconds: 3, maxEditSeconds: 1.5 },
  { name: 'payments', text: read('payments'), status: 1, maxColdSeconds: 5, maxEditSeconds: 1.5 },
  { name: 'wan', text: read('wan'), status: 1, maxColdSeconds: 4, maxMegabytes: 300 },
];

const editFailureRate: Edit = (text, version) => text.replace(/(?<=mtbf(: | = ))90d/, `${90 + version}d`);

function check(text: string, status: number): Usage {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
  const file = join(folder, 'design.dsys');
  writeFileSync(file, text);
  const usage = measureUsage(['check', file], status);
  rmSync(folder, { recursive: true });
  return usage;
}

const smallText = `import Etcd from "dsys/products"
system Small { node etcd[3]  faults One { crash 1 of etcd }  run Etcd on etcd }`;
const small = { name: 'a small file', value: check(smallText, 0).seconds };

for (const { name, text, status, maxColdSeconds, maxEditSeconds, maxMegabytes } of designs) {
  const { seconds, peakMegabytes } = check(text, status);
  report({ name: `dsys check, ${name}`, value: seconds, unit: 'CPU-s', reference: small, maxRatio: maxColdSeconds / smallSeconds });
  if (maxMegabytes) report({ name: `dsys check, ${name}, peak memory`, value: peakMegabytes, unit: 'MB', maxValue: maxMegabytes });
  if (!maxEditSeconds) continue;
  const { main } = await measureThreads(root, text, edits, editFailureRate);
  report({
    name: `an edit of ${name}, main thread`,
    value: main,
    unit: 'CPU-s',
    reference: small,
    maxRatio: maxEditSeconds / smallSeconds,
  });
}

// Only a small random shape is also judged in other draws, so the growth is that of a fixed one.
const few = { name: '10 sites', value: check(writeSites(10, 'ring(router)'), 0).seconds };
report({
  name: 'dsys check, 100 sites',
  value: check(writeSites(100, 'ring(router)'), 0).seconds,
  unit: 'CPU-s',
  reference: few,
  maxRatio: 15,
});
