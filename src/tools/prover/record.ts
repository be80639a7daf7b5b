import type { ProtocolCode } from '../../language/model/code.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import type { LemmasCode } from '../../language/model/lemmas.ts';
import type { CoveredFaults, ProofResult } from './result.ts';

/** An entry of `proofs/record.json`: a proof of a library protocol that has succeeded. */
export interface RecordedProof {
  readonly protocol: string;
  readonly uri: string;
  readonly protocolHash: string;
  readonly lemmasHash: string;
  readonly invariants: readonly string[];
  /** The positions of the premises among the protocol's safety requirements. */
  readonly requirements: readonly number[];
  readonly faults: CoveredFaults;
}

/**
 * A hash of everything that a proof reads of a protocol. Imported constants are inlined in that code, and a proof assumes
 * nothing about used protocols. Comments and wording are left out, so that editing them needs no new proof.
 */
export function protocolHash(code: ProtocolCode): string {
  const { constants, quorums, enums, records, state, handlers, functions } = code;
  return fingerprintOf([
    [constants, quorums, enums, records, state, handlers, functions, code.sharding?.name, code.uses.length],
    [code.parameters.map(({ name, type }) => [name, type]), code.roles.map(({ name }) => name)],
    [...code.messages, ...code.operations].map(({ name, fields }) => [name, fields]),
    code.requirements.filter(({ kind }) => kind === 'safety').map(({ condition }) => condition),
    code.invariants.map(({ name, condition }) => [name, condition]),
  ]);
}

export function lemmasHash({ assumptions, records, histories, claims }: LemmasCode): string {
  return fingerprintOf([assumptions, records, histories, claims.map(({ name, condition, from, using }) => [name, condition, from, using])]);
}

/** Null unless the proof has succeeded from the protocol's own requirements, because only those are checked for a deployment. */
export function recordOf(
  lemmas: LemmasCode,
  { verdict, assumptions, invariants, requirements, faults }: ProofResult,
): RecordedProof | null {
  // `faults` records whether lost disks are covered. A reader of the record couldn't check any other assumption.
  if (verdict !== 'proved' || assumptions.some((text) => text !== 'wiped == 0')) return null;
  const { protocol } = lemmas;
  const positions = protocol.requirements
    .filter(({ kind }) => kind === 'safety')
    .flatMap(({ text }, at) => (requirements.includes(text) ? at : []));
  const hashes = { protocolHash: protocolHash(protocol), lemmasHash: lemmasHash(lemmas) };
  return { protocol: protocol.name, uri: protocol.uri, ...hashes, invariants, requirements: positions, faults };
}
