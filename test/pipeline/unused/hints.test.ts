/* No hint about an unused value is wrong. */
import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nameValue } from '../../../src/findings/ignored-value.ts';
import { listWrittenValues, replaceValues } from '../../../src/language/model/written-values.ts';
import { thorough } from '../../../src/pipeline/api.ts';
import { findUnusedValues } from '../../../src/pipeline/unused/unused-values.ts';
import { checkedFile, uncheckedSystems } from '../../support/library.ts';
import { casesOf, isSample, someOf } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { drafts } from '../../systems/systems.ts';
import { check, problemsOf, valueAt } from './subjects.ts';

const shipped = ['examples', 'src/apps/cli/templates'].flatMap((folder) =>
  readdirSync(new URL(`../../../${folder}`, import.meta.url)).flatMap((name) => (name.endsWith('.dsys') ? `${folder}/${name}` : [])),
);

/** The repaired systems no longer need their standbys or a warm cache. */
const reviewed: Record<string, string[]> = {
  'examples/outage-gitlab-2017.dsys': ['`lag: 1s`', '`failover: 10min`'],
  'examples/outage-slack-2022.dsys': ['`mttr: 30s` of `memcached`', '`timeout: 1s` of `clients`'],
  'examples/outage-vsts-2018.dsys': ['`lag: 5min`', '`failover: 30min`'],
};

test.each(someOf(shipped, 1).slice(0, isSample ? 3 : undefined))(
  '%s has no unchecked value, and only reviewed hints',
  { timeout: 300_000 },
  (path) => {
    const found = checkedFile(path).systems.flatMap(({ code }) => findUnusedValues(code, { effort: thorough }) ?? []);
    expect(found.flatMap(({ unchecked }) => unchecked.map(nameValue))).toEqual([]);
    expect(found.flatMap(({ faded }) => faded.map(nameValue))).toEqual(reviewed[path] ?? []);
  },
);

test('in generated systems, a faded value makes no difference between its ends either', { timeout: 900_000 }, async () => {
  let hints = 0;
  const law = fc.property(drafts, fc.integer({ min: 1, max: 9 }), (design, tenths) => {
    const code = uncheckedSystems('generated.dsys', textOf(design))[0]!;
    const faded = findUnusedValues(code, { effort: thorough })?.faded.map(({ span }) => span.start) ?? [];
    if (faded.length === 0) return;
    const problemsIn = (version: typeof code) => problemsOf(check(version)).map(({ message }) => message);
    for (const value of listWrittenValues(code, check(code).system!).filter(({ code }) => faded.includes(code.span.start))) {
      const between = { ...value, ends: { ...value.ends, worse: valueAt(value, tenths / 10) } };
      expect(problemsIn(replaceValues(code, [between], 'worse')), nameValue(value.described)).toEqual(problemsIn(code));
      hints++;
    }
  });
  await fc.assert(law, casesOf(isSample ? 12 : 400));
  expect(hints).toBeGreaterThan(0);
});

test('weights count although the first node never fails', () => {
  const text = `import Mysticeti from "dsys/consensus/mysticeti"
    system S {
      node v[4] (weight: [2, 2, 2, 1])  timing partially_synchronous(delay: 50ms, gst: 0s)
      run Mysticeti on v  faults Last { crash 1 of v[3] }
    }`;
  expect(findUnusedValues(uncheckedSystems('weights.dsys', text)[0]!, { effort: thorough })).toMatchObject({ faded: [], unchecked: [] });
});
