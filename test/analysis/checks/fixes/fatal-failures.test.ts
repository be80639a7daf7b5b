import { expect, test } from 'vitest';
import { countDomainsNeeded } from '../../../../src/analysis/fixes/fatal-failures.ts';
import { checked } from './fixing.ts';

const ledger = (zones: string, nodes: number) => `import Tendermint from "dsys/consensus/tendermint"
system Ledger {
  timing partially_synchronous(delay: 50ms)
  zone ${zones}
  node v[${nodes}] in [${zones}]
  faults Rogue { byzantine 1 zone of [${zones}] }
  run Tendermint as chain on v
  service Pay { needs chain }
}`;

test('no fix makes the loss of a further zone fatal, and the advice is a fourth zone, which works', () => {
  const errors = checked(ledger('a, b, c', 4)).findings.filter(({ severity }) => severity === 'error');
  expect(errors.map(({ code }) => code)).toEqual(['DS3003', 'DS3901']);
  for (const { fixes = [], help } of errors) expect([fixes, help]).toEqual([[], expect.stringContaining('at least 4 independent zones')]);
  expect(checked(ledger('a, b, c, d', 4)).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});

const chain = (stakes: string, providers: readonly string[]) => `import CometBFT from "dsys/products"
system Chain {
  node v[8] (stake: [${stakes}])
  ${providers.map((nodes, at) => `domain provider p${at} = v[${nodes}]`).join('\n')}
  faults ProviderDown { outage any provider }
  run CometBFT on v
}`;

test('validators at three providers are advised to use a fourth, which works', () => {
  const errorsOf = (text: string) => checked(text).findings.filter(({ severity }) => severity === 'error');
  const three = errorsOf(chain('20, 5, 15, 10, 12, 13, 16, 9', ['0..2', '3..5', '6..7']));
  expect(three).toMatchObject([{ code: 'DS3004', help: expect.stringContaining('at least 4 independent providers') }]);
  expect(errorsOf(chain('20, 5, 15, 10, 12, 13, 16, 9', ['0..1', '2..3', '4..5', '6..7']))).toEqual([]);
});

test('the number of domains that a quorum needs is that of the best of all distributions', () => {
  /** The least that the `failing` largest of some domains hold. */
  const leastLost = (left: number, domains: number, failing: number, sizes: number[] = []): number => {
    if (domains === 0)
      return left > 0 ? Infinity : sizes.sort((a, b) => b - a).reduce((sum, size, at) => sum + (at < failing ? size : 0), 0);
    return Math.min(...Array.from({ length: left + 1 }, (_, size) => leastLost(left - size, domains - 1, failing, [...sizes, size])));
  };
  for (let size = 1; size <= 6; size++) {
    const of = Array.from({ length: size }, (_, node) => ({ kind: 'node', node }) as const);
    for (let count = 1; count <= size; count++) {
      for (const failing of [1, 2]) {
        const fewest = of.map((_, at) => at + 1).find((domains) => size - leastLost(size, domains, failing) >= count) ?? null;
        expect(countDomainsNeeded({ kind: 'atleast', count, of }, failing)).toBe(fewest);
      }
    }
  }
});
