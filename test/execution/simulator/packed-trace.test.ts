import { describe, expect, it } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { defaultSimulatorLimits } from '../../../src/execution/simulator/limits.ts';
import type { ScenarioResult } from '../../../src/execution/simulator/result.ts';
import type { LazyTrace } from '../../../src/execution/simulator/trace/lazy-trace.ts';
import { buffersOf, type PackedTrace } from '../../../src/execution/simulator/trace/packed-trace.ts';
import { EventKind, type EventKindValue, type Trace, type TraceSink } from '../../../src/execution/simulator/trace/trace.ts';
import { TraceBuilder } from '../../../src/execution/simulator/trace/trace-builder.ts';
import { received, toSend } from '../../../src/pipeline/workers/sent-result.ts';
import { systemOf } from '../../support/compile-text.ts';
import { seedFrom } from '../../support/tries.ts';

const system = systemOf('protocol P { }', { system: 'system Test { node idle[2]  node r[30]  run P on r }' });
const members = system.deployments[0]?.members ?? [];

type Row = readonly [time: number, kind: number, node: number, peer: number, name: number, link: number, detail: number];

interface Plan {
  readonly steps: number;
  /** The ns from one step to the next, drawn from these. */
  readonly gaps: readonly number[];
  readonly variables?: number;
  readonly firstNumber?: number;
  readonly traceEvents?: number;
  readonly sink?: TraceSink;
}

/** A trace of random steps, and the rows that they stand for. */
function written({ steps, gaps, variables = 3, firstNumber = 0, traceEvents = 1e6, sink }: Plan): { trace: Trace; rows: Row[] } {
  const random = new Random(seedFrom(1), 'steps');
  const clock = { now: 0 };
  const builder = new TraceBuilder(system, { ...defaultSimulatorLimits, traceEvents }, sink ?? null, clock);
  const names = Array.from({ length: variables }, (_, variable) => builder.nameOf(`v${variable}`));
  const firstSubject = builder.newSubjects(names, 0, system.nodes.length);
  const rows: Row[] = [];
  const sends: Row[] = [];
  const add = ([, kind, ...cells]: Row): void => builder.add(kind as EventKindValue, ...cells);
  const send = (from: number, to: number, name: number, detail: number): Row => {
    const row: Row = [clock.now, EventKind.send, from, to, name, (firstNumber + sends.length) | 0, detail];
    sends.push(row);
    rows.push(row);
    return row;
  };
  for (let step = 0; step < steps; step += 1) {
    clock.now += gaps[random.nextInt(gaps.length)] as number;
    const node = members[random.nextInt(members.length)] as number;
    const name = random.nextInt(variables);
    builder.texts.begin().number(step);
    const detail = step % 5 === 0 ? -1 : builder.detail();
    const what = sends.length === 0 ? 0 : random.nextInt(5);
    if (what === 0) add(send(node, 0, name, detail));
    else if (what === 1) {
      const all = members.filter((to) => to !== node).map((to) => send(node, to, name, detail));
      if (!builder.addBroadcast(0, node, all.length, name, all[0]?.[5] as number, detail)) all.forEach(add);
    } else if (what === 2) {
      const [, , from, to, sentName, number] = sends[random.nextInt(sends.length)] as Row;
      rows.push([clock.now, EventKind.deliver, to, from, sentName, number, -1]);
      if (!builder.addDelivery(number)) add(rows.at(-1) as Row);
    } else if (what === 3) {
      rows.push([clock.now, EventKind.state, node, -1, name, -1, detail]);
      builder.addState(firstSubject + node * variables + name, detail);
    } else {
      rows.push([clock.now, EventKind.nodeAnswer, -1, -1, -1, step, detail]);
      add(rows.at(-1) as Row);
    }
  }
  return { trace: builder.finish(), rows };
}

function linesOf({ time, kind, node, peer, name, link, detail }: Trace): string[] {
  return Array.from(time, (at, row) => [at, kind[row], node[row], peer[row], name[row], link[row], detail[row]].join());
}

describe('a packed trace', () => {
  it.each<[string, Plan]>([
    ['deliveries of messages that were sent long ago', { steps: 9_000, gaps: [0, 0, 1, 500] }],
    ['gaps on both sides of what entries hold', { steps: 2_000, gaps: [0, 2 ** 14 - 1, 2 ** 14, 2 ** 28 - 1, 2 ** 28, 2 ** 32, 1e12] }],
    ['fractions of a ns', { steps: 2_000, gaps: [0, 0.1, 0.5, 5] }],
    ['more variables and details than an entry holds', { steps: 4_000, gaps: [0], variables: 4_000 }],
    ['numbers of messages that wrap around', { steps: 2_000, gaps: [0, 7], firstNumber: 2 ** 31 - 3_000 }],
  ])('gives back its rows: %s', (_, plan) => {
    const { trace, rows } = written(plan);
    expect(linesOf(trace).join('\n') === rows.join('\n')).toBe(true);
  });

  it('ends at its limit, wherever that is', () => {
    for (let traceEvents = 0; traceEvents < 150; traceEvents += 1) {
      const { trace, rows } = written({ steps: 150, gaps: [0, 7], traceEvents });
      expect([trace.truncated, linesOf(trace)]).toEqual([true, rows.slice(0, traceEvents).map(String)]);
    }
  });

  it('has parts that need nothing of the ones before', () => {
    const parts: Trace[] = [];
    const { rows } = written({ steps: 6_000, gaps: [0, 7], sink: (part) => parts.push(part) });
    expect(parts.map(({ length }) => length)).toEqual([16_384, 16_384, rows.length - 32_768]);
    expect(parts.flatMap(linesOf).join('\n') === rows.join('\n')).toBe(true);
  });
});

describe('a trace that nobody has read', () => {
  const unread = (): LazyTrace => written({ steps: 200, gaps: [0, 7] }).trace as LazyTrace;
  const resultOf = (trace: Trace): ScenarioResult => ({ shown: { trace } }) as ScenarioResult;

  it('stays packed until a column is read', () => {
    const trace = unread();
    expect([trace.length > 200, trace.details[0], trace.packed() === null]).toEqual([true, '1', false]);
    expect([trace.kind[0], trace.packed()]).toEqual([EventKind.send, null]);
  });

  it('has its columns and details in every copy', () => {
    const read = unread();
    for (const copy of [{ ...unread() }, structuredClone(unread())]) {
      expect([linesOf(copy as Trace), (copy as Trace).details]).toEqual([linesOf(read), read.details]);
    }
  });

  it('goes to another thread packed, and as columns once it is read', () => {
    const sent = toSend(resultOf(unread()));
    expect(sent.result.shown?.trace).toBeNull();
    const arrived = received(structuredClone(sent, { transfer: buffersOf(sent.packed as PackedTrace) })).shown?.trace as Trace;
    const again = structuredClone(toSend(resultOf({ ...arrived })));
    expect(again.packed).toBeNull();
    expect(received(again).shown?.trace).toEqual({ ...unread() });
  });
});
