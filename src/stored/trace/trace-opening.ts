// What a trace file says about its run before the first row, so that it can be shown without its source, and before the rest is read.

/** The record of the table `result`, which every later release reads. */
export interface StoredResult {
  readonly result: 'holds' | 'breaks' | 'not-checked' | null;
  readonly sentence: string;
  readonly detail: string;
  readonly verdicts: readonly StoredVerdict[];
}

export interface StoredVerdict {
  readonly text: string;
  /** Null if it only describes the runs. */
  readonly result: StoredResult['result'];
  readonly detail: string;
  /** When it broke in this run, in ns. */
  readonly time: number | null;
}

export interface TraceOpening {
  readonly result: StoredResult;
  /** The record of the table `view`: what the panel draws. Only the release that wrote it knows its shape. */
  readonly view?: object | undefined;
}

/** Why there is no more of a trace: `large` if the rest is too much to show, and `loading` if it will follow. */
export type TraceEnding = 'whole' | 'incomplete' | 'damaged' | 'large' | 'loading';

const results: readonly unknown[] = ['holds', 'breaks', 'not-checked', null];

export function isStoredResult(record: unknown): record is StoredResult {
  const { result, sentence, detail, verdicts } = (record ?? {}) as Partial<StoredResult>;
  const hasTexts = typeof sentence === 'string' && typeof detail === 'string';
  return hasTexts && results.includes(result) && Array.isArray(verdicts) && verdicts.every(isStoredVerdict);
}

function isStoredVerdict(record: unknown): boolean {
  const { text, result, detail, time } = (record ?? {}) as Partial<StoredVerdict>;
  return typeof text === 'string' && typeof detail === 'string' && results.includes(result) && (time === null || Number.isFinite(time));
}
