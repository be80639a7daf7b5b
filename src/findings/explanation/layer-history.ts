/* The connections of a layer during a run: the witness of a split. Nodes are indices of the system's, and times are in ns. */

export interface LayerHistory {
  /** The deployment that keeps them. */
  readonly layer: string;
  readonly connections: readonly (readonly [one: number, other: number, from: number, to: number])[];
  /** The members of the layer above that work, but are outside its largest connected part. */
  readonly cutOff: readonly (readonly [node: number, from: number, to: number])[];
}
