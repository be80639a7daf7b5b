import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { keywords } from '../../src/language/frontend/syntax/tokens.ts';
import { ImportError, type ImportedNetwork, trustedOnly } from '../../src/readers/import/network.ts';
import { readStellar } from '../../src/readers/import/stellar.ts';
import { readUniqueNodeLists } from '../../src/readers/import/unique-node-lists.ts';
import { writeNetwork } from '../../src/readers/import/write.ts';
import { expectPlainSource } from '../support/generated-source.ts';
import { awkwardTexts, fuzz, mutatedFiles, resultOrError } from '../support/mutations.ts';

const quorumSet = { threshold: 2, validators: ['A', 'B'], innerQuorumSets: [{ threshold: 1, validators: ['C', 'D'] }] };
const stellar = [
  [
    { publicKey: 'A', name: 'one', organizationId: 'o', quorumSet },
    { publicKey: 'B', homeDomain: 'b.example', quorumSet },
  ],
  { nodes: [{ publicKey: 'A', quorumSet }, { publicKey: 'B' }], organizations: [{ id: 'o', name: 'Org', validators: ['A', 'B'] }] },
  { nodes: [{ node: 'A', qset: { t: 2, v: ['A', 'B', { t: 1, v: ['C'] }] } }] },
  {
    validators: [{ id: 'A', qset: 'q', attrs: { name: 'one' } }],
    qsets: { q: { threshold: 2, members: ['A', 'r'] }, r: { threshold: 1, members: ['B', 'C'] } },
  },
];

const manifest = btoa('\x24\0\0\0\x01\x77\x09a.example');
const blob = { validators: [{ validation_public_key: 'ED01', manifest }, { validation_public_key: 'ED02' }] };
const lists = [
  ['a', 'b', 'c'],
  { unl: ['a', 'b', 'c'], quorum: 2 },
  { nodes: { a: { unl: ['a', 'b'], quorum: 0.8, organization: 'o' }, b: { unl: ['b', 'c'] } } },
  { blobs_v2: [{ blob: btoa(JSON.stringify(blob)) }] },
];
const published = mutatedFiles([blob]).map((text) => JSON.stringify({ blob: Buffer.from(text).toString('base64') }));

function importing(read: (text: string) => ImportedNetwork, kind: 'slices' | 'lists') {
  return (text: string) => {
    const network = resultOrError(ImportError, () => read(text));
    for (const kept of network ? [network, trustedOnly(network)] : []) {
      if (kept.nodes.length > 0) expectPlainSource(writeNetwork(kept, { from: 'network.json', kind }));
    }
  };
}

describe('mutated networks become a file that parses, or are refused', () => {
  it('Stellar', async () => await fuzz(mutatedFiles(stellar), 1000, importing(readStellar, 'slices')));
  it('XRP Ledger', async () => await fuzz(fc.oneof(mutatedFiles(lists), published), 1000, importing(readUniqueNodeLists, 'lists')));
});

it('names of nodes, organizations and files stay text in an imported file', () => {
  for (const name of [...awkwardTexts, ...keywords.keys(), '😀'.repeat(100)]) {
    const network = readStellar(JSON.stringify([{ publicKey: name, name, organizationId: name, quorumSet }]));
    expectPlainSource(writeNetwork(network, { from: name, kind: 'slices' }));
  }
});
