/* The summary of calls by their callers. The judge counts the rows of the trace. */

import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { Calls } from '../../../src/execution/simulator/clients/calls.ts';
import { countServedSoFar } from '../../../src/execution/simulator/summary/called.ts';
import { requestOutcomes } from '../../../src/execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../../src/execution/simulator/trace/trace.ts';
import type { Served, ServedRow } from '../../../src/findings/served-rows.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { uncheckedSystems } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { casesOf } from '../../support/tries.ts';

const echo = 'protocol Echo { operation Ask()  on op: Ask { reply to op } }';
/** In ns. */
const [duration, timeout] = [6e9, 300e6];

function run(text: string) {
  const code = uncheckedSystems('served.dsys', text)[0]!;
  return runScenarios({ code, scenarios: [], seed: 1, runs: 1, trace: true, summary: true, constants: {}, limits: defaultLimits })
    .results[0]!;
}

const designs = fc.record({
  zones: fc.constantFrom(1, 2, 3, 25),
  retries: fc.nat(2),
  goal: fc.constantFrom(undefined, 25, 45),
  from: fc.constantFrom(0, 0, 2),
  fault: fc.constantFrom('crash(n[0], for: 1s)', 'isolate(app[0], for: 2s)', 'pause(n[1], for: 1s)', 'crash(web, for: 1s)'),
});

function write({ zones, retries, goal, from, fault }: typeof designs extends fc.Arbitrary<infer Drawn> ? Drawn : never): string {
  const names = Array.from({ length: zones }, (_, at) => `z${at}`).join(', ');
  const patience = `rate: 8/s, timeout: ${timeout / 1e6}ms, retries: ${retries}`;
  return `${echo}
  system S {
    zone ${names}  node n[2]  node web (capacity: 1000/s)  node app[${Math.max(2, zones)}] in [${names}]
    link nodes -- nodes with (latency: 5ms..30ms)
    run Echo on n
    service Site { needs web }
    workload users on app { call Ask() to any(n) with (${patience})  call Site with (${patience}) }
    scenario Run (duration: 6s, measure_from: ${from}s) {
      at 2500ms ${fault}
      expect success(Ask) >= 100%  expect success(Site) >= 50%
      ${goal ? `expect p99(latency(Ask)) <= ${goal}ms` : ''}
    }
  }`;
}

function listCalls({ kind, time, node, link, annex }: Trace) {
  const rows = [...kind.keys()];
  const ends = new Map(rows.filter((at) => kind[at] === EventKind.reply || kind[at] === EventKind.giveUp).map((at) => [link[at], at]));
  const calls = rows.flatMap((at) => {
    const last = kind[at] === EventKind.call ? ends.get(link[at]) : undefined;
    return last === undefined
      ? []
      : { name: 'Ask', caller: node[at]!, start: time[at]!, end: time[last]!, isGood: kind[last] === EventKind.reply };
  });
  const { client = [], start = [], end = [], outcome = [] } = annex?.requests ?? {};
  const requests = [...client].map((caller, at) => {
    return { name: 'Site', caller, start: start[at]!, end: end[at]!, isGood: requestOutcomes[outcome[at]!] === 'answered' };
  });
  return [...calls, ...requests];
}

function add(rows: readonly ServedRow[], ...kinds: number[]): number {
  return rows.flatMap(({ steps }) => steps).reduce((sum, step) => kinds.reduce((more, kind) => more + step[kind]!, sum), 0);
}

function checkRow(row: ServedRow, own: ReturnType<typeof listCalls>, limit: number): void {
  const steps = Array.from({ length: 60 }, () => [0, 0, 0]);
  for (const { start, end, isGood } of own)
    steps[Math.min(59, Math.floor(start / (duration / 60)))]![isGood ? Number(end - start > limit) : 2]!++;
  expect(row.steps).toEqual(steps);
  const waits = own.flatMap(({ start, end, isGood }) => (isGood ? end - start : [])).sort((a, b) => a - b);
  expect(row.p99 ?? -1).toBeCloseTo(waits[Math.ceil((99 * waits.length) / 100) - 1] ?? -1, -1);
}

