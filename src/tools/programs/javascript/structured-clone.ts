import { types } from 'node:util';

type Realm = Record<string, { readonly prototype: object } | undefined>;

/** The real `structuredClone` creates objects of this realm, which would fail a program's `instanceof` and `deepStrictEqual`. */
export function structuredCloneFor(global: typeof globalThis): typeof structuredClone {
  return (value, options) => {
    const copy = structuredClone(value, options);
    const parts = new Set<unknown>([copy]);
    for (const part of parts) {
      if (typeof part !== 'object' || part === null) continue;
      for (const inner of partsOf(part)) parts.add(inner);
      const own = (global as unknown as Realm)[Object.getPrototypeOf(part).constructor.name];
      if (own) Object.setPrototypeOf(part, own.prototype);
    }
    return copy;
  };
}

function partsOf(value: object): unknown[] {
  if (types.isMap(value) || types.isSet(value)) return [...value.entries()].flat();
  return ArrayBuffer.isView(value) ? [] : Object.values(value);
}
