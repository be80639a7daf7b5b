// The overview leads with the user's goals, shows the worst that it knows, and has no figure that means nothing for the system.
import { expect, test } from 'vitest';
import { wordTopology } from '../../../../src/analysis/views/overview/topology-words.ts';
import { premiseLists, shortLimits } from '../../../../src/output/report/overview-parts.ts';
import { mappedOverview } from '../../../../src/pipeline/mapped-overview.ts';
import { rings } from '../../../support/contradicting-systems.ts';
import { analyze, check } from '../../engine/commands.ts';

const figuresOf = (text: string) => Object.fromEntries(wordTopology(analyze(text).overview.topology!).rows);

const gossip = (lines: string) => `import GossipSub from "dsys/broadcast/gossipsub"
  system S { node home[20] (uplink: 10Mbps)  link random(home, degree: 6) with (latency: 50ms)
    faults One { crash 1 of home }  run GossipSub on home  ${lines} }`;

test('a met goal comes before the risk of a protocol, which still decides the verdict', () => {
  const { headline, others, rows } = analyze(gossip('requires stays_connected')).overview;
  expect(headline).toMatchObject({ verdict: 'at-risk', text: '`S` stays connected under `One`. A risk remains' });
  expect(others.map(({ text }) => text)).toEqual(['`GossipSub` can lose writes']);
  expect(rows.map(({ name }) => name)).toEqual(['stays_connected', 'GossipSub']);
  expect(analyze(gossip('')).overview.headline.text).toBe('`GossipSub` can lose writes');
});

test('a goal that an estimate puts in doubt comes first, and is told once', () => {
  const { overview } = analyze(
    gossip(`requires stays_connected  scenario Blob (duration: 12s) { at 3s call Publish(payload(250KB)) from home[0] to home[0]
      expect max(time_to_reach(Heard, 95%)) <= 2s }`),
  );
  expect(overview.headline.text).toMatch(/^`Heard` needs about \S+ to reach 95% in `Blob`, and the goal is 2s$/);
  expect(overview.headline.cause).toMatch(/includes the goal, so only a run can decide$/);
  expect(overview.others.map(({ verdict }) => verdict)).toEqual(['holds', 'at-risk']);
  expect(JSON.stringify(overview.notChecked)).toContain('time_to_reach');
  expect(JSON.stringify(premiseLists(overview, shortLimits))).not.toContain('time_to_reach');
});

const ring = 'system S { node peer[20]  link ring(peer)  faults Two { crash 2 of peer }  requires stays_connected }';

test('the headline of a ring has the split into halves', () => {
  const { text, cause, failure } = analyze(ring).overview.headline;
  expect(text).toBe('`S` splits if `peer[0]` and `peer[10]` crash');
  expect(cause).toContain('from the other 9 nodes');
  expect(failure?.crashed).toEqual(['peer[0]', 'peer[10]']);
});

test('only a network with hubs gets a figure about them', () => {
  expect(figuresOf(ring)['largest part']).toBe('56.5% after 20% fail at random');
  expect(figuresOf('system S { node hub  node peer[19]  link hub -- peer }')['largest part']).toContain('hubs');
});

test('a full mesh has no figures about splits', () => {
  const figures = figuresOf('system S { node peer[12]  link mesh(peer) with (latency: 5ms)  faults One { crash 1 of peer } }');
  expect(figures).toEqual({ paths: 'at most 1 hop and 5ms' });
});

test('proof of work has no coalitions, and splits its brain between halves', () => {
  const { overview } = analyze(`import ProofOfWork from "dsys/ledger/proof_of_work"
    system S { node miner[9]  timing partially_synchronous(delay: 12s, gst: 0s)  faults Firewall { partition with (for: 2h) }
      run ProofOfWork(confirmations: 3) on miner }`);
  expect(overview.coalitions).toBeUndefined();
  expect(overview.rows[0]?.cells[0]?.failure.sides.map(({ length }) => length)).toEqual([4, 5]);
});

const signers = `import CometBFT from "dsys/products"
  system S { node validator[4] (forwards: false)  node signer[4] (forwards: false)  node sentry[2]
    link validator -- own(signer) + sentry  link mesh(sentry)  dependencies of validator { needs own(signer) }
    faults One { crash 1 of signer }  run CometBFT(full_nodes: sentry) on validator }`;

test('signers behind their validators are no split', () => {
  const figures = figuresOf(signers);
  expect(Object.keys(figures)).toEqual(['behind hosts', 'split by', 'paths', 'stays connected']);
  expect(figures['behind hosts']).toMatch(/^4 nodes.* the other 6$/);
  expect(figuresOf('system S { node a[2]  node b (forwards: false)  link mesh(a) }')).toHaveProperty('already split');
});

test('a few hosts that reach each other are not described in place of a network of hosts', () => {
  expect(Object.keys(figuresOf(rings))).toEqual(['behind hosts']);
});

test('a group with `own` needs has one row, and the map has each of its nodes', () => {
  const { report, checked } = check(signers);
  const { overview, map } = mappedOverview(report, checked);
  expect(overview.rows.map(({ name }) => name)).toEqual(['CometBFT', 'any validator']);
  expect(map?.rows).toHaveLength(5);
});

test('an external service whose outage is an error gets no warning besides', () => {
  const { headline, others } = analyze(`system S { node web[2]  external Kms  service Api { needs any(web), Kms }
    faults Down { outage 1 of [Kms] } }`).overview;
  expect(headline.verdict).toBe('breaks');
  expect(others).toEqual([]);
});

test('a goal that holds for only some nodes of a column names them', () => {
  const { columns, rows } = analyze(`system Net { node core[2]  node tor  node host  link tor -- core + host  link core -- core
    service S { needs any(core) }  faults Switch { crash 1 of core }  faults Edge { crash 1 of tor + host }  requires stays_connected under Switch }`).overview;
  expect(rows.find(({ isGoal }) => isGoal)?.cells[columns.findIndex(({ id }) => id === 'node')]).toMatchObject({
    status: 'fine',
    text: 'holds for `core`',
  });
});
