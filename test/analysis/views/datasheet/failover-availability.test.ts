import { describe, expect, it } from 'vitest';
import { cardSections } from '../../../../src/analysis/views/datasheet/index.ts';
import type { Deployment } from '../../../../src/language/model/system.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { checkText, systemIn } from '../../../support/pauses.ts';
import { isSoak } from '../../../support/tries.ts';

function availabilityOf(text: string) {
  const system = systemIn(text);
  const section = cardSections(system, system.deployments.at(-1) as Deployment, null).find(({ id }) => id === 'availability');
  return { headline: section?.headline, notes: section?.rows[0]?.notes, data: section?.rows[0]?.data as Record<string, number> };
}

describe('the availability of a deployment', () => {
  const redis = (attributes: string) =>
    availabilityOf(`import RedisSentinel from "dsys/replication/redis_sentinel"
      system S { node r[3] (${attributes})  node s[3] (${attributes})  timing synchronous(delay: 5ms)  run RedisSentinel on redis: r, sentinel: s }`);

  it('includes four failovers a year of 31 s each', () => {
    const { headline, data } = redis('mtbf: 90d, mttr: 1h');
    expect(headline).toMatch(/^99\.999[56]\d*% available$/);
    expect(data.counts_failovers).toBe(true);
    expect(Number(data.downtime_ns_per_year) / 1e9).toBeCloseTo((365 / 90) * 31.2, 0);
    expect(Number(data.quorum_downtime_ns_per_year) / 1e6).toBeCloseTo(31, 0);
  });

  it("says that failovers aren't counted without an `mtbf`", () => {
    const { headline, notes, data } = redis('availability: 99.9%');
    expect(headline).toContain('(failovers not counted)');
    expect(notes).toContain('To count them, give `r` an `mtbf`.');
    expect(data).toMatchObject({ counts_failovers: false, pause_ns_per_year: null });
  });

  it.each([
    ['', false],
    ['pauses never', true],
  ])('with `%s` in the protocol counts failovers: %s', (line, counts) => {
    const { data } = availabilityOf(`protocol P { requires liveness available(majority(members))  ${line} }
      system S { node r[3] (mtbf: 90d, mttr: 1h)  run P on r }`);
    expect(data).toMatchObject({ counts_failovers: counts, pause_ns_per_year: counts ? 0 : null });
  });
});

it.each([
  ['pauses "x" when one of members fails with (mean: 1s, p99: 2810ms)', '', '. Failover takes up to 2.9s (99th percentile)'],
  [
    'pauses "x" when one of members fails with (mean: 1s, p99: 2s)',
    'faults G { partition with (for: 1h) }',
    '. Failover after a crash takes up to 2s (99th percentile)',
  ],
  ['pauses never', '', '. There is no failover pause'],
  ['', '', undefined],
])('the summary for `%s`, a crash and `%s` ends with "%s"', (line, faults, ending) => {
  const report = checkText(`protocol P { requires safety byzantine == 0  requires liveness available(majority(members))  ${line} }
    system S { node r[5]  faults F { crash 1 of r }  ${faults}  run P on r }`);
  const text = summaryOf(report, { scenarios: 'run' }).find(({ kind }) => kind === 'holds')?.text ?? 'no pause, because nothing holds';
  expect(/\. (Failover|There is no failover).*|no pause.*/.exec(text)?.[0]).toBe(ending);
});

/*
 * A simulation of failures, repairs and leaders that shares no code with the checks. Times are in seconds. A database has a primary
 * and a synchronous standby, and a store with a leader of its own must have a majority. Both may run on the same nodes.
 */
const day = 86_400;
const node = { mtbf: 10 * day, mttr: 1800 };
const zone = { mtbf: 20 * day, mttr: 600 };
const seconds = { failover: 30, standby: 10, election: 15 };

