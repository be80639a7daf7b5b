import { enumerated } from '../../../base/units.ts';
import { isNamedLike } from '../availability.ts';
import type { Resource } from './documents.ts';
import { entryOfImage } from './recognize.ts';
import { dig, entriesOf, wholeOf } from './values.ts';

/** What the values of a HelmRelease say about its pods, as a clause. Only the chart gives them a meaning, so nothing is judged by them. */
export function valuesClause(release: Resource): string {
  const values = release.get('spec', 'values');
  const counts = countsIn(values, '');
  const stores = partsOf(values).flatMap(([key, part]) => (dig(part, 'enabled') === true && entryOfImage(key) ? `\`${key}\`` : []));
  const count = counts.length > 0 ? `sets ${enumerated(counts)}` : 'sets no replica count';
  const inline = release.get('spec', 'valuesFrom') === undefined ? '' : ' in its own `values`';
  return `\`${release.name}\` ${stores.length > 0 ? `enables ${enumerated(stores)} and ` : ''}${count}${inline}`;
}

/** Only keys that look like names are printed. */
function partsOf(values: unknown): ReturnType<typeof entriesOf> {
  return entriesOf(values).filter(([key]) => /^[a-zA-Z][\w-]{0,39}$/.test(key));
}

function countsIn(values: unknown, prefix: string): readonly string[] {
  return partsOf(values).flatMap(([key, value]) =>
    wholeOf(value) !== undefined && isNamedLike('copies', key)
      ? `\`${prefix}${key}: ${wholeOf(value)}\``
      : countsIn(value, `${prefix}${key}.`),
  );
}
