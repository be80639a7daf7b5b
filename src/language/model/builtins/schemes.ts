import type { Scheme } from '../values.ts';
import type { WordEntry } from './word.ts';

/** `docs/reference/protocols.md` has the sources of the figures. */
export const schemes: Readonly<Record<string, WordEntry & { readonly value: Scheme }>> = {
  ed25519: {
    signature: 'ed25519: Scheme',
    summary: 'Signatures of 64 B. Signing takes 16 µs, verifying 46 µs, and each further one of a certificate 23 µs.',
    example: 'signatures: ed25519',
    value: { kind: 'scheme', size: 64, sign: 16e3, verify: 46e3, each: 23e3, aggregates: false },
  },
  secp256k1: {
    signature: 'secp256k1: Scheme',
    summary: 'Signatures of 65 B. Signing takes 80 µs, and verifying 100 µs for each.',
    example: 'signatures: secp256k1',
    value: { kind: 'scheme', size: 65, sign: 80e3, verify: 100e3, each: 100e3, aggregates: false },
  },
  bls: {
    signature: 'bls: Scheme',
    summary: 'Signatures of 96 B that aggregate. Signing takes 600 µs, verifying 2.1 ms, and each further one of a certificate 2.5 µs.',
    example: 'signatures: bls',
    value: { kind: 'scheme', size: 96, sign: 600e3, verify: 2100e3, each: 2.5e3, aggregates: true },
  },
};

export function findSchemeName(scheme: Scheme): string | undefined {
  return Object.keys(schemes).find((name) => JSON.stringify(schemes[name]?.value) === JSON.stringify(scheme));
}
