import type { Span } from '../../../base/source.ts';
import { addressesOf } from '../../../language/model/sources.ts';
import type { System } from '../../../language/model/system.ts';
import type { AttributeCode, SystemCode } from '../../../language/model/system-code.ts';
import { backupSubstitution, externalSubstitution, withStandbys } from './copies.ts';
import { groupSubstitution } from './groups.ts';
import type { SourceInventory } from './inventory.ts';
import { ordersOf } from './placement.ts';
import type { ModelPart } from './reliance.ts';
import { type Substitution, unchanged } from './substitution.ts';

/** The limits on the placements of one system: the orders of seven zones, and the different results that are checked. */
export const placementLimits = { orders: 5040, checked: 48 } as const;

/** One substitution for each declaration with a `source`. */
export function substitutionsOf(code: SystemCode, system: System, inventory: SourceInventory): readonly Substitution[] {
  const lookUp = (part: ModelPart, name: string, source: string, at: Span): Substitution => {
    const all = addressesOf(source).map((address) => ({ address, matches: inventory.matching(address) }));
    const unmatched = all.filter(({ matches }) => matches.length !== 1 || matches[0]?.instances?.count === 0);
    const facts = all.flatMap((each) => (unmatched.includes(each) ? [] : each.matches));
    return { ...unchanged(part, name, at), facts: [...new Set(facts)], unmatched };
  };
  const groups = system.groups.flatMap((group) => {
    const { source } = group.attributes;
    if (source === undefined) return [];
    const at = sourceSpan(code.groups.find(({ name }) => name === group.name)?.attributes) ?? group.nameSpan;
    const found = lookUp(`group ${group.index}`, group.name, source, at);
    return found.unmatched.length > 0 ? found : groupSubstitution(code, system, group, found);
  });
  const externals = system.services.flatMap(({ index, name, nameSpan, external }) => {
    if (external?.source === undefined) return [];
    const at = sourceSpan(code.services[index]?.external) ?? nameSpan;
    return externalSubstitution(system, external, lookUp(`service ${index}`, name, external.source, at));
  });
  const holders = [...groups, ...externals];
  const backups = (system.backups ?? []).flatMap((backup, index) => {
    if (backup.source === undefined) return [];
    const at = sourceSpan(code.backups?.[index]?.attributes) ?? backup.nameSpan;
    return backupSubstitution(system, backup, lookUp(`backup ${index}`, backup.name, backup.source, at), holders);
  });
  return [...holders.map((each) => withStandbys(code, system, each, holders)), ...backups];
}

/** The system as it is deployed, once for each placement that may be the worst. */
export function deployedVariants(
  code: SystemCode,
  substitutions: readonly Substitution[],
): { readonly variants: readonly SystemCode[]; readonly isComplete: boolean } {
  const zones = [...new Set(substitutions.flatMap(({ freeZones }) => freeZones))].sort((a, b) => a - b);
  const variants = new Map<string, SystemCode>();
  let tried = 0;
  for (const order of ordersOf(zones)) {
    const key = substitutions.map(({ placed }) => placed(order).toSorted((a, b) => a - b)).join(' ');
    const isNew = !variants.has(key);
    if (++tried > placementLimits.orders || (isNew && variants.size === placementLimits.checked))
      return { variants: [...variants.values()], isComplete: false };
    if (isNew)
      variants.set(
        key,
        substitutions.reduce((each, { apply }) => apply(each, order), code),
      );
  }
  return { variants: [...variants.values()], isComplete: true };
}

function sourceSpan(attributes: readonly AttributeCode[] | null | undefined): Span | undefined {
  return attributes?.find(({ name }) => name === 'source')?.value.span;
}
