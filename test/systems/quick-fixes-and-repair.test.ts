// Whatever one quick fix repairs, `--fix` repairs too, or proposes a repair that needs consent.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withEdits } from '../../src/findings/edits.ts';
import { errorsOf, repairFile, reportOn } from '../pipeline/repair/support.ts';
import { casesOf, moreCasesThan, scaleToSample } from '../support/tries.ts';
import { packedTextOf } from './print-parts.ts';
import { systems } from './systems.ts';

const listPlacements = /^\s*node (\w+)(\[\d+\])? in (\[[^\]]+\])/gm;

function withPlacementConstants(text: string) {
  return text.replace(listPlacements, (_, name, size = '', zones) => `const ${name}_at = ${zones}\nnode ${name}${size} in ${name}_at`);
}

function findRepairingFix(text: string) {
  const errors = reportOn(text, true).findings.filter(({ severity }) => severity === 'error');
  const fixes = errors.flatMap(({ fixes = [] }) => fixes.filter(({ preferred }) => preferred));
  return fixes.find(({ edits }) => errorsOf(withEdits(text, edits)).length === 0);
}

function expectRepair(text: string) {
  const fix = findRepairingFix(text);
  if (!fix) return false;
  const [{ outcome, replays = [] }] = repairFile(text).systems as [ReturnType<typeof repairFile>['systems'][number]];
  const isRefutedByRun = replays.some((replay) => replay.outcome === 'harm');
  if (!isRefutedByRun) expect(['repaired', 'proposed'], `${fix.title}\n${text}`).toContain(outcome);
  return true;
}

test('in generated systems', async () => {
  let tried = 0;
  const least = scaleToSample(10);
  const lawUpTo = (enough: number) =>
    fc.property(systems, fc.boolean(), (design, hasConstants) => {
      if (tried > enough) return;
      const text = packedTextOf(design);
      if (expectRepair(hasConstants ? withPlacementConstants(text) : text)) tried++;
    });
  const cases = casesOf(scaleToSample(3000), scaleToSample(300));
  await fc.assert(lawUpTo(Infinity), cases);
  if (tried <= least) await fc.assert(lawUpTo(least), moreCasesThan(cases));
  expect(tried).toBeGreaterThan(least);
}, 600_000);

test('in a ring whose fix takes more work than a keystroke allows', () => {
  const text = `import CometBFT from "dsys/products"
system Chain {
  node validator[70]
  link ring(validator) with (latency: 20ms)
  faults TwoDown { crash 2 of validator }
  run CometBFT on validator
}`;
  expect(expectRepair(text)).toBe(true);
}, 600_000);

test('in a service whose deployment needs a smaller stake', () => {
  const text = `protocol Vote { quorum Enough = majority(members)  requires liveness available(Enough)  pauses never }
system S {
  node db[3] (stake: [2, 1, 1])
  run Vote on db
  faults Bad { byzantine 50% of stake }
  service Ledger { needs Vote  survives Bad }
}`;
  expect(expectRepair(text)).toBe(true);
});
