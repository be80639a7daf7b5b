import { createRequire } from 'node:module';
import type { Solver } from '../solver.ts';
import { type Instantiate, z3Instantiator } from './z3-instance.ts';
import { z3Version } from './z3-version.ts';

export { z3Version };

const maxMemoryMb = 1024;

/** The parts of the package that we use. They are declared here, so that type-checking doesn't need it to be installed. */
interface Z3Package {
  init(hooks: { readonly instantiateWasm: Instantiate }): Promise<{
    readonly Z3: {
      mk_config(): number;
      del_config(config: number): void;
      mk_context(config: number): number;
      del_context(context: number): void;
      global_param_set(name: string, value: string): void;
    };
    readonly em: {
      readonly HEAPU8: Uint8Array;
      _malloc(size: number): number;
      _free(address: number): void;
      ccall(name: string, result: 'string', types: readonly 'number'[], values: readonly number[]): string;
    };
  }>;
}

/** Z3 isn't installed, or in another version. The message is for the user. */
export class MissingSolver extends Error {}

/** Loads Z3 from the first of the files' `node_modules` folders that has the right version. */
export async function loadZ3(searchFrom: readonly string[]): Promise<Solver> {
  const install = `\`npm install z3-solver@${z3Version}\` in your project, or with --global if the dsys command is installed globally`;
  const found = searchFrom.map((file) => createRequire(file)).filter(hasZ3);
  const load = found.find((each) => versionOf(each) === z3Version) ?? found[0];
  if (!load) throw new MissingSolver(`proofs need the Z3 solver, which isn't installed: run ${install}`);
  const version = versionOf(load);
  if (version !== z3Version) throw new MissingSolver(`proofs need z3-solver ${z3Version}, but ${version} is installed: run ${install}`);
  const instantiateWasm = await z3Instantiator(load.resolve('z3-solver/build/z3-built.wasm'));
  const { Z3, em } = await (load('z3-solver') as Z3Package).init({ instantiateWasm });
  Z3.global_param_set('memory_max_size', String(maxMemoryMb));
  const config = Z3.mk_config();
  let context = Z3.mk_context(config);
  return {
    reset(): void {
      Z3.del_context(context);
      context = Z3.mk_context(config);
    },
    // The package's own wrapper passes the text on the stack to another thread, which can corrupt it. So it goes on the heap.
    run(commands: string): string {
      const bytes = new TextEncoder().encode(`${commands}\0`);
      const address = em._malloc(bytes.length);
      em.HEAPU8.set(bytes, address);
      try {
        return em.ccall('Z3_eval_smtlib2_string', 'string', ['number', 'number'], [context, address]).trim();
      } finally {
        em._free(address);
      }
    },
  };
}

function versionOf(load: NodeJS.Require): string {
  return (load('z3-solver/package.json') as { readonly version: string }).version;
}

function hasZ3(load: NodeJS.Require): boolean {
  try {
    load.resolve('z3-solver');
    return true;
  } catch {
    return false;
  }
}
