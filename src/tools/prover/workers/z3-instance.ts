import { readFile } from 'node:fs/promises';

interface FunctionTable {
  get(index: number): unknown;
  set(index: number, value: unknown): void;
}

interface Instance {
  readonly exports: { readonly __indirect_function_table: FunctionTable };
}

/** TypeScript declares it only along with the DOM. */
declare const WebAssembly: {
  compile(bytes: Uint8Array): Promise<object>;
  readonly Instance: new (module: object, imports: object) => Instance;
};

/** Emscripten's hook `instantiateWasm`. */
export type Instantiate = (imports: object, receive: (instance: Instance, module: object) => object) => object;

/** Compiles Z3's WebAssembly. */
export async function z3Instantiator(path: string): Promise<Instantiate> {
  const module = await WebAssembly.compile(await readFile(path));
  return (imports, receive) => {
    const instance = new WebAssembly.Instance(module, imports);
    cacheEntries(instance.exports.__indirect_function_table);
    return receive(instance, module);
  };
}

/** The package is built with an assertion that reads the table at each C++ call that may throw, and V8 is slow at that. */
function cacheEntries(table: FunctionTable): void {
  const entries = new Map<number, unknown>();
  const get = table.get.bind(table);
  const set = table.set.bind(table);
  table.get = (index) => {
    const known = entries.get(index);
    if (known !== undefined) return known;
    const entry = get(index);
    entries.set(index, entry);
    return entry;
  };
  table.set = (index, value) => {
    entries.delete(index);
    set(index, value);
  };
}
