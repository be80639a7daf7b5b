/*
 * Placeholders for fields of the simulator's classes, which the constructor replaces with their first value. V8 lays out a field by
 * the first value that it sees, and takes it for a constant until it changes. If a later run proves either wrong, V8 discards the code
 * that it has optimized for that class and for those that refer to it.
 */

/** For a time or a fraction. Times beyond a second or two are no small integers. */
export const double: number = Number.NaN;

/** For a small integer that may not change until a later run. */
export const unassigned: number = -1;
