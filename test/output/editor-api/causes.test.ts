// What the view of a run blames, against its scenario and the rows of its trace.

import { expect, test } from 'vitest';
import { findFact } from '../../../src/findings/explanation/explanation.ts';
import { chat, coin, gossip, orders, store, tickets } from '../../support/contradicting-systems.ts';
import { viewOf } from '../../support/run-view.ts';

const explain = (text: string) => viewOf('system.dsys', 1, text).summary!.explanation!;

test.for([
  ['', ['isolation']],
  ['at 15s crash(server[0])', ['isolation', 'crash']],
  ['at 22s crash(server[0])', ['isolation', 'crash']],
  ['at 1s slow(server[4], factor: 1.1)', ['isolation']],
] as const)('failed calls are blamed on each fault that fails some: a partition, and "%s"', ([lines, kinds]) => {
  expect(explain(store(lines)).trigger.faults.map(({ kind }) => kind)).toEqual(kinds);
});

test('a spread is blamed on the partition that holds it up', () => {
  const { trigger, facts } = explain(gossip('at 2s partition(asia, for: 2s)  expect max(time_to_reach(Heard, 95%)) <= 1s'));
  expect(trigger.faults).toMatchObject([{ kind: 'isolation', names: ['asia'] }]);
  expect(facts).toMatchObject([{ kind: 'last-reached' }, { kind: 'held-up', how: 'cut off', origin: 'peer[0]' }]);
  expect(findFact(facts, 'held-up')!.time / 1e9).toBeCloseTo(1, 1);
});

test('without a goal, a spread takes as long as with one, and has the same last member', () => {
  const [free, timed] = ['', 'expect max(time_to_reach(Heard, 100%)) <= 1ms'].map((lines) => explain(gossip(lines)));
  const { last } = findFact(timed!.facts, 'last-reached')!;
  expect(findFact(free!.facts, 'last-reached')!.last).toEqual(last);
  expect(free!.outcome.kind === 'reaches' && free!.outcome.by - free!.outcome.from!).toBe(last!.time);
});

test('a fork has its losing side, and the callers that it has deceived', () => {
  const { facts, asides } = explain(coin);
  const undone = findFact(facts, 'undone')!;
  expect(undone.names).toEqual(['miner[3]', 'miner[4]', 'miner[8]', 'miner[9]']);
  expect(undone.time).toBeGreaterThan(5 * 3600e9);
  expect(asides!.filter(({ kind }) => kind === 'wrong-answer')).toMatchObject([
    { client: 'shop[0]', value: 'true' },
    { client: 'shop[1]', value: 'true' },
  ]);
});

test('lost writes hurt those who made them, while their primary was cut off', () => {
  const { summary, callers } = viewOf('system.dsys', 1, orders);
  const { explanation, served } = summary!;
  const [lossy, ...others] = served!.rows.filter(({ lostSteps }) => lostSteps);
  const times = lossy!.lostSteps!.flatMap((count, step) => new Array<number>(count).fill((15 * step) / lossy!.steps.length));
  expect([lossy!.name, others]).toEqual(['Write', []]);
  expect(explanation!.outcome).toEqual({ kind: 'loses-writes', count: times.length });
  expect(times.filter((time) => time < 3.75 || time > 9)).toEqual([]);
  expect(callers).toEqual([{ kind: 'callers', names: ['tills'], clients: ['till'] }]);
});

test('an overload also hurts the callers of another service that fails, and no others', () => {
  expect(viewOf('system.dsys', 1, tickets).callers).toMatchObject([{ names: ['fans', 'browsers'] }]);
});

test.for([
  ['', 'missed-guarantee'],
  ['requires reach(Heard) >= 90%', 'reaches'],
] as const)('a missed deadline is told by the split below it, and by the goal "%s"', ([goal, kind]) => {
  expect(explain(chat(goal))).toMatchObject({ outcome: { kind }, facts: [{ kind: 'split-layer', layer: 'peers', largest: 1 }] });
});
