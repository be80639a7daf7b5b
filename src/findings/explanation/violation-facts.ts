/* What a trace shows about a broken property. Values are written as in the language, and times are in ns. */

export type Pair = readonly [string, string];

/** `at` is missing in an untimed exploration. */
export interface Breach {
  readonly how: 'breaks' | 'assert' | 'deadline' | 'unmet';
  readonly at?: number | undefined;
}

export type ViolationOutcome =
  | ({ readonly kind: 'violated' } & Breach)
  /** The subject is a deployment, and `guarantee` is from the doc comment of its property. */
  | { readonly kind: 'missed-guarantee'; readonly guarantee: string };

/** What makes a node run a handler. */
export type Stimulus =
  | { readonly kind: 'message'; readonly name: string; readonly sender: string }
  | { readonly kind: 'timer' | 'call'; readonly name: string }
  | { readonly kind: 'start' | 'restart' };

export type ViolationRemark =
  | 'expected'
  | 'untraced'
  | 'end-of-handler'
  | 'from-start'
  | 'before-always'
  | 'earlier-step'
  | 'restart-between'
  | 'kept-apart'
  | 'loop'
  | 'halt'
  | 'lasting-cut'
  | 'suspect-nodes'
  | 'suspect-partition'
  | 'no-suspect';

export type ViolationFact =
  /** Each pair is a variable and its value. A node that waits has them `since` some time, or from the start if that is null. */
  | { readonly kind: 'state'; readonly names: readonly string[]; readonly values: readonly Pair[]; readonly since?: number | null }
  /** With `isPart`, the values are somewhere in `path`, and '' stands for a lack. `decision` is a position in the order of decisions. */
  | {
      readonly kind: 'difference';
      readonly names: Pair;
      readonly path: string;
      readonly values: Pair | null;
      readonly isPart?: boolean;
      readonly decision?: number;
    }
  /** With `isBelieved`, the receivers are the nodes that disagree. */
  | ({ readonly kind: 'equivocation'; readonly values: Pair | null; readonly lies: boolean; readonly isBelieved: boolean } & Sending)
  | ({ readonly kind: 'double-vote'; readonly contents: Pair } & Sending)
  /** Only the first receiver has got it. `content` is set if the second has got another message of its type. */
  | ({
      readonly kind: 'one-sided';
      readonly fate: 'lost' | 'late' | 'never sent' | 'never sent before a crash';
      readonly lies: boolean;
      readonly content: string | null;
    } & Sending)
  /** The losing side of a fork: from `time` on, these members replace up to `count` decisions by those of the other side. */
  | { readonly kind: 'undone'; readonly names: readonly string[]; readonly count: number; readonly time: number }
  | { readonly kind: 'votes'; readonly name: string; readonly message: string; readonly senders: readonly string[] }
  | { readonly kind: 'faulty-members'; readonly names: readonly string[]; readonly state: 'down' | 'Byzantine' }
  | { readonly kind: 'lost-message'; readonly message: string; readonly sender: string; readonly name: string }
  | { readonly kind: 'lost-call'; readonly operation: string }
  | { readonly kind: 'separated'; readonly name: string; readonly names: readonly string[]; readonly until: number | null }
  | { readonly kind: 'still-cut'; readonly link: string }
  | { readonly kind: 'breaking-step'; readonly name: string; readonly stimulus: Stimulus }
  | { readonly kind: 'breaking-crash'; readonly names: readonly string[] }
  | ({ readonly kind: 'breach'; readonly property: string } & Breach)
  | { readonly kind: 'remark'; readonly remark: ViolationRemark };

interface Sending {
  readonly sender: string;
  readonly message: string;
  readonly names: Pair;
}