function simulatedUnavailability(zoneOf: number[], database: number[], store: number[], events: number): number {
  let state = 12_345;
  const random = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  const parts = [...zoneOf.map(() => node), zone, zone, zone];
  const isWorking = parts.map(() => true);
  const changesAt = parts.map(({ mtbf }) => -mtbf * Math.log(random()));
  const isUp = (at: number) => at >= 0 && isWorking[at] && isWorking[zoneOf.length + (zoneOf[at] as number)];
  const choose = (nodes: number[], except = -1) => {
    const up = nodes.filter((at) => isUp(at) && at !== except);
    return up[Math.floor(random() * up.length)] ?? -1;
  };
  let [now, down, pausedUntil, primary, standby, leader] = [0, 0, 0, -1, -1, -1];
  for (let event = 0; event < events; event++) {
    if (!isUp(leader)) leader = choose(store);
    if (!isUp(primary)) primary = isUp(standby) ? standby : choose(database);
    if (!isUp(standby) || standby === primary) standby = choose(database, primary);
    const hasQuorum = database.some(isUp) && 2 * store.filter(isUp).length > store.length;
    const next = Math.min(...changesAt);
    down += hasQuorum ? Math.max(0, Math.min(next, pausedUntil) - now) : next - now;
    now = next;
    const part = changesAt.indexOf(next);
    isWorking[part] = !isWorking[part];
    changesAt[part] = now - (parts[part]?.[isWorking[part] ? 'mtbf' : 'mttr'] as number) * Math.log(random());
    const hasFailed = (holder: number) => holder >= 0 && !isUp(holder);
    const own = hasFailed(primary) ? seconds.failover : hasFailed(standby) ? seconds.standby : 0;
    if (own > 0) pausedUntil = Math.max(pausedUntil, now + own + (hasFailed(leader) ? seconds.election : 0));
  }
  return down / now;
}

describe('against a Monte Carlo simulation', () => {
  const pause = (name: keyof typeof seconds, nodes: string) =>
    `pauses "${name}" when one of ${nodes} fails with (mean: ${seconds[name]}s, p99: ${seconds[name]}s)`;
  const uptime = ({ mtbf, mttr }: typeof node) => `(mtbf: ${mtbf}s, mttr: ${mttr}s)`;
  const set = (nodes: number[]) => `{${nodes.map((at) => `r[${at}]`)}}`;

  it.each([
    { name: 'separate nodes in three zones', zoneOf: [0, 1, 2, 0, 1, 2], database: [0, 1, 2], store: [3, 4, 5], error: 0.03 },
    // Offices gather on the nodes that have been up longest, whereas the checks take them to be independent.
    { name: 'shared nodes', zoneOf: [0, 1, 2], database: [0, 1, 2], store: [0, 1, 2], error: 0.08 },
    { name: 'five members of which two zones hold two', zoneOf: [0, 1, 2, 0, 1], database: [0, 1], store: [0, 1, 2, 3, 4], error: 0.03 },
    // The checks also count a pause that happens while there is no quorum.
    { name: 'a majority in one zone', zoneOf: [0, 1, 0, 0, 1], database: [0, 1], store: [2, 3, 4], error: 0.05 },
  ])('$name', ({ zoneOf, database, store, error }) => {
    const { data } = availabilityOf(`
      protocol Store { requires liveness available(majority(members))  ${pause('election', 'members')} }
      protocol Db {
        uses store: Store  role db { }  role meta { }
        requires liveness available(atleast(1, db) * majority(meta))
        ${pause('failover', 'db')}  ${pause('standby', 'db')}  tolerates pauses of store for 1min
      }
      system S {
        zone z0, z1, z2 ${uptime(zone)}
        node r[${zoneOf.length}] in [${zoneOf.map((at) => `z${at}`)}] ${uptime(node)}
        run Store on ${set(store)}  run Db on db: ${set(database)}, meta: ${set(store)}
      }`);
    const simulated = simulatedUnavailability(zoneOf, database, store, isSoak ? 4_000_000 : 200_000);
    expect(Number(data.pause_ns_per_year)).toBeGreaterThan(0.1 * Number(data.downtime_ns_per_year));
    expect(Math.abs(Number(data.unavailability) / simulated - 1)).toBeLessThan(isSoak ? error : error + 0.04);
  });
});
