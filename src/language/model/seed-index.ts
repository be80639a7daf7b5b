import { protocolIndexOf } from './product.ts';
import type { SystemCode } from './system-code.ts';
import type { Value } from './values.ts';
import { someExpression } from './walk.ts';

/** The key in `Overrides.constants` for the value of `seed_index`. No constant can have this name. */
export const seedIndexKey: string = 'index of the seed';

/** Whether a `run` line leaves a parameter to a default that reads `seed_index`. All seeds but 1 then run another system than `check` sees. */
export function variesWithSeed({ runs, protocols }: SystemCode): boolean {
  return runs.some((run) =>
    protocols[protocolIndexOf(run, protocols)]?.parameters.some(
      ({ name, value }) =>
        value &&
        !run.arguments.some((argument) => argument.name === name) &&
        someExpression(value, (part) => part.kind === 'given' && part.name === 'seed_index'),
    ),
  );
}

export function addSeedIndex(constants: Readonly<Record<string, Value>>, seed: number): Readonly<Record<string, Value>> {
  return { ...constants, [seedIndexKey]: seed - 1 };
}
