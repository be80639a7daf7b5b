import { InvalidArgumentError } from 'commander';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Checker } from '../../src/apps/api/checker.ts';
import { UsageError } from '../../src/apps/api/exit-code.ts';
import * as values from '../../src/apps/cli/option-values.ts';
import { emptyLibrary } from '../../src/language/frontend/library.ts';
import { ConfigError, parseConfig } from '../../src/language/project/config.ts';
import { awkwardTexts, fuzz, mutatedBytes, mutatedFiles, resultOrError } from '../support/mutations.ts';

describe('dsys.json', () => {
  const sample = { paths: ['systems'], severity: { DS3004: 'off' }, format: 'json', limits: { jobs: 4, search: 10 } };
  const read = (text: string) => resultOrError(ConfigError, () => parseConfig('dsys.json', text, ['DS1003', 'DS3004']));

  it('a mutated file is read or refused', async () => {
    expect(read(JSON.stringify(sample))).toEqual(sample);
    await fuzz(mutatedFiles([sample]), 2000, (text) => {
      const { paths = [], limits = {} } = read(text) ?? {};
      expect(paths.every((path) => typeof path === 'string') && Object.values(limits).every(Number.isSafeInteger)).toBe(true);
    });
  });

  it('deep nesting is refused', () => {
    expect(read(`{"format": ${'['.repeat(50_000)}${']'.repeat(50_000)}}`)).toBeNull();
    expect(read('['.repeat(50_000))).toBeNull();
  });

  it('JSON keeps its capitals in a message', () => expect(() => parseConfig('dsys.json', '', [])).toThrow('JSON value expected'));
});

describe('a mutated option value is refused, or has only finite numbers', () => {
  const huge = '9'.repeat(400);
  const options: Record<string, [(text: string) => unknown, ...string[]]> = {
    fraction: [values.fraction, '1/100'],
    formatAndFile: [(text) => values.formatAndFile(['sarif'], 'sarif=a')(text, []), 'sarif=a.sarif'],
    time: [values.time, '250ms', '1.5h'],
    rate: [values.rate, '2000/s', '0.5/min'],
    positive: [values.positive, '2.5'],
    readShares: [values.readShares, '90%:3,50%:1', '0.5'],
    twoNames: [values.twoNames, 'Read,Write'],
    shard: [values.shard, '2/8'],
    schedule: [values.schedule, 'pct:3', 'delay_bounded:10', 'random'],
    integer: [values.integer(1, 1000), '20'],
  };

  it.each(Object.entries(options))('%s', async (_, [parse, ...samples]) => {
    const check = (text: string) =>
      JSON.stringify(
        resultOrError(InvalidArgumentError, () => parse(text)),
        (_, value) => {
          expect(typeof value === 'number' && !Number.isFinite(value), text).toBe(false);
          return value;
        },
      );
    for (const text of [...awkwardTexts, ...samples.flatMap((sample) => [sample.replace(/\d+/, huge), sample.replace(/\d+$/, huge)])])
      check(text);
    await fuzz(mutatedBytes(samples), 300, check);
  });

  it('--set', async () => {
    const text = 'system S { const size = 3  const wait = 1s  const names = ["a"]  node a[size] }';
    const checker = new Checker(['file:///a.dsys'], { readNamed: () => text, host: { readText: () => undefined, library: emptyLibrary } });
    const settings = fc.oneof(
      mutatedBytes(['size=2 * (3 + 1)', 'wait = 1.5s', 'names=["x", "y"]']),
      fc.constantFrom(...awkwardTexts).map((value) => `size=${value}`),
    );
    await fuzz(settings, 600, (setting) => resultOrError(UsageError, () => checker.override([setting])));
  });
});
