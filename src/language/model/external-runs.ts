import type { RunCode, SystemCode } from './system-code.ts';

/** The `run` lines whose protocol is external, so that a run needs a program for them. */
export function externalRuns({ runs, protocols }: SystemCode): RunCode[] {
  return runs.filter(({ protocol }) => protocols.some(({ name, isExternal }) => isExternal && name === protocol));
}
