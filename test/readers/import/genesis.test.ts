import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { coalitionLists } from '../../../src/analysis/views/overview/coalition-words.ts';
import { readData } from '../../../src/apps/api/files.ts';
import { TableError } from '../../../src/base/csv.ts';
import { ImportError } from '../../../src/readers/import/network.ts';
import { readValidators, wholeSet } from '../../../src/readers/import/validators.ts';
import { writeValidators } from '../../../src/readers/import/write-validators.ts';
import { analyze, check } from '../../analysis/engine/commands.ts';
import { expectPlainSource } from '../../support/generated-source.ts';
import { fuzz, mutatedFiles, resultOrError } from '../../support/mutations.ts';

const read = (genesis: object) => readValidators(JSON.stringify(genesis));
const stakesOf = (genesis: object) => wholeSet([read(genesis)]).map(({ stake }) => stake);
const imported = (genesis: object) => writeValidators(wholeSet([read(genesis)]), 'file', read(genesis).chain);

const address = (at: number) => `${'c0ffee'.repeat(6)}${1000 + at}`;
const validators = [3, 5].map((power) => ({ address: address(power), pub_key: { value: address(power) }, power: `${power}`, name: 'Zoë' }));
const creation = (amount: number) => {
  const message = { description: { moniker: address(amount) }, pubkey: { key: address(amount) }, value: { amount: `${amount}` } };
  return { body: { memo: address(0), messages: [{ '@type': '/cosmos.staking.v1beta1.MsgCreateValidator', ...message }] } };
};
const comet = { chain_id: 'a', validators };
const staking = { params: { max_validators: 3 }, validators: [{ tokens: '7' }, { tokens: '99', jailed: true }] };
const cosmos = { chain_id: 'a', consensus: {}, app_state: { staking, genutil: { gen_txs: [1, 9, 4].map(creation) } } };

function rlpList(content: string): string {
  const size = content.length / 2;
  if (size <= 55) return (0xc0 + size).toString(16) + content;
  return (size < 256 ? 0xf800 + size : 0xf90000 + size).toString(16) + content;
}
const besu = (count: number, config: object = { qbft: { blockPeriodSeconds: 5, requesttimeoutseconds: 10 } }) => {
  const listed = rlpList(Array.from({ length: count }, (_, at) => `94${address(at)}`).join(''));
  return { config, extraData: `0x${rlpList(`a0${'00'.repeat(32)}${listed}c080c0`)}`, alloc: { [address(0)]: { privateKey: address(1) } } };
};
const clique = {
  config: { clique: { blockperiodseconds: 3 } },
  extraData: `0x${'00'.repeat(32)}${address(1)}${address(2)}${'00'.repeat(65)}`,
};

const ibft1 = `0x${'00'.repeat(32)}${rlpList(`${rlpList(`94${address(1)}94${address(2)}`)}80c0`)}`;

const initial = [5, 2].map((power) => ({ pub_key: { ed25519: address(power) }, power: `${power}` }));
const consumer = (ccvconsumer: object) => ({ ...cosmos, app_state: { ...cosmos.app_state, ccvconsumer } });
const enabled = { params: { enabled: true }, provider: { initial_val_set: initial } };
const wrapped = (value: object) => ({ value: { msg: [{ type: 'cosmos-sdk/MsgCreateValidator', value }] } });
const gentxs = [
  wrapped({ description: { moniker: 'a' }, value: { amount: '3' } }),
  wrapped({ Description: {}, delegation: { amount: '8' } }),
];
const limited = (block: object) => ({ ...comet, consensus_params: { block } });
const samples = [limited({ max_bytes: '9', max_gas: '9' }), cosmos, besu(4), clique, consumer(enabled), { app_state: { gentxs } }];

test('older chains spell their transactions differently', () => {
  expect(stakesOf({ app_state: { genutil: { gentxs } } })).toEqual([8, 3]);
  expect(stakesOf({ app_state: { gentxs, stake: { params: { max_validators: 1 } } } })).toEqual([8]);
});

test('a consumer chain has the validators of its provider, once it has changed over', () => {
  expect(stakesOf(consumer(enabled))).toEqual([5, 2]);
  expect(read(consumer(enabled)).unread).toEqual([{ kind: 'validators', reason: 'consumer', count: 3 }]);
  expect(stakesOf(consumer({ params: { enabled: true }, initial_val_set: initial, provider: { initial_val_set: [] } }))).toEqual([5, 2]);
  expect(stakesOf(consumer({ ...enabled, params: { enabled: false } }))).toEqual([9, 7, 4]);
  expect(stakesOf(consumer({ ...enabled, preCCV: true }))).toEqual([9, 7, 4]);
  expect(read(consumer({ ...enabled, preCCV: true })).unread).toContainEqual({ kind: 'changeover' });
});

