// The explorer's goals were set in seconds, on a machine where 5fc7739b explored a ring of 14 nodes in 12.5 s. That release can't finish
// the larger models, so the same search is repeated here as a reference, which turns each goal into a ratio.
import { join } from 'node:path';
import { ringElection } from '../test/execution/explorer/known-models.ts';
import { cpuTimeOf } from './promela.ts';
import type { Measurement } from './report.ts';

const originalSeconds = 12.5;

const cli = join(process.env.DSYS_BENCH_RELEASE ?? '', 'dist/cli/dsys.cjs');
const { seconds } = cpuTimeOf(`"${process.execPath}" "${cli}" explore model.dsys --jobs 1`, 'model.dsys', ringElection(14));

export function goalOf(goalSeconds: number): Pick<Measurement, 'reference' | 'maxRatio'> {
  return { reference: { name: 'released ring', value: seconds }, maxRatio: goalSeconds / originalSeconds };
}
