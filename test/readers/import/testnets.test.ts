import { describe, expect, test } from 'vitest';
import { addCometConfig } from '../../../src/readers/import/comet-config.ts';
import { cometChain } from '../../../src/readers/import/validator.ts';
import { readValidators, wholeSet } from '../../../src/readers/import/validators.ts';
import { writeValidators } from '../../../src/readers/import/write-validators.ts';
import { judge } from '../../support/promises.ts';

const stakesOf = (text: string) => Object.fromEntries(wholeSet([readValidators(text)]).map(({ name, stake }) => [name, stake]));

async function listStops(text: string) {
  const page = readValidators(text);
  const { errors } = await judge(writeValidators(wholeSet([page]), 'file', page.chain));
  return errors.filter(({ outcomes }) => outcomes?.includes('stops')).flatMap(({ explanation }) => explanation?.trigger.faults[0]?.names);
}

describe("CometBFT's manifest", () => {
  const nodes = '[node.a]\n[node.b]\nmode = "validator"\n[node.c]\nmode = "full"\n[node.d]\nmode = "seed"\n';

  test.each([
    ['', { a: 100, b: 100 }],
    ['[validators]\na = 45\nc = 5\n', { a: 45, c: 5 }],
    ['validators = { a = 10 }\n[validator_update.0]\nb = 7\n', { b: 7 }],
    ['[validators]\na = 1\nb = 0\n', { a: 1 }],
  ])('%j gives %j', (head, stakes) => expect(stakesOf(head + nodes)).toEqual(stakes));

  test('names what it leaves out, and reads zones and the size of blocks', () => {
    const { validators, chain, unread } = readValidators(
      'block_max_bytes = 1000\ndefault_zone = "x"\n[validator_update.9]\na = 1\n[node.a]\nzone = "y"\nperturb = ["kill"]\n[node.b]\n',
    );
    expect(validators.map(({ domains }) => domains.get('zone'))).toEqual(['y', 'x']);
    expect(chain?.settings).toEqual(['max_block_bytes: 1000B']);
    expect(unread).toEqual([{ kind: 'settings', of: 'testnet', keys: ['perturb', 'validator_update.9'] }]);
  });

  test('shows who halts the chain', async () => {
    expect(await listStops(`[validators]\na = 45\nb = 30\nc = 25\n${nodes}`)).toEqual(['validator[0]']);
  });

  test.each([
    [`[validators]\ne = 1\n${nodes}`, '`validators.e`'],
    [`[validators]\na = -1\n${nodes}`, '`validators.a`'],
    [`key = hunter2\n${nodes}`, /^line 1, column \d+: invalid TOML$/],
  ])('refuses %j', (text, cause) => expect(() => readValidators(text)).toThrow(cause));
});

describe("Kurtosis's participants", () => {
  const three = 'participants:\n  - el_type: reth\n    cl_type: prysm\n    count: 2\n  - el_type: besu\n    cl_type: nimbus\n  - {}\n';

  test('a client with half of the keys stops finality', async () => {
    expect(await listStops(three)).toEqual(['reth', 'prysm']);
  });

  test('has the keys as stake, and a domain for validator clients only if they differ', () => {
    const text = `# a net\nnetwork_params:\n  num_validator_keys_per_node: 8\n  seconds_per_slot: 6\n${three}  - validator_count: 3\n    vc_type: teku\n`;
    const { validators, chain } = readValidators(text);
    expect(validators.map(({ stake }) => stake)).toEqual([8, 8, 8, 8, 3]);
    expect(Object.fromEntries(validators[4]!.domains)).toEqual({ execution: 'geth', consensus: 'lighthouse', signer: 'teku' });
    expect(chain?.settings).toEqual(['seconds_per_slot: 6s']);
    expect(readValidators(three).validators[0]!.domains.has('signer')).toBe(false);
  });

  test.each([
    ['participants_matrix:\n  el:\n    - el_type: geth\n', '`participants_matrix`'],
    ['participants:\n  - count: 99999999999\n', '10000 nodes'],
    ['participants:\n  - count: two\n', '`participants[0].count`'],
    ['participants:\n  - mnemonic: "hunter2\n', /^line \d+, column \d+: invalid YAML$/],
  ])('refuses %j', (text, cause) => expect(() => readValidators(text)).toThrow(cause));
});

describe('config.toml', () => {
  const read = (lines: string) => addCometConfig({ validators: [], chain: cometChain }, `[consensus]\n${lines}`);

  test('gives the timeouts', () => {
    const { page, unread } = read(
      'timeout_propose = "1m30s"\ntimeout_commit = "1.5s"\ntimeout_propose_delta = "1s"\ntimeout_prevote_delta = "200ms"\nskip_timeout_commit = true',
    );
    expect(page.chain?.settings).toEqual(['timeout_propose: 90s', 'timeout_commit: 1500ms', 'timeout_delta: 200ms']);
    expect(unread).toEqual([{ kind: 'settings', of: 'node', keys: ['skip_timeout_commit'] }]);
  });

  test.each(['"5"', '"5 s"', '"fast"', '""', '5'])('refuses the duration %s', (value) => {
    expect(() => read(`timeout_commit = ${value}`)).toThrow('`consensus.timeout_commit`');
  });
});
