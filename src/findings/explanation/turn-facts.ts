/* Which members of a deployment do their turns. Times are in ns. */

export interface MemberTurns {
  readonly name: string;
  readonly due: number;
  readonly done: number;
  /** When the first and the last of each series of missed turns were reported. */
  readonly missed: readonly { readonly from: number; readonly to: number; readonly count: number }[];
}

/** The subject is the event that reports the turns. */
export type TurnOutcome =
  /** `name` has the lowest share. `excused` counts the turns that chosen members miss because of their own faults. */
  | { readonly kind: 'turns-done'; readonly name: string; readonly due: number; readonly done: number; readonly excused: number }
  /** `last` is null if no turn was ever done. */
  | { readonly kind: 'turns-halt'; readonly last: number | null };

export type TurnFact =
  /** The lowest share comes first. The `others` have had turns and missed none. */
  | {
      readonly kind: 'missed-turns';
      readonly event: string;
      readonly deployment: string;
      readonly members: readonly MemberTurns[];
      readonly others: number;
    }
  /** Their turns take over twice the `usual` time. The slowest comes first. */
  | {
      readonly kind: 'slow-turns';
      readonly event: string;
      readonly usual: number;
      readonly members: readonly { readonly name: string; readonly time: number }[];
    }
  /** At the end of the run. `offset` is negative for clocks that are behind. */
  | { readonly kind: 'wrong-clocks'; readonly names: readonly string[]; readonly offset: number }
  /** It has done no turn since its own fault ended. */
  | { readonly kind: 'stays-behind'; readonly name: string; readonly since: number };
