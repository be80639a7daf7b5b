/* An event with the fields `due` and `done`, both sets of nodes, reports a turn. Its earlier fields identify the turn. */

import type { Type } from './types.ts';

interface Field {
  readonly name: string;
  readonly type: Type;
}

/** The positions of the fields. */
export interface TurnFields {
  /** How many identify the turn. */
  readonly keys: number;
  readonly due: number;
  readonly done: number;
  /** -1 without one. */
  readonly took: number;
}

/** Why an event reports no turns. */
export type TurnFlaw = 'no-fields' | 'no-key' | 'due' | 'done' | 'took';

export function findTurnFields(fields: readonly Field[]): TurnFields | TurnFlaw {
  const [due, done, took] = ['due', 'done', 'took'].map((wanted) => fields.findIndex(({ name }) => name === wanted)) as Positions;
  if (due < 0 || done < 0) return 'no-fields';
  if (!isSetOfNodes(fields[due]!.type)) return 'due';
  if (!isSetOfNodes(fields[done]!.type)) return 'done';
  if (took >= 0 && !isTime(fields[took]!.type)) return 'took';
  const keys = Math.min(due, done, took < 0 ? due : took);
  return keys === 0 ? 'no-key' : { keys, due, done, took };
}

export function reportsTurns(fields: readonly Field[]): boolean {
  return typeof findTurnFields(fields) !== 'string';
}

type Positions = [number, number, number];

/** `none` says that the time of a turn is unknown, or not its member's doing. */
function isTime(type: Type): boolean {
  return (type.kind === 'Optional' ? type.of : type).kind === 'Duration';
}

function isSetOfNodes(type: Type): boolean {
  return type.kind === 'Set' && type.of.kind === 'Node';
}
