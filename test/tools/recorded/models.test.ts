import { describe, expect, it } from 'vitest';
import { type JudgeSettings, judge, optionMistake } from '../../../src/tools/recorded/judge.ts';
import { modelNamed } from '../../../src/tools/recorded/models/index.ts';
import { readCalls } from '../../../src/tools/recorded/read.ts';
import { systemOf } from '../../support/compile-text.ts';
import { tries } from '../../support/tries.ts';

const event = (process: number, type: string, f: string, value: unknown) =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}\n`;
const ok = (f: string, value: unknown, result = value, process = 0) => event(process, 'invoke', f, value) + event(process, 'ok', f, result);
const ended = (type: string, f: string, value: unknown, process = 9) => event(process, 'invoke', f, value) + event(process, type, f, value);
const read = (result: unknown) => ok('read', 'nil', result);
const judged = (model: string, text: string, settings: JudgeSettings = {}) =>
  judge(readCalls(text), modelNamed(model)!, undefined, 1, settings);
const specification = (text: string) => systemOf(`protocol P { operation Nothing on o: Nothing { reply } }\n${text}`).specifications[0]!;

describe("Jepsen's models", () => {
  it.each([
    ['register', read('nil') + ok('write', ':a') + read(':a'), 'holds'],
    ['register', ok('write', 1) + read('nil'), 'broken'],
    ['register', ended('info', 'write', 1) + read('nil') + read(1), 'holds'],
    ['register', ended('fail', 'write', 1) + read(1), 'broken'],
    ['register', ok('write', '[:x 1]') + ok('write', '[:y 2]') + ok('read', '[:x nil]', '[:x 1]'), 'holds'],
    ['register', ok('write', '[:x 1]') + ok('write', '[:y 2]') + read('[:x 1]'), 'broken'],
    ['cas-register', ok('write', 1) + ended('fail', 'cas', '[1 2]') + ok('cas', '[1 3]') + read(3), 'holds'],
    ['cas-register', ok('write', 1) + ok('cas', '[2 3]'), 'broken'],
    ['cas-register', ok('write', 1) + ended('info', 'cas', '[2 3]') + read(3), 'broken'],
    ['cas-register', ok('write', '[7 1]') + ok('write', '[8 2]') + ok('cas', '[7 [1 3]]'), 'holds'],
    ['multi-register', ok('txn', '[[:w :x 1] [:w :y 1]]') + ok('txn', '[[:r :x 1] [:r :y 1] [:r :z nil]]'), 'holds'],
    ['multi-register', ok('txn', '[[:write :x 1] [:write :y 1]]') + ok('txn', '[[:read :x 1] [:read :y 0]]'), 'broken'],
    ['multi-register', ok('txn', '[[:r :x 0] [:r :y nil]]'), 'broken'],
    ['mutex', ok('acquire', 'nil') + ended('info', 'release', 'nil') + ok('acquire', 'nil'), 'holds'],
    ['mutex', ok('acquire', 'nil') + ended('fail', 'release', 'nil') + ok('acquire', 'nil'), 'broken'],
    ['mutex', ok('release', 'nil'), 'broken'],
    ['set', ok('add', 1) + ended('info', 'add', 2) + ended('info', 'add', 3, 8) + read('#{1 3}'), 'holds'],
    ['set', ok('add', 1) + ok('add', 2) + read('#{1}'), 'lost'],
    ['set', ended('fail', 'add', 1) + read('#{1}'), 'unexpected'],
    ['set', ok('add', 1), 'undecided'],
    ['set', ok('add', 1) + ended('info', 'add', 2) + read('[1 2]') + read('[1]'), 'holds'],
    ['set-full', ok('add', 1) + ended('info', 'add', 2) + read('[1 2]') + read('[1]'), 'lost'],
    ['set-full', ok('add', 1) + read('[1 1]'), 'duplicated'],
    ['set-full', read('[]') + ok('add', 1), 'undecided'],
    ['counter', ok('add', 2) + ended('info', 'add', 3) + ended('info', 'add', -1, 8) + read(1) + read(5), 'holds'],
    ['counter', ok('add', 2) + ended('fail', 'add', 3) + read(5), 'out-of-bounds'],
    ['counter', ok('add', 2) + read(0), 'out-of-bounds'],
    ['counter', read(2) + ok('add', 2), 'out-of-bounds'],
    ['queue', ok('enqueue', 1) + ok('enqueue', 2) + ok('dequeue', 'nil', 2) + ok('drain', 'nil', '[1]'), 'holds'],
    ['queue', ok('dequeue', 'nil', 1) + ok('enqueue', 1), 'unexpected'],
    ['queue', ok('enqueue', 1) + ok('dequeue', 'nil', 1) + ok('dequeue', 'nil', 1), 'duplicated'],
    ['queue', ok('enqueue', 1) + ok('drain', 'nil', '[]'), 'lost'],
    ['total-queue', ok('enqueue', 1) + ok('dequeue', 'nil', 1) + ok('dequeue', 'nil', 1), 'holds'],
    ['total-queue', ok('enqueue', 1), 'lost'],
    ['total-queue', ok('enqueue', 1) + ended('info', 'dequeue', 'nil'), 'undecided'],
    ['bank', read('{0 9, 1 0}') + ok('transfer', '{:from 0, :to 1, :amount 4}') + read('{0 5, 1 4}'), 'holds'],
    ['bank', read('{0 9, 1 0}') + read('{0 5, 1 0}'), 'wrong-total'],
    ['bank', read('{}') + read('nil'), 'undecided'],
    ['bank', read('{0 9}') + read('nil'), 'wrong-total'],
    ['set-full', ok('add', 1) + read('#{1}') + ok('final-read', 'nil', '#{}'), 'lost'],
    ['register', `{:type :info, :process :nemesis, :f :bump, :value {:x #'foo/bar}}\n${read('nil')}`, 'holds'],
    ['bank', read('{0 10, 1 -1}'), 'negative-value'],
    ['bank', read('{0 9, 1 nil}'), 'nil-balance'],
  ])('%s, case %#', (model, text, expected) => {
    const { verdict, anomaly } = judged(model, text);
    expect(anomaly ?? verdict).toBe(expected);
  });

  it('take what a history does not record from options, or say what they assume', () => {
    expect(judged('register', read(0), { initial: '0' }).verdict).toBe('holds');
    expect(judged('multi-register', ok('txn', '[[:r :x 0]]'))).toMatchObject({
      verdict: 'holds',
      assumed: [expect.stringContaining('starts at 0')],
    });
    expect(judged('multi-register', ok('txn', '[[:r :x 0]]'), { initial: 'nil' }).verdict).toBe('broken');
    expect(judged('bank', read('{0 10, 1 -1}'), { total: 9, negativeBalances: true }).verdict).toBe('holds');
    expect(judged('bank', read('{0 9}'), { total: 100 }).anomaly).toBe('wrong-total');
    expect(judged('cas-register', ok('write', 1) + ended('fail', 'cas', '[1 2]'), { failedCas: 'mismatch' }).verdict).toBe('broken');
    expect(optionMistake(modelNamed('set')!, undefined, { total: 1 })).toBe('--total applies only to bank');
    expect(optionMistake(modelNamed('set')!, 'causal', {})).toContain('leave out --criterion');
  });

  it.each([
    ['set-full', ok('add', 1) + read('[]') + read('[1]'), '1 element that had been acknowledged or read went missing'],
    ['set', read('[]') + ok('add', 1), 'began too early'],
    ['counter', ok('add', 1), 'never read'],
    ['queue', ok('enqueue', 1), 'whether elements were lost'],
  ])('%s says what it did not check', (model, text, gap) => {
    expect(judged(model, text)).toMatchObject({ verdict: 'holds', notChecked: [expect.stringContaining(gap)] });
  });

  it.each([
    ['register', ok('cas', '[1 2]'), 'no operation `cas`'],
    ['cas-register', ok('cas', 1), 'expects the expected and the new value'],
    ['counter', ok('add', ':one'), 'expects a whole number'],
    ['list-append', ok('txn', '[[:w 1 1]]'), '[:append key value]'],
    ['list-append', ok('txn', '[[:r 1 2]]'), 'the list of key 1'],
    ['set', '[]', 'the history is empty'],
    ['set', '{"process": 0, "type": "invoke", "f": "add", "value": 1, "value": 2}', "this isn't JSON"],
  ])('%s refuses a history that does not fit', (model, text, message) => {
    expect(() => judged(model, text)).toThrow(message);
  });

  it('read events as JSON', () => {
    const events = (result: number) =>
      [
        ['nemesis', 'info', 'kill', null],
        [0, 'invoke', 'write', 1],
        [0, 'ok', 'write', 1],
        [1, 'invoke', 'read', null],
        [1, 'ok', 'read', result],
      ].map(([process, type, f, value]) => JSON.stringify({ process, type, f, value }));
    expect(judged('register', `[${events(1)}]`).verdict).toBe('holds');
    expect(judged('register', events(2).join('\n'))).toMatchObject({ verdict: 'broken', shown: [{ line: 4 }] });
  });
});

