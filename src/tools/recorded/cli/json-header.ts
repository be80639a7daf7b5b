import { toolVersion } from '../../../apps/api/installation.ts';

/**
 * The first keys of the JSON of `judge` and `trace`. Their `version` was released as the version of dsys and must stay that, so the
 * version of the format has a key of its own.
 */
export function jsonHeader(format: 'dsys-judge' | 'dsys-trace-check'): Readonly<Record<string, unknown>> {
  return { format, formatVersion: 1, tool: { name: 'dsys', version: toolVersion() }, version: toolVersion() };
}
