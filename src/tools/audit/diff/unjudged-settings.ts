/* Decides whether an edit that dsys can't judge may concern availability. Only the names of the settings tell. */

import { inBoth } from '../../../base/versions.ts';
import { isNamedLike } from '../availability.ts';
import { kustomizationOf } from '../kubernetes/kustomization.ts';
import { dig, entriesOf, textOf } from '../kubernetes/values.ts';
import { type ChangedField, changedFields, halts } from './fields.ts';

/** Which settings count: only those for copies, also the origin of a chart or module, all for availability, or all but the harmless. */
export type Suspicion = 'copies' | 'origins' | 'availability' | 'all';

/** Aliases can make a value contain itself. */
const maxDepth = 40;

export function mayHarm(field: Pick<ChangedField, 'name' | 'old' | 'now'>, suspicion: Suspicion): boolean {
  const values = inBoth(field, (value) => unfolded(value, []));
  return changedFields(values, field.name).some((inner) => halts(inner) || isSuspect(inner, suspicion));
}

function isSuspect({ name, old, now }: ChangedField, suspicion: Suspicion): boolean {
  if (suspicion !== 'copies' && isNamedLike('origins', name)) return seriesOf(old) !== seriesOf(now);
  if (suspicion === 'origins' || (textOf(old) !== '' && textOf(old) === textOf(now))) return false;
  if (isNamedLike('copies', name.replace(/.*\./, ''))) return true;
  if (suspicion === 'copies' && isNamedLike('kept', name)) return [old ?? []].flat().some((item) => ![now].flat().includes(item));
  // A selector may read the label that a pod had.
  if (isNamedLike('harmless', name)) return suspicion === 'all' && old !== undefined && /template\W+metadata\W+labels/.test(name);
  if (suspicion === 'copies') return isNamedLike('copies', name);
  if (suspicion === 'all' || isNamedLike('copies', name) || isNamedLike('availability', name)) return true;
  if (isNamedLike('switches', name)) return textOf(now) !== 'true';
  // Under any name, a small number may be a count.
  return [old, now].every((value) => /^\d\d?$/.test(textOf(value))) && Number(now) < Number(old);
}

/** Without minor versions, which are taken to keep the defaults of a chart or module. */
function seriesOf(origin: unknown): string {
  return JSON.stringify([origin].flat().sort()).replace(/(\d+)(\.\d+)+(-(alpha|beta|pre|rc)[.\d]*)?/g, '$1');
}

/** Parses the YAML in texts, such as patches and values. An operation of a JSON patch goes by its path. */
function unfolded(value: unknown, around: readonly unknown[]): unknown {
  if (around.length > maxDepth || around.includes(value)) return textOf(value);
  const inner = (item: unknown): unknown => unfolded(item, [...around, value]);
  if (typeof value === 'string') return /:\s|":/.test(value) ? inner(kustomizationOf(value) ?? linesOf(value)) : value;
  if (dig(value, 'op') && dig(value, 'path')) return { [textOf(dig(value, 'path'))]: inner(dig(value, 'value')) ?? dig(value, 'op') };
  if (Array.isArray(value)) return value.map(inner);
  return entriesOf(value).length > 0 ? Object.fromEntries(entriesOf(value).map(([key, item]) => [key, inner(item)])) : value;
}

/** A text that can't be parsed is a set of lines, each of which is its own name. */
export function linesOf(text: string): object {
  return Object.fromEntries(text.split('\n').map((line) => [line.replace(/(^|\s)#.*/, '').trim(), 'line']));
}
