import type { TraceAnnex } from './annex.ts';
import { decodeTexts, type PackedTexts } from './packed-texts.ts';
import type { PackedTrace } from './packed-trace.ts';
import type { IntColumn, Trace } from './trace.ts';
import { type TraceColumns, unpack } from './unpack-trace.ts';

/**
 * A trace that unpacks its columns when the first one is read, and its details when they are read. Spreading it or
 * cloning it for another thread unpacks everything.
 */
export class LazyTrace implements Trace {
  readonly version = 1;
  readonly nodes: readonly string[];
  readonly zones: readonly string[];
  readonly length: number;
  readonly truncated: boolean;
  readonly names: readonly string[];
  readonly annex: TraceAnnex | undefined;
  // One field of each pair is null. They are private with `#`, so that copies leave them out.
  #packed: PackedTrace | null;
  #columns: TraceColumns | null = null;
  #texts: PackedTexts | null;
  #details: readonly string[] | null = null;

  constructor(packed: PackedTrace) {
    this.#packed = packed;
    this.#texts = packed.texts;
    this.nodes = packed.nodes;
    this.zones = packed.zones;
    this.length = packed.length;
    this.truncated = packed.truncated;
    this.names = packed.names;
    this.annex = packed.annex;
    // Copies only get an object's own properties, so the getters are moved there.
    for (const [name, { get }] of Object.entries(Object.getOwnPropertyDescriptors(LazyTrace.prototype))) {
      if (get) Object.defineProperty(this, name, { get, enumerable: true });
    }
  }

  /** The packed form, or null once a column has been read. */
  packed(): PackedTrace | null {
    return this.#packed;
  }

  get time(): Float64Array {
    return (this.#columns ?? this.#unpack()).time;
  }
  get kind(): Uint8Array {
    return (this.#columns ?? this.#unpack()).kind;
  }
  get node(): IntColumn {
    return (this.#columns ?? this.#unpack()).node;
  }
  get peer(): IntColumn {
    return (this.#columns ?? this.#unpack()).peer;
  }
  get name(): IntColumn {
    return (this.#columns ?? this.#unpack()).name;
  }
  get link(): Int32Array {
    return (this.#columns ?? this.#unpack()).link;
  }
  get detail(): IntColumn {
    return (this.#columns ?? this.#unpack()).detail;
  }
  get details(): readonly string[] {
    return this.#details ?? this.#spell();
  }

  #unpack(): TraceColumns {
    this.#columns = unpack(this.#packed as PackedTrace);
    this.#packed = null;
    return this.#columns;
  }

  #spell(): readonly string[] {
    this.#details = decodeTexts(this.#texts as PackedTexts);
    this.#texts = null;
    return this.#details;
  }
}
