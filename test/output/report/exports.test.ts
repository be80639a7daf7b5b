import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { everything, renderExport } from '../../../src/output/report/exports/export.ts';
import { type ExportFormat, exportFormats } from '../../../src/output/report/exports/formats.ts';
import { traceHeader } from '../../../src/stored/trace/trace-file.ts';
import type { TraceFile } from '../../../src/stored/trace/trace-reader.ts';
import { TraceBuilder } from '../../apps/panel/made-up-run.ts';
import { readEdn, readMermaid } from '../../support/readers.ts';
import { failing } from './made-up-report.ts';

/** A client's write that spreads, one message lost, a crash, a call without an answer, one that is open at the end. */
const trace = new TraceBuilder(['store[0]', 'store[1]', 'client'], ['eu', 'us', ''])
  .add(0, EventKind.start, { node: 0 })
  .add(1, EventKind.call, { node: 2, peer: 0, name: 'PutValue', link: 0, detail: 'key: 1, value: "a;b"' })
  .add(1, EventKind.send, { node: 2, peer: 0, name: 'PutValue', link: 0, detail: 'key: 1, value: "a;b"' })
  .add(2, EventKind.deliver, { node: 0, peer: 2, name: 'PutValue', link: 0 })
  .add(2, EventKind.send, { node: 0, peer: 1, name: 'Copy', link: 1, detail: 'value: "a;b"' })
  .add(2, EventKind.send, { node: 0, peer: 1, name: 'Copy', link: 2 })
  .add(2, EventKind.lose, { node: 1, peer: 0, name: 'Copy', link: 2 })
  .add(2, EventKind.state, { node: 0, name: 'value', detail: '"a;b"' })
  .add(2, EventKind.send, { node: 0, peer: 2, name: 'PutValue', link: 3 })
  .add(3, EventKind.deliver, { node: 2, peer: 0, name: 'PutValue', link: 3 })
  .add(3, EventKind.reply, { node: 2, peer: 0, name: 'PutValue', link: 0 })
  .add(4, EventKind.deliver, { node: 1, peer: 0, name: 'Copy', link: 1 })
  .add(5, EventKind.call, { node: 2, peer: 1, name: 'Read', link: 1 })
  .add(6, EventKind.call, { node: 2, peer: 0, name: 'Read', link: 2 })
  .add(7, EventKind.crash, { node: 1 })
  .add(8, EventKind.giveUp, { node: 2, name: 'Read', link: 1 })
  .add(9, EventKind.reply, { node: 2, peer: 0, name: 'Read', link: 2, detail: '[1, 2]' })
  .add(9, EventKind.violation, { name: 'Agreement', detail: 'a = store[0]' })
  .add(9.5, EventKind.call, { node: 2, peer: 0, name: 'Read', link: 3 })
  .build();

const run = failing.shown;
if (!run) throw new Error('no run');
const origin = { tool: '0.1.0', file: 'store.dsys', content: 'fedcba9876543210', constants: [] };
const file: TraceFile = { header: { ...traceHeader(failing, run, trace, origin), end: 10e6 }, trace, whole: true };
const text = (format: ExportFormat, window = everything): string => [...renderExport(format, file, window)].join('');

describe('exports', () => {
  it.each(exportFormats)('%s is stable', async (format) => {
    await expect(text(format)).toMatchFileSnapshot(`snapshots/export-${format}.txt`);
  });

  it('hold what lies in the window', () => {
    const between = text('mermaid', { ...everything, from: 2e6, to: 4e6, nodes: new Set([0, 1]) });
    expect(between.match(/n\d-+[>x]+n\d/g)).toEqual(['n0--xn1', 'n0->>n1']);
  });

  it.each(exportFormats)('%s bears an empty trace', (format) => {
    expect(() => text(format, { ...everything, from: 11e6 })).not.toThrow();
  });
});

