import { formatInstant } from '../../base/units.ts';
import type { Witness } from '../../findings/finding.ts';

/** Describes the example that demonstrates a finding in one line. */
export function describeWitness(witness: Witness): string {
  switch (witness.kind) {
    case 'fault-set': {
      if (witness.sequence) return witness.sequence;
      const parts = [
        part(witness.outages, 'fails', 'fail'),
        part(witness.domains ?? [], 'is faulty as a whole', 'are faulty as a whole'),
        part(witness.crashed, 'crashes', 'crash'),
        part(
          witness.omitting.filter((name) => !witness.silent?.includes(name)),
          'loses messages',
          'lose messages',
        ),
        part(witness.silent ?? [], 'is paused or cut off', 'are paused or cut off'),
        part(witness.byzantine, 'is Byzantine', 'are Byzantine'),
        part(witness.slow ?? [], 'is slow', 'are slow'),
      ].filter((text) => text !== '');
      const faults = parts.length === 0 ? 'no faults' : parts.join('; ');
      return witness.left === undefined ? faults : `${faults}; still working: ${names(witness.left)}`;
    }
    case 'quorums': {
      const quorums = witness.quorums.map((quorum) => `{${quorum.join(', ')}}`).join(' and ');
      const shared = witness.shared.length === 0 ? 'have no member in common' : `overlap only in ${names(witness.shared)}`;
      return `quorums ${quorums} ${shared}${witness.byzantine.length === 0 ? '' : `; ${part(witness.byzantine, 'is Byzantine', 'are Byzantine')}`}`;
    }
    case 'cover':
      return `together, these include all of ${names(witness.nodes)}: ${witness.sets.map(({ outages, nodes }) => `{${[...outages, ...nodes].join(', ')}}`).join(' and ')}`;
    case 'cut':
      return cutText(witness);
    case 'nodes':
      return names(witness.nodes);
    case 'run':
      return `${witness.scenario}, seed ${witness.seed}${witness.time > 0 ? `, at ${formatInstant(witness.time)}` : ''}`;
  }
}

function cutText({ nodes, links = [], sides }: Witness & { readonly kind: 'cut' }): string {
  const lost = [...nodes, ...links];
  if (sides.length === 0) return `the network without ${names(lost)}`;
  const shown = sides.slice(0, 6).map((side) => `{${cutShort(side).join(', ')}}`);
  const text = `these can't reach each other: ${shown.join(' | ')}${sides.length > 6 ? ` and ${sides.length - 6} more` : ''}`;
  return lost.length === 0 ? text : `without ${names(lost)} ${text}`;
}

function part(list: readonly string[], one: string, many: string): string {
  return list.length === 0 ? '' : `${names(list)} ${list.length === 1 ? one : many}`;
}

/** A long list is shortened; the finding's JSON has all of it. */
function names(list: readonly string[]): string {
  if (list.length === 0) return 'none';
  const shown = cutShort(list);
  const last = shown.at(-1) as string;
  return shown.length === 1 ? last : `${shown.slice(0, -1).join(', ')} and ${last}`;
}

function cutShort(list: readonly string[]): readonly string[] {
  return list.length > 12 ? [...list.slice(0, 10), `${list.length - 10} more`] : list;
}
