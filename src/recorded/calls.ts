import type { Datum } from './datum.ts';

/** What a client did, as a file records it. */
export interface RecordedCall {
  readonly client: string;
  readonly operation: string;
  /** What it gave, in a shape that depends on `form`. */
  readonly given: Datum | undefined;
  /** `json`: by name, by position, or the only one. `jepsen`: a value, or a key with one; see `arguments.ts`. */
  readonly form: 'json' | 'jepsen';
  /** Further entries of the record, which may name fields: `:key "7"`. */
  readonly named?: ReadonlyMap<string, Datum>;
  /** Places in the order of events; equal ones happened at the same moment. */
  readonly start: number;
  readonly end: number | null;
  /**
   * `declined`: the system said no, as to a compare-and-set that found another value. `failed`: an error kept it from doing anything.
   * `open`: nobody knows.
   */
  readonly outcome: 'answered' | 'declined' | 'failed' | 'open';
  readonly answer: Datum | undefined;
  readonly line: number;
  /** Of the answer, if it has a line of its own. */
  readonly answerLine?: number;
  /** From when to when, where the recording has times of its own. */
  readonly when?: string;
}

/** A recording that can't be read, or doesn't fit its specification. */
export class RecordingError extends Error {
  constructor(
    message: string,
    /** From 1; null where the whole file is at fault. */
    readonly line: number | null = null,
    /** Set where several files are read together. */
    readonly file: string | null = null,
  ) {
    super(message);
  }

  /** `calls.jsonl:3: …`. `file` is named unless the error knows its own. */
  describe(file: string): string {
    return `${this.file ?? file}${this.line === null ? '' : `:${this.line}`}: ${this.message}`;
  }
}
