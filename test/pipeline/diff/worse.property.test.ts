/** Whatever makes `dsys check` newly fail, or takes away a failure that was survived, must be worse. The oracle counts nodes itself. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { checkedFile } from '../../support/library.ts';
import { casesOf } from '../../support/tries.ts';
import { changesOf } from './compare.ts';

const zones = ['a', 'b', 'c', 'd'];
const placement = fc.array(fc.constantFrom(...zones), { minLength: 1, maxLength: 5 });
const parts = {
  store: placement,
  web: placement,
  needed: fc.integer({ min: 1, max: 3 }),
  usesStore: fc.boolean(),
  outages: fc.integer({ min: 0, max: 2 }),
  crashes: fc.integer({ min: 0, max: 2 }),
  election: fc.constantFrom('1s', '5s', '120ms'),
  goal: fc.constantFrom('', 'requires availability >= 99.99%', 'requires downtime <= 3s'),
  accept: fc.constantFrom('', '', 'accept stops of Front because "known"\naccept stops of db because "known"'),
};
const design = fc.record(parts);
type Design = typeof design extends fc.Arbitrary<infer T> ? T : never;

const textOf = (each: Design): string => `import Etcd from "dsys/products"
system S {
  zone a, b, c, d (mtbf: 365d, mttr: 1h)
  node store[${each.store.length}] in [${each.store}] (mtbf: 90d, mttr: 1h)
  node web[${each.web.length}] in [${each.web}] (mtbf: 90d, mttr: 1h)
  faults F { outage ${each.outages} of [a, b, c, d]  crash ${each.crashes} of nodes }
  run Etcd(election_timeout: ${each.election}) as db on store
  service Front { needs atleast(${Math.min(each.needed, each.web.length)}, web)${each.usesStore ? ', db' : ''}  ${each.goal} }
  ${each.accept}
}`;

/** The failures that `db` and `Front` survive: each zone, any number of nodes, and the sets of zones and nodes that `budget` allows. */
function survived({ store, web, needed, usesStore, election }: Design, budget: Design): Set<string> {
  const found = new Set<string>();
  for (let mask = 0; mask < 16; mask++) {
    const down = zones.filter((_, at) => mask & (1 << at));
    const spare = (nodes: string[], least: number): number => nodes.filter((zone) => !down.includes(zone)).length - least;
    // etcd refuses to start with an election timeout below five heartbeats.
    const db = election === '120ms' ? -1 : spare(store, Math.floor(store.length / 2) + 1);
    const front = Math.min(spare(web, Math.min(needed, web.length)), usesStore ? db : Infinity);
    for (const [name, margin] of Object.entries({ db, front })) {
      for (let nodes = 0; nodes <= margin; nodes++) {
        const isAllowed = down.length <= budget.outages && nodes <= budget.crashes;
        if (isAllowed || down.length === 0 || (down.length === 1 && nodes === 0)) found.add(`${name} ${down} ${nodes}`);
      }
    }
  }
  return found;
}

function failures(text: string): Set<string> {
  const report = checkedFile('generated.dsys', text);
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  expect(errors.filter(({ code }) => /^DS[01]/.test(code))).toEqual([]);
  const isIncomplete = summaryOf(report, { scenarios: 'apart' }).some(({ kind }) => kind === 'not-checked' || kind === 'risk');
  return new Set([...(errors.length > 0 ? ['check', 'strict'] : []), ...(isIncomplete ? ['strict'] : [])]);
}

it('a change that newly fails a check, or shrinks what is survived, is worse', { timeout: 120_000 }, async () => {
  const keys = fc.subarray(Object.keys(parts) as (keyof Design)[], { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(design, design, keys, (old, other, changed) => {
      const now: Design = { ...old, ...Object.fromEntries(changed.map((key) => [key, other[key]])) };
      const [failed, kept] = [failures(textOf(old)), survived(now, old)];
      const mustBeWorse =
        [...failures(textOf(now))].some((each) => !failed.has(each)) || [...survived(old, old)].some((each) => !kept.has(each));
      if (mustBeWorse) expect(changesOf(textOf(old), textOf(now)).map(({ effect }) => effect)).toContain('worse');
      else if (changed.every((key) => `${old[key]}` === `${now[key]}`))
        expect(changesOf(textOf(old), `// edited\n${textOf(now)}`)).toEqual([]);
    }),
    casesOf(60, 6),
  );
});
