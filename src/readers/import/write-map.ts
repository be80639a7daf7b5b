import { stringLiteral } from '../../base/source-text.ts';

/** A system that asks whether a map survives one crash. `path` leads from the new file to the map, with `/`. */
export function writeMapSystem(path: string, columns: readonly (string | number)[] | undefined): string {
  const words = path.slice(path.lastIndexOf('/') + 1, path.search(/(\.clab)?\.\w+$/i)).match(/[\p{L}\d]+/gu) ?? [];
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
  const listed = columns?.map((column) => (typeof column === 'number' ? column : stringLiteral(column))).join(', ');
  return `system ${/^\p{L}/u.test(name) ? name : `Network${name}`} {
  node net from ${stringLiteral(path)}${listed ? ` (columns: [${listed}])` : ''}
  faults One { crash 1 of net }
  requires stays_connected
}
`;
}