describe('one lost element of a large set', () => {
  const size = tries(10_000);
  const all = Array.from({ length: size }, (_, element) => element);
  const adds = all.map((element) => (element % 10 === 9 ? ended('info', 'add', element, element) : ok('add', element))).join('');
  const calls = readCalls(adds + read(`#{${all.filter((element) => element !== 70).join(' ')}}`));
  const shown = [{ line: 141 }, { line: 2 * size + 1 }];
  const growing = specification(`specification Growing {
    var seen: Set<Int> = {}
    operation Add(v: Int) { seen += v  reply }
    operation Read(): Set<Int> { reply seen }
  }`);

  it.each(['set', 'set-full'])('is found by the model %s', (model) => {
    expect(judge(calls, modelNamed(model)!, undefined, 1)).toMatchObject({ anomaly: 'lost', shown });
  });

  it.each(['linearizable', 'convergent'] as const)('is found with a specification that must be %s', (criterion) => {
    expect(judge(calls, growing, criterion, 1)).toMatchObject({ verdict: 'broken', shown });
    const complete = ok('add', 1) + ended('info', 'add', 2) + ended('info', 'add', 3, 8) + read('#{1 3}');
    expect(judge(readCalls(complete), growing, criterion, 1).verdict).toBe('holds');
  });

  it('and so is a lost increment', () => {
    const sum = specification(
      'specification Sum { var sum = 0  operation Add(v: Int) { sum += v  reply }  operation Read(): Int { reply sum } }',
    );
    const increments =
      all
        .slice(1, 41)
        .map((amount) => ok('add', amount))
        .join('') + ended('info', 'add', 100);
    const verdicts = [819, 820, 920].map((total) => judge(readCalls(increments + read(total)), sum, 'convergent', 1).verdict);
    expect(verdicts).toEqual(['broken', 'holds', 'holds']);
  });
});

