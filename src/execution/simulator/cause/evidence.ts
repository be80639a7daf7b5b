import type { Fact, FactOf } from '../../../findings/explanation/explanation.ts';
import type { Pair, Stimulus, ViolationRemark } from '../../../findings/explanation/violation-facts.ts';
import { maxValueLength } from '../../../findings/words/grammar.ts';
import type { Violation } from '../result.ts';
import { EventKind } from '../trace/trace.ts';
import { nameAt } from '../trace/trace-steps.ts';
import type { Fork } from './cause.ts';
import type { RivalDecisions } from './decisions.ts';
import { differingWords, wordsOf } from './differing-words.ts';
import type { DifferingEntry } from './entries.ts';
import type { ForkStep } from './fork.ts';
import type { OneSidedMessage } from './news.ts';
import type { CausalHistory } from './past.ts';
import type { Guarantee } from './property.ts';
import type { Votes } from './votes.ts';

/** One node's values of the variables that the violated property reads. */
export interface NodeValues {
  readonly node: number;
  /** The first row of the step that last changed one of the values, or -1. */
  readonly decision: number;
  /** The values by variable name. */
  readonly values: ReadonlyMap<string, string>;
  /** The variables that this step changed. */
  readonly changed: ReadonlySet<string>;
}

export interface Evidence {
  readonly history: CausalHistory;
  readonly violation: Violation;
  /** The first row of the step after which the property was false, or -1 if no step was running. */
  readonly step: number;
  readonly holdings: readonly NodeValues[];
  /** The values of all honest members, for a violation that singles out no node. */
  readonly memberValues: () => readonly NodeValues[];
  readonly members: readonly number[];
  /** The members that were Byzantine at the time of the violation. */
  readonly byzantine: readonly number[];
  /** Those of them that haven't been silent since. */
  readonly byzantineSenders: readonly number[];
  readonly values: readonly string[];
  readonly forked: ForkStep | null;
  readonly votes: readonly (Votes | null)[];
  readonly onBothSides: readonly [number, number] | null;
  readonly news: OneSidedMessage | null;
  readonly fork: Fork | null;
  readonly entry: DifferingEntry | null;
  readonly rivals: RivalDecisions | null;
  /** For a run of an untimed exploration, whose times mean nothing: why a liveness property stays unmet. */
  readonly ending: readonly Fact[] | undefined;
  readonly guarantee: Guarantee | null;
  readonly hasDeadline: boolean;
  /** Shortens the hashes in a value, if the protocol has any. */
  readonly show: (value: string) => string;
}

export interface Reasons {
  /** What the nodes hold or lack. */
  readonly states: readonly Fact[];
  readonly causes: readonly Fact[];
  readonly asides: readonly Fact[];
}

/** For each of two nodes, the shortest word that distinguishes its state from the other's. */
export function sideValues(one: NodeValues, other: NodeValues): readonly [string, string] {
  for (const [variable, first] of one.values) {
    const second = other.values.get(variable);
    if (second === undefined || first === second) continue;
    if (Math.max(first.length, second.length) <= maxValueLength && wordsOf(first).length === 1 && wordsOf(second).length === 1)
      return [first, second];
    const [left, right] = differingWords(first, second);
    return [keyWord(left), keyWord(right)];
  }
  return ['', ''];
}

/** The most informative differing word. Strings are preferred to names, and names to numbers. */
function keyWord(stretches: ReturnType<typeof differingWords>[0]): string {
  const words = stretches.filter(({ differs }) => differs).flatMap(({ text }) => wordsOf(text));
  const kinds = [/^"/, /(\[\d+|\w\[".*")\]$/, /^\p{L}/u, /\d/];
  for (const kind of kinds) {
    const found = words.find((text) => kind.test(text));
    if (found !== undefined) return found;
  }
  return '';
}

export function nameOf({ history }: Evidence, node: number = -1): string {
  return history.trace.nodes[node] ?? '';
}

export function remark(which: ViolationRemark): Fact {
  return { kind: 'remark', remark: which };
}

export function listValues({ show }: Evidence, values: readonly Pair[]): Pair[] {
  return values.slice(0, 3).map(([variable, value]) => [show(variable), show(value)]);
}

/** What these nodes have in common, if there is anything to show. */
export function explainState(
  evidence: Evidence,
  alike: readonly NodeValues[],
  isShown: (variable: string) => boolean = () => true,
): FactOf<'state'>[] {
  const shown = [...(alike[0]?.values ?? [])].filter(([variable]) => isShown(variable));
  const names = alike.map(({ node }) => nameOf(evidence, node));
  return shown.length === 0 ? [] : [{ kind: 'state', names, values: listValues(evidence, shown) }];
}

export function explainFaulty(evidence: Evidence, nodes: readonly number[], state: 'down' | 'Byzantine'): Fact[] {
  return nodes.length === 0 ? [] : [{ kind: 'faulty-members', names: nodes.map((node) => nameOf(evidence, node)), state }];
}

export function findStimulus(evidence: Evidence, step: number): Stimulus {
  const { trace } = evidence.history;
  const [kind, name] = [trace.kind[step], nameAt(trace, step)];
  if (kind === EventKind.deliver) return { kind: 'message', name, sender: nameOf(evidence, trace.peer[step]) };
  if (kind === EventKind.timeout) return { kind: 'timer', name };
  if (kind === EventKind.call) return { kind: 'call', name };
  return { kind: kind === EventKind.recover ? 'restart' : 'start' };
}
