import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Span } from '../../../base/source.ts';
import { keyOfName } from '../../../readers/maps/duct-names.ts';
import type { DomainCode } from '../../model/system-code.ts';
import type { Domain, NodeGroup } from '../generated/ast.ts';
import { reservedWords } from '../syntax/tokens.ts';
import { NODES } from '../types/type.ts';
import { builtinDeclaration, type Declaration } from './context.ts';
import { toIdentifier } from './map-zones.ts';
import { valueSymbol } from './symbols.ts';
import type { SystemContext } from './system-context.ts';

/**
 * Declares a `domain duct` for each value of the maps' `ducts`, unless the system has it, and replaces the values by the ducts' names.
 * Call it once the links have their names.
 */
export function elaborateMapDucts(groups: readonly NodeGroup[], written: readonly Domain[], system: SystemContext): DomainCode[] {
  const added: DomainCode[] = [];
  const own = written.filter(({ noun, name }) => noun === 'duct' && name !== undefined);
  const names = new Map(own.map(({ name }) => [keyOf(name), name]));
  const taken = new Set([...reservedWords, 'any', 'duct', ...written.map(({ name }) => name), ...system.links.keys()]);
  let suffix = 2;
  for (const group of groups) {
    const map = system.maps.get(group);
    if (!map?.ducts) continue;
    const add = (value: string): string => {
      const base = toIdentifier(value, 'duct');
      let name = base;
      while (taken.has(name) || system.scope.find(name)) name = `${base}_${suffix++}`;
      added.push(declareDuct(name, map.path, map.span, system));
      return name;
    };
    const nameOf = (value: string): string => getOrInsert(names, keyOf(value), () => add(value));
    // Links with the same cell share their list.
    const lists = new Map<readonly string[], string[]>();
    const ducts = map.ducts.map((values) => getOrInsert(lists, values, () => [...new Set(values.map(nameOf))]));
    system.maps.set(group, { ...map, ducts });
    for (const name of [...lists.values()].flat()) system.mapDucts.add(name);
  }
  return added;
}

/** Values that differ only in case or punctuation are one duct, because splitting it would hide that its links fail together. */
function keyOf(value: string): string {
  return keyOfName(value).replace(/^\d/, 'duct_$&');
}

function declareDuct(name: string, path: string, span: Span, system: SystemContext): DomainCode {
  // Like a built-in, it has no declaration that could be renamed.
  const declaration: Declaration = { ...builtinDeclaration(name, `domain duct ${name}`, `From \`${path}\`.`, NODES), kind: 'domain' };
  system.zones.set(name, declaration);
  system.links.set(name, declaration);
  system.scope.declare(valueSymbol(declaration, (use) => ({ kind: 'zone', name, type: NODES, span: use })));
  const nodes = { kind: 'set', items: [], type: NODES, span } as const;
  return { name, noun: 'duct', nodes, links: [{ kind: 'duct', name, span }], attributes: [], span, nameSpan: span };
}
