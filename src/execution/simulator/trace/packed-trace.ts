import type { PackedTexts } from './packed-texts.ts';
import type { Trace } from './trace.ts';

/**
 * The compact form in which a run records its trace. Each entry has a few 32-bit words, and omits whatever follows from
 * earlier entries. `unpack-trace.ts` expands the entries into rows.
 */
export interface PackedTrace extends Pick<Trace, 'nodes' | 'zones' | 'length' | 'truncated' | 'names' | 'annex'> {
  readonly texts: PackedTexts;
  /** The entries. No entry crosses the end of a block. */
  readonly blocks: readonly Int32Array<ArrayBuffer>[];
  /** The time of each `Entry.moment`, in ns. Time starts at 0. */
  readonly moments: readonly number[];
  /** The subjects of `Entry.state`, as consecutive pairs of a node and a variable's name. */
  readonly subjects: readonly number[];
  /** The number of bits for the index of a subject in an entry. */
  readonly subjectBits: number;
  /** By deployment. */
  readonly members: readonly (readonly number[])[];
}

/** The buffers to transfer when the trace moves to another thread. */
export function buffersOf({ blocks, texts }: PackedTrace): ArrayBuffer[] {
  return [...blocks, texts.words, texts.ends].map(({ buffer }) => buffer);
}

/** The type of an entry, in the lowest bits of its first word. Each comment lists the rest of that word, and then the further words. */
export enum Entry {
  /** Any row. Kind and name; node, peer, link, detail. */
  row = 0,
  /** A send to each other member. Kind and name; node, deployment, number of the first message, detail. */
  broadcast = 1,
  /** A delivery, which takes its nodes and name from its send. The ns since the previous entry, and the number of later sends. */
  delivery = 2,
  /** A change of state. The index of its subject, and its detail. */
  state = 3,
  /** Advances time without a row. The ns since the previous entry. */
  later = 4,
  /** Advances time to the next of the `moments`, without a row. */
  moment = 5,
}

/** The bits of an entry's first word. */
export enum Bits {
  entryMask = 7,
  restShift = 3,
  kindMask = 31,
  nameShift = 8,
  /** The largest number that fits into the rest. */
  maxRest = 0x0fff_ffff,
  /** A delivery has 14 bits for its time, and 15 above them for its message. */
  maxDeliveryGap = 0x3fff,
  ageShift = 17,
  maxAge = 0x7fff,
}
