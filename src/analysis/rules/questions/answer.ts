import { NoValue } from '../../../base/work.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { FindingCode, Witness } from '../../../findings/finding.ts';
import { isQuorum, nodesOf } from '../../../language/model/value-operations.ts';
import type { QuorumSystem, Value } from '../../../language/model/values.ts';
import type { Availability } from '../../../theory/quorums/availability.ts';
import type { FaultKinds, FaultSet } from '../../../theory/quorums/fault-sets.ts';
import type { Split } from '../../../theory/quorums/intersection.ts';
import type { Facts } from '../../facts/facts.ts';
import type { DataLoss } from '../../facts/lost-disks.ts';
import type { Transfer } from '../../facts/transfers.ts';

/** Thrown for an invalid argument of a question, such as a quantile above 1 or a negative count. It is reported at the argument. */
export class BadArgument extends Error {
  constructor(
    message: string,
    /** The zero-based position of the argument. */
    readonly index: number,
  ) {
    super(message);
    this.name = 'BadArgument';
  }
}

/** Thrown where an answer needs the Δ of the timing model and there is none. */
export class NoDelayBound extends NoValue {}

/** Thrown if a question has no numeric answer, such as a distance between disconnected nodes. The clause then fails. */
export class NoAnswer extends NoValue {
  constructor(readonly refutation: Refutation) {
    super('explained');
    this.name = 'NoAnswer';
  }
}

/** A call of a built-in question in a requirement, with its arguments evaluated. */
export interface AskedQuestion {
  readonly facts: Facts;
  readonly values: readonly Value[];
  /** The source text of the arguments, for messages. */
  readonly texts: readonly string[];
}

/** An answer and its explanation. A search that would take too long throws `OutOfWork` rather than guessing. */
export interface Answer {
  readonly value: Value;
  /** Why a predicate is false. */
  readonly cause?: QuestionCause;
  /** Sentences that explain a numeric answer if the clause fails, such as the strategy behind a load or the path behind a delay. */
  readonly remarks?: readonly string[];
  readonly transfer?: Transfer;
  /** The faults that a count stands for, unless it is 0. */
  readonly counted?: FaultSet;
}

export type Answerer = (asked: AskedQuestion) => Answer;

/** Why a predicate is false. */
export type QuestionCause =
  | { readonly kind: 'intersect'; readonly quorums: readonly string[]; readonly split: Split }
  | {
      readonly kind: 'available';
      readonly quorum: string;
      /** All nodes of the quorum system; where it needs several parts, those of the first part that falls short. */
      readonly nodes: readonly number[];
      readonly part: QuorumSystem;
      /** Whether the quorum system counts weights rather than nodes. */
      readonly isWeighted: boolean;
      /** The nodes that never answer because they don't run the protocol. */
      readonly silent: readonly number[];
      readonly loss: Availability & { readonly verdict: 'fails' };
    }
  | { readonly kind: 'no-quorum'; readonly quorum: string }
  | { readonly kind: 'explained'; readonly refutation: Refutation };

/** A predicate's own explanation of why it is false, with everything that its finding shows. */
export interface Refutation {
  readonly code: FindingCode;
  /** Null for a harm to the network, which has facts of its own. */
  readonly fact: Fact | null;
  /** For the table of requirements, if the fact is too long. */
  readonly short?: string;
  readonly source?: string;
  readonly help: string;
  readonly notes?: readonly string[];
  readonly witness?: Witness;
  /** The names of the quorum systems at fault, whose declarations the finding points to. */
  readonly quorums?: readonly string[];
  /** The fault sets that violate the requirement, and the kinds of budget that allow them. Several sets violate it only together. */
  readonly faults?: { readonly sets: readonly FaultSet[]; readonly kinds: FaultKinds };
  /** The nodes that lose stored data, if that is the cause of the violation. */
  readonly forgotten?: { readonly loss: DataLoss; readonly faults: FaultSet };
  readonly numbers?: Readonly<Record<string, number>>;
}

/** The argument as a quorum system, which the type checker has ensured that it is. */
export function quorumAt(asked: AskedQuestion, index: number): QuorumSystem | undefined {
  const value = asked.values[index];
  return value !== undefined && isQuorum(value) ? value : undefined;
}

/** The argument as a set of nodes, ascending. */
export function nodesAt(asked: AskedQuestion, index: number): readonly number[] {
  return nodesOf(asked.values[index] ?? null) ?? [];
}

/** The answer of a predicate that is false. */
export function explained(refutation: Refutation): Answer {
  return { value: false, cause: { kind: 'explained', refutation } };
}
