import { expect, test } from 'vitest';
import { replaysOf } from '../../../support/replays.ts';
import { loadOf, systemOf } from './support.ts';

const writeSystem = (options: string, ownRate: number) =>
  systemOf(`node db (capacity: 100/s)  node spare (capacity: 1000/s)  faults F { slow 1 of db }
    service Shop { needs failover(serving(db), serving(spare), after: 7s)  survives F with (rto: 1min) }
    service Ledger { needs serving(db)  survives F with (rto: 2s) }
    workload w { call Shop with (rate: 30/s${options})  ${ownRate > 0 ? `call Ledger with (rate: ${ownRate}/s${options})` : ''} }`);

test.each([', timeout: 1s', ''])('a slow node serves others again once a switch has taken its load away (%s)', (options) => {
  const text = writeSystem(options, 0);
  const predicted = loadOf(text).downtime('Ledger');
  const { findings, run } = replaysOf(text);
  const measured = run(findings.find(({ service }) => service === 'Ledger')!.replay).measured! / 1e9;
  expect(Math.abs(measured / predicted - 1), `${measured} s against ${predicted} s`).toBeLessThan(0.3);
});

test('while other requests reach it, the jam may return, so no `rto` is met', () => {
  const text = writeSystem(', timeout: 1s', 2);
  expect(loadOf(text).replays()).toContainEqual(['DS3906', 'harm']);
  expect(loadOf(text.replace('rto: 2s', 'rto: 1d')).checked.services[1]).toMatchObject({ name: 'Ledger', holds: 'undecided' });
});

test.each([
  [1000, false],
  [100, true],
])('an empty cache is a risk unless a switch finds room for its misses (%d/s)', (capacity, isRisk) => {
  const text = systemOf(`node db (capacity: 100/s)  node spare (capacity: ${capacity}/s)  node cache
    service Store { needs failover(serving(db), serving(spare), after: 5s) }
    service Shop { needs serving(Store, behind: cache, hits: 80%) }  workload w { call Shop with (rate: 150/s, timeout: 1s) }`);
  expect(loadOf(text).messages.some((message) => message.includes('may never refill'))).toBe(isRisk);
});

test('calls that have gone elsewhere miss no goal', () => {
  const text = systemOf(`node db[2] (capacity: 100/s)  node spare (capacity: 1000/s)  faults F { crash 1 of db }
    service Shop { needs failover(serving(db, key: uniform_key(1000)), serving(spare), after: 5s) }
    service Ledger { needs serving(db)  requires utilization <= 75% }
    workload w { call Shop with (rate: 70/s)  call Ledger with (rate: 50/s) }`);
  expect(loadOf(text)).toMatchObject({ messages: [], gaps: [expect.stringContaining('calls that may not arrive')] });
});

test('a standby that is only jammed is not too small', () => {
  const text = systemOf(`node db  node copy (capacity: 100/s)  standby copy of db (lag: 1s, failover: 10s)
    faults F { crash 1 of db  slow 1 of copy with (factor: 10) }  workload w { call Report with (rate: 60/s, timeout: 1s) }
    service Report { needs serving(copy) }  service Ledger { needs db  survives F with (rto: 1min, rpo: 1min) }`);
  expect(loadOf(text).messages.find((message) => message.startsWith('`Ledger`'))).toContain('answers too late');
});

test.each([
  ['failover(serving(db), serving(spare), after: 5s)', 20, false],
  ['failover(serving(db), serving(spare), after: 5s)', 30, true],
  ['serving(db)', 20, true],
])('a storm lasts unless the switches of others leave room for it (%s, %d/s)', (need, rate, isRisk) => {
  const text = systemOf(`node db (capacity: 100/s)  node spare (capacity: 1000/s)
    service Shop { needs serving(db) }  service Other { needs ${need} }
    workload w { call Shop with (rate: ${rate}/s, timeout: 1s, retries: 3)  call Other with (rate: 50/s, timeout: 1s) }`);
  expect(loadOf(text).replays()).toEqual(isRisk ? [['DS3908', 'harm']] : []);
});

test('retries that a `queue` rejects load no later node', () => {
  const text = systemOf(`node web (capacity: 100/s, cpu: 1ms, queue: 500ms)  node db (capacity: 300/s)
    service Shop { needs serving(web), serving(db) }  workload w { call Shop with (rate: 80/s, timeout: 1s, retries: 3) }`);
  expect(loadOf(text).messages).toEqual([]);
});

