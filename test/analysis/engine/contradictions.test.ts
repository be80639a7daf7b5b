// Files on which two commands of 0.3 gave different answers.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { acceptLines } from '../../../src/analysis/harms/accept-lines.ts';
import { overviewsOf } from '../../../src/pipeline/services.ts';
import { changesOf } from '../../pipeline/diff/compare.ts';
import { analyze, check, plan } from './commands.ts';

const read = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');

test.each(['shrink', 'storage'])('the plan for %s fails, like the check of its result', (name) => {
  expect(plan(read(`${name}-plan`))).toBe(false);
  expect(check(read(`${name}-after`)).errors).toMatchObject([{ code: 'DS3901' }]);
  expect(analyze(read(`${name}-after`)).overview.headline.verdict).toBe('breaks');
});

test('a plan is only partly checked if the system is', () => {
  expect(plan(read('omission-plan'))).toBe('undecided');
});

test('a second zone whose loss can lose writes is worse', () => {
  expect(changesOf(read('kafka-old'), read('kafka-new'))).toMatchObject([{ effect: 'worse', kind: 'survival' }]);
});

test.each([
  ['shrink-after', 'down'],
  ['unplaced', 'unknown'],
])('the JSON report on %s has the table of the overview', (name, state) => {
  const cells = overviewsOf(check(read(name)).checked.code, {}, 1)[0]?.failures.rows[0]?.cells;
  expect(cells?.map(({ text }) => text)).toEqual(analyze(read(name)).overview.rows[0]?.cells.map(({ text }) => text));
  expect(cells?.map((cell) => cell.state)).toContain(state);
});

test.each([
  ['unplaced', 'Checkout', 'not-checked', 'unknown'],
  ['two-models', 'Checkout', 'pauses', 'pause'],
  ['cut-link', 'Checkout', 'pauses', 'pause'],
  ['wording', 'Log', 'not-checked', 'unknown'],
])('in %s, the table and the map agree about %s', (name, row, status, tone) => {
  const { cell, click } = analyze(read(name));
  expect([cell(row, 'zone:a')?.status, click('a')[row]]).toEqual([status, tone]);
});

test('zones and regions have a column each, and lost writes hide no stop', () => {
  const { cell, overview } = analyze(read('tickets'));
  expect(cell('Checkout', 'zones:zone of AZ')?.outcomes).toEqual(['lost_writes']);
  expect(cell('Checkout', 'zones:zone of Region')).toMatchObject({ outcomes: ['stops', 'lost_writes'], pause: null, isAccepted: true });
  expect(overview.headline.verdict).toBe('holds');
});

test('turning off synchronous replication improves nothing', () => {
  expect(changesOf(read('tickets'), read('tickets-pr')).filter(({ effect }) => effect === 'better')).toEqual([]);
});

test('the line that accepts the stop of a service is limited to its fault model', () => {
  const { checked, errors } = check(read('tickets-before-accepts'));
  const stops = errors.filter(({ service, code }) => service === 'Checkout' && code === 'DS3901');
  expect(acceptLines(checked.code, stops, 'x')).toEqual(['accept stops of Checkout under Region because "x"']);
});

test('accepted problems get no search for fixes', () => {
  expect(check(read('tickets')).checked.lacksFixes).toBe(false);
  expect(check(read('tickets-before-accepts')).checked.lacksFixes).toBe(true);
});

test('a service stops with a deployment that a safety requirement stops', () => {
  const { checked } = check(`protocol P { requires liveness available(majority(members))  requires safety n > 3 else stops }
    system S { node x[3]  faults F { crash 1 of x }  run P on x  service Api { needs P } }`);
  expect(checked.services[0]?.holds).toBe(false);
});

test('the witness against two alternative quorums takes both of them', () => {
  const { errors } = check(`protocol P(A: Quorum, B: Quorum) { requires liveness available(A) or available(B) }
    system S { zone a, b, c  node x[4] in [a, b, b, c]  node y[3] in [a, a, c]  faults F { outage 1 of [a, b, c] }
      run P(A: atleast(4, x), B: majority(y)) on x + y }`);
  expect(errors).toMatchObject([{ witness: { outages: ['a'] } }]);
});

test.each([true, false])('a member that loses its storage is no free failure, with synchronous_mode: %s', (isSynchronous) => {
  const text = `import Etcd, Postgres from "dsys/products"
    system S {
      ${['p1', 'p2', 'etcd[3]', 'san'].map((name) => `node ${name} (mtbf: 900d, mttr: 10min)`).join('\n')}
      faults San { crash 1 of san with (recovers: true) }
      run Etcd on etcd
      run Postgres(synchronous_mode: ${isSynchronous}) as db on postgres: p1 + p2, etcd: etcd
      dependencies of p1 { needs san }
      service App { needs db  requires availability >= 99.999% }
    }`;
  const { services, caveats } = check(text).checked;
  expect(services[0]?.availability?.holds).toBe('undecided');
  expect(caveats.some((each) => 'gap' in each && each.gap.name === 'member-dependencies')).toBe(!isSynchronous);
  expect(analyze(text).cell('App', 'node')?.pause).toBeNull();
});
