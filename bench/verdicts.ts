// What the one verdict costs `check` of files without an open promise. DSYS_BENCH_BEFORE names the dsys.cjs of a build without it.
import { join } from 'node:path';
import { measureOnce } from './cpu-seconds.ts';
import { report } from './report.ts';

const before = process.env.DSYS_BENCH_BEFORE;

const files = [
  'examples/etcd-three-zones',
  'examples/checkout',
  'examples/leaf-spine',
  'examples/payments-three-regions',
  'bench/systems/monzo',
  'bench/systems/tidb',
];

const rounds = 7;

for (const file of files) {
  const args = ['check', join(import.meta.dirname, `../../${file}.dsys`)];
  const measurePair = () => ({ now: measureOnce(args, 0).seconds, old: before ? measureOnce(args, 0, before).seconds : 1 });
  // The first process of a build saves its code cache.
  measurePair();
  const pairs = Array.from({ length: rounds }, measurePair).sort((a, b) => a.now / a.old - b.now / b.old);
  const { now, old } = pairs[rounds >> 1]!;
  const reference = before && { reference: { name: 'before', value: old }, maxRatio: 1 };
  report({ name: `check ${file}`, unit: 'CPU-s', value: now, ...reference });
}