describe('Chrome trace', () => {
  interface Event {
    readonly name: string;
    readonly ph: string;
    readonly ts: number;
    readonly dur?: number;
    readonly pid: number;
    readonly tid: number;
    readonly id?: string;
    readonly cat?: string;
  }
  const eventsOf = (text: string): Event[] => JSON.parse(text).traceEvents;
  const traceEvents = eventsOf(text('chrome'));

  it('has what every event needs, in µs', () => {
    for (const event of traceEvents) {
      expect(event).toMatchObject({ name: expect.any(String), ts: expect.any(Number), pid: expect.any(Number), tid: expect.any(Number) });
      if (event.ph === 'X') expect(event.dur).toBeGreaterThan(0);
      if ('sfbe'.includes(event.ph)) expect(event).toMatchObject({ id: expect.any(String), cat: expect.any(String) });
    }
    expect(traceEvents.find(({ ph, name }) => ph === 'X' && name === 'Copy')?.ts).toBe(4_000);
  });

  it('ends every call', () => {
    const ids = (ph: string) => traceEvents.filter((event) => event.ph === ph).map(({ id }) => id);
    expect(ids('e').sort()).toEqual(ids('b').sort());
  });

  /** `sender → receiver`, read as Perfetto does: by time, longer slices first; an arrow belongs to the slice on top of its thread. */
  function arrowsOf(events: readonly Event[]): string[] {
    const slices = new Map<number, Event[]>();
    const begun = new Map<string, string>();
    const arrows: string[] = [];
    const sorted = events.filter(({ ph }) => ph !== 'M').toSorted((a, b) => a.ts - b.ts || (b.dur ?? 0) - (a.dur ?? 0));
    for (const event of sorted) {
      const stack = (slices.get(event.pid) ?? []).filter(({ ts, dur = 0 }) => event.ph !== 'X' || ts + dur > event.ts);
      if (event.ph === 'X') stack.push(event);
      slices.set(event.pid, stack);
      if (!'sf'.includes(event.ph)) continue;
      expect(event.id).toMatch(/^0x[0-9a-f]{1,16}$/);
      const slice = `${event.pid} ${stack.at(-1)?.name}`;
      const key = `${event.id} ${event.cat} ${event.name}`;
      if (event.ph === 's') begun.set(key, slice);
      else arrows.push(`${begun.get(key)} → ${slice}`);
    }
    return arrows;
  }

  it('joins each message to the step that sent it and the one that handles it', () => {
    expect(arrowsOf(traceEvents)).toEqual(['3 PutValue → 1 PutValue', '1 PutValue → 3 PutValue', '1 PutValue → 2 Copy']);
  });

  it('tells steps of one instant apart, and messages that no step sends', () => {
    const busy = new TraceBuilder(['a', 'b'], ['', ''])
      .add(1, EventKind.timeout, { node: 0, name: 'first' })
      .add(1, EventKind.send, { node: 0, peer: 1, name: 'One', link: 1 })
      .add(1, EventKind.timeout, { node: 0, name: 'second' })
      .add(1, EventKind.send, { node: 0, peer: 1, name: 'Two', link: 2 })
      .add(1, EventKind.deliver, { node: 1, peer: 0, name: 'One', link: 1 })
      .add(1, EventKind.deliver, { node: 1, peer: 0, name: 'Two', link: 2 })
      .add(2, EventKind.send, { node: 0, peer: 1, name: 'Again', link: 3 })
      .add(3, EventKind.deliver, { node: 1, peer: 0, name: 'Again', link: 3 })
      .build();
    const arrows = arrowsOf(eventsOf([...renderExport('chrome', { ...file, trace: busy })].join('')));
    expect(arrows).toEqual(['1 first → 2 One', '1 second → 2 Two', '1 Again → 2 Again']);
  });
});

describe('ShiViz log', () => {
  const manual = readFileSync(new URL('../../../docs/reference/cli.md', import.meta.url), 'utf8');
  const parser = /log parsing expression, enter `(.*?)`/.exec(manual)?.[1] ?? '';
  const events = [...text('shiviz').matchAll(new RegExp(parser, 'g'))].map(({ groups }) => ({
    host: groups?.host as string,
    clock: JSON.parse(groups?.clock ?? '') as Record<string, number>,
    event: groups?.event as string,
  }));

  it('counts each host up by one, as ShiViz demands', () => {
    const counts: Record<string, number> = {};
    for (const { host, clock } of events) {
      counts[host] = (counts[host] ?? 0) + 1;
      expect(clock[host]).toBe(counts[host]);
    }
    expect(events.length * 2).toBe(text('shiviz').trimEnd().split('\n').length);
  });

  it('a delivery knows what its sender knew', () => {
    const sent = events.find(({ event }) => event.includes('sends Copy value'))?.clock ?? {};
    const got = events.find(({ event }) => event.includes('receives Copy'))?.clock ?? {};
    expect(Object.keys(sent)).toEqual(['store[0]', 'client']);
    for (const [host, count] of Object.entries(sent)) expect(got[host]).toBeGreaterThanOrEqual(count);
  });
});

