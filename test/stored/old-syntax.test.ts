/* Files of 0.8 whose source has that release's syntax open with the results that it reported. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Report } from '../../src/output/report/json-report.ts';
import { describeEvent } from '../../src/output/report/trace-text.ts';
import { kindName } from '../../src/stored/trace/trace-names.ts';
import { TraceReader } from '../../src/stored/trace/trace-reader.ts';
import { type Outcome, Package } from '../apps/cli/dsys.ts';

let dsys: Package;
let folder = '';
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsys-old-syntax-'));
  cpSync(join(import.meta.dirname, '../released/stored'), folder, { recursive: true });
  return () => rmSync(folder, { recursive: true });
});

const run = (command: string): Promise<Outcome> => dsys.runNext(command.split(' '), folder);
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

interface Located {
  readonly path: string;
  readonly range: { readonly start: { readonly line: number } };
}

const placeOf = ({ path, range }: Located): string => `${path}:${range.start.line}`;

/** The verdicts, figures and places of a report. */
function factsOf(json: string): unknown {
  const { findings, scenarios }: Report = JSON.parse(json);
  return {
    findings: findings.map((each) => [each.code, each.witness, [...new Set([each, ...each.labels].map(placeOf))]]),
    scenarios: scenarios.map(({ result, verdicts, runs, coverage, shown, ...scenario }) => ({
      place: placeOf(scenario),
      result,
      runs,
      verdicts: verdicts.map((each) => [each.text, placeOf(each), each.result, each.seed, each.rate, each.measured]),
      coverage: { ...coverage, items: coverage?.items.map((each) => [each.kind, placeOf(each), each.count]) },
      metrics: shown?.metrics,
      violations: shown?.violations.map((each) => [each.property, placeOf(each), each.time]),
    })),
  };
}

describe.each(['old-words', 'old-budgets', 'old-mistakes', 'misread'])('the campaign of %s.dsys gives the report of 0.8', (name) => {
  async function expectSameReport(): Promise<void> {
    const { code, stdout, stderr } = await run(`merge 2d15481c-${name}.campaign --format json`);
    expect(code, stderr).toBe(1);
    // The report shows what was measured, which is all messages.
    const stored = read(`2d15481c-${name}.json`).replaceAll('messages(Nonsense)', 'messages');
    expect(factsOf(stdout)).toEqual(factsOf(stored));
  }

  it('beside its unchanged specification', expectSameReport);

  it('without its specification', async () => {
    rmSync(join(folder, `${name}.dsys`));
    await expectSameReport();
  });
});

it('the exploration resumes once its specification is upgraded', async () => {
  expect((await run('fmt --upgrade old-table.dsys')).code).toBe(0);
  const { code, stdout, stderr } = await run('explore old-table.dsys --jobs 1 --format json --resume 2d15481c-exploration');
  expect(code, stderr).toBe(0);
  expect(JSON.parse(stdout).scenarios).toMatchObject([{ result: 'holds', explored: { states: 2522 } }]);
});

it("the trace has all its faults, and shows them in today's words", () => {
  const reader = new TraceReader();
  reader.push(read('2d15481c-old-words.trace'));
  const { trace, whole } = reader.finish();
  const rowsOf = (kind: string): number[] => [...trace.kind.keys()].filter((row) => kindName(trace.kind[row]!) === kind);
  expect(whole).toBe(true);
  expect(['omit', 'slow', 'partition'].map((kind) => trace.time[rowsOf(kind)[0]!])).toEqual([800_000_000, 913_271_437, 662_688_130]);
  expect(rowsOf('links').map((row) => describeEvent(trace, row).text.match(/\b(cut|loss)\b/)?.[0])).toEqual(['cut', 'loss']);
});
