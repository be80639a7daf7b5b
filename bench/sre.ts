// The check and the HTML report of a system in two regions, with four errors.
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const file = join(import.meta.dirname, '../../test/pipeline/replay/reported/sre.dsys');
report({ name: 'dsys check sre.dsys, median', value: measureUsage(['check', file], 1).seconds, unit: 'CPU-s' });
const { seconds } = measureUsage(['analyze', file, '--format', 'html'], 1);
report({ name: 'dsys analyze --format html, sre.dsys, median', value: seconds, unit: 'CPU-s' });
