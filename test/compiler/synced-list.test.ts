import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { List, lend, Sharing } from '../../src/compiler/runtime/list.ts';
import { appendable, settledSnapshot, syncedList } from '../../src/compiler/runtime/synced-list.ts';
import { prepared } from '../analysis/services/runs.ts';
import { casesOf } from '../support/tries.ts';

type Step = 'append' | 'overwrite' | 'sync' | 'send' | 'power cut';

/** The steps as generated code takes them, with lazy snapshots or with a copy after each `sync`. */
function play(steps: readonly Step[], isLazy: boolean, isWatched = false) {
  const host = { fuel: 0 };
  let log = new List(Array.from({ length: 40 }, () => -1));
  let disk: readonly unknown[] | null = null;
  const sent: List[] = [];
  for (const [value, step] of steps.entries()) {
    if (step === 'append' && log.shared) log = isLazy ? appendable(log, host) : log.copy(host);
    if (step === 'append') log.items.push(value);
    if (step === 'overwrite' && log.shared) log = log.copy(host);
    if (step === 'overwrite') log.items[value % log.items.length] = value;
    if (step === 'sync') disk = [isLazy ? syncedList(log) : log];
    if (step === 'send') sent.push(log);
    if (step === 'power cut' && disk) {
      disk = settledSnapshot(disk);
      log = disk![0] as List;
    }
    if (step === 'send' || (step === 'sync' && !isLazy) || (step === 'power cut' && disk)) log.shared = Sharing.shared;
    if (isWatched) lend(log, Sharing.watched);
  }
  return { fuel: host.fuel, lists: [log, ...sent, ...((settledSnapshot(disk) ?? []) as List[])].map(({ items }) => items) };
}

test('a lazy snapshot gives the same lists as a copy, and takes the same fuel with and without a trace', async () => {
  const steps = fc.array(fc.constantFrom<Step>('append', 'overwrite', 'sync', 'send', 'power cut'), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(steps, (each) => {
      const [lazy, copying] = [play(each, true), play(each, false)];
      expect(lazy.lists).toEqual(copying.lists);
      expect(lazy.fuel).toBeGreaterThanOrEqual(copying.fuel);
      expect(play(each, true, true)).toEqual(lazy);
    }),
    casesOf(3000),
  );
});

test('a handler can sync a long log and its index many times', () => {
  const { runs } = prepared(`protocol P {
    durable log: List<Int> = []
    durable places: Map<Int, Int> = {}
    timer tick every 1ms
    on timeout tick { for i in 1..200 { places[1000 * log.size] = log.size  log += i  sync } }
    invariant Indexed { forall m in members: m.places.size == m.log.size }
  }
  system S { node m  run P on m  scenario X (duration: 50ms, seeds: 1) { } }`);
  expect(runs()[0]?.[0]).toMatchObject({ error: null, violations: [] });
});
