/** Jepsen's checkers for a set that only grows. Their time is linear in the size of the history. */

import { counted, listed } from '../../../base/units.ts';
import type { RecordedCall } from '../calls.ts';
import { fullText, isList } from '../datum.ts';
import type { Judgement } from '../judgement.ts';
import {
  acknowledgedAt,
  argumentOf,
  byOperation,
  invalid,
  isAnswered,
  isRead,
  type JepsenModel,
  mayHaveEffect,
  misfit,
  resultOf,
  undecided,
  valid,
} from './model.ts';

/** Only the final read counts. */
export const set: JepsenModel = {
  name: 'set',
  criteria: ['valid'],
  options: [],
  values: 'collected',
  showsKey: isRead,
  judge: (calls) => judgeSet(calls, 'final'),
};

/** Every read counts, so an element is also lost if a read showed it although its addition was never acknowledged. */
export const setFull: JepsenModel = { ...set, name: 'set-full', judge: (calls) => judgeSet(calls, 'all') };

interface Element {
  readonly text: string;
  readonly adds: readonly RecordedCall[];
  /** The first call to complete that proves that the element is in the set. */
  proof: RecordedCall | null;
  /** The latest read that showed it. */
  shownBy: RecordedCall | null;
  /** The number of reads that began after the proof and showed it. */
  shownLater: number;
}

function judgeSet(calls: readonly RecordedCall[], counting: 'final' | 'all'): Judgement {
  const { add, read } = byOperation(calls, ['add', 'read']);
  const reads = read.filter(isAnswered).slice(counting === 'final' ? -1 : 0);
  const final = reads.at(-1);
  if (!final) return undecided(calls, 'the set was never read');
  const elements = new Map<string, Element>();
  for (const [text, adds] of Map.groupBy(add, (call) => fullText(argumentOf(call)))) {
    const [proof = null] = adds.filter(isAnswered).sort((a, b) => acknowledgedAt(a) - acknowledgedAt(b));
    elements.set(text, { text, adds, proof, shownBy: null, shownLater: 0 });
  }
  const knownAt = ({ proof }: Element): number => proof?.end ?? Number.POSITIVE_INFINITY;
  for (const call of reads) {
    const result = resultOf(call) ?? [];
    if (!isList(result)) throw misfit(call, result, 'a set or a list');
    for (const text of result.map(fullText)) {
      const element = elements.get(text);
      if (!element?.adds.some((each) => mayHaveEffect(each) && each.start <= acknowledgedAt(call))) {
        const cause = element?.adds.some((each) => !mayHaveEffect(each)) ? 'whose addition failed' : 'which nobody had added';
        return invalid(calls, 'unexpected', `a read returns ${text}, ${cause}`, [...(element?.adds ?? []), call]);
      }
      if (element.shownBy === call && counting === 'all') return invalid(calls, 'duplicated', `a read returns ${text} twice`, [call]);
      if (element.shownBy !== call && knownAt(element) < call.start) element.shownLater++;
      if (acknowledgedAt(call) < knownAt(element)) element.proof = call;
      element.shownBy = call;
    }
  }
  const known = [...elements.values()].filter(({ proof }) => proof !== null);
  const missing = known.filter(({ shownBy }) => shownBy !== final);
  const lost = missing.filter((element) => knownAt(element) < final.start);
  if (lost[0]) {
    const texts = listed(lost.map(({ text }) => text));
    const why = `${lost.length} of ${counted(known.length, 'element')} ${lost.length === 1 ? 'was' : 'were'} lost: the final read lacks ${texts}`;
    return invalid(calls, 'lost', why, [lost[0].proof as RecordedCall, final]);
  }
  if (counting === 'all' && missing.length === known.length) return undecided(calls, 'no read began after an element was added');
  // An element is stale if it was known before some read began that didn't show it.
  const stale = known.filter((element) => {
    const lastUnexplained = reads[reads.length - 1 - element.shownLater];
    return lastUnexplained !== undefined && knownAt(element) < lastUnexplained.start;
  });
  const late = `${counted(missing.length, 'element')} that the final read began too early to show`;
  const staleReads = `whether reads are up to date; ${counted(stale.length, 'element')} that had been acknowledged or read went missing for a while, but not from the final read`;
  return valid(calls, [...(missing.length > 0 ? [late] : []), ...(stale.length > 0 ? [staleReads] : [])]);
}
