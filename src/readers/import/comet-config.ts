/* The timeouts in the `config.toml` of a CometBFT node, after its `config/config.go`. */

import { durationLiteral } from '../../base/units.ts';
import type { Unread } from '../../findings/unread.ts';
import { Json } from './json.ts';
import type { ValidatorPage } from './validator.ts';

const timeouts: readonly string[] = ['timeout_propose', 'timeout_prevote', 'timeout_precommit', 'timeout_commit'];
const deltas: readonly string[] = ['timeout_propose_delta', 'timeout_prevote_delta', 'timeout_precommit_delta'];

/** In ns, as Go's `time.ParseDuration` has them. */
const units: Readonly<Record<string, number>> = { ns: 1, us: 1e3, '\u00b5s': 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };

/** Adds the settings to the chain of a genesis file. */
export function addCometConfig(page: ValidatorPage, text: string): { readonly page: ValidatorPage; readonly unread: readonly Unread[] } {
  const consensus = Json.parseToml(text).field('consensus');
  const read = (keys: readonly string[]): [string, number][] =>
    keys.flatMap((key) => (consensus.at(key).isMissing ? [] : [[key, readDuration(consensus.at(key))] as [string, number]]));
  const growths = read(deltas).map(([, time]) => time);
  // The product has one for all steps. The least makes rounds adapt most slowly.
  const delta: [string, number][] = growths.length > 0 ? [['timeout_delta', Math.min(...growths)]] : [];
  const settings = [...read(timeouts), ...delta].map(([key, time]) => `${key}: ${durationLiteral(time)}`);
  const keys = [
    ...(consensus.at('skip_timeout_commit').value === true ? ['skip_timeout_commit'] : []),
    ...(consensus.at('create_empty_blocks').value === false ? ['create_empty_blocks'] : []),
    ...(consensus.at('timeout_vote').isMissing ? [] : ['timeout_vote']),
  ];
  const chain = page.chain!;
  return {
    page: { ...page, chain: { ...chain, settings: [...settings, ...chain.settings] } },
    unread: keys.length > 0 ? [{ kind: 'settings', of: 'node', keys }] : [],
  };
}

function readDuration(json: Json): number {
  const text = json.string();
  const terms = [...text.matchAll(/(\d*\.?\d+)([^\d.]+)/gy)];
  const isWhole = terms.map(([term]) => term).join('') === text && terms.every(([, , unit]) => Object.hasOwn(units, unit!));
  if (text !== '0' && (!isWhole || terms.length === 0)) json.fail('must be a duration such as "500ms"');
  return Math.round(terms.reduce((sum, [, count, unit]) => sum + Number(count) * units[unit!]!, 0));
}
