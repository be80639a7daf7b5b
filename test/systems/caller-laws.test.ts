// The figures for chosen callers, on generated systems. The judge reads only the trace.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { requestOutcomes } from '../../src/execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../src/execution/simulator/trace/trace.ts';
import { renderJson } from '../../src/output/report/json.ts';
import { SourceLocator } from '../../src/output/report/sources.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { uncheckedSystems } from '../support/library.ts';
import { runScenarios } from '../support/run-scenarios.ts';
import { casesOf } from '../support/tries.ts';
import { keys, type Line, seconds, textWithVisitors, type Visit, visitorZones, visits } from './callers.ts';

interface Row {
  callee: string;
  workload: string;
  zone: string;
  start: number;
  end: number;
  isGood: boolean;
}

/** The calls that have ended. */
function readCalls({ kind, link, time, node, name, detail, names, details, nodes, zones, annex }: Trace): Row[] {
  const open = new Map<number, Omit<Row, 'end' | 'isGood'>>();
  const rows: Row[] = [];
  for (const at of kind.keys()) {
    const text = details[detail[at]!] ?? '';
    const call = open.get(link[at]!);
    if (kind[at] === EventKind.call && nodes[node[at]!]!.startsWith('visitor') && link[at]! < 1e8) {
      const callee = names[name[at]!]!.replace(/.*\./, '');
      const workload = Object.entries(keys).find(([, key]) => key === Number(/\d+/.exec(text)![0]))?.[0] ?? 'lax';
      open.set(link[at]!, { callee, workload, zone: zones[node[at]!]!, start: time[at]! });
    } else if (call && (kind[at] === EventKind.reply || kind[at] === EventKind.giveUp))
      rows.push({ ...call, end: time[at]!, isGood: kind[at] === EventKind.reply && (call.workload === 'lax' || text !== 'false') });
  }
  const table = annex?.requests;
  for (const [at, source] of table?.source.entries() ?? []) {
    const { service: callee, workload } = table!.sources[source]!;
    const isGood = requestOutcomes[table!.outcome[at]!] === 'answered';
    rows.push({ callee, workload, zone: zones[table!.client[at]!]!, start: table!.start[at]!, end: table!.end[at]!, isGood });
  }
  return rows;
}

function run(visit: Visit, lines: readonly Line[]) {
  const [code] = uncheckedSystems('visit.dsys', textWithVisitors(visit, lines));
  const request = { code: code!, scenarios: [], seed: 1, runs: 1, trace: true, summary: true, constants: {}, limits: defaultLimits };
  const { results, findings } = runScenarios(request);
  expect(findings).toEqual([]);
  const result = results[0]!;
  // Goals come after the `expect` lines.
  const isGoal = ({ zone, workload }: Line) => visit.keyword === 'requires' && Boolean(zone || workload);
  const order = [...lines.filter((line) => !isGoal(line)), ...lines.filter(isGoal)];
  const rows = readCalls(result.shown!.trace!).filter(({ end }) => end >= visit.measureFrom * 1e9);
  return {
    result,
    figureOf: (line: Line) => result.shown!.expectations[order.indexOf(line)]!.measured,
    rowsOf: ({ callee, workload, zone }: Omit<Line, 'metric'>) =>
      rows.filter((row) => row.callee === callee && (workload ?? row.workload) === row.workload && (zone ?? row.zone) === row.zone),
  };
}

const listWaits = (rows: readonly Row[]) => rows.flatMap(({ isGood, start, end }) => (isGood ? end - start : [])).sort((a, b) => a - b);

function listChoices({ design }: Visit): Omit<Line, 'metric'>[] {
  const service = design.services[0]!.name;
  return [
    ...['Put', 'Has', service].flatMap((callee) => [{ callee }, ...visitorZones.map((zone) => ({ callee, zone }))]),
    ...Object.keys(keys).map((workload) => ({ callee: 'Has', workload })),
    ...['lax', 'shoppers'].map((workload) => ({ callee: service, workload })),
    { callee: 'Has', workload: 'strict', zone: 'west' },
    { callee: service, workload: 'shoppers', zone: 'south' },
  ];
}

type Run = ReturnType<typeof run>;

const isOperation = (callee: string) => callee === 'Put' || callee === 'Has';
const calleeOf = (name: string) => name.replace(/.*\.| \(\d+\)/g, '');

