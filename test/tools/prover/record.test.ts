/* The record of the library's proofs fits today's library. This needs no solver, so a changed protocol fails the quick suite. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { lemmasHash, protocolHash, type RecordedProof } from '../../../src/tools/prover/record.ts';
import { readSection } from '../../support/manual.ts';
import { checked, deployments, libraryProofs } from './support.ts';

const record: RecordedProof[] = JSON.parse(readFileSync(new URL('../../../proofs/record.json', import.meta.url), 'utf8'));

// With UPDATE=1, library.test.ts is rewriting the record.
it.skipIf(process.env.UPDATE)('no recorded proof is stale; src/tools/prover/README.md says how to renew one', () => {
  const current = checked(libraryProofs).lemmas.map((lemmas) => [lemmas.protocol.name, protocolHash(lemmas.protocol), lemmasHash(lemmas)]);
  expect(record.map((each) => [each.protocol, each.protocolHash, each.lemmasHash])).toEqual(current.sort());
  expect(Object.keys(deployments).sort()).toEqual(record.map(({ protocol }) => protocol));
});

it('the manual lists exactly the recorded proofs', () => {
  const rows = [...readSection('guides/proving', "The library's proofs").matchAll(/^\| `([A-Z]\w+)` \| (\w+(?:, [A-Z]\w+)*)/gm)];
  expect(rows.map(([, protocol, invariants]) => [protocol, invariants]).sort()).toEqual(
    record.map((each) => [each.protocol, each.invariants.join(', ')]),
  );
});
