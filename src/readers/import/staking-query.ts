import { countWithoutVote, toValidators } from './cosmos-genesis.ts';
import type { Json } from './json.ts';
import { ImportError } from './network.ts';
import { cometChain, type ValidatorPage } from './validator.ts';

/* Reads the Cosmos SDK's `QueryValidatorsResponse`. It lists candidates too, but only bonded validators vote. */

export function isStakingAnswer(document: Json): boolean {
  const validators = document.field('validators');
  const [first] = validators.isList ? validators.list() : [];
  return first?.isObject === true && !first.field('tokens').isMissing;
}

export function readStakingAnswer(answer: Json): ValidatorPage {
  const all = answer.field('validators').list();
  refuseOnePage(answer, all.length);
  const free = all.filter((each) => each.field('jailed').value !== true);
  const bonded = free.filter(isBonded);
  const entries = bonded.map((each) => ({
    name: each.at('description', 'moniker'),
    stake: each.field('tokens'),
    key: each.field('consensus_pubkey', 'operator_address'),
  }));
  return {
    validators: toValidators(entries),
    chain: cometChain,
    unread: [...countWithoutVote('jailed', all.length - free.length), ...countWithoutVote('unbonded', free.length - bonded.length)],
  };
}

/** After `PageResponse`, whose `total` is set only on request. A part of the set would give wrong shares. */
function refuseOnePage(answer: Json, count: number): void {
  const total = answer.at('pagination', 'total');
  if (!answer.at('pagination', 'next_key').value && (total.isMissing || total.wholeNumber() <= count)) return;
  throw new ImportError('it is only one page of the staking query; fetch all validators at once, with a higher limit for the page');
}

/** By the names and numbers of `BondStatus`. */
const statuses: ReadonlyMap<unknown, boolean> = new Map<unknown, boolean>([
  ['BOND_STATUS_UNBONDED', false],
  [1, false],
  ['BOND_STATUS_UNBONDING', false],
  [2, false],
  ['BOND_STATUS_BONDED', true],
  [3, true],
]);

function isBonded(validator: Json): boolean {
  const status = validator.field('status');
  return statuses.get(status.value) ?? status.fail('must say whether the validator votes, as `BOND_STATUS_BONDED` does');
}
