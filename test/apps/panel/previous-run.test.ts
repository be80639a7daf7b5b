import { expect, test } from 'vitest';
import { PreviousRuns } from '../../../src/apps/panel/runs/kept-runs.ts';
import type { RunView } from '../../../src/output/editor-api/view-model.ts';

const origin = { uri: 'file:///store.dsys' };

function runOf(text: string, seed: number, variant: string | null = null): RunView {
  const basis = { files: [{ file: origin.uri, version: text }], settings: '', programs: [] };
  return { topology: { system: 'Store' }, scenario: 'Cut', variant, seed, digest: `${text} ${seed}`, basis } as unknown as RunView;
}

test('the previous run is that of the last text, whichever seeds were shown', () => {
  const runs = new PreviousRuns();
  const shown = [runOf('10s', 1), runOf('4s', 2), runOf('9s', 1), runOf('9s', 3)];
  expect(shown.map((run) => runs.replace(origin, run))).toEqual([undefined, shown[0], shown[1], shown[1]]);
});

test('a run with other values of `vary` is no previous run, and neither is an older one', () => {
  const runs = new PreviousRuns();
  const shown = [runOf('10s', 1, 'n = 3'), runOf('4s', 1, 'n = 5'), runOf('9s', 1, 'n = 3')];
  expect(shown.map((run) => runs.replace(origin, run))).toEqual([undefined, undefined, undefined]);
});
