import type { Unread } from '../../findings/unread.ts';
import type { Json } from './json.ts';
import { ImportError } from './network.ts';
import type { ValidatorPage } from './validator.ts';

/* Counts the validators in a genesis file's `extraData`, after Besu's `QbftExtraDataCodec`, `IbftExtraDataCodec` and its manual. */

/** Lengths in hexadecimal digits. */
const addressDigits = 40;
const vanityDigits = 64;
const sealDigits = 130;

interface Consensus {
  readonly product: string;
  /** The product's settings, by their keys in the file. All are in seconds. */
  readonly settings: Readonly<Record<string, string>>;
  /** Null if the data is malformed. */
  readonly listAddresses: (digits: string) => readonly string[] | null;
}

const bft: Consensus = {
  product: 'BesuQbft',
  settings: { blockperiodseconds: 'block_period', requesttimeoutseconds: 'request_timeout' },
  listAddresses: listBftValidators,
};
const clique: Consensus = {
  product: 'GethClique',
  settings: { blockperiodseconds: 'period', period: 'period' },
  listAddresses: listSigners,
};
/** A chain that has both `ibft2` and `qbft` is read as the newer one. */
const kinds: Readonly<Record<string, Consensus>> = { qbft: bft, ibft2: bft, clique };

export function readBesuGenesis(genesis: Json): ValidatorPage {
  const config = genesis.field('config');
  refuseIbft1(findField(genesis, 'extraData'));
  const [kind, consensus] =
    Object.entries(kinds).find(([name]) => !findField(config, name).isMissing) ??
    config.fail('has none of `qbft`, `ibft2` and `clique`, so the file lists no validators');
  const options = findField(config, kind);
  if (!findField(options, 'validatorcontractaddress').isMissing)
    options.fail('takes the validators from a contract, which dsys cannot read; write their number as in `node validator[4]`');
  const seconds = new Map<string, number>();
  for (const [key, setting] of Object.entries(consensus.settings)) {
    const value = findField(options, key);
    if (!value.isMissing) seconds.set(setting, value.wholeNumber());
  }
  const length = countValidators(findField(genesis, 'extraData'), consensus);
  return {
    validators: Array.from({ length }, () => ({ name: '', stake: 1, domains: new Map() })),
    chain: { product: consensus.product, settings: Array.from(seconds, ([name, value]) => `${name}: ${value}s`), hasStakes: false },
    unread: listUnread(genesis, kind),
  };
}

/** A file such as `qbftConfigFile.json` has the settings under `genesis`, and the nodes to create under `blockchain`. */
export function refuseBesuInput(document: Json): void {
  if (document.field('genesis').isMissing || document.field('blockchain').isMissing) return;
  throw new ImportError(
    'it is the input of `besu operator generate-blockchain-config`, and has no validators yet; import the genesis.json that this command writes',
  );
}

const otherPeriods: readonly string[] = ['xblockperiodmilliseconds', 'emptyblockperiodseconds', 'xemptyblockperiodseconds'];

function listUnread(genesis: Json, kind: string): Unread[] {
  const config = genesis.field('config');
  const has = (json: Json, key: string): boolean => !findField(json, key).isMissing;
  const unread: Unread[] = has(genesis, 'gasLimit') ? [{ kind: 'block-limit', key: 'gasLimit' }] : [];
  for (const key of otherPeriods) if (has(findField(config, kind), key)) unread.push({ kind: 'block-period', key });
  if (kind === 'ibft2') unread.push({ kind: 'ibft2' });
  if (has(config, 'transitions')) unread.push({ kind: 'transitions' });
  return unread;
}

/** After `IbftExtraData` of Besu's `ibftlegacy`: the free text comes before a list of the validators, a seal, and more seals. */
function refuseIbft1(extraData: Json): void {
  if (typeof extraData.value !== 'string') return;
  const [whole, rest] = splitRlp(extraData.value.replace(/^0x/i, '').slice(vanityDigits)) ?? [];
  const parts = rest === undefined ? splitRlp(whole ?? '') : null;
  const addresses = parts?.length === 3 ? splitRlp(parts[0] as string) : null;
  if (!addresses?.length || addresses.some(({ length }) => length !== addressDigits)) return;
  extraData.fail(
    `is that of IBFT 1.0, which dsys has no model of; if the chain runs QBFT now, write \`node validator[${addresses.length}]\``,
  );
}

/** The case of a key doesn't matter. */
function findField(json: Json, name: string): Json {
  return json.entries().find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1] ?? json.field(name);
}

function countValidators(extraData: Json, { listAddresses }: Consensus): number {
  const digits = extraData.string().toLowerCase().replace(/^0x/, '');
  const addresses = /[^\da-f]/.test(digits) ? null : listAddresses(digits);
  if (!addresses?.every(({ length }) => length === addressDigits))
    return extraData.fail("isn't an encoded list of validators; is it cut off?");
  if (addresses.length === 0) extraData.fail('lists no validators');
  if (new Set(addresses).size < addresses.length) extraData.fail('lists a validator twice');
  return addresses.length;
}

function listSigners(digits: string): readonly string[] {
  return digits.slice(vanityDigits, -sealDigits).match(new RegExp(`.{1,${addressDigits}}`, 'g')) ?? [];
}

/** The data is one list, of free text, the list of validators, and more. */
function listBftValidators(digits: string): readonly string[] | null {
  const [whole = ''] = splitRlp(digits) ?? [];
  const validators = splitRlp(whole)?.[1];
  return validators === undefined ? null : splitRlp(validators);
}

/** The contents of consecutive items in Ethereum's "recursive length prefix" encoding, or null if one is incomplete. */
function splitRlp(digits: string): string[] | null {
  const numberAt = (at: number, bytes: number): number => Number.parseInt(digits.slice(at, at + 2 * bytes), 16);
  const items: string[] = [];
  for (let at = 0; at < digits.length;) {
    const prefix = numberAt(at, 1);
    // A small byte stands for itself. Otherwise, the low six bits are a length up to 55, or 55 plus the length of the length.
    const size = prefix < 0x80 ? 1 : prefix & 0x3f;
    const lengthBytes = Math.max(0, size - 55);
    const start = prefix < 0x80 ? at : at + 2 + 2 * lengthBytes;
    at = start + 2 * (lengthBytes > 0 ? numberAt(at + 2, lengthBytes) : size);
    if (!(at <= digits.length)) return null;
    items.push(digits.slice(start, at));
  }
  return items;
}
