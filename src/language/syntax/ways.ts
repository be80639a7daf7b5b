/** By token kind: the number of the way to go on with. Where two begin alike, a table by the kind of the next token. */
export type Ways = readonly (number | readonly number[])[];

/** The ways at a part that may be left out. */
export enum Way {
  absent,
  inside,
  /** The token could begin the part, but belongs to what follows it. */
  behind,
}
