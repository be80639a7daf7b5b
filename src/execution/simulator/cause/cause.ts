import type { Span } from '../../../base/source.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';

/** The explanation of a property violation, derived from the run's trace. It is plain data, so it can be sent to the editor. */
export interface Cause {
  readonly explanation: Explanation;
  readonly property: string;
  readonly deployment: number;
  /** The property's declaration and its doc comment, which is '' if it has none. */
  readonly span: Span;
  readonly documentation: string;
  /** The time of the violation, in ns. */
  readonly time: number;
  /** The time of the earliest event that the explanation shows, in ns. */
  readonly from: number;
  /** The state variables that the property reads. Variables in which the sides differ come first. */
  readonly variables: readonly string[];
  /** The two nodes that disagree, or the single node that violates the property, or no node. */
  readonly sides: readonly CauseSide[];
  /** The node that told the two sides different things, or that voted on both sides. */
  readonly fork: Fork | null;
  /** The messages to blame, and the step in which each side decided. Empty without such messages or a differing entry. */
  readonly moments: readonly CauseMoment[];
  /** The ids (`Trace.link`) of the messages that have broken it: those to blame, or else the votes on which the sides decided. */
  readonly blamed?: readonly number[];
  /** Whether long numbers stand for hashes. */
  readonly hasHashes: boolean;
}

export interface CauseMoment {
  /** In ns. */
  readonly time: number;
  readonly node: string;
  readonly text: string;
}

export interface CauseSide {
  readonly node: number;
  /** The shortest text for the value that only this side holds, or '' if there is no such value. */
  readonly value: string;
  /** When the node took on that value, in ns. Null if it never changed the state that the property reads. */
  readonly decided: number | null;
  /** The ids (`Trace.link`) of the messages that led to the decision, in order of time. */
  readonly messages: readonly number[];
}

export interface Fork {
  readonly node: number;
  /** In ns. */
  readonly time: number;
  /** Whether it was Byzantine. */
  readonly lies: boolean;
}
