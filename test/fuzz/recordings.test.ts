import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { type Criterion, criteria } from '../../src/language/model/builtins/criteria.ts';
import { RecordingError } from '../../src/tools/recorded/calls.ts';
import { judge } from '../../src/tools/recorded/judge.ts';
import { readCalls } from '../../src/tools/recorded/read.ts';
import { checkLog } from '../../src/tools/recorded/trace/check-log.ts';
import { readLog } from '../../src/tools/recorded/trace/log.ts';
import { systemOf } from '../support/compile-text.ts';
import { fuzz, mutatedFiles, resultOrError } from '../support/mutations.ts';
import { tries } from '../support/tries.ts';

const jsonLines = (lines: unknown) => (lines as unknown[]).map((line) => `${JSON.stringify(line)}\n`).join('');

/** Texts are written as keywords. */
function edn(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`;
  if (typeof value === 'string') return `:${value}`;
  if (typeof value !== 'object' || value === null) return String(value ?? 'nil');
  return `{${Object.entries(value).map(([key, item]) => `:${key} ${edn(item)}`)}}\n`;
}

function specification(text: string) {
  const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });
  workspace.setText('file:///a.dsys', text);
  const { findings, specifications } = workspace.check('file:///a.dsys');
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  return specifications[0]!;
}

function errorOf(read: () => unknown): string {
  try {
    read();
  } catch (error) {
    if (error instanceof RecordingError) return error.describe('file');
    throw error;
  }
  return 'accepted';
}

describe('histories', () => {
  const store = specification(`specification Store {
    var value = 0
    var table: Map<Int, Int> = {}
    operation Read(): Int { reply value }
    operation Write(v: Int) { value = v  table[v] = 1 }
    operation Cas(old: Int, new: Int): Bool { if value == old { value = new  reply true } else { reply false } }
    operation Dump(): Map<Int, Int> { reply table }
    operation Note(who: Node, after: Duration, tags: Set<String>, share: Real?) { table = table }
  }`);
  const judged = (text: string, criterion: Criterion = 'linearizable') => judge(readCalls(text), store, criterion, 1);
  const calls = [
    { client: 'a', op: 'Write', args: { v: 1 }, start: 1, end: 2 },
    { client: 'b', op: 'Cas', args: [1, 2], start: 2, end: 3.5, result: true },
    { client: 'a', op: 'Dump', start: 4, end: 5, result: { 1: 1 } },
    { client: 'b', op: 'Note', args: { who: 'n1', after: '1.5s', tags: ['x'], share: 0.5 }, start: 4 },
    { client: 'a', op: 'Read', start: 6, end: 7, result: 2 },
  ];
  const dated = calls.map((call, at) => ({ ...call, start: `2026-01-31T12:00:0${at}Z`, end: `2026-01-31T12:00:0${at}.5+00:00` }));
  const events = [
    { process: 0, type: 'invoke', f: 'write', value: 1 },
    { process: 1, type: 'invoke', f: 'cas', value: [1, 2] },
    { process: 'nemesis', type: 'info', f: 'start', value: null },
    { process: 0, type: 'ok', f: 'write', value: 1 },
    { process: 1, type: 'ok', f: 'cas', value: [1, 2] },
    { process: 0, type: 'invoke', f: 'read', value: null },
    { process: 0, type: 'ok', f: 'read', value: 2 },
  ];
  const keyed = events.map((event) => ({ ...event, value: [7, event.value] }));
  const jepsenLog = (lines: unknown) =>
    (lines as unknown[])
      .map(
        (line) =>
          `INFO  jepsen.util - ${Object.values(line ?? {})
            .map(edn)
            .join('\t')}\n`,
      )
      .join('');
  const formats = {
    JSON: [[calls, dated], jsonLines],
    EDN: [[events, keyed], edn],
    'Jepsen log': [[events, keyed], jepsenLog],
  } as const;

  it.each(Object.entries(formats))('%s: a mutated history is judged or refused', async (_, [samples, write]) => {
    for (const sample of samples) expect(judged(write(sample)).verdict).toBe('holds');
    const inputs = fc.tuple(mutatedFiles(samples, write), fc.constantFrom(...(Object.keys(criteria) as Criterion[])));
    await fuzz(inputs, 600, ([text, criterion]) => resultOrError(RecordingError, () => judged(text, criterion)));
  });

  it('the keys of a JSON object are read as the key type of the map', () => {
    const dump = (result: unknown) => judged(jsonLines([calls[0], { ...calls[2], result }])).verdict;
    expect([dump({ 1: 1 }), dump([[1, 1]]), dump({ 2: 1 })]).toEqual(['holds', 'holds', 'broken']);
    expect(errorOf(() => dump({ one: 1 }))).toBe('file:2: `Dump` has `"one"` where Int is expected (result)');
    expect(errorOf(() => dump({ 1: 1, '1.0': 2 }))).toContain('has the key `"1.0"` twice');
  });

  it('comments can stand anywhere in EDN', () => {
    const body = events.map(edn).join('; between\n');
    for (const text of [`; first\n[${body}] ; last`, `#_ old [${body} #_{:process 9}]`, `;; [\n${body} #_ #_ 1 2`]) {
      expect(judged(text)).toMatchObject({ verdict: 'holds', calls: 3 });
    }
  });

  it('millions of comment lines do not overflow the stack', () => {
    expect(judged(';\n'.repeat(tries(10_000_000)) + edn(events)).verdict).toBe('holds');
  });

  it('calls behind the first list count too', () => {
    const stale = [events[5], { ...events[6], value: 1 }];
    expect(judged(edn(events) + edn(stale)).verdict).toBe('broken');
    expect(judged(JSON.stringify(calls) + JSON.stringify([{ ...calls[4], start: 8, end: 9, result: 1 }])).verdict).toBe('broken');
  });

  it('long keys that begin alike are different registers', () => {
    const [first, second] = ['a', 'b'].map((end) => 'k'.repeat(70) + end);
    const history = [events[0]!, events[3]!].map((event) => ({ ...event, value: [first, 1] }));
    const read = [
      { ...events[5], value: [second, null] },
      { ...events[6], value: [second, 1] },
    ];
    expect(judged(edn([...history, ...read])).verdict).toBe('broken');
  });
});

