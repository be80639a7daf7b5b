/* Compares the arguments that `library/availability.json` lists for a resource of Terraform. */

import { inBoth, type Versions } from '../../../base/versions.ts';
import { type AvailabilityEntry, availabilityOf, comparedPathsOf } from '../availability.ts';
import { canonicalJson, dig, textOf } from '../kubernetes/values.ts';
import { regionsOf } from '../terraform/replicas.ts';
import type { Resource } from '../terraform/resource.ts';

export interface SettingChange {
  readonly path: string;
  /** The values as a report may print them. Absent if dsys can't tell which is safer. */
  readonly lowered?: Versions<string>;
}

/** The changes that aren't known to be safe. */
export function settingChanges(pair: Versions<Resource>): readonly SettingChange[] {
  const entry = availabilityOf(pair.now.type);
  if (!entry) return [];
  return comparedPathsOf(entry).flatMap((path): readonly SettingChange[] => {
    const isPending = pair.old.isPending(path) || pair.now.isPending(path);
    // In Terraform's source, terraform-gaps.ts compares the unknown values.
    if (isPending) return pair.now.hasComputedValues && !pair.old.isPending(path) ? [{ path }] : [];
    const all = inBoth(pair, (resource) => valuesAt(resource.entry.values, path));
    if (canonicalJson(all.old) === canonicalJson(all.now)) return [];
    if (all.old.length > 1 || all.now.length > 1) return [{ path }];
    const { old, now } = inBoth(all, ([value]) => levelOf(entry, path, value));
    if (old && now && now.rank < old.rank) return [{ path, lowered: { old: old.text, now: now.text } }];
    // A list can keep its length, but name a zone twice.
    const distinct = inBoth(all, (values) => new Set(values.flat().map(canonicalJson)).size);
    if (old && now) return distinct.now < distinct.old ? [{ path }] : [];
    return now?.isSafest || old?.rank === 0 ? [] : [{ path }];
  });
}

/** Whether the change of an argument is certain to replace a store. An unset one may be computed, and a replica gets its data again. */
export function replacesStore({ old, now }: Versions<Resource>, path: string): boolean {
  const { identity = [], replicates } = availabilityOf(now.type) ?? {};
  if (!identity.includes(path) || (replicates && now.isSet(replicates))) return false;
  return old.known(path) !== undefined && now.known(path) !== undefined;
}

/** Whether a replica that was in another region is now in that of its primary. */
export function joinsPrimary(pair: Versions<Resource>): boolean {
  const { old, now } = inBoth(pair, regionsOf);
  return old !== undefined && now !== undefined && old.own !== old.primary && now.own === now.primary;
}

/** A nested block can be repeated. */
function valuesAt(values: unknown, path: string): readonly unknown[] {
  const found = path.split('.').reduce((blocks: readonly unknown[], key) => blocks.flat().map((block) => dig(block, key)), [values]);
  return found.filter((value) => value !== undefined && value !== null);
}

interface Level {
  readonly rank: number;
  readonly text: string;
  readonly isSafest?: boolean;
}

function levelOf({ more = [], ranked = {} }: AvailabilityEntry, path: string, value: unknown): Level | undefined {
  const [words = [], text] = [ranked[path], textOf(value)];
  const rank = words.findIndex((word) => (word ?? '').toLowerCase() === text.toLowerCase());
  if (rank >= 0) return { rank, text: words[rank] ?? 'unset', isSafest: rank === words.length - 1 };
  if (!more.includes(path)) return undefined;
  if (Array.isArray(value)) return { rank: value.length, text: `a list of ${value.length}` };
  if (text === 'true' || text === 'false') return { rank: Number(text === 'true'), text, isSafest: text === 'true' };
  return /^\d{1,5}$/.test(text) ? { rank: Number(text), text } : undefined;
}
