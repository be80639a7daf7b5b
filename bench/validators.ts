// The CPU time of `dsys check` in a new process, for 2,500 imported validators with 400 operators, 19 providers and 5 clients.
import { join } from 'node:path';
import { readValidators, wholeSet } from '../src/readers/import/validators.ts';
import { writeValidators } from '../src/readers/import/write-validators.ts';
import { cpuTimeOf } from './promela.ts';
import { percentile, report } from './report.ts';

const rows = Array.from({ length: 2500 }, (_, at) => `v${at},${Math.round(1e7 / (at + 20))},op${(7 * at) % 400},p${at % 19},c${at % 5}`);
const text = writeValidators(wholeSet([readValidators(['name,stake,operator,provider,client', ...rows].join('\n'))]), 'validators.csv');
const check = `"${process.execPath}" "${join(import.meta.dirname, '../cli/dsys.cjs')}" check --strict main.dsys`;
const times = Array.from({ length: 9 }, () => cpuTimeOf(check, 'main.dsys', text).seconds);
report({ name: 'dsys check of 2,500 validators, CPU time, median', value: percentile(times, 0.5), unit: 's', maxValue: 1 });