describe('logs', () => {
  function replaying(text: string) {
    const system = systemOf(`${text}\nsystem S { node replica[2]  run P on replica }`);
    const nodes = new Map([
      ['a', 0],
      ['b', 1],
    ]);
    return (...files: string[]) =>
      checkLog(
        system,
        system.deployments[0]!,
        nodes,
        files.flatMap((file, at) => readLog(`log${at}`, file)),
        0,
      );
  }
  const replayed = replaying(`protocol P {
    enum Mode { Idle, Busy }
    record Tag(time: Int, by: Node)
    var seen: Map<Int, Tag> = {}
    var mode = Mode.Idle
    durable last: Duration? = none
    message Add(by: Int, known: Set<Node>)
    timer tick
    operation Get(key: Int): Bool
    on start { set tick after 1s }
    on timeout tick { last = now  mode = Mode.Busy  send Add(random(1..2), {self}) to choose(peers) }
    on m: Add from p { seen[m.by] = Tag(1, p) }
    on op: Get { reply op.key in seen }
    invariant Few { forall m in members: m.seen.size < 3 }
  }`);
  const fields = { by: 1, known: ['a'] };
  const log = [
    { node: 'a', event: 'start' },
    { node: 'b', event: 'start', state: { mode: 'Idle' } },
    { node: 'a', event: 'timeout', timer: 'tick', now: 1e9, random: [0.1, 0.1], state: { last: '1s' } },
    { node: 'a', event: 'send', message: 'Add', to: 'b', fields },
    { node: 'b', event: 'receive', message: 'Add', from: 'a', fields, state: { seen: { 1: { time: 1, by: 'a' } } } },
    { node: 'b', event: 'call', op: 'Get', id: 1, args: { key: 1 } },
    { node: 'b', event: 'reply', id: 1, result: true },
    { node: 'a', event: 'crash' },
    { node: 'a', event: 'recover' },
  ];

  it('a mutated log is replayed or refused', async () => {
    expect(replayed(jsonLines(log))).toMatchObject({ verdict: 'behaviour' });
    await fuzz(mutatedFiles([log], jsonLines), 1000, (text) => resultOrError(RecordingError, () => replayed(text)));
  });

  it.each([
    [{ message: 'add' }, 'P has no message `add`; it has `Add`'],
    [{ fields: { ...fields, extra: 1 } }, 'Add has no field `extra`; it has `by`, `known`'],
    [{ fields: { known: [] } }, '`fields.by` has no value where Int is expected'],
    [{ fields: { ...fields, by: 'one' } }, '`fields.by` has `"one"` where Int is expected'],
    [{ state: { mode: 3 } }, '`state.mode` has `3` where Enum P.Mode is expected'],
  ])('a line with %j is refused with its file, line and field', (wrong, message) => {
    const ofB = [log[1], { ...log[4], ...wrong }];
    expect(errorOf(() => replayed(jsonLines(log.filter(({ node }) => node === 'a')), jsonLines(ofB)))).toBe(`log1:2: ${message}`);
  });

  it.each([
    ['Int', '-1', { '-1': 1 }],
    ['Real', '0.5', { '0.5': 1 }],
    ['Bool', 'true', { true: 1 }],
    ['Duration', '1ms', { 1000000: 1 }],
    ['Duration', '1ms', { '1ms': 1 }],
    ['String', '"1"', { 1: 1 }],
    ['Int?', 'none', { null: 1 }],
    ['List<Int>', '[1, 2]', { '[1,2]': 1 }],
    ['Key', 'Key(1)', { '{"id": 1}': 1 }],
    ['Key', 'Key(1)', [[{ id: 1 }, 1]]],
  ])('a map with keys of type %s can be logged', (type, key, table) => {
    const run = replaying(`protocol P { record Key(id: Int)  var table: Map<${type}, Int> = {}  on start { table[${key}] = 1 } }`);
    expect(run(jsonLines([{ node: 'a', event: 'start', state: { table } }])).verdict).toBe('behaviour');
  });
});
