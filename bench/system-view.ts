// The complete system view of 2,000 peers in the language server, against `dsys analyze`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { measureView } from './editor-session.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const file = join(root, 'bench/peers.dsys');
const times: number[] = [];
for (let round = 0; round < 3; round++) times.push(await measureView(root, readFileSync(file, 'utf8')));
const reference = { name: 'dsys analyze', value: measureUsage(['analyze', file], 1).seconds };
report({ name: 'the complete view of 2,000 peers', value: percentile(times, 0.5), unit: 'CPU-s', reference, maxRatio: 1.5 });
