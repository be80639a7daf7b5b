/* What 0.9 stores beyond 0.8 opens whole: figures, grids, and the tables that let a trace be shown without its source. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { toStoredView } from '../../src/output/editor-api/stored-run.ts';
import type { Report } from '../../src/output/report/json-report.ts';
import { PartReader } from '../../src/stored/trace/read-in-parts.ts';
import { Package } from '../apps/cli/dsys.ts';
import { readRecords } from '../output/report/saved-runs.ts';

const stored = join(import.meta.dirname, '../released/stored');
const dsys = new Package();
const folder = mkdtempSync(join(tmpdir(), 'dsys-study-'));
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

function listCells({ scenarios }: Report) {
  const listRuns = ({ runs }: Report['scenarios'][number]) =>
    runs.map(({ seed, digest, fails, figures }) => ({ seed, digest, fails, figures }));
  return scenarios.map((scenario) => ({ cell: scenario.cell, figures: scenario.figures, runs: listRuns(scenario) }));
}

it('gives the cells, figures and failures of a report again, from its campaign alone', async () => {
  cpSync(join(stored, 'ad85f9a3-grid.campaign'), join(folder, 'grid.campaign'));
  const { code, stdout } = await dsys.runNext(['merge', 'grid.campaign', '--format', 'json'], folder);
  const before: Report = JSON.parse(readFileSync(join(stored, 'ad85f9a3-grid.json'), 'utf8'));
  expect(before.scenarios.map(({ cell, mark, figures }) => [cell, mark, figures?.map(({ value }) => value)])).toEqual([
    [{ size: 3, work: 1e6 }, 'holds', [2, 6]],
    [{ size: 3, work: 5e6 }, 'holds', [2, 6]],
    [{ size: 4, work: 1e6 }, 'breaks', [3, 12]],
    [{ size: 4, work: 5e6 }, 'breaks', [3, 12]],
  ]);
  const now: Report = JSON.parse(stdout);
  expect([code, now.version, now.mark]).toEqual([1, before.version, before.mark]);
  expect(listCells(now)).toMatchObject(listCells(before));
  // A pass only counts for the code and the release that ran.
  expect(now.scenarios.map(({ mark }) => mark)).toEqual(['not-checked', 'not-checked', 'breaks', 'breaks']);
});

const tracePath = join(stored, 'ad85f9a3-waits.trace');

function readTrace() {
  const reader = new PartReader();
  reader.push(readFileSync(tracePath));
  return reader.finish();
}

it('reads the result, the view and the waits of a trace as they were written', () => {
  const text = readFileSync(tracePath, 'utf8');
  const { file, ending } = readTrace();
  expect(ending).toBe('whole');
  expect(file.opening).toEqual({ result: readRecords(text, 'result')[0], view: readRecords(text, 'view')[0] });
  const { time, node, message } = file.trace.annex!.waits!;
  expect(time).not.toHaveLength(0);
  expect([...time].map((at, row) => [at, file.trace.nodes[node[row]!], message[row]])).toEqual(readRecords(text, 'waits'));
});

it('shows the verdict, the fault and the messages of that trace in a later release', () => {
  const view = toStoredView(readTrace(), '99.0.0');
  expect(view).toMatchObject({
    mark: 'breaks',
    verdicts: [{ text: 'messages <= 5', passed: false }, { isOpen: true }],
    bands: [{ kind: 'pause', fromMs: 500, toMs: 600 }],
    stored: { hasVerdict: true, ending: 'whole' },
  });
  expect(view.messages.type).toHaveLength(6);
});

it('exports that trace as a page', async () => {
  expect(await dsys.runNext(['export', 'html', tracePath], folder)).toMatchObject({ code: 0, stdout: expect.stringContaining('Greeting') });
});
