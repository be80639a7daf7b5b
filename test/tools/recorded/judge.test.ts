import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Criterion } from '../../../src/language/model/builtins/criteria.ts';
import type { SpecificationCode } from '../../../src/language/model/code.ts';
import { judge } from '../../../src/tools/recorded/judge.ts';
import { casRegister } from '../../../src/tools/recorded/models/registers.ts';
import { readCalls } from '../../../src/tools/recorded/read.ts';
import { summaryOf } from '../../../src/tools/recorded/summary.ts';
import { systemOf } from '../../support/compile-text.ts';
import { casesOf } from '../../support/tries.ts';

const store = specification(`
  specification Store {
    var values: Map<String, Int> = {}
    operation Get(key: String): Int? { if key in values { reply values[key] } else { reply none } }
    operation Put(key: String, value: Int) { values[key] = value  reply }
    operation CompareAndSet(key: String, expected: Int, value: Int): Bool {
      if values.get(key, 0) == expected { values[key] = value  reply true } else { reply false }
    }
  }`);
const register = specification(`
  specification Register {
    var value: Int? = none
    operation Read(): Int? { reply value }
    operation Write(v: Int) { value = v  reply }
    operation Cas(old: Int, new: Int): Bool { if value == old { value = new  reply true } else { reply false } }
  }`);

function specification(text: string): SpecificationCode {
  return systemOf(`protocol P { operation Nothing on o: Nothing { reply } }\n${text}`).specifications[0] as SpecificationCode;
}

function verdictOf(text: string, code = store, criterion: Criterion = 'linearizable') {
  const { verdict, shown } = judge(readCalls(text), code, criterion, 1);
  return [verdict, ...shown.map(({ line }) => line)];
}

/** Calls as JSON Lines: client, operation, arguments, start, end, result. */
function lines(...calls: readonly (readonly unknown[])[]): string {
  return calls.map(([client, op, args, start, end, result]) => `${JSON.stringify({ client, op, args, start, end, result })}\n`).join('');
}

