import { expect, test } from 'vitest';
import { loadOf, systemOf } from './load/support.ts';

const relayed = (rto: string) =>
  loadOf(
    systemOf(`node web  node db  node fast (mtbf: 90d, mttr: 5min)  node slow (mtbf: 90d, mttr: 4h)
      link web + db -- fast + slow
      faults Both { crash 2 of fast + slow with (recovers: true) }
      service Shop { needs web, db  survives Both with (rto: ${rto}) }`),
  );

test('a service is down until the first of its routes is repaired', () => {
  const { downtime, replays } = relayed('1min');
  expect(downtime('Shop')).toBe(300);
  expect(replays()).toEqual([['DS3906', 'harm']]);
});

test('a relay that is back in time misses no goal', () => {
  expect(relayed('10min').messages).toEqual([]);
});

test('a part of the network counts even if all of its nodes are down at first', () => {
  const { downtime } = loadOf(
    systemOf(`zone a  node web  node db  node spare[2] in a  node core in a  node left  node right
      link spare -- core  link web -- left  link db -- right
      faults F { outage 1 of [a] with (recovers: true, for: 5s) }
      service Shop { needs failover(spare, after: 1s)  prefers Search  survives F with (rto: 10s) }
      service Search { needs failover(web, db, after: 1s) }`),
  );
  expect(downtime('Shop')).toBe(5);
});
