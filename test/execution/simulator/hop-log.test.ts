import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { Cell } from '../../../src/execution/simulator/events/event-store.ts';
import type { Kernel } from '../../../src/execution/simulator/kernel.ts';
import { type Delivery, HopLog } from '../../../src/execution/simulator/monitors/hop-log.ts';
import { seedsOf } from '../../support/tries.ts';

interface Message {
  readonly id: number;
  readonly sender: number;
  readonly sentAt: number;
  inLines: number;
  arrivedAt: number | null;
}

const [nodes, slots] = [5, 400];

test.each(seedsOf(50, 3))('each step knows the message that led to it, also through a timer: seed %i', (seed) => {
  const random = new Random(seed, 'hops');
  const kernel = { now: 0, network: { numbers: 0 }, store: { cells: new Int32Array(8 * slots) }, hosts: [{ timerPlaces: nodes }] };
  const log = new HopLog(kernel as unknown as Kernel);
  const inFlight = new Map<number, Message>();
  const timers = new Map<number, Delivery | null>();

  const step = (node: number, cause: Delivery | null): void => {
    for (let sends = random.nextInt(4); sends > 0; sends--) {
      // Taking the slot of another message stands for its loss.
      const slot = random.nextInt(slots);
      kernel.store.cells[8 * slot + Cell.number] = kernel.network.numbers;
      inFlight.set(slot, { id: kernel.network.numbers++, sender: node, sentAt: kernel.now, inLines: 0, arrivedAt: null });
    }
    if (random.chance(0.3)) {
      log.timerSet(0, node, node);
      timers.set(node, cause);
    }
    expect([log.findCause(node), log.findCause(node + 1)]).toEqual([cause, null]);
  };

  for (let event = 0; event < 4000; event++) {
    kernel.now += random.nextInt(3) * 1e9;
    const [node, slot, what] = [random.nextInt(nodes), random.nextInt(slots), random.nextInt(3)];
    const message = inFlight.get(slot);
    if (!message) {
      log.timerFired(0, node, node);
      step(node, timers.get(node) ?? null);
    } else if (what === 0) {
      log.heldByLine(slot, event);
      message.inLines += event;
    } else if (what === 1) {
      log.arrived(slot);
      message.arrivedAt ??= kernel.now;
    } else {
      const { id, sender, sentAt, inLines, arrivedAt } = message;
      inFlight.delete(slot);
      log.delivered(slot, id, sender, node);
      step(node, sender === node ? null : { sender, sentAt, inLines, arrivedAt: arrivedAt ?? kernel.now });
    }
  }
});