describe('transactions', () => {
  const concurrent = (...all: string[]) =>
    ['invoke', 'ok'].flatMap((type) => all.map((steps, at) => event(at, type, 'txn', `[${steps}]`))).join('');
  const txn = (steps: string, process = 0) => ok('txn', `[${steps}]`, `[${steps}]`, process);
  const skew = concurrent('[:r :x []] [:append :y 1]', '[:r :y nil] [:append :x 1]');

  it.each([
    [
      'list-append',
      concurrent('[:append :x 1] [:append :y 1]', '[:append :x 2] [:append :y 2]', '[:r :x [1 2]] [:r :y [2 1]]'),
      'G0',
      'read_uncommitted',
    ],
    ['list-append', concurrent('[:append :x 1]', '[:r :x [1 1]]'), 'duplicate-elements', 'read_uncommitted'],
    ['rw-register', concurrent('[:r :x 1]'), 'garbage-read', 'read_uncommitted'],
    ['list-append', ended('fail', 'txn', '[[:append :x 1]]') + txn('[:r :x [1]]'), 'G1a', 'read_committed'],
    ['rw-register', concurrent('[:w :x 1] [:w :x 2]', '[:r :x 1]'), 'G1b', 'read_committed'],
    ['rw-register', concurrent('[:w :x 1] [:r :y 1]', '[:w :y 1] [:r :x 1]'), 'G1c', 'read_committed'],
    ['rw-register', concurrent('[:r :x 1] [:w :x 1]'), 'future-read', 'read_committed'],
    ['list-append', concurrent('[:append :x 1]', '[:append :x 2]', '[:r :x [1]]', '[:r :x [2]]'), 'incompatible-order', 'read_committed'],
    ['list-append', concurrent('[:append :x 1] [:append :x 2]', '[:r :x [2]]'), 'incompatible-order', 'read_committed'],
    ['list-append', concurrent('[:append :x 1] [:r :x []]'), 'internal', 'snapshot_isolation'],
    ['rw-register', concurrent('[:r :x nil] [:w :x 1]', '[:r :x nil] [:w :x 2]'), 'lost-update', 'snapshot_isolation'],
    ['rw-register', concurrent('[:w :x 1] [:w :y 1]', '[:r :x 1] [:r :y nil]'), 'G-single', 'snapshot_isolation'],
    [
      'long-fork',
      concurrent('[:w :x 1]', '[:w :y 1]', '[:r :x 1] [:r :y nil]', '[:r :x nil] [:r :y 1]'),
      'G-nonadjacent',
      'snapshot_isolation',
    ],
    ['long-fork', concurrent('[:r :x 1] [:r :y nil]', '[:r :x nil] [:r :y 1]'), 'G-nonadjacent', 'snapshot_isolation'],
    ['list-append', skew, 'G2-item', 'repeatable_read'],
    ['list-append', txn('[:append :x 1]') + txn('[:r :x []]'), 'G-single-process', 'strong_session_snapshot_isolation'],
    ['rw-register', txn('[:w :x 1]') + txn('[:w :x 2]', 1) + txn('[:r :x 1]', 2), 'G-single-realtime', 'strong_snapshot_isolation'],
  ])('%s names case %# and the weakest level that it rules out', (model, text, anomaly, weakest) => {
    const judgement = judged(model, text);
    expect([judgement.verdict, judgement.anomaly, judgement.ruledOut?.[0]]).toEqual(['broken', anomaly, weakest]);
  });

  it('are undecided if a value that was read has two writers, unless another key has an anomaly', () => {
    const twice = txn('[:append :z 1]') + txn('[:append :z 1]') + txn('[:r :z [1]]');
    expect(judged('list-append', twice)).toMatchObject({ verdict: 'undecided', notChecked: [expect.stringContaining('key `z`')] });
    expect(judged('list-append', twice + skew).anomaly).toBe('G2-item');
    expect(judged('list-append', ended('fail', 'txn', '[[:append :z 1]]') + txn('[:append :z 1]') + txn('[:r :z [1]]')).verdict).toBe(
      'holds',
    );
  });

  it('need neither a process nor a name', () => {
    expect(judged('rw-register', (txn('[:w :x 1]') + txn('[:r :x nil]')).replace(/:process 0,|:f :txn,/g, '')).anomaly).toBe(
      'G-single-realtime',
    );
  });

  it("are checked by their model if the specification can't hold their steps", () => {
    const store = specification('specification Store { operation Txn(steps: List<Int>): List<Int> { reply steps } }');
    expect(judge(readCalls(skew), store, undefined, 1)).toMatchObject({
      anomaly: 'G2-item',
      notChecked: [expect.stringContaining('Store')],
    });
  });
});

