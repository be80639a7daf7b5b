import { roundTo } from '../../base/units.ts';
import { inBoth, type Versions } from '../../base/versions.ts';
import type { System } from '../../language/model/system.ts';
import type { LocalChange } from './change.ts';

/** The change in the sum of all nodes' `cost`, if both versions state any. */
export function costChanges(systems: Versions<System>): LocalChange[] {
  const { old, now } = inBoth(systems, ({ groups }) => {
    const sum = groups.reduce((total, { size, attributes: { cost = 0 } }) => total + size * cost, 0);
    return roundTo(sum, 12);
  });
  if (old === 0 || now === 0 || old === now) return [];
  const isPartial = systems.now.groups.some(({ attributes }) => attributes.cost === undefined);
  const text = `The nodes${isPartial ? ' with a `cost`' : ''} now cost ${now} instead of ${old}`;
  return [{ effect: 'neutral', kind: 'settings', text, span: systems.now.nameSpan }];
}
