import { expect, test } from 'vitest';
import { systemText, verdictOf } from './verdict.ts';

/* Where a product is weaker than the protocol that it runs. Its declaration names the source. */

const verdict = (run: string, faults: string, more = '') =>
  verdictOf(systemText(`node d[3]  faults F { ${faults} }  run ${run} as store on d  ${more}`));
const skew = (count: number, offset: string): string => `skew ${count} of d with (offset: ${offset})`;
const pause = (time: string): string => `pause 1 of d with (for: ${time})`;
const withGoal = (run: string, limit: string) =>
  verdict(run, 'crash 1 of d with (recovers: true)', `service Api { needs store  requires downtime <= ${limit} }`);

test.each([
  ['Nomad', 'an old leader answers reads', pause('2s'), pause('100ms')],
  ['MySQLGroupReplication', 'keeps answering reads', pause('10s'), pause('9s')],
  ['CockroachDB', 'a read can miss an earlier write', skew(2, '300ms'), skew(1, '300ms')],
  ['CockroachDB(max_offset: 250ms)', 'the nodes that shut down', skew(1, '200ms'), skew(1, '190ms')],
  ['YugabyteDB', 'a server that notices this crashes', skew(1, '600ms'), skew(1, '500ms')],
])('%s: %s', (run, text, harmful, harmless) => {
  expect(verdict(run, harmful).said()).toContain(text);
  expect(verdict(run, harmless).said()).not.toContain(text);
});

test.each([
  ['PlacementDriver', '10s', 'PlacementDriver(election_interval: 2s, lease: 2s)'],
  ['Pulsar(metadata_store_session_timeout: 5s)', '10s', 'Pulsar(metadata_store_session_timeout: 5s, bookkeeper_client_timeout: 5s)'],
  ['Spanner(failover: 20s)', '15s', 'Spanner(failover: 5s)'],
  ['DynamoDB(failover: 20s)', '15s', 'DynamoDB(failover: 5s)'],
])('%s is down for more than %s, unlike %s', (slow, limit, fast) => {
  expect(withGoal(slow, limit).messages).toContain('misses its downtime goal');
  expect(withGoal(fast, limit).messages).toBe('');
});

test.each([
  ['Spanner', 'failover'],
  ['DynamoDB', 'failover'],
  ['CephErasurePool(k: 1)', 'peering'],
])('the downtime of %s is unknown without `%s`', (run, setting) => {
  expect(withGoal(run, '1min').said('not-checked')).toContain(`unknown until you set \`${setting}\``);
});

test.each([1, 2, 3])('Pulsar needs a write quorum between its ack quorum and its ensemble (%i)', (size) => {
  const said = verdict(`Pulsar(write_quorum: ${size})`, 'crash 1 of d').said();
  expect(said.includes('no ledger can be created')).toBe(size !== 2);
});
