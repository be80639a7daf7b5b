/** A change that only the user can agree to. The help of a finding words it, and a repair tries it before anything else. */
export type Suggestion =
  /** Each caller has so many `workers`, which wait for the `callees`. */
  | { readonly kind: 'limit-calls'; readonly callees: readonly string[]; readonly workers: number }
  | { readonly kind: 'least-busy'; readonly groups: readonly string[] }
  | { readonly kind: 'uplink'; readonly group: string; readonly bandwidth: number };