it('an entry named `to` goes to the field that has none', () => {
  const bank = specification(`specification Bank {
    var last = 0
    operation Transfer(from: Int, target: Int) { last = target  reply }
    operation Read(): Int { reply last }
  }`);
  const verdicts = [2, 1].map((last) => judge(readCalls(ok('transfer', '{:to 2, :from 1}') + read(last)), bank, undefined, 1).verdict);
  expect(verdicts).toEqual(['holds', 'broken']);
});

it('a result shows the calls that explain it', () => {
  expect(judged('bank', read('{0 100}') + read('{0 95}') + read('{0 95}'))).toMatchObject({
    why: expect.stringContaining('from 100 to 95'),
    shown: [{ line: 1 }, { line: 3 }],
  });
  expect(judged('bank', read('nil'), { total: 100 }).anomaly).toBe('wrong-total');
  expect(judged('counter', ok('add', 5) + read('nil')).why).toBe('a read returns nil, but the counter must be 5');
  const stale = judged('rw-register', ok('txn', '[[:w 1 1]]') + ok('txn', '[[:w 1 2]]') + ok('txn', '[[:r 1 1]]'));
  expect(stale.shown.map(({ line }) => line)).toEqual([1, 3, 5]);
});

describe('JSON histories', () => {
  const history = (...calls: object[]) =>
    calls.map((call, at) => JSON.stringify({ client: `c${at}`, start: 2 * at, end: 2 * at + 1, ...call })).join('\n');
  const write = (args: unknown, more: object = {}) => ({ op: 'write', args, ...more });
  const reading = (result: unknown, more: object = {}) => ({ op: 'read', result, ...more });

  it.each([
    ['register', [write(1), write(2, { result: false }), reading(1)], 'holds'],
    ['register', [write(1), write(2, { result: false }), reading(2)], 'broken'],
    ['set', [{ op: 'add', args: 1, result: false }, reading([])], 'holds'],
    ['mutex', [{ op: 'acquire' }, { op: 'release', result: false }], 'holds'],
    ['mutex', [{ op: 'acquire' }, { op: 'release', result: false }, { op: 'acquire' }], 'broken'],
  ])('an update of a %s that returned false had no effect: %j', (model, calls, verdict) => {
    expect(judged(model, history(...calls))).toMatchObject({ verdict, assumed: [expect.stringContaining('had no effect')] });
  });

  it.each(['fail', 'false', { error: 'rejected' }])('a write that returns %j leaves the pass incomplete', (result) => {
    expect(judged('register', history(write(1, { result }), reading(1))).notChecked).toEqual([
      'whether 1 call with an unexpected `result` (line 1) succeeded; record a failure as `error`',
    ]);
  });

  it('an operation of a specification that returns nothing can be refused too', () => {
    const register = specification(
      'specification R { var value = 0  operation Write(v: Int) { value = v }  operation Read(): Int { reply value } }',
    );
    expect(judge(readCalls(history(write(1, { result: false }), reading(1))), register, undefined, 1).verdict).toBe('broken');
  });

  it.each(['<nil>', 'None', {}])('the error %j is none, so a stale read is found', (error) => {
    expect(judged('register', history(write(1, { error }), reading(null))).verdict).toBe('broken');
  });

  it('a key in another letter case is read, not ignored', () => {
    const judgement = judged('register', history(write(1, { end: undefined, End: 1 }), reading(null)));
    expect([judgement.verdict, judgement.notChecked]).toEqual(['broken', undefined]);
  });

  it('a write that echoes the value false took effect', () => {
    expect(judged('register', history(write(false, { result: false }), reading(false))).verdict).toBe('holds');
  });

  it.each([
    [1, 'holds'],
    [2, 'broken'],
  ])('each `key` is a register of its own, from which a read of %i %s', (value, verdict) => {
    const judgement = judged('register', history(write(1, { key: 'x' }), write(2, { key: 'y' }), reading(value, { key: 'x' })));
    expect(judgement).toMatchObject({ verdict, assumed: ['each value of `key` names a separate object'] });
    expect(judgement.notChecked).toBeUndefined();
  });

  it.each([
    ['finish', [write(1, { end: undefined, finish: 1 }), write(2, { end: undefined, finish: 3 }), reading(1)]],
    ['ok', [write(1, { ok: true }), write(2, { ok: false }), reading(2, { ok: true })]],
  ])('a pass that ignores `%s` is incomplete', (key, calls) => {
    expect(judged('register', history(...calls))).toMatchObject({
      verdict: 'holds',
      notChecked: [expect.stringContaining(`key \`${key}\``)],
    });
  });

  it.each([
    ['register', [write(1, { key: 'x' }), reading(1, { key: 'y' })], 'broken'],
    ['register', [write(1, { key: 1 }), reading(null, { key: '1' })], 'broken'],
    [
      'mutex',
      [
        { op: 'acquire', key: 'x' },
        { op: 'acquire', key: 'y' },
      ],
      'holds',
    ],
  ])('keys need neither repeat nor have the same type: %s %j', (model, calls, verdict) => {
    expect(judged(model, history(...calls)).verdict).toBe(verdict);
  });

  it('a call without a `key` among calls with one is an error', () => {
    expect(() => judged('register', history(write(1, { key: 'x' }), reading(1)))).toThrow('has no `key`');
  });

  it('other keys, and keys that never vary, are only assumptions', () => {
    const judgement = judged('register', history(write(1, { ok: true, endpoint: 'a' }), reading(1, { ok: true, endpoint: 'b' })));
    expect(judgement.assumed).toEqual(['the keys `ok` and `endpoint` can be ignored']);
    expect(judgement.notChecked).toBeUndefined();
  });
});
