/** A whole run-time value as plain data. A value without parts is its text in dsys syntax, such as `3`, `"x"` or `v[0]`. */
export type ValueTree = string | ValueBranch;

export interface ValueBranch {
  readonly kind: 'record' | 'list' | 'set' | 'map';
  /** The name of a record's type, or ''. */
  readonly name: string;
  /** The names of a record's fields, or the texts of a map's keys. Empty for the other kinds. */
  readonly keys: readonly string[];
  readonly items: readonly ValueTree[];
}

/** Names each hash in the text of a value by its last digits. */
export function shortenHashes(text: string): string {
  return text.replace(/"(?:[^"\\]|\\.)*"|(?<![\w.])\d{8,11}(\d{5})(?![\w\u2026])/g, (whole, end?: string) => (end ? `#${end}` : whole));
}
