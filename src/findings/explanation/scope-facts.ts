/* How far a harm reaches. These are asides. */

export type ScopeFact =
  | { readonly kind: 'placement'; readonly name: string; readonly count: number; readonly total: number; readonly zones: readonly string[] }
  | { readonly kind: 'single-points'; readonly names: readonly string[] }
  | { readonly kind: 'also-lacks'; readonly name: string; readonly names: readonly string[] }
  | { readonly kind: 'affected'; readonly names: readonly string[] }
  /** The deployments that run over `name`. */
  | { readonly kind: 'layers-above'; readonly name: string; readonly names: readonly string[] }
  /** The workloads that call what is harmed, and the nodes on which they run. */
  | { readonly kind: 'callers'; readonly names: readonly string[]; readonly clients: readonly string[] }
  /** One of the demands on the busiest line, with the bits per second that cross it. */
  | { readonly kind: 'carried'; readonly from: string; readonly to: string; readonly rate: number }
  | { readonly kind: 'other-models'; readonly names: readonly string[]; readonly isMet: boolean }
  | { readonly kind: 'other-steps'; readonly numbers: readonly number[] }
  | { readonly kind: 'more-causes'; readonly count: number }
  | { readonly kind: 'partly-accepted'; readonly accepted: readonly string[]; readonly open: readonly string[] }
  | { readonly kind: 'planned-outage' }
  | { readonly kind: 'unmodelled' };
