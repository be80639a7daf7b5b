import { expect, test } from 'vitest';
import { renderExport } from '../../../src/output/report/exports/export.ts';
import { exportFormats } from '../../../src/output/report/exports/formats.ts';
import { TraceReader } from '../../../src/stored/trace/trace-reader.ts';
import { readRecords, runToSave } from '../../output/report/saved-runs.ts';

function runShop(call = 'rate: 20/s, timeout: 100ms', goal = 'success(Checkout) >= 99%') {
  return runToSave(`system Shop {
    node api (capacity: 1000/s, cpu: 1ms)
    workload shoppers { call Checkout with (${call}, arrival: constant) }
    service Checkout { needs serving(api) }
    scenario Crash (duration: 2s) { at 1490ms crash(api)  expect ${goal} }
  }`);
}

function read(text: string) {
  const reader = new TraceReader();
  reader.push(text);
  return reader.finish();
}

test('requests change the digest and the summary, but add no row', () => {
  const [few, many] = [runShop(), runShop('rate: 200/s, timeout: 100ms')];
  expect(few.digest).not.toBe(many.digest);
  expect(few.trace!.length).toBe(many.trace!.length);
  expect(few.metrics.requests).toMatchObject([{ service: 'Checkout', calls: 40, succeeded: 30, latency: { max: 1e6 } }]);
  expect(few.summary.sentence).toBe('10 of 40 requests to `Checkout` fail after `api` crashes.');
  expect(few.summary.detail).toContain('between 1.5s and 1.95s');
  expect(runShop(undefined, 'success(Checkout) >= 50%').summary.sentence).toBe(few.summary.sentence);
  expect(runShop(undefined, 'p99(latency(Checkout)) <= 500us  expect success(Checkout) >= 50%').summary.sentence).toBe(
    'The p99 latency of `Checkout` is 1ms in `Crash`.',
  );
});

test.each([
  ['rate: 20/s, timeout: 100ms, retries: 1', 'timeout', 2.15e9, 10],
  ['rate: 20/s', 'open', 2e9, 0],
])('files and exports have the requests with %s', (call, outcome, end, givenUp) => {
  const { header, trace, save, stream } = runShop(call);
  expect(stream()).toBe(save());
  expect(readRecords(save(), 'requests').at(-1)).toEqual([1.95e9, end, null, 'shoppers', 'Checkout', outcome]);
  const render = (format: (typeof exportFormats)[number], file = read(save())) => [...renderExport(format, file)].join('');
  for (const format of exportFormats) expect(render(format)).toBe(render(format, { header, trace: trace!, whole: true }));
  expect(render('csv-summary')).toContain(`,40,30,${givenUp},1000000,`);
  expect(render('edn').split(`:error :${outcome}`)).toHaveLength(11);
  expect(render('mermaid')).toContain('as workload shoppers');
});

test('a damaged table is refused, and one without the last line is left out', () => {
  const file = runShop().save();
  for (const damaged of [file.replace('"answered"', '"timeout"'), file.replace(/.*"table".*\n/, ''), file.replace('"records":[', '$&7,')])
    expect(() => read(damaged)).toThrow('was edited or damaged');
  expect(read(file.slice(0, -5))).toMatchObject({ whole: false, trace: { annex: undefined } });
});

test('a file has sides, links and routes as data', () => {
  const file = runToSave(`protocol P { message M  on start { broadcast M }  on m: M { } }
    system S {
      node a  node b  node c
      link a -- b with (latency: 1ms)
      link b -- c with (latency: 2ms)
      run P on {a, c}
      scenario R (duration: 3s) { at 1s partition(a, {b, c})  at 2s cut(b, c) }
    }`).save();
  expect(readRecords(file, 'faults')).toMatchObject([{ sides: [['a'], ['b', 'c']] }, { from: ['b'], to: ['c'], isOneWay: false }]);
  expect(readRecords(file, 'hops').filter((hop) => hop[4] === 0)).toEqual([
    [0, 1e6, 'a', 'b', 0],
    [1e6, 3e6, 'b', 'c', 0],
  ]);
});
