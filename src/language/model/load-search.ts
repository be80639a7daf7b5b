import type { ScenarioCode, VaryCode } from './system-code.ts';

/** The bounds of `vary load in 500/s..9000/s`, per second. */
export interface RateRange {
  readonly min: number;
  readonly max: number;
}

/** What a search doubles to find the bottleneck. Downlinks are doubled with the uplinks. */
export const resources = ['uplinks', 'cores'] as const;
export type Resource = (typeof resources)[number];

/** The key in `Overrides.constants` for that resource. No constant can have this name. */
export const doubledKey: string = 'doubled resource';

export function searchesLoad({ vary }: Pick<ScenarioCode, 'vary'>): boolean {
  return vary.some(isLoadSearch);
}

export function isLoadSearch({ values: { type } }: VaryCode): boolean {
  return type.kind === 'Range' && type.of.kind === 'Rate';
}
