/* The arguments of Kurtosis's ethereum-package, with the defaults of its README and `network_params.yaml`. */

import type { Unread } from '../../findings/unread.ts';
import type { Json } from './json.ts';
import { ImportError } from './network.ts';
import type { Validator, ValidatorPage } from './validator.ts';

const usualKeys = 128;
const usualSlotSeconds = 12;
const maxNodes = 10_000;

export function readParticipants(file: Json): ValidatorPage {
  const matrix = file.field('participants_matrix');
  if (!matrix.isMissing && matrix.entries().length > 0)
    throw new ImportError("dsys doesn't read `participants_matrix`; list its combinations under `participants`");
  const network = file.field('network_params');
  const keysPerNode = readCount(network.at('num_validator_keys_per_node'), usualKeys);
  const participants = file.field('participants').list();
  const countOf = (participant: Json): number => readCount(participant.field('count'), 1);
  if (participants.reduce((sum, each) => sum + countOf(each), 0) > maxNodes) file.field('participants').fail(`has over ${maxNodes} nodes`);
  const hasOwnSigners = participants.some((each) => readClients(each).signer !== readClients(each).consensus);
  const validators = participants.flatMap((participant): Validator[] => {
    const { execution, consensus, signer } = readClients(participant);
    const domains = new Map(Object.entries({ execution, consensus, ...(hasOwnSigners && { signer }) }));
    const stake = readCount(participant.field('validator_count'), keysPerNode);
    return Array.from({ length: countOf(participant) }, () => ({ name: `${execution} and ${consensus}`, stake, domains }));
  });
  const slot = readCount(network.at('seconds_per_slot'), usualSlotSeconds);
  const settings = slot === usualSlotSeconds ? [] : [`seconds_per_slot: ${slot}s`];
  return { validators, chain: { product: 'Ethereum', settings, hasStakes: true }, unread: listUnread(participants, network) };
}

function readClients(participant: Json): Readonly<Record<'execution' | 'consensus' | 'signer', string>> {
  const read = (key: string): string => (participant.field(key).isMissing ? '' : participant.field(key).string());
  const consensus = read('cl_type') || 'lighthouse';
  return { execution: read('el_type') || 'geth', consensus, signer: read('vc_type') || consensus };
}

const readCount = (json: Json, otherwise: number): number => (json.isMissing ? otherwise : json.wholeNumber());

/** What changes the stakes, the epochs, or what a validator depends on. */
function listUnread(participants: readonly Json[], network: Json): Unread[] {
  const ofParticipants = ['use_remote_signer', 'vc_beacon_node_indices'].filter((key) =>
    participants.some((each) => each.field(key).value),
  );
  const keys = [
    ...ofParticipants,
    ...(network.at('preregistered_validator_count').value ? ['preregistered_validator_count'] : []),
    ...(network.at('preset').value === 'minimal' ? ['preset'] : []),
  ];
  return keys.length > 0 ? [{ kind: 'settings', of: 'testnet', keys }] : [];
}
