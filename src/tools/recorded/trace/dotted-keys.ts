/** Many loggers flatten objects, and write `state.term` for the `term` in `state`. */

import { type Datum, Entries, isSameName, nameOf } from '../datum.ts';

/** Other dotted keys, such as `event.dataset` and `node.name`, belong to the logger. */
const groups = ['state', 'fields', 'args', 'result'];

/** Nests the dotted keys of a step down to its variables and fields. The keys of a map can have dots of their own. */
export function withNestedKeys(record: Entries): Entries {
  const isGroup = (name: string | undefined): boolean => groups.some((group) => isSameName(name, group));
  const nested = record.nested(isGroup);
  if (nested === record) return record;
  return new Entries(nested.pairs.map(([key, value]) => [key, value instanceof Entries && isGroup(nameOf(key)) ? value.nested() : value]));
}

/** The entries that hold state, with dotted keys, so that they can be added to a record that has a `state` already. */
export function stateIn(pairs: Entries['pairs']): Entries['pairs'] {
  return pairs.flatMap(([key, value]): (readonly [Datum, Datum])[] => {
    if (/^state\./i.test(nameOf(key) ?? '')) return [[key, value]];
    if (!(value instanceof Entries && isSameName(nameOf(key), 'state'))) return [];
    return value.pairs.map(([name, each]) => [`state.${nameOf(name)}`, each]);
  });
}