test('a restore does not give nodes the capacity that a lost cache takes', () => {
  const text = systemOf(`zone a  node db (capacity: 100/s)  node cache  backup copy of db in a (every: 2s, restore: 9s)
    faults F { crash 1 of cache }  workload w { call Shop with (rate: 200/s) }
    service Shop { needs serving(db, behind: cache, hits: 80%), cache }
    service Search { needs serving(db)  survives F with (rto: 1min, rpo: 1min) }`);
  expect(loadOf(text).downtime('Search')).toBe(Infinity);
});

test('a promoted standby keeps its load as a cache', () => {
  const text = systemOf(`node db (capacity: 100/s)  node copy (capacity: 100/s)  node web (capacity: 100/s)
    standby copy of db (lag: 1s, failover: 5s)
    faults F { crash 1 of db }  workload w { call Search with (rate: 60/s)  call Shop with (rate: 60/s) }
    service Search { needs serving(web, behind: copy, hits: 80%) }
    service Shop { needs serving(db)  survives F with (rto: 1min, rpo: 1min) }`);
  expect(loadOf(text).downtime('Shop')).toBe(Infinity);
});

test('spare capacity does not get a standby promoted that is down', () => {
  const store = 'protocol Store { quorum Any = atleast(1, members)  requires liveness available(Any)  pauses never }';
  const text = systemOf(`node a (capacity: 100/s)  node b (capacity: 100/s)  run Store as db on a  run Store as copy on b
    standby copy of db (lag: 1s, failover: 5s)  dependencies of b { leader needs db }  faults F { crash 1 of a }
    workload w { call Shop with (rate: 10/s) }  service Shop { needs db  survives F with (rto: 1min, rpo: 1min) }`);
  expect(loadOf(`${store}\n${text}`).downtime('Shop')).toBe(Infinity);
});

test('a storm that a switch passes on is not said to last', () => {
  const text = systemOf(`node web[3] (capacity: 100/s)  node db (capacity: 325/s)
    workload w { call Shop with (rate: 140/s, timeout: 1s, retries: 2) }
    service Shop { needs failover(serving(db), serving(web, calls: 2), after: 1s) }`);
  expect(loadOf(text)).toMatchObject({ messages: [], gaps: [expect.stringContaining('may die out')] });
});

test('the witness of a storm is no failure whose split gets the nodes replaced', () => {
  const text = systemOf(`zone eu, us  node web[3] in us (capacity: 100/s)  node db[3] in eu (capacity: 184/s)
    link grid(nodes, columns: 2)  backup copy of web in us (every: 4s, restore: 8s)
    workload w { call Shop with (rate: 40/s)  call Shop with (rate: 60/s, timeout: 1s, retries: 3) }
    faults Bad { crash 1 of web  outage 2 of [eu, us] }
    service Shop { needs failover(serving(db, calls: 2), serving(web), after: 7s)  survives Bad with (rto: 60s, rpo: 10s) }`);
  expect(
    loadOf(text)
      .replays()
      .filter(([, outcome]) => outcome !== 'harm'),
  ).toEqual([]);
});

test('requests hold workers on whichever side of a split they get furthest', () => {
  const text = systemOf(`node web (capacity: 100/s, cpu: 1ms, workers: 16)  node db (capacity: 100/s)  faults Bad { partition }
    workload w { call Shop with (rate: 20/s) }  service Shop { needs serving(web), db }  service Ledger { needs atleast(1, web) }`);
  const { findings, run } = replaysOf(text);
  expect(run(findings.find(({ service }) => service === 'Ledger')!.replay).outcome).toBe('harm');
});

test('a `queue` that ends a storm does so for a node with `workers` too', () => {
  const text = systemOf(`node db (capacity: 100/s, cpu: 1ms, workers: 16, queue: 500ms)
    service Shop { needs serving(db) }  workload w { call Shop with (rate: 60/s, timeout: 1s, retries: 3) }`);
  expect(loadOf(text).messages).toEqual([]);
});

test('an empty cache may refill if a switch takes a stated rate away', () => {
  const text = systemOf(`node db (capacity: 360/s)  node spare (capacity: 100/s)  node cache
    service Shop { needs serving(db, behind: cache, hits: 50%) }  workload w { call Shop with (rate: 340/s, timeout: 1s) }
    service Ledger { needs failover(serving(40/s, db), serving(40/s, spare), after: 3s) }`);
  expect(loadOf(text)).toMatchObject({ messages: [], gaps: [expect.stringContaining('may die out')] });
});