test('each call of the trace is in one step of one row, and the headline has their sums', async () => {
  const seen = new Set<string>();
  const law = fc.property(designs, (design) => {
    const { summary, shown } = run(write(design));
    const { rows } = summary!.served!;
    const calls = listCalls(shown!.trace!).filter(({ end }) => end >= design.from * 1e9);
    expect(add(rows, 0, 1, 2)).toBe(calls.length);
    for (const row of rows) {
      const zoneOf = (caller: number) => shown!.trace!.zones[caller];
      const isApart = (caller: number) => rows.some(({ name, zone }) => name === row.name && zone === zoneOf(caller));
      const own = calls.filter(({ name, caller }) => name === row.name && (row.zone ? zoneOf(caller) === row.zone : !isApart(caller)));
      const limit = row.name === 'Ask' && design.goal ? design.goal * 1e6 : timeout;
      checkRow(row, own, limit);
      if (row.callerCount === row.callers.length) expect(row.callers).toEqual(expect.arrayContaining(own.map(({ caller }) => caller)));
      for (const [kind, word] of ['good', 'late', 'failed'].entries()) if (add([row], kind) > 0) seen.add(`${row.name} ${word}`);
      if (row.others) seen.add('others');
    }
    const { subject, outcome } = summary!.explanation!;
    const told = rows.filter(({ name }) => name === subject.name);
    if (outcome.kind === 'calls-fail') expect([add(told, 2), add(told, 0, 1, 2)]).toEqual([outcome.count, outcome.total]);
    seen.add(outcome.kind);
  });
  await fc.assert(law, casesOf(160, 16));
  expect([...seen]).toEqual(expect.arrayContaining(['Ask late', 'Ask failed', 'Site good', 'Site failed', 'others', 'calls-fail']));
});

test('of many zones and services, the harmed keep their rows, and the summary stays small', () => {
  const list = (count: number, make: (at: number) => string, by: string) => Array.from({ length: count }, (_, at) => make(at)).join(by);
  const zones = list(100, (at) => `z${at}`, ', ');
  const { summary, shown } = run(`system S {
    zone ${zones}  node web (capacity: 100000/s)  node db (capacity: 100000/s)  node app[100] in [${zones}]
    ${list(20, (at) => `service S${at} { needs ${at === 17 ? 'db' : 'web'} }`, '\n')}
    workload users on app { ${list(20, (at) => `call S${at} with (rate: 1/s, timeout: 100ms)`, '\n')} }
    scenario Run (duration: 2s) { at 1s crash(db)  expect success(S17) >= 99% }
  }`);
  const { rows } = summary!.served!;
  expect(JSON.stringify(summary!.served).length).toBeLessThan(20_000);
  expect(add(rows, 0, 1, 2)).toBe(shown!.trace!.annex!.requests!.client.length);
  expect(new Set(rows.filter(({ isMissed }) => isMissed).map(({ name }) => name))).toEqual(new Set(['S17']));
  expect(new Set(rows.filter(({ zone }) => zone).map(({ name }) => name))).toEqual(new Set(['S17']));
  expect(rows.at(-1)).toMatchObject({ name: '', others: 9, p99: null });
});

test('callers that a line chooses have their own row and goal', () => {
  const { summary } = run(`${echo}
  system S {
    node n  node near  node far
    link n -- near with (latency: 1ms)  link n -- far with (latency: 50ms)
    run Echo on n
    workload users on near + far { call Ask() to n with (rate: 10/s) }
    scenario Run (duration: 2s) { expect p50(latency(Ask)) <= 80ms on far }
  }`);
  const [near, far] = summary!.served!.rows;
  expect([near!.group, near!.goal, add([near!], 1)]).toEqual([undefined, undefined, 0]);
  expect([far!.group, far!.goal, add([far!], 0)]).toEqual(['far', { statistic: 'p50', limit: 80e6, measured: 100e6 }, 0]);
});

test('in the middle of a run, it has the calls that have ended, and changes nothing', () => {
  const text = write({ zones: 3, retries: 1, goal: 45, from: 0, fault: 'isolate(app[0], for: 2s)' });
  const { invoke } = Calls.prototype;
  let early: { served: Served; now: number } | undefined;
  const spy = vi.spyOn(Calls.prototype, 'invoke').mockImplementation(function (this: Calls, ...given) {
    if (this.kernel.now > 4e9) early ??= { served: countServedSoFar(this)!, now: this.kernel.now };
    return invoke.apply(this, given);
  });
  const watched = run(text);
  spy.mockRestore();
  const ended = listCalls(watched.shown!.trace!).filter(({ name, end }) => name === 'Ask' && end <= early!.now);
  const { rows } = early!.served;
  expect([add(rows, 0, 1), add(rows, 2)]).toEqual([true, false].map((wanted) => ended.filter(({ isGood }) => isGood === wanted).length));
  expect([early!.served.duration, ...rows.map(({ goal }) => goal?.limit)]).toEqual([duration, 45e6, 45e6, 45e6]);
  expect(watched.summary).toEqual(run(text).summary);
});