/** Each of these checks returns what it has compared. */
function checkFigures({ figureOf, rowsOf }: Run, lines: readonly Line[], measureFrom: number): string[] {
  // A run may leave the figures of a service open.
  const measured = lines.filter((line) => isOperation(line.callee) || figureOf(line) !== null);
  return measured.map((line) => {
    const rows = rowsOf(line);
    const waits = listWaits(rows);
    const inRun = rows.filter(({ isGood, end }) => isGood && end <= seconds * 1e9);
    const figures = { success: waits.length / rows.length, throughput: inRun.length / (seconds - measureFrom), max: waits.at(-1) };
    expect(figureOf(line) ?? -1, JSON.stringify(line)).toBeCloseTo(figures[line.metric] ?? -1, line.metric === 'max' ? -1 : 6);
    return isOperation(line.callee) ? 'operation' : 'service';
  });
}

function checkJson({ result, rowsOf }: Run): string[] {
  const report = { command: 'run', version: '', files: [], scenarios: [{ result, repeat: '' }], stopped: 'no', strict: false } as const;
  const places = new SourceLocator({ textOf: () => '', pathOf: (uri) => uri, repositoryPathOf: () => null });
  const { zones = [], shown } = JSON.parse(renderJson(report, places)).scenarios[0];
  for (const { operation, service, calls, succeeded } of [...shown.metrics.operations, ...(shown.metrics.requests ?? [])]) {
    const parts = visitorZones.flatMap((zone) => rowsOf({ callee: calleeOf(operation ?? service), zone }));
    if (parts.length > 0) expect([calls, succeeded]).toEqual([parts.length, listWaits(parts).length]);
  }
  return [...zones, ...(result.summary!.allZones ?? [])].map(({ name, zone, calls, failed, median }) => {
    const rows = rowsOf({ callee: calleeOf(name), zone });
    const waits = listWaits(rows);
    expect([calls, failed]).toEqual([rows.length, rows.length - waits.length]);
    expect(median ?? -1).toBeCloseTo(waits[Math.ceil(waits.length / 2) - 1] ?? -1, -1);
    return 'zone';
  });
}

function checkSentences({ result, rowsOf }: Run): string[] {
  const explanations = [result.summary!, ...result.findings].flatMap(({ explanation }) => explanation ?? []);
  return explanations.flatMap(({ subject, outcome }) => {
    if (outcome.kind !== 'calls-fail') return [];
    const chosen = subject.callers?.split(' on ') ?? [];
    const [zone, workload] = [true, false].map((isZone) => chosen.find((each) => visitorZones.includes(each) === isZone));
    const rows = rowsOf({ callee: calleeOf(subject.name), ...(zone && { zone }), ...(workload && { workload }) });
    expect([outcome.total, outcome.count], JSON.stringify(subject)).toEqual([rows.length, rows.length - listWaits(rows).length]);
    return 'sentence';
  });
}

test('zones and workloads add up to the whole, and sentences and JSON agree', async () => {
  const seen = new Set<string>();
  const property = fc.property(visits, (visit) => {
    const lines = listChoices(visit).flatMap((choice) =>
      (['success', 'throughput', 'max'] as const).map((metric) => ({ ...choice, metric })),
    );
    const done = run(visit, lines);
    for (const part of [...checkFigures(done, lines, visit.measureFrom), ...checkJson(done), ...checkSentences(done)]) seen.add(part);
  });
  await fc.assert(property, casesOf(60, 6));
  expect([...seen].sort()).toEqual(['operation', 'sentence', 'service', 'zone']);
});

test("a line for one zone doesn't pay for the failures of another", async () => {
  const seen = new Set<boolean>();
  const property = fc.property(visits, fc.constantFrom(...visitorZones), (visit, paid) => {
    const lines = [undefined, ...visitorZones].map((zone): Line => ({ metric: 'max', callee: 'Put', ...(zone && { zone }) }));
    const { figureOf, rowsOf } = run({ ...visit, measureFrom: 3 }, [...lines, { metric: 'success', callee: 'Put', zone: paid }]);
    for (const line of lines) {
      const isUnpaid = rowsOf(line).some(({ isGood, zone }) => !isGood && zone !== paid);
      expect(figureOf(line) === Infinity, JSON.stringify(line)).toBe(isUnpaid);
      seen.add(isUnpaid);
    }
  });
  await fc.assert(property, casesOf(60, 6));
  expect(seen.size).toBe(2);
});
