import type { NetworkMap } from '../../language/model/network/map.ts';
import { mapTooLarge, maxMapBytes } from '../limits.ts';
import type { MapOptions } from './builder.ts';
import { readContainerlab } from './containerlab.ts';
import { readDot } from './dot.ts';
import type { MapFormat } from './formats.ts';
import { readGml } from './gml.ts';
import { readGraphml } from './graphml.ts';
import { readJsonMap } from './json.ts';
import { MapError } from './map-error.ts';
import { readEdgeList, readLinkTable } from './table.ts';

const readers: Readonly<Record<MapFormat, (text: string, options: MapOptions) => NetworkMap>> = {
  edges: readEdgeList,
  csv: readLinkTable,
  graphml: readGraphml,
  gml: readGml,
  dot: readDot,
  json: readJsonMap,
  containerlab: readContainerlab,
};

/** The map, or its first mistake. */
export function readMap(format: MapFormat, text: string, options: MapOptions = {}): NetworkMap | MapError {
  if (options.columns && format !== 'edges' && format !== 'csv') return new MapError('only edge lists and CSV have `columns`');
  return readDataFile(text, (plain) => readers[format](plain, options));
}

export function readDataFile<T>(text: string, read: (text: string) => T): T | MapError {
  if (text.length > maxMapBytes) return new MapError(mapTooLarge);
  if (/^\s*\?SNDlib native format|<network\s[^>]*sndlib\.zib\.de/.test(text.slice(0, 1000)))
    return new MapError(
      "it is in a format of SNDlib, which dsys doesn't read",
      "Use TopoHub's JSON file of the same network, which has its demands too.",
    );
  try {
    return read(text.replace(/^\uFEFF+/, '').replace(/\r(?!\n)/g, '\n'));
  } catch (error) {
    if (error instanceof MapError) return error;
    throw error;
  }
}