test('the size of blocks limits the calls, and their other limits are named', () => {
  const codesOf = (max_bytes: string) => {
    const load = 'node user  workload Load on user { call Submit(payload(1KB)) with (rate: 300/s) }\n}';
    return check(imported(limited({ max_bytes })).replace(/}\n$/, load)).errors.map(({ code }) => code);
  };
  expect([codesOf('200000').includes('DS3601'), codesOf('22020096').includes('DS3601')]).toEqual([true, false]);
  expect(imported(limited({ max_bytes: '22020096', max_gas: '-1' }))).toBe(imported(comet));
  expect(imported({ app_state: {}, consensus: { validators, params: { block: { max_bytes: '-1' } } } })).toContain('bytes: 104857600B');
  expect(read(limited({ max_gas: '-1' })).unread).toEqual([]);
  const old = read({ ...comet, consensus_params: { block_size_params: { max_bytes: 5000, max_txs: 10, max_gas: '7' } } });
  expect(old).toMatchObject({ chain: { settings: ['max_block_bytes: 5000B'] }, unread: [{ key: 'max_gas' }, { key: 'max_txs' }] });
  const { unread } = read({ ...besu(4, { qbft: { xBlockPeriodMilliSeconds: 500 } }), gasLimit: '0x47b760' });
  expect(unread).toMatchObject([{ key: 'gasLimit' }, { key: 'xblockperiodmilliseconds' }]);
});

test('the validators of the first block are read', () => {
  expect(stakesOf(comet)).toEqual([5, 3]);
  expect(stakesOf({ result: { genesis: comet } })).toEqual([5, 3]);
  expect(stakesOf({ consensus: { validators }, app_state: { staking: { ...staking, exported: true } } })).toEqual([5, 3]);
  expect(stakesOf(cosmos)).toEqual([9, 7, 4]);
  expect(read(cosmos).unread).toEqual(['jailed', 'beyond-limit'].map((reason) => ({ kind: 'validators', reason, count: 1 })));
  for (const count of [1, 2, 3, 12, 13, 200]) expect(stakesOf(besu(count))).toHaveLength(count);
  // As the example with four validators in Besu's manual begins.
  expect(besu(4).extraData).toMatch(/^0xf87aa0/);
  expect(imported(besu(4))).toContain('validator[4]\n  run BesuQbft(block_period: 5s, request_timeout: 10s)');
  expect(imported(clique)).toContain('validator[2]\n  run GethClique(period: 3s)');
});

test.each([
  [{ chain_id: 'a', validators: Array(32).fill({ power: '10' }) }, 'Of 32 members, 11 can halt it, and 12 can fork it.'],
  [besu(7), 'Of 7 members, 3 can halt or fork it.'],
])('equal votes have coalitions too: %#', (genesis, sentence) => {
  expect(coalitionLists(analyze(imported(genesis)).overview)[0]?.items).toEqual([sentence]);
});

test.each([
  [{ chain_id: 'a' }, 'neither'],
  [{ ...comet, validators: [...validators, ...validators] }, '`validators[2].pub_key` is also'],
  [consumer({ params: { enabled: true } }), 'no validators from the provider chain'],
  [{ app_state: { ccvconsumer: {} } }, 'no validators from the provider chain'],
  [{ config: { ibft: {} }, extraData: ibft1 }, 'IBFT 1.0'],
  [{ config: { ibft: {}, qbft: {} }, extraData: ibft1 }, 'IBFT 1.0'],
  [besu(0), 'lists no validators'],
  [besu(4, { ethash: {} }), 'has none of'],
  [besu(4, { qbft: { validatorcontractaddress: address(0) } }), 'from a contract'],
  [{ ...besu(4), extraData: besu(4).extraData.slice(0, -48) }, 'cut off'],
  [{ ...clique, extraData: clique.extraData.slice(0, -2) }, 'cut off'],
])('a file without a sure set is refused: %#', (genesis, reason) => {
  expect(() => imported(genesis)).toThrow(reason);
});

/** The document with each of its values replaced in turn. */
function listMutants(value: unknown): unknown[] {
  const parts = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  const inner = parts.flatMap(([key, part]) => listMutants(part).map((each) => Object.assign(structuredClone(value!), { [key]: each })));
  return [address(7), [address(7)], { [address(7)]: 1 }, null, ...inner];
}

test('no result or error has a key or an address, wherever it stands', () => {
  const outputOf = (genesis: unknown) => {
    try {
      return imported(genesis as object) + JSON.stringify(read(genesis as object).unread);
    } catch (error) {
      if (error instanceof ImportError) return error.message;
      throw error;
    }
  };
  expect(samples.flatMap(listMutants).map(outputOf).join()).not.toContain('c0ffee');
});

test('a mutated genesis becomes a file that parses, or is refused', async () => {
  await fuzz(mutatedFiles(samples), 2000, (text) => {
    const page = resultOrError(ImportError, () => resultOrError(TableError, () => readValidators(text)));
    const source = page && resultOrError(ImportError, () => writeValidators(wholeSet([page]), 'file', page.chain));
    if (source !== null) expectPlainSource(source);
  });
});

test('other encodings read like a clean file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsys-genesis-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const text = `\uFEFF${JSON.stringify(comet, null, 2).replaceAll('\n', '\r\n')}`;
  for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) {
    writeFileSync(join(folder, 'genesis.json'), bytes);
    expect(readValidators(readData(join(folder, 'genesis.json')).text)).toEqual(read(comet));
  }
});
