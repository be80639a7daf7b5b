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
