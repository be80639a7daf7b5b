import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { IntMap } from '../../src/compiler/runtime/int-map.ts';
import { IntTable } from '../../src/compiler/runtime/int-table.ts';
import { SparseMap } from '../../src/compiler/runtime/sparse-map.ts';
import { casesOf } from '../support/tries.ts';

const step = fc.record({
  kind: fc.constantFrom('copy', 'put', 'delete', 'read', 'rewrite'),
  version: fc.nat(),
  key: fc.nat(120),
});

test('every version keeps its own entries, whichever is changed, copied or read', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
      const entries = Array.from({ length: 70 }, (_, key) => [key, -1] as const);
      const table = new IntTable();
      for (const [key, value] of entries) table.put(key, value);
      const versions = [{ map: new SparseMap(table), model: new Map<number, number>(entries) }];
      const compare = ({ map, model }: (typeof versions)[number]) =>
        expect(map.keys().map((key) => `${key} ${map.get(key)}`)).toEqual(
          [...model].sort(([a], [b]) => a - b).map((entry) => entry.join(' ')),
        );
      for (const [value, { kind, version, key }] of steps.entries()) {
        const { map, model } = versions[version % versions.length]!;
        if (kind === 'copy') versions.push({ map: map.copy(), model: new Map(model) });
        if (kind === 'read') compare({ map, model });
        if (kind === 'delete') {
          map.delete(key);
          model.delete(key);
        }
        for (const each of kind === 'rewrite' ? [...model.keys()] : kind === 'put' ? [key] : []) {
          map.put(each, value);
          model.set(each, value);
        }
      }
      versions.forEach(compare);
    }),
    casesOf(1000),
  );
});

test('a map tells keys apart that share one half, while it grows, shrinks and is copied', async () => {
  const half = fc.integer({ min: -3, max: 3 });
  const key = fc.oneof(
    half,
    fc.maxSafeInteger(),
    fc.tuple(half, half).map(([upper, lower]) => upper * 2 ** 32 + lower),
  );
  await fc.assert(
    fc.property(fc.array(key, { minLength: 1, maxLength: 60 }), fc.array(step, { maxLength: 200, size: 'max' }), (keys, steps) => {
      let map = new IntMap();
      const model = new Map<number, number>();
      const removals = keys.map((_, at) => ({ kind: 'delete', key: at }));
      for (const [value, { kind, key: at }] of [...steps, ...removals].entries()) {
        const chosen = keys[at % keys.length]!;
        if (kind === 'copy') map = map.copy({ fuel: 0 });
        else if (kind === 'read') expect(map.keys()).toEqual([...model.keys()].sort((a, b) => a - b));
        else if (kind === 'delete') for (const each of [map, model]) each.delete(chosen);
        else {
          map.put(chosen, value);
          model.set(chosen, value);
        }
        expect([map.size, map.get(chosen)]).toEqual([model.size, model.get(chosen)]);
      }
    }),
    casesOf(300),
  );
});
