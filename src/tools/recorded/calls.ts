import type { Datum } from './datum.ts';

/** One client call in a recorded history. */
export interface RecordedCall {
  /** Empty if the recording doesn't name its clients. */
  readonly client: string;
  readonly operation: string;
  /** The arguments, in a shape that depends on `form`. */
  readonly given: Datum | undefined;
  /** `json`: by name, by position, or the only one. `jepsen`: a value, or a key with one; see `arguments.ts`. */
  readonly form: 'json' | 'jepsen';
  /** Further entries of the record, which may name fields: `:key "7"`. */
  readonly named?: ReadonlyMap<string, Datum> | undefined;
  /** Ranks in the order of events. Equal ranks mean equal times. */
  readonly start: number;
  readonly end: number | null;
  /**
   * `failed`: the call had no effect. `declined`: the same, but no error is recorded, so in some tests it means that a
   * compare-and-set found another value. `open`: the outcome is unknown.
   */
  readonly outcome: 'answered' | 'declined' | 'failed' | 'open';
  readonly answer: Datum | undefined;
  readonly line: number;
  /** The line of the answer, if it is recorded separately. */
  readonly answerLine?: number;
  /** The start and end times as text, if the recording has timestamps. */
  readonly when?: string;
  /** Whether `start` looks like a Unix time, and `end` like one in a finer unit. */
  readonly hasMixedUnits?: boolean;
  /** Whether the call ended with an `error`. It is `open`, unless it also has a result. */
  readonly hasError?: boolean;
  /** The value of the `error` key. */
  readonly error?: Datum | undefined;
  /** The entries of a JSON record that weren't read. */
  readonly ignored?: ReadonlyMap<string, Datum>;
}

/** A recording that can't be read, or doesn't fit its specification. */
export class RecordingError extends Error {
  constructor(
    message: string,
    /** One-based, or null if the error concerns the whole file. */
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

/** Some tests of Jepsen give their last reads a name of their own. */
export function isReadName(operation: string): boolean {
  return /^(final[-_]?)?read$/i.test(operation);
}

/** Follows the name of an operation that returns a value. */
export const missingResult =
  'completed without a result; record the returned value (null for none), or mark the call as failed (in JSON, with `error`)';