describe('calls as JSON', () => {
  const stale = lines(['a', 'Put', { key: 'x', value: 1 }, 0, 1], ['b', 'Get', { key: 'x' }, 2, 3, null]);

  it('finds a read that misses an earlier write', () => {
    expect(verdictOf(stale)).toEqual(['broken', 1, 2]);
    expect(verdictOf(stale, store, 'sequential')).toEqual(['holds']);
  });

  it('lets a call without an end take effect at any time, or never', () => {
    const open = ['a', 'Put', { key: 'x', value: 1 }, 0];
    expect(verdictOf(lines(open, ['b', 'Get', ['x'], 2, 3, null], ['b', 'Get', 'x', 4, 5, 1]))).toEqual(['holds']);
    expect(verdictOf(lines(open, ['b', 'Get', ['x'], 2, 3, 1], ['b', 'Get', 'x', 4, 5, null]))).toEqual(['broken', 2, 3]);
  });

  describe('with a coarse clock', () => {
    it('keeps the calls of a client in order', () => {
      const read = (client: string, result: number | null) => lines(['a', 'Write', [1], 1, 2], [client, 'Read', [], 2, 3, result]);
      expect(verdictOf(read('a', null), register)).toEqual(['broken', 1, 2]);
      expect(verdictOf(read('a', null), register, 'sequential')).toEqual(['broken', 1, 2]);
      expect(verdictOf(read('b', null), register)).toEqual(['holds']);
      expect(verdictOf(read('a', 1), register)).toEqual(['holds']);
    });

    it('judges as by trying all orders, or leaves it open', async () => {
      const call = fc.record({
        op: fc.constantFrom('Read', 'Read', 'Write'),
        value: fc.constantFrom(null, 1, 2),
        wait: fc.constantFrom(0, 0, 1),
        length: fc.constantFrom(0, 0, 1),
      });
      const clients = fc.array(fc.array(call, { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 3 });
      let open = 0;
      const cases = casesOf(1000, 10);
      await fc.assert(
        fc.property(clients, (of) => {
          const calls = of
            .flatMap((own, client) => {
              let time = 0;
              return own.map(({ op, value, wait, length }) => {
                const start = time + wait;
                time = start + length;
                return { client, op, value: op === 'Write' ? (value ?? 3) : value, start, end: time };
              });
            })
            .sort((a, b) => a.start - b.start);
          const canFollow = (rest: readonly (typeof calls)[number][], at: number): boolean =>
            rest.every(
              (other, index) => index === at || !(other.end < (rest[at]?.start ?? 0) || (other.client === rest[at]?.client && index < at)),
            );
          const explains = (rest: readonly (typeof calls)[number][], value: number | null): boolean =>
            rest.length === 0 ||
            rest.some(
              (next, at) =>
                canFollow(rest, at) && (next.op === 'Write' || next.value === value) && explains(rest.toSpliced(at, 1), next.value),
            );
          const text = lines(
            ...calls.map(({ client, op, value, start, end }) =>
              op === 'Write' ? [`c${client}`, op, [value], start, end] : [`c${client}`, op, [], start, end, value],
            ),
          );
          const [verdict] = verdictOf(text, register);
          if (verdict === 'undecided') open += 1;
          else expect(verdict).toBe(explains(calls, null) ? 'holds' : 'broken');
        }),
        cases,
      );
      expect(open).toBeLessThan(cases.numRuns / 10);
    });
  });

  it('compares times as they are written, however long', () => {
    const at = (nanoseconds: number): string => `17000000000000000${nanoseconds.toString().padStart(2, '0')}`;
    const text = (read: number): string =>
      `{"client": 90071992547409931, "op": "Put", "args": ["x", 1], "start": ${at(1)}, "end": ${at(5)}}
       {"client": 90071992547409932, "op": "Get", "args": ["x"], "start": ${at(read)}, "end": "${at(9)}", "result": null}`;
    expect(verdictOf(text(6))).toEqual(['broken', 1, 2]);
    expect(verdictOf(text(5))).toEqual(['holds']);
    expect(verdictOf(text(4))).toEqual(['holds']);
  });

  it('compares dates by all of their digits, and by their offsets', () => {
    const read = (start: unknown) =>
      lines(
        ['a', 'Put', ['x', 1], '2026-03-29T01:59:59.9Z', '2026-03-29T02:00:00.000000005Z'],
        ['b', 'Get', ['x'], start, '2026-03-29T02:00:01Z', null],
      );
    expect(verdictOf(read('2026-03-29T04:00:00.000000006+02:00'))).toEqual(['broken', 1, 2]);
    expect(verdictOf(read('2026-03-29 04:00:00,000000004+0200'))).toEqual(['holds']);
    expect(verdictOf(read('2026-03-29T02:00:00.000000005z'))).toEqual(['holds']);
    expect(() => verdictOf(read('2026-03-29T02:00:00'))).toThrow('`start` must be a number or a date');
    expect(() => verdictOf(read(1774749600))).toThrow('some times are dates and others are numbers');
  });

  it('reads arrays, objects over several lines, and further entries', () => {
    const calls = stale.split('\n').filter(Boolean);
    expect(verdictOf(`[\n${calls.join(',\n')}\n]`)).toEqual(['broken', 2, 3]);
    expect(verdictOf(calls.map((call) => JSON.stringify({ trace: '}{', ...JSON.parse(call) }, null, 2)).join('\n'))).toEqual([
      'broken',
      1,
      12,
    ]);
  });

  it('reads quantities as the language writes them, or as numbers in their smallest unit', () => {
    const leases = specification(`
      specification Leases {
        var length: Duration = 0s
        operation Grant(time: Duration, size: Size, load: Rate): Duration { let before = length  length = time  reply before }
      }`);
    const grant = (at: number, length: unknown, before: unknown) => ['a', 'Grant', [length, '64KiB', '50/s'], at, at + 1, before];
    for (const [length, answer] of [
      ['1.5s', 1_500_000_000],
      [1_500_000_000, '1500ms'],
      ['-20us', -20_000],
    ]) {
      expect(verdictOf(lines(grant(0, length, 0), grant(2, '0s', answer)), leases)).toEqual(['holds']);
      expect(verdictOf(lines(grant(0, length, 0), grant(2, '0s', '1.500001s')), leases)[0]).toBe('broken');
    }
    expect(() => verdictOf(lines(grant(0, 'long', 0)), leases)).toThrow('has `"long"` where Duration is expected, such as "1.5s"');
    expect(() => verdictOf(lines(grant(0, '5MB', 0)), leases)).toThrow('where Duration is expected');
  });

  it.each([
    ['{"client": "a", "op": "Get"', 'the file ends inside this object'],
    ['{"client": "a", "op": "Get", "args": ["x"], "start": 1, "end": 2}', 'completed without a result'],
    [lines(['a', 'Put', { key: 'x' }, 1, 2]), 'has no value where Int is expected (value)'],
    [lines(['a', 'Put', { key: 'x', valeu: 1 }, 1, 2]), 'gives `"valeu"`, but Put takes `key`, `value`'],
    [lines(['a', 'Put', ['x', 1.5], 1, 2]), 'has 1.5 where Int is expected'],
    ['{"client": "a", "op": "Put", "args": ["x", 9007199254740993], "start": 1, "end": 2}', 'too large for Int'],
    [lines(['a', 'Delete', ['x'], 1, 2]), 'has no operation `Delete`, only `Get`, `Put`, `CompareAndSet`'],
    [lines(['a', 'Put', ['x', 1], 2, 1]), 'ends at 1, before it starts at 2'],
    [lines(['a', 'Get', ['x'], 1, undefined, 7]), 'has a `result`, but no `end` time'],
    [lines(['a', 'Put', ['x', 1], 'soon', 1]), '`start` must be a number'],
    [lines(['a', 'Put', ['x', 1], 1], ['a', 'Put', ['x', 2], 2]), 'no call has an `end`'],
    ['{"client": "a", "op": "Get" "args": 1}', "this isn't JSON"],
    ['time,client,op\n1,a,Get\n', 'no calls found'],
    ['', 'no calls found'],
  ])('refuses %j', (text, message) => {
    expect(() => verdictOf(text)).toThrow(message);
  });

  it('refuses clients with several calls at once where their order matters', () => {
    const text = lines(['a', 'Put', ['x', 1], 1, 4], ['a', 'Get', ['x'], 2, 3, 1]);
    expect(verdictOf(text)).toEqual(['holds']);
    expect(() => verdictOf(text, store, 'causal')).toThrow('makes this call while its call in line 1 is still open');
  });
});

describe('histories of Jepsen', () => {
  it('reads the log', () => {
    const log = `INFO  jepsen.core - Running test
INFO  jepsen.util - 0\t:invoke\t:write\t3
INFO  jepsen.util - :nemesis\t:info\t:start\t"Cut off [:n1]"
INFO  jepsen.util - 0\t:ok\t:write\t3
INFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]
INFO  jepsen.util - 1\t:fail\t:cas\t[3 4]
`;
    expect(verdictOf(log, register)).toEqual(['holds']);
    // With this option, a failure without an error means that the compare-and-set found another value than 3.
    const asMismatch = (error: string) =>
      judge(readCalls(log.replace(/\n$/, `${error}\n`)), register, undefined, 1, { failedCas: 'mismatch' });
    expect(asMismatch('')).toMatchObject({ verdict: 'broken', shown: [{ line: 2 }, { line: 5 }] });
    expect(asMismatch('\t:connection-refused').verdict).toBe('holds');
    expect(asMismatch('\t#error {: "refused (').verdict).toBe('holds');
    expect(verdictOf(log.replace(':fail', ':info'), register)).toEqual(['holds']);
    expect(() => verdictOf(log.trimEnd(), register)).toThrow('the last line is unterminated');
    for (const cut of ['- ', '- 1', '- 1\t:o', '- 1\t:ok\t']) {
      expect(() => verdictOf(`${log}INFO  jepsen.util ${cut}`, register)).toThrow('the last line is unterminated');
    }
    for (const damaged of ['1\t:okay\t:read\t2', '1\t:o', '\0\0\0']) {
      expect(() => verdictOf(`INFO  jepsen.util - ${damaged}\n${log}`, register)).toThrow('this line is damaged');
    }
    expect(() => verdictOf(`${log}INFO  jepsen.core - Run complete`, register)).not.toThrow();
  });

  it.each(['"c1"', ':reader'])('judges the calls of a process named %s, and passes over its notes', (name) => {
    const events = [
      ['0', ':invoke', ':write', '1'],
      ['0', ':ok', ':write', '1'],
      [name, ':info', ':restart', 'nil'],
      [name, ':invoke', ':read', 'nil'],
      [name, ':ok', ':read', '2'],
    ];
    const edn = events.map(([process, type, f, value]) => `{:process ${process} :type ${type} :f ${f} :value ${value}}\n`).join('');
    const log = events.map((event) => `INFO  jepsen.util - ${event.join('\t')}\n`).join('');
    expect([edn, log].map((text) => verdictOf(text, register)[0])).toEqual(['broken', 'broken']);
    expect(() => verdictOf(`${log}INFO  jep\0\0\0`, register)).toThrow('the log ends in zeros');
  });

  it.each([
    ['one map after the other', (maps: string) => maps],
    ['one vector', (maps: string) => `[${maps}]`],
    ['tagged records', (maps: string) => maps.replaceAll('{', '#jepsen.history.Op{')],
  ])('reads EDN: %s', (_, write) => {
    const maps = `{:process 0, :type :invoke, :f :put, :value ["x" 1], :time 5} ; a comment
      {:process :nemesis, :type :info, :f :kill, :value nil}
      #_{:process 9, :type :ok, :f :get}
      {:process 0, :type :ok, :f :put, :value ["x" 1]}
      {:process 1, :type :invoke, :f :get, :value ["x" nil]}
      {:process 1, :type :ok, :f :get, :value ["x" 2]}
      {:process 1, :type :invoke, :f :compare-and-set, :value ["x" [1 7]]}
      {:process 1, :type :ok, :f :compare-and-set, :value ["x" [1 7]]}`;
    expect(verdictOf(write(maps))).toEqual(['broken', 5]);
    expect(verdictOf(write(maps.replace('"x" 2', '"x" 1')))).toEqual(['holds']);
    expect(verdictOf(write(maps.replace('"x" 2', '"x" 1').replaceAll('[1 7]', '[2 7]')))).toEqual(['broken', 7]);
  });

  it('passes over what Clojure writes besides EDN', () => {
    // `prn` of Clojure 1.12.
    const odd = String.raw`:big 123N, :n ##NaN, :i ##Inf, :r 1/2, :c \a, :d 1.5M, :re #"a \d\"+", :t #inst "2020-01-01T00:00:00.000-00:00",
      :o #object[java.lang.Object 0x4d098f9b "java.lang.Object@4d098f9b"], :exception #error {
      :cause "boom" :via [{:type clojure.lang.ExceptionInfo :data {:a 1} :at [user$eval1 invokeStatic "op.clj" 1]}] :trace [[user$eval1 <init> "a" 1]]}`;
    const text = `{:process 0, ${odd}, :type :invoke, :f :write, :value 1}
      {:process 0, :type :ok, ${odd}, :f :write, :value 1}
      {:process 0, :type :invoke, :f :read, :value nil, ${odd}}
      {:process 0, :type :ok, :f :read, :value 2}`;
    expect(verdictOf(text, register)[0]).toBe('broken');
    expect(verdictOf(text.replace(':value 2}', ':value 1}'), register)).toEqual(['holds']);
  });

  it('judges each key by itself where the specification has none', () => {
    const event = (process: number, type: string, f: string, value: string) =>
      `{:process ${process}, :type :${type}, :f :${f}, :value [${value}]}\n`;
    const did = (f: string, asked: string, answer = asked) => event(0, 'invoke', f, asked) + event(0, 'ok', f, answer);
    const both =
      did('write', '7 3') + did('write', '"x" 4') + did('read', '7 nil', '7 3') + did('cas', '"x" [4 5]') + did('read', '"x" nil', '"x" 5');
    const nothing = event(0, 'invoke', 'read', '9 nil') + event(0, 'fail', 'read', '9 nil');
    expect(verdictOf(both + nothing, register)).toEqual(['holds']);
    expect(judge(readCalls(both + did('read', '"x" nil', '"x" 3')), register, 'linearizable', 1)).toMatchObject({
      verdict: 'broken',
      calls: 6,
      why: expect.stringContaining('key "x": no order'),
    });
    expect(judge(readCalls(nothing), register, 'linearizable', 1)).toMatchObject({ verdict: 'holds', calls: 0, answered: 0 });
    // Without a read, `[4 5]` is what a compare-and-set takes.
    expect(verdictOf(did('cas', '4 5'), register)).toEqual(['broken', 1]);
  });

  it('takes fields from entries of their name', () => {
    const text = `{:process 0, :type :invoke, :f :put, :key "x", :value 1}
      {:process 0, :type :ok, :f :put, :key "x", :value 1}
      {:process 0, :type :invoke, :f :get, :key "x", :value nil}
      {:process 0, :type :ok, :f :get, :key "x", :value nil}`;
    expect(verdictOf(text)).toEqual(['broken', 1, 3]);
  });

  it('reads sets, maps and records', () => {
    const spec = specification(`
      specification Tags {
        enum Color { Red, Green }
        record Tag(id: Int, lastColor: Color)
        var seen: Set<Int> = {}
        operation Add(newIds: Set<Int>, counts: Map<String, Int>): Tag { seen = seen | newIds  reply Tag(seen.size + counts.size, Color.Red) }
      }`);
    const add = (ids: string, counts: string, answer: string): string => {
      const asked = `{:new-ids ${ids}, :counts ${counts}}`;
      return `{:process 0, :type :invoke, :f :add, :value [${asked} nil]}\n{:process 0, :type :ok, :f :add, :value [${asked} ${answer}]}\n`;
    };
    const first = add('#{1 2}', '{"a" 5}', '{:id 3, :last-color :Red}');
    expect(verdictOf(first + add('#{}', '#{}', '{:id 2, :last-color :Red}'), spec)).toEqual(['holds']);
    expect(verdictOf(first + add('#{2}', '#{}', '{:id 3, :last-color :Red}'), spec)[0]).toBe('broken');
  });

  it.each([
    ['{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok', 'is it cut off'],
    ['[{:process 0, :type :invoke, :f :read, :value nil}\n', 'is it cut off'],
    ['{:process 0, :type :ok, :f :read, :value 1}', 'gets an answer without a call'],
    ['{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :read}', 'while its call in line 1 is still open'],
    ['{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :write}', 'but `write` is answered'],
    [`{:process 0, :type :invoke, :f :read, :value ${'['.repeat(100_000)}`, 'nested deeper'],
  ])('refuses %.60s', (text, message) => {
    expect(() => verdictOf(text, register)).toThrow(message);
  });
});

it.each([
  [{ error: 'timeout' }, 'holds', ['1 call with an `error`']],
  [{ error: 'timeout', result: null }, 'holds', ['(line 1) may or may not']],
  [{ error: 'slow', result: true }, 'broken', ['(line 1) really returned']],
  [{ status: 'timeout' }, 'broken', ['the key `status`']],
  ...[null, false, 0, ''].map((error): [object, string, string[]] => [{ error }, 'broken', []]),
])('a write with %j that a later read misses', (keys, expected, assumptions) => {
  const calls = [
    { client: 'a', op: 'Write', args: 2, start: 1, end: 2, ...keys },
    { client: 'a', op: 'Read', start: 3, end: 4, result: null },
  ];
  const { verdict, assumed = [], notChecked = [] } = judge(readCalls(JSON.stringify(calls)), register, 'linearizable', 1);
  expect([verdict, [...assumed, ...notChecked]]).toEqual([expected, assumptions.map((text) => expect.stringContaining(text))]);
});

describe.each([register, casRegister])('with $name', (subject) => {
  const judged = (second: object, third: object = {}) => {
    const calls = [
      { client: 1, op: 'write', args: 1, start: 1, end: 2 },
      { client: 1, start: 3, end: 4, ...second },
      { client: 1, op: 'read', start: 5, end: 6, result: 1, ...third },
    ];
    return judge(readCalls(calls.map((call) => JSON.stringify(call)).join('\n')), subject, 'linearizable', 1);
  };

  it.each([
    [{ op: 'write', args: 2 }, 'holds', 'may or may not'],
    [{ op: 'cas', args: [1, 2] }, 'holds', 'may or may not'],
    [{ op: 'read' }, 'broken', 'really returned'],
  ])('null beside an error is an answer only if the operation can return it: %j', (call, verdict, reading) => {
    expect(judged({ ...call, error: 'failed', result: null })).toMatchObject({
      verdict,
      assumed: [expect.stringContaining(`(line 2) ${reading}`)],
    });
  });

  it("a stale read conflicts with its client's write that ends when it starts", () => {
    const { sentence } = summaryOf(judged({ op: 'write', args: 2 }, { start: 4 }), 'linearizable', 'breaks', '');
    expect(sentence).toBe('`client 1` read `1` after it had written `2`.');
  });
});

it.each([
  ['a client overlaps itself', 'a', [1, 2000, 3, 4000], true],
  ['Unix times have different units', 'b', [1700000001, 1700000002000, 1700000003, 1700000004000], true],
  ['two clients are concurrent', 'b', [1700000001, 1700000004, 1700000002, 1700000003], false],
  ['calls follow each other', 'a', [1, 2, 3, 4], false],
  ['the clock is coarse', 'a', [1, 1, 1, 1], false],
])('real-time order if %s', (_, reader, times, isUnchecked) => {
  const calls = readCalls(lines(['a', 'Write', 1, ...times.slice(0, 2)], [reader, 'Read', undefined, ...times.slice(2), 1]));
  for (const subject of [register, casRegister]) {
    const { verdict, notChecked = [] } = judge(calls, subject, 'linearizable', 1);
    expect([verdict, notChecked]).toEqual(['holds', isUnchecked ? [expect.stringMatching(/^real-time order, .* time unit$/)] : []]);
  }
});

it.each(['OK', null])('successful calls are not checked if every call has an error: %s', (error) => {
  const records = [
    { client: 'a', op: 'write', start: 1, end: 2, args: 1, error: 'OK' },
    { client: 'b', op: 'read', start: 3, end: 4, result: 1, error },
  ];
  const calls = readCalls(records.map((record) => JSON.stringify(record)).join('\n'));
  for (const subject of [register, casRegister]) {
    const { notChecked = [] } = judge(calls, subject, 'linearizable', 1);
    expect(notChecked).toEqual(error ? [expect.stringContaining('every call has an `error`')] : []);
  }
});
