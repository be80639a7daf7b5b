import { getOrInsert } from '../../base/get-or-insert.ts';
import { counted, enumerated, listed } from '../../base/units.ts';
import { inBoth, type Versions } from '../../base/versions.ts';
import type { MapCode } from '../../language/model/network/map.ts';
import type { LocalChange } from './change.ts';
import type { SystemMatch } from './system-match.ts';

const figures = { latency: 'latencies', metric: 'metrics', bandwidth: 'bandwidths', loss: 'losses' } as const;

/** What is different in each map, whatever its format and the order of its lines. */
export function mapChanges(match: SystemMatch): LocalChange[] {
  return match.versions.now.code.groups.flatMap(({ map: now }, index): LocalChange | [] => {
    const old = match.versions.old.code.groups[match.partner('now', 'groups', index) ?? -1]?.map;
    if (!old || !now) return [];
    const parts = [
      ...new Set([
        ...differences(inBoth({ old, now }, placesOf), 'node', 'moves'),
        ...differences(inBoth({ old, now }, listAccess), 'node', 'changes the uplink or downlink of'),
      ]),
      ...new Set(
        Object.entries(figures).flatMap(([word, column]) =>
          differences(
            inBoth({ old, now }, (map) => listFigures(map, map[column])),
            'link',
            `changes the ${word} of`,
          ),
        ),
      ),
    ];
    const text = `The map \`${now.path}\` ${enumerated(parts, parts.length)}`;
    return parts.length === 0 ? [] : { effect: 'neutral', kind: 'declaration', text, span: now.span };
  });
}

function placesOf({ names, zones, latitudes, longitudes }: MapCode): Map<string, string> {
  return new Map(names.map((name, at) => [name, `${zones[at]} ${latitudes[at]} ${longitudes[at]}`]));
}

function listAccess({ names, uplinks, downlinks }: MapCode): Map<string, string> {
  return new Map(names.map((name, at) => [name, `${uplinks?.[at] || 0} ${downlinks?.[at] || 0}`]));
}

/** Parallel links are numbered in the order of their figures. */
function listFigures({ names, from, to, isOneWay }: MapCode, column: readonly number[] = []): Map<string, number> {
  const byPair = new Map<string, number[]>();
  from.forEach((node, link) => {
    const ends = [names[node], names[to[link] as number]];
    getOrInsert(byPair, isOneWay ? ends.join(' -> ') : ends.sort().join(' -- '), () => []).push(column[link] ?? Number.NaN);
  });
  return new Map(
    [...byPair].flatMap(([pair, own]) =>
      [...Float64Array.from(own).sort()].map((figure, rank) => [rank === 0 ? pair : `${pair} #${rank + 1}`, figure] as const),
    ),
  );
}

function differences({ old, now }: Versions<ReadonlyMap<string, unknown>>, noun: string, changes: string): string[] {
  const byVerb = {
    loses: [...old.keys()].filter((key) => !now.has(key)),
    gains: [...now.keys()].filter((key) => !old.has(key)),
    [changes]: [...now.keys()].filter((key) => old.has(key) && !Object.is(old.get(key), now.get(key))),
  };
  return Object.entries(byVerb).flatMap(([verb, keys]) =>
    keys.length === 0 ? [] : `${verb} ${counted(keys.length, noun)} (${listed(keys, 3)})`,
  );
}
