/*
 * The one account of a harm, for checks and runs alike. It is plain data, whose only strings are names and the sentences of a
 * protocol's author. `src/findings/words` has the sentences.
 */

import type { Span } from '../../base/source.ts';
import type { Arrivals } from './arrivals.ts';
import type { CheckOutcome } from './check-outcomes.ts';
import type { LayerHistory } from './layer-history.ts';
import type { LinkLoadFact } from './link-load-facts.ts';
import type { LoadFact } from './load-facts.ts';
import type { NetworkFact } from './network-facts.ts';
import type { QuorumFact } from './quorum-facts.ts';
import type { RecoveryFact } from './recovery-facts.ts';
import type { ReplayOutcome } from './replay-outcome.ts';
import type { RunFact, RunOutcome } from './run-facts.ts';
import type { ScopeFact } from './scope-facts.ts';
import type { ServiceFact } from './service-facts.ts';
import type { Trigger } from './trigger.ts';

export interface Explanation {
  readonly subject: Subject;
  readonly outcome: Outcome;
  readonly trigger: Trigger;
  /** From the subject down to the root cause. */
  readonly facts: readonly Fact[];
  /** What else the reader should know, although it is no cause. */
  readonly asides?: readonly Fact[];
  /** Of the value whose spread the outcome measures. */
  readonly arrivals?: Arrivals | undefined;
  /** Of the layer that a `split-layer` fact names. */
  readonly layerHistory?: LayerHistory | undefined;
}

export interface Subject {
  readonly kind:
    | 'service'
    | 'deployment'
    | 'caller'
    | 'network'
    | 'quorum'
    | 'node'
    | 'operation'
    | 'event'
    | 'metric'
    | 'scenario'
    | 'property'
    | 'change';
  readonly name: string;
  /** Its nodes, if the name alone is ambiguous. */
  readonly on?: readonly string[];
  /** Set if only some callers or emitters were measured: `eu`, or the name of a workload. */
  readonly callers?: string;
  /** Set if the model has been filled with the facts of one of several environments. */
  readonly environment?: string;
}

export type Outcome = CheckOutcome | ReplayOutcome | RunOutcome;

export type Fact = Whereabouts & (ServiceFact | QuorumFact | NetworkFact | RecoveryFact | LoadFact | LinkLoadFact | ScopeFact | RunFact);

/** What a view can point at. */
export interface Whereabouts {
  /** The user's line that the fact is about. */
  readonly span?: Span | undefined;
  readonly nodes?: readonly string[] | undefined;
  readonly links?: readonly (readonly [string, string])[] | undefined;
  /** The moment of a run, in ns. */
  readonly at?: number | undefined;
}

export type FactOf<Kind extends Fact['kind']> = Extract<Fact, { readonly kind: Kind }>;

export function findFact<Kind extends Fact['kind']>(facts: readonly Fact[], kind: Kind): FactOf<Kind> | undefined {
  return facts.find((fact): fact is FactOf<Kind> => fact.kind === kind);
}

export function addAsides(explanation: Explanation, asides: readonly Fact[]): Explanation {
  return asides.length === 0 ? explanation : { ...explanation, asides: [...(explanation.asides ?? []), ...asides] };
}

/** A copy with `move` applied to all of its spans. */
export function moveExplanation(explanation: Explanation, move: (span: Span) => Span): Explanation {
  const { trigger, facts, asides } = explanation;
  const moveOne = <Placed extends Pick<Whereabouts, 'span'>>(each: Placed): Placed =>
    each.span ? { ...each, span: move(each.span) } : each;
  return {
    ...explanation,
    trigger: trigger.lines ? { ...trigger, lines: trigger.lines.map(moveOne) } : trigger,
    facts: facts.map(moveOne),
    ...(asides && { asides: asides.map(moveOne) }),
  };
}

/** The last fact that is no comparison. That a need is down goes without saying, so the need itself then decides. */
export function findDecisiveFact({ facts }: Pick<Explanation, 'facts'>): Fact | undefined {
  const last = facts.findLast(({ kind }) => kind !== 'random-share');
  if (last?.kind === 'load-goal' && last.value === Infinity && facts.at(-2)?.kind === 'workers') return facts.at(-2);
  return last?.kind === 'down' && last.state === 'down' ? (facts.at(-2) ?? last) : last;
}
