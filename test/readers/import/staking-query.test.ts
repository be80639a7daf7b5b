import { expect, test } from 'vitest';
import { readValidators, wholeSet } from '../../../src/readers/import/validators.ts';

const validator = (moniker: string, tokens: number, status: unknown = 'BOND_STATUS_BONDED', jailed = false) => ({
  description: { moniker },
  tokens: `${tokens}`,
  status,
  jailed,
});
const validators = [
  validator('A', 3),
  validator('B', 4, 3),
  validator('C', 9, 'BOND_STATUS_UNBONDED', true),
  validator('D', 1, 'BOND_STATUS_UNBONDING'),
];
const answer = (pagination?: object): string => JSON.stringify({ validators, pagination });

test.each([{ next_key: null, total: '4' }, { next_key: '', total: '0' }, undefined])('bonded validators vote, with the page %j', (page) => {
  const read = readValidators(answer(page));
  expect(wholeSet([read])).toMatchObject([
    { name: 'B', stake: 4 },
    { name: 'A', stake: 3 },
  ]);
  expect(read.unread).toEqual(['jailed', 'unbonded'].map((reason) => ({ kind: 'validators', reason, count: 1 })));
});

test.each([
  ['one page', answer({ next_key: 'FA==', total: '0' })],
  ['one page', answer({ next_key: null, total: '104' })],
  ['`validators[0].status`', JSON.stringify({ validators: [validator('A', 3, 'active')] })],
  ['`--output json`', 'pagination:\n  total: "1"\nvalidators:\n- jailed: false\n  tokens: "3"\n'],
  [
    'generate-blockchain-config',
    JSON.stringify({ genesis: { config: { qbft: {} } }, blockchain: { nodes: { generate: true, count: 4 } } }),
  ],
  ['empty', ' \n'],
  ['comment', '// testnet\n{"chain_id": "a"}'],
  ['comment', '# testnet\n{"chain_id": "a"}'],
  ['web page', '<!DOCTYPE html>\n<html lang="en">'],
  ['CometBFT', '[validators]\nnorth = 45\n'],
  ['config.toml', 'moniker = "north"\n[p2p]\nseeds = ""\n'],
  ['Shadow', 'general:\n  stop_time: 10s\nhosts:\n  a:\n    network_node_id: 0\n'],
  ['TOML', 'moniker = "north"\n'],
  ['YAML', 'chain: a\nnodes: 4\n'],
])('a refusal names %s', (cause, text) => expect(() => readValidators(text)).toThrow(cause));

test('a table may have a title that looks like another format', () => {
  expect(readValidators('participants:\nname,stake\na,1').validators).toHaveLength(1);
});
