/* A testnet of CometBFT's end-to-end tests, after its `test/e2e/pkg/manifest.go`. */

import type { Unread } from '../../findings/unread.ts';
import { listBlockSettings } from './cosmos-genesis.ts';
import type { Json } from './json.ts';
import { cometChain, type Validator, type ValidatorPage } from './validator.ts';

/** The power of each node whose `mode` is `validator`, unless the manifest lists powers. */
const usualPower = 100;

/** What changes who is connected or running. */
const unreadOfNodes: readonly string[] = ['persistent_peers', 'seeds', 'perturb', 'start_at'];

export function readCometManifest(manifest: Json): ValidatorPage {
  const nodes = new Map(manifest.field('node').entries());
  const updates = manifest.field('validator_update');
  const hasZones = [...nodes.values()].some((node) => !node.field('zone').isMissing);
  const validators = listPowers(manifest, nodes).map(([name, stake]): Validator => {
    const zone = nodes.get(name)!.field('zone');
    const place = zone.isMissing ? manifest.field('default_zone') : zone;
    return { name, stake, domains: new Map(hasZones ? [['zone', place.isMissing ? '' : place.string()]] : []) };
  });
  const keys = [
    ...unreadOfNodes.filter((key) => [...nodes.values()].some((node) => !node.field(key).isMissing)),
    ...(updates.isMissing ? [] : updates.entries().flatMap(([height]) => (height === '0' ? [] : `validator_update.${height}`))),
  ];
  const unread: Unread[] = keys.length > 0 ? [{ kind: 'settings', of: 'testnet', keys }] : [];
  const maxBytes = manifest.field('block_max_bytes');
  return { validators, chain: { ...cometChain, settings: maxBytes.value === 0 ? [] : listBlockSettings(maxBytes) }, unread };
}

/** The update at height 0 is what the application answers to InitChain, which replaces the validators of the genesis file. */
function listPowers(manifest: Json, nodes: ReadonlyMap<string, Json>): (readonly [name: string, power: number])[] {
  const atStart = manifest.at('validator_update', '0');
  const stated = atStart.isMissing || atStart.entries().length === 0 ? manifest.field('validators') : atStart;
  if (!stated.isMissing)
    return stated.entries().map(([name, power]) => [name, nodes.has(name) ? power.wholeNumber() : power.fail('is no node')]);
  const validates = (node: Json): boolean => node.field('mode').isMissing || node.field('mode').string() === 'validator';
  return [...nodes].flatMap(([name, node]) => (validates(node) ? [[name, usualPower] as const] : []));
}
