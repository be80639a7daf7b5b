/*
 * Checks a recorded history against a sequential model and a consistency criterion, with the same checkers that simulations
 * use. Timestamps that are too coarse to order a client's calls may leave the verdict undecided.
 */

import { RuntimeFailure } from '../../compiler/program.ts';
import { type CriterionResult, checkCriterion } from '../../execution/history/criteria.ts';
import { defaultMaxStates } from '../../execution/history/linearizability.ts';
import { reasonOf } from '../../execution/history/reason.ts';
import { type Criterion, criteria } from '../../language/model/builtins/criteria.ts';
import { type RecordedCall, RecordingError } from './calls.ts';
import { inClientOrder } from './client-order.ts';
import type { RecordedHistory } from './history.ts';
import { type Judgement, type ShownCall, shownCall } from './judgement.ts';

/** The criteria that depend on session order, so that a client's calls must not overlap. */
const bySession: ReadonlySet<Criterion> = new Set([
  'sequential',
  'causal',
  'read_your_writes',
  'monotonic_reads',
  'monotonic_writes',
  'writes_follow_reads',
]);

/** The criteria that depend on real-time order. */
const atomic: ReadonlySet<Criterion> = new Set(['linearizable', 'strictly_serializable']);

/** Checks the history of one object. Throws RecordingError if the criterion can't apply to its clients. */
export function judgeByCriterion(history: RecordedHistory, criterion: Criterion, effort: number): Judgement {
  if (bySession.has(criterion)) refuseOverlaps(history);
  const result = resultOf(history, criterion, effort * defaultMaxStates);
  const counts = { calls: history.operations.length, answered: history.operations.filter(({ response }) => response !== null).length };
  const shownAt = (id: number): ShownCall => shownCall(history.calls[id] as RecordedCall, history.textsOf);
  const shown = (ids: readonly { readonly id: number }[]): readonly ShownCall[] => ids.map(({ id }) => shownAt(id));
  if (result.verdict === 'yes') return { verdict: 'holds', ...counts, shown: [], why: null };
  if (result.verdict === 'unknown') {
    return { verdict: 'undecided', ...counts, shown: shown(result.stuck ? [result.stuck] : []), why: result.reason };
  }
  const text = ({ id }: { readonly id: number }): string => {
    const { call, result: answer } = shownAt(id);
    return `${call} ${answer}`;
  };
  const reason = reasonOf(criterion, result.offending, history.model, text);
  const why = reason === null ? criteria[criterion].why : `${criteria[criterion].why}: ${reason}`;
  return { verdict: 'broken', ...counts, shown: shown(result.offending), why };
}

/** Undecided if the specification itself fails. */
function resultOf({ operations, model }: RecordedHistory, criterion: Criterion, maxStates: number): CriterionResult {
  const check = (by: Criterion, calls: RecordedHistory['operations']): CriterionResult => checkCriterion(by, calls, model, { maxStates });
  try {
    const ordered = inClientOrder(operations);
    if (!ordered) return check(criterion, operations);
    if (bySession.has(criterion)) return check(criterion, ordered);
    // The history passes if one way of breaking ties passes. It fails if it fails even with tied calls treated as
    // concurrent.
    if (check(criterion, ordered).verdict === 'yes') return { verdict: 'yes' };
    const loose = check(criterion, operations);
    if (loose.verdict !== 'yes' || !atomic.has(criterion)) return loose;
    const own = check('sequential', ordered);
    return own.verdict === 'no'
      ? own
      : { verdict: 'unknown', reason: 'calls begin at the same instant as others end; record more precise times' };
  } catch (failure) {
    if (failure instanceof RuntimeFailure) return { verdict: 'unknown', reason: `the specification failed: ${failure.message}` };
    throw failure;
  }
}

function refuseOverlaps({ operations, calls }: RecordedHistory): void {
  const last = new Map<number, { readonly id: number; readonly response: number }>();
  for (const { id, client, call, response } of [...operations].sort((a, b) => a.call - b.call)) {
    const before = last.get(client);
    if (before && call < before.response) {
      const other = calls[before.id]?.line;
      throw new RecordingError(
        `\`${calls[id]?.client}\` makes this call while its call in line ${other} is still open; this criterion needs clients that make one call at a time`,
        calls[id]?.line,
      );
    }
    if (response !== null) last.set(client, { id, response });
  }
}
