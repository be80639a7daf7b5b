/* Tools such as `jq -S` reorder the keys of JSON objects, which must not change what any reader makes of them. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { parseConfig } from '../../src/language/project/config.ts';
import { readStellar } from '../../src/readers/import/stellar.ts';
import { readUniqueNodeLists } from '../../src/readers/import/unique-node-lists.ts';
import { isFields } from '../../src/tools/audit/object-text.ts';
import { readCalls } from '../../src/tools/recorded/read.ts';
import { casesOf } from '../support/tries.ts';
import { audited, captured } from '../tools/audit/audited.ts';
import { apart, budget, cluster, set, together } from '../tools/audit/manifests.ts';

const stored = (name: string): string => readFileSync(new URL(`../released/stored/${name}`, import.meta.url), 'utf8');
const jsonLines = (text: string): unknown[] =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
const manifests = (...texts: string[]): unknown[] => parseAllDocuments(together(...texts)).map((each) => each.toJS());

function readAudit(text: string): unknown {
  const { lines, errors, clusters } = audited(text);
  expect(errors).toEqual([]);
  expect(clusters).not.toEqual([]);
  return lines;
}

const members = [...'aab'].map((az, _id) => ({
  _id,
  host: `db${_id}:27017`,
  tags: { az, zone: `z${_id}` },
  secondaryDelaySecs: { low: 60 * _id, high: 0, unsigned: false },
}));
const validators = ['a', 'b', 'c'];
const pods = manifests(set({ spec: apart }), budget('maxUnavailable: 2'), cluster(['m0/a', 'm1/a', 'm2/b']));
const call = { client: 'a', op: 'write', args: 1, start: 1, end: 2 };

const samples: readonly (readonly [name: string, values: readonly unknown[], read: (text: string) => unknown])[] = [
  ['a Terraform plan', jsonLines(captured('aws-plan.txt')), readAudit],
  ['the members of etcd', jsonLines(captured('etcd-json.txt')), readAudit],
  ['a MongoDB replica set', [{ ok: 1, config: { _id: 'rs', version: 1, members, settings: {} } }], readAudit],
  ['a Kubernetes list', [{ apiVersion: 'v1', kind: 'List', items: pods }], readAudit],
  ['a manifest that is given twice', manifests(set(), set()), readAudit],
  ['a history', [call], readCalls],
  ['a Jepsen history', ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1 })), readCalls],
  ['dsys.json', [JSON.parse(stored('b52c062c-settings/dsys.json'))], (text) => parseConfig('dsys.json', text, [])],
  ['a Stellar network', [validators.map((publicKey) => ({ publicKey, quorumSet: { threshold: 2, validators } }))], readStellar],
  ['a unique node list', [{ unl: validators, quorum: 0.8 }], readUniqueNodeLists],
];

function shuffled(value: unknown, ranks: Iterator<number>): unknown {
  if (!isFields(value)) return value;
  const ranked = Object.entries(value).map((entry) => ({ entry, rank: ranks.next().value }));
  return Object.fromEntries(ranked.sort((a, b) => a.rank - b.rank).map(({ entry }) => entry));
}

it.each(samples)('%s reads the same in any order of its keys', async (_name, values, read) => {
  const textOf = (replace?: (key: string, value: unknown) => unknown): string =>
    values.map((value) => `${JSON.stringify(value, replace)}\n`).join('');
  const expected = read(textOf());
  const property = fc.property(fc.iterator(fc.nat(), { minLength: Infinity }), (ranks) => {
    expect(read(textOf((_, value) => shuffled(value, ranks)))).toEqual(expected);
  });
  await fc.assert(property, casesOf(200));
});
