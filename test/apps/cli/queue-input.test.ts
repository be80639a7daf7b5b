import { describe, expect, it } from 'vitest';
import { queuedSystem } from '../../../src/apps/cli/campaign-specification.ts';
import { type Batch, readBatch, readResult, readSpecification, seriesOf, writeResult } from '../../../src/apps/cli/queue/batches.ts';
import { SeedBlockBuilder } from '../../../src/stored/campaign/seed-block.ts';

/* What stands in a queue may be from anybody: it is checked, limited, and never leads to a worker's own files. */

const batch: Batch = {
  ...{ controller: 'c', specification: 'f00', scenario: 'Long', variant: null, schedule: null, coverage: false, safetyOnly: false },
  seeds: [[1, 2, 3]],
};

describe('a batch', () => {
  it('names its seeds in series', () => {
    expect(readBatch(batch).all).toEqual([1, 3, 5]);
    for (const seeds of [[], [7], [1, 2, 3, 4], [3, 11, 19, 20, 21, 40], [5, 6, 9, 10, 11]]) {
      expect(readBatch({ ...batch, seeds: seriesOf(seeds) }).all).toEqual(seeds);
    }
    expect(seriesOf(Array.from({ length: 500 }, (_, at) => 8 * at))).toEqual([[0, 8, 500]]);
  });

  it.each([
    ['no object', 'x'],
    ['a missing field', { ...batch, seeds: undefined }],
    ['a field more', { ...batch, command: 'rm' }],
    ['too many seeds', { ...batch, seeds: [[1, 1, 1e9]] }],
    ['a long name', { ...batch, scenario: 'x'.repeat(5_000) }],
  ])('is refused with %s', (_, data) => {
    expect(() => readBatch(data)).toThrow();
  });
});

describe('a specification', () => {
  const system = 'system Ring { node a  scenario Long (duration: 1s) { } }';
  const given = { file: 'ring.dsys', sources: [{ path: 'ring.dsys', text: system }], system: 'Ring', settings: [] };

  it('is read from its texts, also those from folders above', () => {
    const sources = [
      { path: 'ring.dsys', text: `import P from "../../lib/p"\nsystem Ring { node a  run P on a  scenario Long (duration: 1s) { } }` },
      { path: '../../lib/p.dsys', text: 'protocol P { on start { } }' },
    ];
    expect(queuedSystem(readSpecification(JSON.stringify({ ...given, sources }))).code.protocols.map(({ name }) => name)).toEqual(['P']);
  });

  it('reads no file of the worker', () => {
    const here = `${import.meta.dirname}/../../released/cache`;
    const text = `import Shop from "${'../'.repeat(40)}${here.slice(1)}"\n${system}`;
    const { code } = queuedSystem({ ...given, sources: [{ path: 'ring.dsys', text }] });
    expect(JSON.stringify(code)).not.toContain('Submit');
    expect(() => queuedSystem({ ...given, sources: [] })).toThrow();
  });

  it('is refused if it is anything else', () => {
    for (const text of ['', '[]', '{}', JSON.stringify({ ...given, sources: 'x' })]) expect(() => readSpecification(text)).toThrow();
  });
});

describe('a result', () => {
  const builder = new SeedBlockBuilder(3);
  const kind = '{"fails":false,"error":null}';
  for (const seed of [3, 1]) builder.add({ seed, digest: '0123456789abcdef', kind, numbers: [1, 2, 3], rest: '{"a":"007 of 10.05"}' });
  const result = writeResult({ blocks: [builder.build()], coverage: null, death: null, milliseconds: 5 });

  it('comes back as it was', () => {
    expect(readResult(JSON.parse(JSON.stringify(result)), [1, 3, 5])).toMatchObject({ death: null, milliseconds: 5 });
    expect(readResult('refused', [1])).toBe('refused');
  });

  it('is refused if it tells of other seeds, or makes no sense', () => {
    expect(() => readResult(result, [1])).toThrow(/other seeds/);
    expect(() => readResult({ ...result, blocks: [...result.blocks, ...result.blocks] }, [1, 3])).toThrow(/other seeds/);
    expect(() => readResult({ ...result, death: { seed: 9, memoryMb: null, exitCode: 1 } }, [1, 3])).toThrow(/other seeds/);
    for (const blocks of [['!'], ['AAAA'], [7]]) expect(() => readResult({ ...result, blocks }, [1, 3])).toThrow();
    expect(() => readResult(null, [1])).toThrow();
  });
});
