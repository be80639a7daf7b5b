// The studies take minutes to run, so this only keeps them valid, and in agreement with their data and the manual.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import measurements from '../docs/studies/consensus.json' with { type: 'json' };
import { expand } from '../src/language/model/expand/expand.ts';
import { describeAccuracy } from '../src/output/report/accuracy.ts';
import { workspace } from './support/library.ts';

const folder = new URL('../docs/studies/', import.meta.url);

test.each(readdirSync(folder).filter((name) => name.endsWith('.dsys')))('%s can be run', (name) => {
  const url = new URL(name, folder);
  workspace.setText(url.href, readFileSync(url, 'utf8'));
  const { findings, systems } = workspace.check(url.href);
  const all = [...findings, ...systems.flatMap((code) => expand(code).findings)];
  expect(all.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
});

test('consensus.json has every system of the study, with its conditions and measured figures', () => {
  const text = readFileSync(new URL('consensus.dsys', folder), 'utf8').replace(/(?<=\d)_/g, '');
  const written = [...text.matchAll(/^system (\w+) \{(.*?)^\}/gms)].map(([, system, body = '']) => {
    const read = (pattern: RegExp) => Number(pattern.exec(body)?.[1]) || undefined;
    const [, first, last = first] = /crash\(v\[(\d+)(?:\.\.(\d+))?/.exec(body) ?? [];
    const crashed = first ? Number(last) - Number(first) + 1 : 0;
    const measured = { time: read(/125% \* (\d+)ms/), rate: read(/75% \* (\d+)\/s/) };
    return [system, { validators: read(/node v\[(\d+)/), crashed, offered: read(/rate: (\d+)/), measured }];
  });
  const data = measurements.map(({ system, validators, crashed, offered, measured }) => [
    system,
    { validators, crashed, offered, measured },
  ]);
  expect(Object.fromEntries(data)).toEqual(Object.fromEntries(written));
});

test('the manual has the table and the range of consensus.json', () => {
  const url = new URL('../background/measurements.md', folder);
  const number = (value: number) => value.toLocaleString('en-US');
  const error = (ratio: number) => `${ratio > 1.005 ? '+' : ''}${Math.round(100 * (ratio - 1)) || 0}%`.replace('-', '−');
  const rows = measurements.map(({ protocol, validators, crashed, offered, figure, measured, simulated }, at) => {
    const name = protocol === measurements[at - 1]?.protocol ? '' : `${protocol} `;
    const times = `${figure} ${number(measured.time)} ms | ${number(simulated.time)} ms | ${error(simulated.time / measured.time)}`;
    const rates = measured.rate && simulated.rate ? `${number(measured.rate)} | ${error(simulated.rate / measured.rate)}` : '– | –';
    return `| ${name}| ${validators}, ${crashed} | ${number(offered)} | ${times} | ${rates} |\n`;
  });
  const page = readFileSync(url, 'utf8').replace(/(?<=^\| protocol \|.*\n.*\n)(\| .*\n)+/m, rows.join(''));
  if (process.env.UPDATE) writeFileSync(url, page);
  expect(readFileSync(url, 'utf8')).toContain(`---|\n${rows.join('')}\n`);
  expect(page.replaceAll('\n', ' ').toLowerCase()).toContain(describeAccuracy('calm'));
});