describe('OTLP', () => {
  interface Span {
    traceId: string;
    spanId: string;
    parentSpanId?: string;
    name: string;
    kind: number;
    startTimeUnixNano: string;
    endTimeUnixNano: string;
  }
  const spans: Span[] = JSON.parse(text('otlp')).resourceSpans.flatMap(
    (resource: { scopeSpans: { spans: Span[] }[] }) => resource.scopeSpans[0]?.spans ?? [],
  );

  it('has ids in hex and times as strings of ns', () => {
    for (const span of spans) {
      expect(span.traceId).toMatch(/^[0-9a-f]{32}$/);
      expect(span.spanId).toMatch(/^(?!0{16})[0-9a-f]{16}$/);
      expect(span.startTimeUnixNano).toMatch(/^\d{18,19}$/);
      expect(BigInt(span.endTimeUnixNano) >= BigInt(span.startTimeUnixNano)).toBe(true);
      expect([1, 2, 3, 4, 5]).toContain(span.kind);
    }
    expect(new Set(spans.map(({ spanId }) => spanId)).size).toBe(spans.length);
  });

  it('is one line, as OTLP wants it in files', () => {
    expect(text('otlp').indexOf('\n')).toBe(text('otlp').length - 1);
  });

  it('has one host, so that Jaeger corrects no clocks', () => {
    const hosts = JSON.parse(text('otlp')).resourceSpans.map(
      ({ resource }: { resource: { attributes: { key: string; value: { stringValue: string } }[] } }) =>
        resource.attributes.find(({ key }) => key === 'host.id')?.value.stringValue,
    );
    expect([hosts.length, new Set(hosts).size, hosts[0]]).toEqual([3, 1, file.header.digest]);
  });

  it('puts what a call caused below it, in one trace', () => {
    const call = spans.find(({ name, kind }) => name === 'PutValue' && kind === 3);
    const copy = spans.find(({ name }) => name === 'Copy');
    const handler = spans.find(({ spanId }) => spanId === copy?.parentSpanId);
    expect(handler?.parentSpanId).toBe(call?.spanId);
    expect(copy?.traceId).toBe(call?.traceId);
    expect(call?.parentSpanId).toBeUndefined();
  });
});

