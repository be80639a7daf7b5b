import type { MapError } from '../maps/map-error.ts';
import { readDataFile } from '../maps/read-map.ts';
import type { DemandReading } from './builder.ts';
import { readJsonDemands } from './json.ts';
import { readDemandTable } from './table.ts';

/** The contents of a traffic file, or its first mistake. */
export function readDemands(text: string, isJson: boolean): DemandReading | MapError {
  return readDataFile(text, isJson ? readJsonDemands : readDemandTable);
}
