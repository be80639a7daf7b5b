/* The first two systems under "Carry the load" in docs/guides/services.md, and what edits do to them. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { listBlocks, readSection } from '../../../support/manual.ts';
import { factsOf } from '../../../support/told.ts';
import { loadOf } from './support.ts';

const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');
const [shop, ledger] = listBlocks(readSection('guides/services', 'Carry the load'), 'dsys') as [string, string];

describe('a service', () => {
  test('has these figures', () => {
    const { table, messages } = loadOf(shop);
    const rows = table('Checkout').cases.map(({ utilization, headroom, mean, p99 }) => [
      ...utilization.map((share) => Math.round(1000 * share!) / 10),
      Number(headroom.toFixed(2)),
      Number((mean! / 1e6).toFixed(1)),
      Math.round(p99! / 1e6),
    ]);
    expect(rows).toEqual([
      [41.7, 8.3, 2.4, 11.4, 49],
      [62.5, 50, 1.6, 16.5, 58],
      [41.7, 83.3, 1.2, 30.3, 82],
    ]);
    expect(messages).toEqual([]);
  });

  test.each([
    ['calls: 2', 'calls: 5', 0.208],
    ['cache[3] in [a, b, c]', 'cache[3] in a', 0.083],
  ])('with `%s` changed to `%s`, has a usual load of %d', (from, to, usual) => {
    const finding = loadOf(shop.replace(from, to)).checked.findings.find(({ code }) => code === 'DS3901');
    expect(factsOf(finding, 'overload')).toMatchObject([{ usual: expect.closeTo(usual, 3) }]);
  });

  test.each([
    [
      'calls: 2',
      'calls: 5',
      '`Checkout` is overloaded if zone `a` fails. `Checkout` needs `db`. Without `cache[0]`, 1500/s more reach `db`. `db` gets 2000/s, but can serve only 1600/s. `b` and `c` are single points of failure too. Its p99 latency is unbounded, but the goal is 100ms.',
    ],
    [
      'cache[3] in [a, b, c]',
      'cache[3] in a',
      '`Checkout` is overloaded if zone `a` fails. `Checkout` needs `db`. Without `cache`, 1800/s more reach `db`. `db` gets 2000/s, but can serve only 1600/s. Its p99 latency is unbounded, but the goal is 100ms.',
    ],
    [
      '1000/s',
      '1500/s',
      '`Checkout` misses its latency goal if zone `a` fails. `api` is 93.8% busy. Its p99 latency is about 197ms, but the goal is 100ms.',
    ],
    [
      '1s)',
      '1s, retries: 2)',
      '`Checkout` can stay overloaded after a short stall. Once calls time out, 3 tries × 1000/s = 3000/s arrive. Retries keep `api` at about 125% load until traffic falls below 800/s.',
    ],
  ])('with `%s` changed to `%s`, is reported and replays', (from, to, message) => {
    const { messages, replays } = loadOf(shop.replace(from, to));
    expect(messages[0]).toBe(message);
    expect(replays().map(([, outcome]) => outcome)).toEqual(messages.map(() => 'harm'));
  });
});

describe('a sharded ledger', () => {
  test.each([
    ['', '', 79.5, 1258, 292],
    ['[4]', '[8]', 46, 2172, 111],
    ['1.4', '1.6', 90.8, 1101, 653],
    ['0.9', '1.2', 111.2, 899, Infinity],
  ])('with `%s` changed to `%s` has a shard at %d%%', (from, to, share, limit, seconds) => {
    const load = loadOf(ledger.replace(from, to));
    expect(load.shares('Pay')).toEqual({ shard: share });
    expect(Math.round(1000 * load.table('Pay').cases[0]!.headroom)).toBe(limit);
    expect(Math.round(load.downtime('Pay'))).toBe(seconds);
    expect(load.messages).toHaveLength(seconds > 360 ? 1 : 0);
  });

  test('says when one key alone is too much', () => {
    const { checked } = loadOf(ledger.replace('0.9', '1.5').replace('[4]', '[64]'));
    expect(checked.findings.map(({ help }) => help)).toEqual([expect.stringMatching(/^The hottest key alone gets 537.2\/s/)]);
  });

  test('shows its backlog in a run', () => {
    const slow = ledger.replace('1.4', '1.6').replace('500/s', '50/s').replace('1000/s', '100/s').replace('6min', '3min');
    expect(loadOf(slow).replays()).toEqual([['DS3906', 'harm']]);
  });
});

test.each([
  [
    'outage-dynamodb-2015-retries',
    /^`Membership` is down for good if .*Retries keep `metadata` at about 267% load until traffic falls below 75\/s\.$/,
  ],
  ['outage-slack-2022', /^`Boot` is down for good if .*The empty cache keeps `vitess` at 129% load, so it may never refill\.$/],
  [
    'hot-partition-discord',
    /^`History` is overloaded, even without faults\. `History` needs `messages`\. The busiest node of `messages` gets 4065\/s/,
  ],
])('%s fails for its real reason, and passes with its real remedy', (name, reason) => {
  const [before, after] = read(`examples/${name}.dsys`)
    .replace(/^ *expect finding .*\n/gm, '')
    .split(/(?=^system After)/m);
  const { messages, replays } = loadOf(before!);
  expect(messages).toContainEqual(expect.stringMatching(reason));
  expect(replays().map(([, outcome]) => outcome)).toEqual(messages.map(() => 'harm'));
  expect(loadOf(after!)).toMatchObject({ messages: [], gaps: [] });
});
