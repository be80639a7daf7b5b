import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { analyzeSystem } from '../../../src/analysis/checks/analyze.ts';
import { failsStrict } from '../../../src/findings/statement.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { overviewsOf } from '../../../src/pipeline/services.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { checkedFile, uncheckedSystems } from '../../support/library.ts';
import { told } from '../../support/told.ts';
import { casesOf } from '../../support/tries.ts';
import { architectures, bruteForce, selfSupport, textOf, uncheckedArchitectures } from './architectures.ts';

function check(body: string) {
  const report = checkedFile('services.dsys', `system H {\n${body}\n}`);
  const summary = summaryOf(report, { scenarios: 'run' });
  const [checked] = report.systems;
  return {
    errors: report.findings.filter(({ severity }) => severity === 'error').map((each) => `${each.code} ${told(each)} ${each.help}`),
    open: summary.flatMap((line) => (failsStrict(line) ? line.text : [])).join('\n'),
    summary: summary.map(({ text }) => text).join('\n'),
    verdict: checked?.services.find(({ name }) => name === 'S'),
    canRun: Boolean(checked?.system),
    overview: () => overviewsOf(checked?.code as SystemCode, {}, 2).find(({ name }) => name === 'S'),
  };
}

describe('what would count as up whatever fails', () => {
  test.each([
    ['service Eu { needs eu or Us }  service Us { needs us or Eu }', /DS1272 `Eu` can't fall back on `Us`.*service Any/],
    ['service A { needs eu or B }  service B { needs A }', /DS1272 `A` can't fall back on `B`/],
    ['service A { needs eu or us }  dependencies of us { needs A }', /DS1272 `A` can't fall back on `us`/],
    ['service S { needs eu, empty }', /DS2001 .* without any nodes/],
    ['service S { needs eu or empty }', /DS2001 .* without any nodes/],
    ['service S { needs atleast(1, [eu, us & a]) }', /DS2001 .* without any nodes/],
    ['service S { needs eu  starts_after empty }', /DS2001 .* without any nodes/],
    ['service S { needs atleast(0, nodes) }', /DS2001/],
    ['service A { needs eu }  service S { needs atleast(0, [A]) }', /DS2001 .* is met even if everything that it lists is down/],
  ])('%s is one error, and no scenario runs', (lines, error) => {
    const { errors, canRun } = check(`zone a, b, empty  node eu in a  node us in b  ${lines}`);
    expect(errors).toEqual([expect.stringMatching(error)]);
    expect(canRun).toBe(false);
  });

  test('exactly the cycles through an alternative are rejected', async () => {
    const agrees = fc.property(uncheckedArchitectures, (architecture) => {
      const [code] = uncheckedSystems('generated.dsys', textOf(architecture));
      expect(expand(code as SystemCode).system === null).toBe(selfSupport(architecture) !== undefined);
    });
    await fc.assert(agrees, casesOf(300));
  });
});

describe('waiting for a `starts_after` item', () => {
  const registry = (mttr: string, goal: string) => `node web (mtbf: 365d, mttr: 1min)  node reg (mtbf: 30d, mttr: ${mttr})
    faults F { crash 2 of nodes }  accept stops of S because "Brief."
    dependencies of web { starts_after reg }  service S { needs web  requires ${goal} }`;

  test('counts against the downtime goal', () => {
    expect(check(registry('10h', 'downtime <= 5min')).errors).toEqual([expect.stringMatching(/DS3904 .* has to wait.* down for 10h/)]);
    expect(check(registry('2min', 'downtime <= 5min')).verdict?.downtime?.holds).toBe(true);
    const { errors } =
      check(`zone a, b (mtbf: 365d, mttr: 4h)  node web[2] in [a, b] (mtbf: 30d, mttr: 1min)  node reg in a (mtbf: 365d, mttr: 1h)
      faults F { outage 1 of [a, b]  crash 1 of nodes }  accept stops of S because "Brief."
      dependencies of web { starts_after reg }  service S { needs atleast(1, web)  requires downtime <= 5min }`);
    expect(errors).toEqual([expect.stringMatching(/DS3904 .* Zone `a` fails and `web\[1\]` crashes.* down for 4h/)]);
  });

  test('lets only an upper bound meet the availability goal', () => {
    const { verdict, open } = check(registry('10h', 'availability >= 99.999%'));
    expect(verdict?.availability).toMatchObject({ holds: 'undecided', isComplete: false });
    expect(open).toContain('restarts of `web` wait for `starts_after` items');
    const met = check(registry('10h', 'availability >= 98%')).verdict?.availability;
    expect(met?.holds).toBe(true);
    expect(met?.down.high).toBeCloseTo(10 / 730, 4);
  });

  test('shows the lost nodes of a group in the table of failures', () => {
    const { rows = [] } = check(registry('10h', 'downtime <= 5min')).overview()?.failures ?? {};
    expect(rows.map(({ cells }) => cells.map(({ text }) => text))).toEqual([
      ['down', 'down for 10 h, over the goal'],
      ['down', 'down'],
    ]);
  });

  test('agrees with brute force on downtime goals', async () => {
    const verdicts: unknown[] = [];
    const agrees = fc.property(architectures, fc.subarray([...'xyzabc']), (architecture, slow) => {
      const text = textOf(architecture)
        .replace(/(?:node|zone) ([xyzabc])\b[^(]*\(/g, (head, name) => `${head}mttr: ${slow.includes(name) ? '1h' : '1min'}, `)
        .replace(/service \w \{/g, '$& needs Timed  requires downtime <= 5min\n')
        // A goal is never confirmed if nothing has a time.
        .replace(/\}\s*$/, 'external Timed (mttr: 1s)  accept stops of E because "No fault model has them." }');
      const [code] = uncheckedSystems('generated.dsys', text);
      const system = code && expand(code).system;
      if (!system) throw new Error(text);
      const { services, states, upBefore } = bruteForce(architecture);
      const later = states.filter(({ isAllowed }) => isAllowed).map(({ mask }) => upBefore(mask, slow));
      const found = analyzeSystem(code, system, () => null).services.map(({ downtime }) => downtime?.holds);
      services.forEach((name, at) => {
        expect([later.every((up) => up.has(name)), 'undecided'], text).toContain(found[at]);
      });
      verdicts.push(...found);
    });
    await fc.assert(agrees, casesOf(300));
    expect(verdicts.filter((verdict) => verdict === 'undecided').length).toBeLessThan(verdicts.length / 6);
  });
});

const rates = '(mtbf: 30d, mttr: 1min)';

test.each([
  [`node a[2] ${rates}  service S { needs atleast(1, a), B  GOAL }  service B { needs S }`, 'breaks a restart cycle'],
  [`node a[2] ${rates}  service S { needs atleast(1, a)  GOAL }  dependencies of a { starts_after S }`, 'breaks a restart cycle'],
  [`zone z  node a[2] in z ${rates}  service S { needs atleast(1, a)  GOAL }`, 'outages of `z`, which has no `mtbf`'],
  [`node a[2] ${rates}  domain release v1 = a  service S { needs atleast(1, a)  GOAL }`, 'outages of `v1`, which has no `mtbf`'],
])('%s has only a lower bound', (body, reason) => {
  const { verdict, open } = check(body.replace('GOAL', 'requires availability >= 99%'));
  expect(verdict?.availability?.holds).toBe('undecided');
  expect(open).toContain(reason);
});

test('zones without failure rates that the service survives are assumed to be perfect', () => {
  const { verdict, summary } = check(
    `zone y, z  node a[2] in [y, z] ${rates}  service S { needs atleast(1, a)  requires availability >= 99% }`,
  );
  expect(verdict?.availability?.holds).toBe(true);
  expect(summary).toContain('`y` and `z` never fail as a whole');
});

test.each(['crash 1 of web', 'outage 1 of [z]'])('`%s` that never recovers misses the downtime goal', (budget) => {
  const { errors } = check(`zone z ${rates}  node web in z ${rates}  faults F { ${budget} with (recovers: false) }
    accept stops of S because "Rare."  service S { needs web  requires downtime <= 5min }`);
  expect(errors).toEqual([expect.stringMatching(/DS3904 .* has no time limit/)]);
});

test('an external service can have failure rates, but no dependencies', () => {
  const body = `node web[2] ${rates}  external P (mtbf: 95h, mttr: 5h)  faults F { crash 1 of web }
    service S { needs atleast(1, web), P  requires downtime <= 1min  requires availability >= 90% }`;
  const { verdict, summary } = check(body);
  expect(verdict?.availability?.down.high).toBeCloseTo(0.05, 6);
  const uncounted = "outages of `P` (5h each) don't count against downtime goals";
  expect([verdict?.downtime?.holds, summary.includes(uncounted)]).toEqual([false, false]);
  expect(check(`${body}  accept stops of P because "Rare."`).summary).toContain(uncounted);
  expect(check(`${body}  dependencies of P { needs web }`).errors).toEqual([expect.stringContaining('service ViaP { needs P, gateway }')]);
});

test('a change that leaves the goal unmet says so', () => {
  const { overview } = check(`node web[2] (availability: 90%)  external P (availability: 99%)
    service S { needs atleast(1, web), P  requires availability >= 99.9% }`);
  expect(overview()?.downtime?.fixes[0]?.title).toContain('not enough on its own');
});

describe('a failure that the file declares but no fault model includes', () => {
  const rest = `node n[2] in [a, b]  node d[2] in [a, b]  faults F { outage 1 of [a, b] }
    service S { needs atleast(1, n), failover(d, after: 5s)  requires downtime <= 1min }`;

  test.each([
    ['zone a, b', /^$/],
    ['zone a, b  domain release v = n', /the failure of release `v` as a whole/],
    ['zone eu (mtbf: 365d, mttr: 5h) { zone a, b }', /the downtime during an outage of zone `eu`/],
    ['zone a, b  channel n -- d with (loss: 100%)', /links that lose messages/],
  ])('%s', (lines, open) => {
    expect(check(`${lines}  ${rest}`).open).toMatch(open);
  });
});

test('counting the nodes of a deployment leaves out its failovers, and says so', () => {
  const text = (need: string) => `import Etcd from "dsys/products"
    system H { node e[3]  faults F { crash 1 of e }  run Etcd on e  service S { needs ${need} } }`;
  const said = (need: string) => summaryOf(checkedFile('counted.dsys', text(need)), { scenarios: 'run' }).filter(failsStrict);
  expect(said('majority(e)').map((line) => line.text)).toContainEqual(expect.stringContaining('the failovers of `Etcd` in services'));
  expect(said('Etcd').map((line) => line.text)).not.toContainEqual(expect.stringContaining('the failovers of'));
});

test.each([
  ['21s', 'undecided'],
  ['2min', true],
])('the election after a partition of 20s counts against a goal of %s', (goal, holds) => {
  const text = `import Etcd from "dsys/products"
    system H { node e[3]  faults F { crash 1 of e  partition with (for: 20s) }  run Etcd(election_timeout: 10s) on e
      service S { needs Etcd  requires downtime <= ${goal} } }`;
  expect(checkedFile('election.dsys', text).systems[0]?.services[0]?.downtime?.holds).toBe(holds);
});

test('a downtime goal states that failovers do not overlap', () => {
  const text = `import Etcd from "dsys/products"
    system H { node e[3]  faults F { crash 1 of e }  run Etcd on e  service S { needs Etcd  requires downtime <= 1min } }`;
  const said = summaryOf(checkedFile('rolling.dsys', text), { scenarios: 'run' }).map((line) => line.text);
  expect(said).toContainEqual(expect.stringContaining('each failover ends before the next failure'));
});

test('the worse of two figures counts for an external service', () => {
  const { verdict } = check('external P (availability: 99.9%, mtbf: 10h, mttr: 1h)  service S { needs P  requires availability >= 99.8% }');
  expect(verdict?.availability?.holds).toBe(false);
});

test('a short stop during a partition is part of the claim, and a long one is an error', () => {
  const split = (heals: string) =>
    check(`node x  node y  faults F { crash 0 of nodes  partition with (for: ${heals}) }  service S { needs x, y }`);
  expect(split('50s').verdict?.claim).toBe('S stays up under `F` (apart from stops of up to 50s)');
  expect(split('10h').errors).toEqual([expect.stringMatching(/DS3902 .*stops for up to 10h/)]);
});
