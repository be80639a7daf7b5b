import type { Unread } from '../../findings/unread.ts';
import type { Json } from './json.ts';
import { ImportError } from './network.ts';
import { cometChain, type Validator, type ValidatorPage } from './validator.ts';

/*
 * Reads the first validators of a chain, after CometBFT's `types/genesis.go`, and the Cosmos SDK's `x/genutil/types/genesis.go` and
 * `x/staking/keeper/genesis.go`. A consumer chain follows `x/ccv/consumer/keeper/genesis.go` of Interchain Security.
 */

interface Entry {
  readonly name: Json;
  readonly stake: Json;
  readonly key: Json;
}

export function readCosmosGenesis(genesis: Json): ValidatorPage {
  const { validators, unread = [] } = readFirstSet(genesis);
  const block = findBlockLimits(genesis);
  const limits = ['max_gas', 'max_txs'].filter((key) => /^[1-9]/.test(readLimit(block.at(key))));
  const chain = { ...cometChain, settings: listBlockSettings(block.at('max_bytes')) };
  return { validators, chain, unread: [...unread, ...limits.map((key): Unread => ({ kind: 'block-limit', key }))] };
}

function readFirstSet(genesis: Json): ValidatorPage {
  const consumer = genesis.at('app_state', 'ccvconsumer');
  const isEnabled = consumer.at('params', 'enabled').value === true;
  // A chain with `preCCV` keeps its own validators until it changes over.
  if (isEnabled && consumer.at('preCCV').value !== true) return readConsumer(consumer, genesis);
  const own = readOwnSet(genesis);
  if (own.validators.length > 0) return isEnabled ? { ...own, unread: [...(own.unread ?? []), { kind: 'changeover' }] } : own;
  if (!consumer.isMissing) refuseConsumer(consumer);
  throw new ImportError('this genesis file has neither `validators` nor `gen_txs`; import the one that the chain starts with');
}

function readOwnSet(genesis: Json): ValidatorPage {
  const powers = listPowers(genesis);
  if (powers.length > 0 && genesis.at('app_state', 'staking', 'exported').value === true) return { validators: toValidators(powers) };
  const staked = readStaked(genesis);
  return staked.validators.length > 0 ? staked : { validators: toValidators(powers) };
}

/** Newer versions keep the list under `provider`. */
function readConsumer(consumer: Json, genesis: Json): ValidatorPage {
  const lists = [consumer.at('provider', 'initial_val_set'), consumer.at('initial_val_set')].map(itemsOf);
  const entries = (lists.find(({ length }) => length > 0) ?? refuseConsumer(consumer)).map(
    (each): Entry => ({ name: each.field('name'), stake: each.field('power'), key: each.field('pub_key') }),
  );
  return { validators: toValidators(entries), unread: countWithoutVote('consumer', readStaked(genesis).validators.length) };
}

function refuseConsumer(consumer: Json): never {
  return consumer.fail('has no validators from the provider chain yet; import the genesis file that the consumer chain starts with');
}

export const countWithoutVote = (reason: 'jailed' | 'unbonded' | 'beyond-limit' | 'consumer', count: number): Unread[] =>
  count > 0 ? [{ kind: 'validators', reason, count }] : [];

/** Tendermint had other names for them. */
function findBlockLimits(genesis: Json): Json {
  const parameters = genesis.at('consensus', 'params').isMissing ? genesis.field('consensus_params') : genesis.at('consensus', 'params');
  return parameters.isMissing ? parameters : parameters.field('block', 'block_size', 'block_size_params');
}

const readLimit = ({ value }: Json): string => (typeof value === 'object' ? '' : String(value));

/** `DefaultBlockParams`, which the product has too, and `MaxBlockSizeBytes`, which applies if the limit is -1. */
const [usualBlockBytes, maxBlockBytes] = [22_020_096, 104_857_600];

export function listBlockSettings(maxBytes: Json): string[] {
  if (maxBytes.isMissing) return [];
  const bytes = readLimit(maxBytes) === '-1' ? maxBlockBytes : maxBytes.wholeNumber();
  if (bytes === 0 || bytes >= 2 ** 53) maxBytes.fail('must be -1 or a number of bytes');
  return bytes === usualBlockBytes ? [] : [`max_block_bytes: ${bytes}B`];
}

const itemsOf = (json: Json): Json[] => (json.isMissing ? [] : json.list());

function listPowers(genesis: Json): Entry[] {
  const owner = genesis.at('consensus', 'validators').isMissing ? genesis : genesis.field('consensus');
  return itemsOf(owner.field('validators')).map((each) => ({
    name: each.field('name'),
    stake: each.field('power'),
    key: each.field('pub_key', 'address'),
  }));
}

/** Older chains spell the list `gentxs`, and the oldest have no `genutil`. Their messages are wrapped, with their type beside them. */
function listMessages(state: Json): { readonly type: string; readonly content: Json }[] {
  const transactions = [state.at('genutil', 'gen_txs'), state.at('genutil', 'gentxs'), state.at('gentxs')].flatMap(itemsOf);
  return transactions.flatMap((transaction) => {
    const wrapped = transaction.at('value', 'msg');
    if (!wrapped.isMissing) return wrapped.list().map((each) => ({ type: each.field('type').string(), content: each.field('value') }));
    const messages = transaction.at('body', 'messages').list();
    return messages.map((content) => ({ type: content.field('@type').string(), content }));
  });
}

/** The staking module lets the largest validators vote, unless they are jailed. */
function readStaked(genesis: Json): ValidatorPage {
  const state = genesis.field('app_state');
  const messages = listMessages(state);
  const created = messages.filter(({ type }) => /[./]MsgCreateValidator$/.test(type)).map(({ content }) => content);
  const existing = itemsOf(state.at('staking', 'validators'));
  const free = existing.filter((each) => each.field('jailed').value !== true);
  const entries = [...free, ...created].map((each, at): Entry => {
    const stake = at < free.length ? each.field('tokens') : each.field('value', 'delegation').at('amount');
    return { name: each.field('description', 'Description').at('moniker'), stake, key: each.field('consensus_pubkey', 'pubkey') };
  });
  const limit = state.at(state.at('staking').isMissing ? 'stake' : 'staking', 'params', 'max_validators');
  const all = toValidators(entries).sort((a, b) => b.stake - a.stake);
  const validators = limit.isMissing ? all : all.slice(0, limit.wholeNumber());
  const unread = [
    ...countWithoutVote('jailed', existing.length - free.length),
    ...countWithoutVote('beyond-limit', all.length - validators.length),
  ];
  if (messages.length > created.length) unread.push({ kind: 'messages', count: messages.length - created.length });
  return { validators, unread };
}

/** Some validators are named after their key, account, host or mailbox. */
const keyOrAddress = /[a-z\d+/]{32}|\d+(\.\d+){3}|\S@\S|:\S/i;

export function toValidators(entries: readonly Entry[]): Validator[] {
  const seen = new Set<string>();
  return entries.map(({ name, stake, key }) => {
    const identity = JSON.stringify(key.value);
    if (key.value && seen.has(identity)) key.fail('is also that of an earlier validator');
    seen.add(identity);
    const text = name.isMissing ? '' : name.string();
    return { name: keyOrAddress.test(text) ? '' : text, stake: stake.wholeNumber(), domains: new Map() };
  });
}
