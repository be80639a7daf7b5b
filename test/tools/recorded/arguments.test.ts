/* In a JSON history, `args` may give an argument by name, by position or as a single value. The models must judge all three alike. */
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { judge } from '../../../src/tools/recorded/judge.ts';
import type { Judgement } from '../../../src/tools/recorded/judgement.ts';
import { modelNamed } from '../../../src/tools/recorded/models/index.ts';
import { readCalls } from '../../../src/tools/recorded/read.ts';
import { seedsOf } from '../../support/tries.ts';

interface Call {
  readonly op: string;
  readonly args?: unknown;
  readonly result?: unknown;
}

function judgeInOrder(model: string, calls: readonly Call[]): Judgement {
  const lines = calls.map((call, at) => JSON.stringify({ client: 'c', start: 2 * at, end: 2 * at + 1, ...call }));
  return judge(readCalls(lines.join('\n')), modelNamed(model)!, undefined, 1);
}

const write = (args: unknown): Call => ({ op: 'write', args });
const read = (result: unknown, args?: unknown): Call => ({ op: 'read', args, result });

const models = [
  ['register', 'write', 'read'],
  ['cas-register', 'write', 'read'],
  ['cas-register', 'write', 'cas'],
  ['set', 'add', 'read'],
  ['set-full', 'add', 'read'],
  ['counter', 'add', 'read'],
  ['queue', 'enqueue', 'dequeue'],
  ['total-queue', 'enqueue', 'drain'],
] as const;

test.each(models)('%s gives the same verdict however the argument of %s is written, with %s', (model, put, get) => {
  const verdicts = new Set<string>();
  for (const seed of seedsOf(400, 40)) {
    const random = new Random(seed, 'arguments');
    const shapes = [(n: number) => n, (n: number) => `v${n}`, (n: number) => [n], (n: number) => [n, 0], (n: number) => ({ value: n })];
    const toValue: (n: number) => unknown = shapes[model === 'counter' ? 0 : random.nextInt(shapes.length)]!;
    const written = [1, 2, 3].slice(random.nextInt(3));
    const seen = random.nextInt(2) === 0 ? written : [1 + random.nextInt(4)];
    const last = toValue(seen.at(-1)!);
    const results: Record<string, unknown> = {
      counter: seen.reduce((sum, n) => sum + n),
      register: last,
      'cas-register': last,
      queue: last,
    };
    const question =
      get === 'cas' ? { op: get, args: [last, toValue(9)], result: true } : { op: get, result: results[model] ?? seen.map(toValue) };
    const judgeWith = (wrap: (value: unknown) => unknown): string =>
      judgeInOrder(model, [...written.map((n) => ({ op: put, args: wrap(toValue(n)) })), question]).verdict;
    const plain = judgeWith((value) => value);
    expect([judgeWith((value) => ({ value })), judgeWith((value) => [value])], `seed ${seed}`).toEqual([plain, plain]);
    verdicts.add(plain);
  }
  expect([...verdicts].sort()).toEqual(['broken', 'holds']);
});

test('the verdict says that an argument was taken out of its object', () => {
  expect(judgeInOrder('register', [write({ value: 1 }), read(1)])).toMatchObject({
    verdict: 'holds',
    assumed: ['`args` gives the value by name or position: `{"value": 1}` means `1`'],
  });
});

test.each([
  [[write({ value: 1 }), read({ value: 1 })], 'holds'],
  [[write({ value: 1 }), read({ value: 1 }), read(1)], 'broken'],
  [[write([1]), write([2]), read([1])], 'broken'],
  [[write(1), write([1]), read(1)], 'broken'],
  [[write({ a: 1, b: null }), read(null)], 'broken'],
  [[write({ a: 1, b: 2 }), read(5)], 'broken'],
  [[write(1), write({ value: 2 }), read(2)], 'holds'],
  [[write({ value: 1 }), write({ value: null }), read(null)], 'holds'],
  [[{ ...write({ value: false }), result: false }, read(false)], 'holds'],
])('values that are objects or lists stay what they are: %j', (calls, verdict) => {
  expect(judgeInOrder('register', calls).verdict).toBe(verdict);
});

test.each([
  ['register', [write({ key: 'x', value: 1 }), read(1, { key: 'x' })]],
  ['register', [write(['x', 1]), read(1, ['x'])]],
  ['set', [{ op: 'add', args: { key: 'x', element: 1 } }, read([1])]],
  [
    'queue',
    [
      { op: 'enqueue', args: ['x', 1] },
      { op: 'dequeue', result: 1 },
    ],
  ],
  ['mutex', ['x', 'y'].map((key) => ({ op: 'acquire', args: { key } }))],
])('%s refuses arguments that it has no place for, instead of blaming the history: %j', (model, calls) => {
  expect(() => judgeInOrder(model, calls)).toThrow('put `key` beside `args`');
});
