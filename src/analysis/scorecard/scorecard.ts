import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { Cancelled } from '../../base/work.ts';
import { allOf, isNonEmpty, type Verdict } from '../../findings/verdict.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { Acceptance } from '../../language/model/system-code.ts';
import type { Engine } from '../engine/index.ts';

/** Whether a service, a deployment or a system meets one goal. Each kind of goal adds the evidence that its findings need. */
export interface Score extends ScoreKey {
  readonly verdict: Verdict<unknown, unknown>;
  /** Set if other scores or the guarantees say more exactly whether it has got worse. */
  readonly isRedundant?: true;
}

/** Tells apart the scores or figures of one subject and kind, in each version of a system. */
export interface ScoreKey {
  /** Null if nothing fails, or if it is about all fault models together. */
  readonly faults: FaultModel | null;
  readonly part: string;
}

/** A number behind a score. A larger one is worse. */
export interface Figure extends ScoreKey {
  readonly value: number;
  /** The most that a goal allows. */
  readonly limit?: number | null | undefined;
  /** Set for a computed figure: the difference that is too small to matter. */
  readonly noise?: number;
}

/** A service or deployment, as the subject of the figures that it has even without a goal. */
export interface MeasuredComponent {
  /** Its index in the service graph. */
  readonly component: number;
  /** Null for a service. */
  readonly deployment: Deployment | null;
  /** The nodes on which it depends, ascending. */
  readonly nodes: readonly number[];
}

export interface Scorer<Subject, Scored extends Score = Score> {
  score(card: Scorecard, subject: Subject): readonly Scored[];
}

const cards = new WeakMemo<Engine, Scorecard>();

/** The scores of one version of a system. Each is computed when it is first read. */
export class Scorecard {
  readonly system: System;
  private readonly scores = new Map<object, Map<unknown, readonly Score[]>>();
  private readonly searches = new Map<object, object>();

  constructor(
    readonly engine: Engine,
    readonly acceptances: readonly Acceptance[],
  ) {
    this.system = engine.system;
  }

  /** The one table of an engine's system, which findings, summaries, views and fixes all read. */
  static of(engine: Engine, acceptances: readonly Acceptance[]): Scorecard {
    return cards.get(
      engine,
      () => new Scorecard(engine, acceptances),
      (card) => card.acceptances === acceptances,
    );
  }

  /** Throws OutOfWork if the service graph is too large, and Cancelled. */
  get<Subject, Scored extends Score>(kind: Scorer<Subject, Scored>, subject: Subject): readonly Scored[] {
    const known = getOrInsert(this.scores, kind, () => new Map());
    return getOrInsert(known, subject, () => {
      if (this.engine.options.shouldStop?.()) throw new Cancelled();
      return kind.score(this, subject);
    }) as readonly Scored[];
  }

  /** The one instance of a search whose work all subjects share. */
  use<Search extends object>(search: new (engine: Engine) => Search): Search {
    return getOrInsert(this.searches, search, () => new search(this.engine)) as Search;
  }
}

/** Null without any score. */
export function combineScores(scores: readonly Score[]): Verdict<unknown, unknown> | null {
  const verdicts = scores.map(({ verdict }) => verdict);
  return isNonEmpty(verdicts) ? allOf(verdicts) : null;
}
