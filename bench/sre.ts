// The check and the HTML report of a system in two regions, with four errors. The goals are a quarter and a fifth of release 0.4.
import { join } from 'node:path';
import { againstRelease } from './cpu-seconds.ts';
import { report } from './report.ts';

const file = join(import.meta.dirname, '../../test/pipeline/replay/reported/sre.dsys');
report(againstRelease('dsys check sre.dsys, median', ['check', file], 1, 0.25));
report(againstRelease('dsys analyze --format html, sre.dsys, median', ['analyze', file, '--format', 'html'], 1));
