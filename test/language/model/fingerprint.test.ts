import { expect, it } from 'vitest';
import { fingerprintOf } from '../../../src/language/model/fingerprint.ts';

const span = (start: number, end: number) => ({ uri: 'test:///a', start, end });

it('distinguishes values that look alike', () => {
  const values = [
    { a: '1' },
    { a: 1 },
    { a: [1] },
    { a: null },
    { a: 'null' },
    { a: undefined },
    { a: 'b";c:"d' },
    { a: 'b', c: 'd' },
    { a: { b: 1 } },
  ];
  expect(new Set(values.map(fingerprintOf)).size).toBe(values.length);
  const many = Array.from({ length: 20_000 }, (_, i) => fingerprintOf({ a: i, b: `${i * 7}` }));
  expect(new Set(many).size).toBe(many.length);
});

it('depends on every part of the code, but not on its positions', () => {
  const part = { text: 'p', span: span(3, 4) };
  const whole = { before: span(1, 2), handlers: [part], state: [{ span: span(5, 6) }] };
  expect(fingerprintOf({ ...structuredClone(whole), before: span(10, 20) })).toBe(fingerprintOf(whole));
  const others = [
    { ...whole, handlers: [{ ...part, text: 'q' }] },
    { ...whole, handlers: [part, part] },
    { ...whole, state: [] },
    { ...whole, state: [{ span: span(5, 6), type: { kind: 'Int' } }] },
    { ...whole, state: [{ span: span(5, 6), type: { kind: 'List', of: { kind: 'Int' } } }] },
  ];
  expect(new Set([whole, ...others].map(fingerprintOf)).size).toBe(6);
});
