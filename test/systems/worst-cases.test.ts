/* The worst cases of generated systems: they inject what their fault model allows, and predict no more than `check` does. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { predictsHarm } from '../../src/findings/replay.ts';
import { predictionText } from '../../src/findings/words/replays.ts';
import { worstCases } from '../../src/pipeline/replay/replays.ts';
import { replaysOf } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import type { Design } from './design.ts';
import { runnableTextOf } from './runnable.ts';
import { drafts, isValid, wholeDesigns } from './systems.ts';

/** Adds a fault model for each kind of budget that takes no node down, because few generated models have nothing else. */
function withQuietModels(design: Design): Design {
  const plain = { count: 1, isOfPlaces: false, targets: [], recovers: null, loses: null, length: null, extras: [] };
  const kinds = ['cut', 'loss', 'duplicate', 'timing'] as const;
  const models = kinds.map((kind) => ({ name: `Only_${kind}`, budgets: [{ ...plain, kind }] }));
  return { ...design, models: [...design.models, ...models] };
}

test('a worst case has faults, and leaves open what `check` leaves open', { timeout: 3_600_000 }, async () => {
  const seen = { cuts: 0, open: 0 };
  const agrees = (design: Design) => {
    const { system, checked, run } = replaysOf(runnableTextOf(design));
    for (const replay of worstCases(system).filter(({ measure }) => !predictsHarm(measure))) {
      const { faults, linkFaults = [], measure, faultModel } = replay;
      if (faults.length + linkFaults.length === 0) expect(run(replay, true).outcome, `${faultModel}`).not.toBe('no-harm');
      if (measure.kind !== 'downtime') continue;
      if (faultModel === 'Only_cut' && system.network.complete && system.nodes.length > 1) {
        expect(faults.map(({ kind }) => kind)).toEqual(['cut']);
        seen.cuts++;
      }
      const service = checked.services.find(({ name }) => name === measure.subject.name);
      if (service?.faultModels.find(({ name }) => name === faultModel)?.survives !== 'undecided') continue;
      // This replay measures the downtime, which is decided if only the `rpo` is open.
      const row = service.recovery?.find((each) => each.faultModel === faultModel);
      if (row?.downtime.meetsGoal === true && row.loss.meetsGoal === 'undecided') continue;
      expect(predictionText(replay), `${faultModel}`).toMatch(/leave open|don't rule out/);
      seen.open++;
    }
  };
  await fc.assert(fc.property(drafts.map(withQuietModels).filter(isValid), agrees), casesOf(200));
  await fc.assert(fc.property(wholeDesigns.map(withQuietModels), agrees), casesOf(scaleToSample(200), 5));
  expect(Math.min(seen.cuts, seen.open)).toBeGreaterThan(0);
});

test.each(['survives One with (rto: 1s)', 'requires downtime <= 1s'])('a switch without a time leaves `%s` open in both', (goal) => {
  const predict = (need: string) => {
    const { system } = replaysOf(`system S { node db[3]  faults One { crash 1 of db }  service Shop { needs ${need}  ${goal} } }`);
    return predictionText(worstCases(system)[0]!);
  };
  expect(predict('majority(db)')).toContain('leave open');
  expect(predict('failover(db, after: 500ms)')).not.toContain('leave open');
});
