import type { SystemCode } from '../../model/system-code.ts';
import type { NodeGroup } from '../generated/ast.ts';
import { reservedWords } from '../syntax/tokens.ts';
import { NODES } from '../types/type.ts';
import { builtinDeclaration, type Declaration } from './context.ts';
import { valueSymbol } from './symbols.ts';
import type { SystemContext } from './system-context.ts';

/** Declares a zone for each value of a map's `zones`, unless the system has it, and replaces the values by the zones' names. */
export function elaborateMapZones(group: NodeGroup, system: SystemContext): SystemCode['zones'] {
  const map = system.maps.get(group);
  if (!map) return [];
  const names = zoneNames(map.zones, system);
  system.maps.set(group, { ...map, zones: map.zones.map((value) => names.get(value) ?? '') });
  const added = [...names.values()].filter((name) => !system.zones.has(name));
  for (const name of added) {
    // Like a built-in, it has no declaration that could be renamed.
    const declaration: Declaration = { ...builtinDeclaration(name, `zone ${name}`, `From \`${map.path}\`.`, NODES), kind: 'zone' };
    system.zones.set(name, declaration);
    system.mapZones.push(name);
    system.scope.declare(valueSymbol(declaration, (span) => ({ kind: 'zone', name, type: NODES, span })));
  }
  return added.map((name) => ({ name, parent: null, attributes: [], span: map.span, nameSpan: map.span }));
}

/** A different identifier for each value: `United_Kingdom`, `zone_7`. */
function zoneNames(values: readonly string[], { scope, zones }: SystemContext): Map<string, string> {
  const names = new Map<string, string>();
  const taken = new Set<string>([...reservedWords, 'any', 'zone']);
  let suffix = 2;
  for (const value of new Set(values)) {
    if (value === '') continue;
    const base = toIdentifier(value, 'zone');
    let name = base;
    while (taken.has(name) || (!zones.has(name) && scope.find(name))) name = `${base}_${suffix++}`;
    taken.add(name);
    names.set(value, name);
  }
  return names;
}

export function toIdentifier(value: string, noun: string): string {
  const words = value.slice(0, 60).match(/[\p{L}\p{M}\d_]+/gu) ?? [noun];
  return words.join('_').replace(/^\d/, `${noun}_$&`);
}
