import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { risksOf } from '../../src/analysis/views/summary/risks.ts';
import { failsStrict } from '../../src/findings/statement.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { checkedFile } from '../support/library.ts';

/*
 * Broken systems from public postmortems and Jepsen reports. Each must get the outcome that its source reports, as an error or as a
 * risk. Where the library has no model of the fault, the summary must say that it was not checked.
 */
const expected: Record<string, { errors?: string[]; risks?: string[]; notChecked?: string; unclaimed?: string }> = {
  'async-failover': { errors: ['lost_writes'] },
  'billing-retries': { risks: ['duplicates'] },
  'bitcoin-fork': { errors: ['lost_writes', 'split_brain'] },
  'dynamodb-retry-storm': { errors: ['stops'], risks: ['duplicates'] },
  'elasticsearch-isolated-primary': { risks: ['dirty_reads', 'stale_reads'] },
  'etcd-faulty-switch': { notChecked: "a member that sends but can't receive", unclaimed: 'dropping messages' },
  'kafka-leader-acks': { errors: ['lost_writes'] },
  'kafka-unclean-election': { errors: ['lost_writes'] },
  'lock-holder-pauses': { errors: ['split_brain'] },
  'mongo-local-reads': { risks: ['dirty_reads', 'stale_reads'] },
  'mongo-write-concern': { errors: ['lost_writes'], risks: ['dirty_reads', 'stale_reads'] },
  'nats-power-failure': { errors: ['lost_writes', 'split_brain'] },
  'nats-unsynced': { notChecked: 'the loss of unsynced writes', unclaimed: 'unsynced' },
  'patroni-lone-primary': { errors: ['lost_writes', 'stops'] },
  'redis-partition': { errors: ['lost_writes', 'split_brain'] },
  'redis-restart': { errors: ['data_loss'] },
  'riak-last-write-wins': { risks: ['lost_updates'] },
  'ronin-bridge': { errors: ['stops', 'unsafe'] },
  'scylla-clock-skew': { risks: ['lost_updates', 'lost_writes'] },
  'zookeeper-stale-reads': { risks: ['stale_reads'] },
};

const outcomesOf = (items: readonly { outcomes?: readonly string[] }[]) =>
  [...new Set(items.flatMap(({ outcomes }) => outcomes ?? ['no outcome']))].sort();

test('every file has an expected outcome', () => {
  const files = readdirSync(new URL('postmortems', import.meta.url));
  expect(files.sort()).toEqual(Object.keys(expected).map((name) => `${name}.dsys`));
});

test.each(Object.entries(expected))('%s does not come out clean', (name, wanted) => {
  const { errors = [], risks = [], notChecked, unclaimed = 'survive' } = wanted;
  const report = checkedFile(`test/library/postmortems/${name}.dsys`);
  const summary = summaryOf(report, { scenarios: 'skipped' });
  const said = (kind: string) => summary.flatMap((each) => (each.kind === kind ? each.text : [])).join('\n');
  expect(outcomesOf(report.findings.filter(({ severity }) => severity === 'error'))).toEqual(errors);
  expect(outcomesOf(risksOf(report.systems[0]!.system!))).toEqual(risks);
  expect(said('holds')).not.toContain(unclaimed);
  if (notChecked) expect(said('not-checked')).toContain(notChecked);
  expect(errors.length > 0 || summary.some(failsStrict)).toBe(true);
});
