/* A member that depends on a deployment which forks counts as Byzantine, also once that fork is accepted. */
import { describe, expect, test } from 'vitest';
import { Engine } from '../../../src/analysis/engine/index.ts';
import { componentOf } from '../../../src/analysis/needs/service-graph.ts';
import { checkedFile } from '../../support/library.ts';
import { factsOf } from '../../support/told.ts';

const imports = `
  import CometBFT from "dsys/products"
  import Bridge from "dsys/transaction/bridge"
  import ValidatorSigner from "dsys/ledger/validator_signer"`;

function check(body: string, name: string) {
  const report = checkedFile('forks.dsys', `${imports}\nsystem S {\n${body}\n}`);
  const system = report.systems[0]!.system!;
  const deployment = system.deployments.find(({ called }) => called === name)!;
  const { harms, gaps } = new Engine(system).assess(componentOf(system, deployment), system.faultModels[0] ?? null);
  const origin = componentOf(system, deployment);
  const outcomes = harms.filter((harm) => harm.origin === origin).flatMap((harm) => harm.outcomes);
  return {
    errors: report.findings.filter(({ severity }) => severity === 'error'),
    isUnsafe: outcomes.includes('split_brain') || outcomes.includes('unsafe'),
    isOpen: gaps.some(({ kind }) => kind === 'deception'),
  };
}

/** Each validator has three signers. With a threshold of 1, each of them has the whole key. */
function chain(thresholds: readonly number[], faults: string, stakes: readonly number[] = [1, 1, 1, 1]): string {
  const sites = thresholds.map(
    (threshold, at) => `
      node signer${at}[3]
      run ValidatorSigner(threshold: ${threshold}) as key${at} on signer${at}
      dependencies of v${at} { needs key${at} }
      ${threshold === 1 ? `accept split_brain of key${at} because "One validator may be slashed."` : ''}`,
  );
  const validators = stakes.map((stake, at) => `node v${at} (stake: ${stake})`);
  return [...validators, ...sites, 'run CometBFT as chain on v0 + v1 + v2 + v3', `faults F { ${faults} }`].join('\n');
}

const split = 'partition with (for: 1min)';

describe('keys that can sign twice', () => {
  test('fork the chain if they have half of the stake', () => {
    const { errors } = check(chain([1, 1], split), 'chain');
    expect(errors).toMatchObject([{ code: 'DS3901', deployment: 'chain', outcome: 'split_brain' }]);
    expect(factsOf(errors[0], 'forked')).toMatchObject([{ names: ['key0', 'key1'] }]);
    expect(factsOf(errors[0], 'deceived')).toMatchObject([{ names: ['v0', 'v1'] }]);
  });

  test.each([[[2, 2]], [[1, 2]]])('do no harm with the thresholds %j', (thresholds) => {
    expect(check(chain(thresholds, split), 'chain')).toEqual({ errors: [], isUnsafe: false, isOpen: false });
  });

  test.each(Array.from({ length: 16 }, (_, set) => set))('count like Byzantine validators: set %i', (set) => {
    const stakes = [40, 30, 20, 10];
    const thresholds = stakes.map((_, at) => ((set >> at) & 1 ? 1 : 2));
    const lying = thresholds.flatMap((threshold, at) => (threshold === 1 ? `v${at}` : []));
    const declared = chain([], `${split}  ${lying.map((name) => `byzantine 1 of ${name}`).join('  ')}`, stakes);
    expect(check(chain(thresholds, split, stakes), 'chain')).toMatchObject({ isUnsafe: check(declared, 'chain').isUnsafe, isOpen: false });
  });

  test.each([
    { faults: `${split}  byzantine 1 of v2 + v3`, thresholds: [1], isUnsafe: true, isOpen: false },
    { faults: `${split}  byzantine 1 of signer1`, thresholds: [1, 2], isUnsafe: true, isOpen: false },
    { faults: 'crash 1 of signer0 with (recovers: true)  crash 1 of signer1 with (recovers: true)', isUnsafe: true, isOpen: false },
    { faults: 'crash 1 of signer0 with (recovers: true)', isUnsafe: false, isOpen: false },
    { faults: 'crash 1 of signer0 + signer1 with (recovers: true)', isUnsafe: false, isOpen: true },
    { faults: 'byzantine 1 of signer0 + signer1', isUnsafe: false, isOpen: false },
  ])('add up with $faults', ({ faults, thresholds = [1, 1], isUnsafe, isOpen }) => {
    expect(check(chain(thresholds, faults), 'chain')).toMatchObject({ isUnsafe, isOpen });
  });
});

describe.each(['lock', 'mint'])('a bridge whose %s is on a chain', (ledger) => {
  const bridge = (thresholds: readonly number[], faults: string): string => `
    ${chain(thresholds, faults)}
    node lock
    node mint
    node guardian[4]
    dependencies of ${ledger} { needs chain }
    run Bridge on source: lock, guardian: guardian, target: mint`;

  test.each([
    { faults: 'byzantine 2 of v0 + v1 + v2 + v3', thresholds: [], isUnsafe: true },
    { faults: 'byzantine 1 of v0 + v1 + v2 + v3', thresholds: [], isUnsafe: false },
    { faults: split, thresholds: [1, 1], isUnsafe: true },
    { faults: split, thresholds: [2, 2], isUnsafe: false },
  ])('is unsafe exactly if that forks: $faults, $thresholds', ({ faults, thresholds, isUnsafe }) => {
    const found = check(bridge(thresholds, faults), 'Bridge');
    expect(found).toMatchObject({ isUnsafe, isOpen: false });
    expect(found.errors.some(({ deployment, outcome }) => deployment === 'Bridge' && outcome === 'unsafe')).toBe(isUnsafe);
    if (!isUnsafe) expect(found.errors).toEqual([]);
  });
});