describe('Mermaid', () => {
  it('says what it leaves out', () => {
    const few = text('mermaid', { ...everything, limit: 2 });
    expect(few.match(/->>/g)).toHaveLength(1);
    expect(few).toContain('11 more events');
  });

  it('is read by Mermaid, whatever the texts', async () => {
    const nasty = new TraceBuilder(['end', 'a;b'], ['', ''])
      .add(1, EventKind.deliver, { node: 0, peer: 1, name: 'loop', detail: 'text: "x; %% #35; <br> end\\nalt : ->> \u009b"' })
      .add(2, EventKind.violation, { name: 'end' })
      .build();
    for (const trace of [file.trace, nasty]) {
      expect(await readMermaid([...renderExport('mermaid', { ...file, trace })].join(''))).toMatchObject({ diagramType: 'sequence' });
    }
    await expect(readMermaid('sequenceDiagram\n  a ->> ')).rejects.toThrow();
  });

  it('shows texts as they are, without entities, line breaks or formulas of their own', () => {
    const said = '"&amp; C:\\new <br/> $$x^2$$; 50% #9829;"';
    const odd = new TraceBuilder(['a', 'b'], ['', '']).add(1, EventKind.deliver, { node: 0, peer: 1, name: 'Say', detail: said }).build();
    const label = /->>n0: (.*)$/m.exec([...renderExport('mermaid', { ...file, trace: odd })].join(''))?.[1] ?? '';
    // https://mermaid.js.org/syntax/sequenceDiagram.html#entity-codes-to-escape-characters
    expect(label.replaceAll(/#(\d+);/g, (_, code) => String.fromCharCode(code))).toBe(`Say ${said} (0.001000s)`);
    expect(label.replaceAll(/#\d+;/g, '')).not.toMatch(/[&\\$<>%#;]/);
  });

  it('stays short enough for viewers, and says what it leaves out', async () => {
    const names = Array.from({ length: 3_000 }, (_, node) => `replica_of_shard[${node}]`);
    const long = new TraceBuilder(
      names,
      names.map(() => ''),
    );
    for (let at = 1; at < 3_000; at += 1) long.add(at, EventKind.deliver, { node: at, peer: 0, name: 'Copy', detail: `value: ${at}` });
    const diagram = [...renderExport('mermaid', { ...file, trace: long.build() }, { ...everything, limit: 10_000 })].join('');
    expect(diagram.length).toBeLessThan(50_000);
    expect(diagram.length).toBeGreaterThan(45_000);
    const drawn = diagram.match(/->>/g)?.length ?? 0;
    expect(diagram).toContain(`${(2_999 - drawn).toLocaleString('en')} more events. Choose with`);
    expect(await readMermaid(diagram)).toMatchObject({ diagramType: 'sequence' });
  });
});

describe('history for Jepsen', () => {
  interface Operation {
    readonly type: string;
    readonly process: number;
    readonly f: string;
    readonly value: unknown;
    readonly error?: string;
  }
  const historyOf = (given: TraceFile): Promise<Operation[]> =>
    Promise.all([...renderExport('edn', given)].map((line) => readEdn(line) as Promise<Operation>));

  it('has no process that does two things at a time, or anything after :info', async () => {
    const busy = new Map<number, string>();
    for (const { type, process } of await historyOf(file)) {
      const before = busy.get(process);
      if (type === 'invoke') expect([undefined, 'ok']).toContain(before);
      else expect(before).toBe('invoke');
      busy.set(process, type);
    }
  });

  /** One call after the other, each with its fields and answer; `sends` attempts at each. */
  async function answersOf(calls: readonly (readonly [name: string, fields: string, answer: string])[], sends = 1): Promise<Operation[]> {
    const builder = new TraceBuilder(['s', 'c'], ['', '']);
    for (const [link, [name, detail, answer]] of calls.entries()) {
      const at = { node: 1, peer: 0, name, link };
      builder.add(2 * link, EventKind.call, { ...at, detail });
      for (let attempt = 0; attempt < sends; attempt += 1) builder.add(2 * link, EventKind.send, { ...at, detail });
      builder.add(2 * link + 1, EventKind.reply, { ...at, detail: answer });
    }
    const operations = [
      { name: 'Get', hasValue: true, refuses: false },
      { name: 'Put', hasValue: true, refuses: true },
      { name: 'Size', hasValue: true, refuses: false },
      { name: 'Write', hasValue: false, refuses: false },
    ];
    const history = await historyOf({ ...file, header: { ...file.header, operations }, trace: builder.build() });
    return history.filter(({ type }) => type !== 'invoke');
  }

  it('keeps what was asked beside the answer', async () => {
    const history = await answersOf([
      ['Get', 'key: 1', '[1, 2]'],
      ['Put', 'key: 1, value: "x"', 'true'],
      ['Size', '', '3'],
      ['Write', 'value: 5', ''],
    ]);
    expect(history.map(({ value }) => value)).toEqual([[1, [1, 2]], [{ key: 1, value: 'x' }, true], 3, 5]);
  });

  it.each([
    ['{2, 1}', '#{2 1}'],
    ['{"a: b, c": [0.5], "d": none}', '{"a: b, c" [0.5], "d" :none}'],
    ['Tag(id: 3, lastSeen: {Color.Red}, of: Pair(a: 1, b: {}))', '{:id 3, :last-seen #{:Red}, :of {:a 1, :b #{}}}'],
    ['Größe(höhe: {Цвет.Красный}, 幅: 1.5)', '{:höhe #{:Красный}, :幅 1.5}'],
    ['{At(x: 1): 2}', '{{:x 1} 2}'],
    ['replica[0]', '"replica[0]"'],
    ['20ms', '"20ms"'],
  ])('writes %s as EDN has it', (value, expected) => {
    const builder = new TraceBuilder(['s', 'c'], ['', '']);
    builder.add(0, EventKind.call, { node: 1, peer: 0, name: 'Put', link: 0, detail: `value: ${value}` });
    const [line] = renderExport('edn', { ...file, header: { ...file.header, operations: [] }, trace: builder.build() });
    expect(line).toContain(`:value ${expected}, :time`);
  });

  it('tells a value that is absent from one that is unknown', async () => {
    expect((await answersOf([['Get', 'key: 1', 'none']]))[0]?.value).toEqual([1, 'none']);
    const [invoked] = await historyOf(file);
    expect(invoked?.value).toEqual({ key: 1, value: 'a;b' });
  });

  it('says that a refused call did nothing, unless an earlier attempt may have', async () => {
    expect((await answersOf([['Put', 'key: 1', 'none']]))[0]).toMatchObject({ type: 'fail', value: [1, null], error: 'refused' });
    expect((await answersOf([['Put', 'key: 1', 'none']], 2))[0]).toMatchObject({ type: 'info', error: 'refused' });
  });

  it('claims nothing of values that a trace holds only in part', async () => {
    const [answer, question] = await answersOf([
      ['Get', 'key: 1', '["v1", "v2…'],
      ['Put', 'value: "v1v2…', 'true'],
    ]);
    expect(answer).toMatchObject({ type: 'info', value: [1, null], error: 'value-cut' });
    expect(question).toMatchObject({ type: 'info', process: 1 });
  });

  it.each(['say "a, b"', '\\', '\n\t\u0001\u009b', '##[error]x', '], [', 'é 🦀'])('has strings as they are: %j', async (text) => {
    const quoted = JSON.stringify(text);
    const [answer] = await answersOf([['Get', `key: ${quoted}`, `[${quoted}, ${quoted}]`]]);
    expect(answer?.value).toEqual([text, [text, text]]);
  });
});
