import * as fc from 'fast-check';
import { decodeText } from '../../src/base/decode-text.ts';
import { tries } from './tries.ts';

/** Checks a property on `tries(runs)` generated inputs. FUZZ=50 tries fifty times as many. */
export async function fuzz<Input>(inputs: fc.Arbitrary<Input>, runs: number, check: (input: Input) => void): Promise<void> {
  const property = fc.property(inputs, (input) => void check(input));
  await fc.assert(property, { numRuns: tries(runs) * Number(process.env.FUZZ ?? 1) });
}

/** The result, or null if the input is refused with an error of the given class and a message that was written for people. */
export function resultOrError<Result>(inputError: abstract new (...args: never[]) => Error, read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    const isClear =
      error instanceof inputError && !/^$|\[object Object\]|Cannot read prop|is not a function|call stack/i.test(error.message);
    if (isClear) return null;
    throw error;
  }
}

/** A place in a sample. `fc.nat` prefers the ends of its range, which would leave the middle of a sample alone. */
export const place = fc.noBias(fc.nat());

/** Texts that have a meaning to JavaScript, to a terminal or to the language. */
export const awkwardTexts = [
  ...['', ' ', 'constructor', '__proto__', 'toString', 'a"b', 'a\\', 'a\nb', 'a\u2028b', '\x1b[2J', '\0', '\ud800', '*/', '$&', 'ü😀'],
  ...['0', '1', '-1', '50%', 'null', 'none', 'if', 'record', 'raft', 'expect finding DS3004'],
];

const fragments = [
  ...'{}[]()"\\,:;#-*&|\n\r\t\0 ',
  '#_',
  '/*',
  '//',
  '---\n',
  '1e999',
  '99999999999999999999',
  'null',
  '\ufeff',
  '&a ',
  '*a',
];

/** Samples with a few bytes changed, inserted, removed or copied, decoded as a file would be. */
export function mutatedBytes(samples: readonly string[]): fc.Arbitrary<string> {
  const inserted = fc.oneof(
    fc.constant(Buffer.alloc(0)),
    fc.uint8Array({ minLength: 1, maxLength: 2 }),
    fc.constantFrom(...fragments).map((text) => Buffer.from(text)),
    // The offset of a stretch of the sample itself.
    place,
  );
  const edit = fc.record({ at: place, removed: fc.constantFrom(0, 0, 0, 1, 1, 2, 7, 40, 1e6), inserted });
  return fc.tuple(fc.constantFrom(...samples), fc.array(edit, { minLength: 1, maxLength: 3 })).chain(([sample, edits]) => {
    let bytes = Buffer.from(sample);
    for (const { at, removed, inserted } of edits) {
      const start = at % (bytes.length + 1);
      const added = typeof inserted === 'number' ? bytes.subarray(inserted % (bytes.length + 1)).subarray(0, 1 + (at % 60)) : inserted;
      bytes = Buffer.concat([bytes.subarray(0, start), added, bytes.subarray(start + removed)]);
    }
    try {
      return fc.constant(decodeText(bytes));
    } catch {
      return fc.constant(bytes.toString('latin1'));
    }
  });
}

type Container = Record<string, unknown>;

const replacements: readonly unknown[] = [
  null,
  true,
  false,
  0,
  1,
  2,
  -1,
  0.5,
  2 ** 31,
  2 ** 53,
  1e300,
  [],
  {},
  [null],
  [[]],
  [{}],
  { toString: 1 },
  ...awkwardTexts,
];

/** JSON values with a few parts replaced, removed, wrapped, unwrapped, renamed or copied from elsewhere. */
export function mutatedValues(samples: readonly unknown[]): fc.Arbitrary<unknown> {
  const edit = fc.record({
    at: place,
    other: place,
    how: fc.constantFrom('replace', 'replace', 'replace', 'remove', 'wrap', 'unwrap', 'rename', 'copy'),
    value: fc.noBias(fc.constantFrom(...replacements)),
  });
  return fc.tuple(fc.constantFrom(...samples), fc.array(edit, { minLength: 1, maxLength: 3 })).map(([sample, edits]) => {
    const root = structuredClone(sample);
    for (const { at, other, how, value } of edits) {
      const slots = slotsOf(root);
      if (slots.length === 0) break;
      const [parent, key] = slots[at % slots.length]!;
      const [source, sourceKey] = slots[other % slots.length]!;
      const old = parent[key];
      if (how === 'replace') parent[key] = structuredClone(value);
      else if (how === 'wrap') parent[key] = [old];
      else if (how === 'unwrap') parent[key] = Object.values(old ?? {})[0] ?? null;
      else if (how === 'copy') parent[key] = structuredClone(source[sourceKey]);
      else if (Array.isArray(parent)) parent.splice(Number(key), 1, ...(how === 'rename' ? [old, structuredClone(old)] : []));
      else {
        delete parent[key];
        const name = awkwardTexts[other % awkwardTexts.length]!;
        if (how === 'rename') Object.defineProperty(parent, name, { value: old, enumerable: true, writable: true, configurable: true });
      }
    }
    return root;
  });
}

function slotsOf(value: unknown): (readonly [Container, string])[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [[value as Container, key] as const, ...slotsOf(inner)]);
}

/** Both kinds of mutation, for a format that `write` produces from JSON values. */
export function mutatedFiles(samples: readonly unknown[], write: (value: unknown) => string = JSON.stringify): fc.Arbitrary<string> {
  return fc.oneof(mutatedBytes(samples.map((sample) => write(sample))), {
    weight: 2,
    arbitrary: mutatedValues(samples).map((value) => write(value)),
  });
}
