/** Plain data for the panel while a user steps through an exploration. It is sent over LSP, so the keys must not change. */
export interface StepThroughView {
  /** The names of the lanes: first the clients, then the nodes. */
  readonly lanes: readonly string[];
  /** Indices of the lanes' nodes in the system. */
  readonly nodes: readonly number[];
  readonly taken: readonly DescribedStep[];
  /** All enabled steps. */
  readonly next: readonly DescribedStep[];
  /** Every state variable, with its value at each lane; null where it has none. */
  readonly variables: readonly { readonly name: string; readonly values: readonly (string | null)[] }[];
  /** Lanes of nodes that are down. */
  readonly down: readonly number[];
  /** The path as a scenario that repeats it; null where none can. */
  readonly scenario: { readonly name: string; readonly text: string } | null;
}

export interface DescribedStep {
  /** Names the step among those that are possible: steps from one state have different keys. */
  readonly key: string;
  readonly kind: 'message' | 'call' | 'timer' | 'fault' | 'time' | 'start';
  /** `Prepare(ballot: 3) from replica[0] arrives at replica[2]` */
  readonly text: string;
  /** The text without the node that takes the step: `Prepare(ballot: 3) from replica[0]`. */
  readonly title: string;
  /** `Prepare` */
  readonly label: string;
  /** It is -1 for a step that belongs to no node. */
  readonly lane: number;
  /** For a message or a call, the sender's lane and the index of the step that sent it. Step -1 is the startup. */
  readonly from: { readonly lane: number; readonly step: number } | null;
  /** Its messages and answers, such as `sends Promise to replica[0]`. */
  readonly effects: readonly string[];
  /** State variables that change. */
  readonly changes: readonly string[];
  /** The properties that this step newly violates, or the message of its failure. */
  readonly breaks: readonly string[];
}
