import { expect, it } from 'vitest';
import { readDemands } from '../../src/readers/demands/read-demands.ts';
import { MapError } from '../../src/readers/maps/map-error.ts';
import { readMap } from '../../src/readers/maps/read-map.ts';
import { lab, samples } from '../language/frontend/maps/samples.ts';
import { fuzz, mutatedBytes, mutatedFiles } from '../support/mutations.ts';

it.each(Object.keys(samples) as (keyof typeof samples)[])(
  'mutated %s is a graph without self-loops, or is refused with its line',
  async (format) => {
    await fuzz(format === 'json' ? mutatedFiles([JSON.parse(samples.json)]) : mutatedBytes([samples[format]]), 2000, (text) => {
      const map = readMap(format, text);
      if (map instanceof MapError) return expect(map.message).toMatch(/^line [1-9]\d* .+$|^it has no nodes or links$/);
      const { names, from, to } = map;
      expect(new Set(names).size).toBe(names.length);
      expect(names.join()).not.toMatch(/[\p{Cc}\p{Surrogate}`]/u);
      expect(from.filter((node, at) => node === to[at] || Math.max(node, to[at]!) >= names.length)).toEqual([]);
      expect(map.metrics?.find((metric) => !Number.isInteger(metric) || metric < 1)).toBeUndefined();
      expect(map.bandwidths?.find((bandwidth) => bandwidth <= 0)).toBeUndefined();
    });
  },
);

it('a mutated lab shows no secret, and is read or refused with its line', async () => {
  await fuzz(mutatedBytes([lab]), 500, (text) => {
    const map = readMap('containerlab', text);
    if (map instanceof MapError) expect(map.message).toMatch(/^line [1-9]\d* .+$/);
    expect(JSON.stringify(map instanceof MapError ? [map.message, map.help] : map)).not.toContain('hunter2');
  });
});

it.each([false, true])('mutated traffic is positive, or is refused with its line (JSON: %s)', async (isJson) => {
  const texts = isJson
    ? mutatedFiles([{ graph: { demands: { 0: { 1: 2.5, b: '1Gbps' } } }, nodes: [{ id: 0, name: 'a' }] }])
    : mutatedBytes(['from,to,traffic (Mbps)\na,b,1.5\n"b",c,2 Gbps\n', 'Mbps;a;b;c\na;;1,5;2\nb;3;-;4\n', 'a b 1\nb c 2\n']);
  await fuzz(texts, 2000, (text) => {
    const reading = readDemands(text, isJson);
    if (reading instanceof MapError) return expect(reading.message).toMatch(/^line [1-9]\d* \P{Cc}+$|^it has no traffic$/u);
    const { names, from, to, amounts } = reading.table;
    expect(names.join()).not.toMatch(/[\p{Cc}\p{Surrogate}`]/u);
    expect(amounts.filter((amount, at) => !(amount > 0 && Number.isFinite(amount)) || from[at] === to[at])).toEqual([]);
  });
});
