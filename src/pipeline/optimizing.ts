import { setFlagsFromString } from 'node:v8';

/**
 * By V8's version, a flag for when it optimizes a function, with its own value and one for commands: most are over before they have
 * gained what that costs. Later versions have a cheaper compiler in between.
 */
const flags: { readonly [version: string]: readonly [flag: string, own: number, command: number] | undefined } = {
  11: ['--interrupt-budget', 67_584, 1_000_000],
  12: ['--invocation-count-for-turbofan', 3_000, 30_000],
};

/**
 * Says how soon V8 optimizes, in all threads. Unless that is its own value, it refuses code that was compiled before, even that of
 * Node's own modules: load what you can first.
 */
export function optimize(value: 'own' | 'command'): void {
  const [flag, own, command] = flags[process.versions.v8.split('.', 1)[0] as string] ?? [];
  if (flag) setFlagsFromString(`${flag}=${value === 'command' ? command : own}`);
}
