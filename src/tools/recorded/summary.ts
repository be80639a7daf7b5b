import { explainHistory } from '../../execution/simulator/summary/history.ts';
import type { HistoryBar, RunSummary } from '../../execution/simulator/summary/summary.ts';
import type { Result } from '../../findings/statement.ts';
import { describeFact } from '../../findings/words/facts.ts';
import { toSentence } from '../../findings/words/grammar.ts';
import { writeHeadline } from '../../findings/words/headline.ts';
import { historyScope } from '../../findings/words/histories.ts';
import { listDetails } from '../../findings/words/run-summary.ts';
import type { Judgement, ShownCall } from './judgement.ts';

/** Who made a call. Jepsen numbers its clients and calls them processes. */
export function callerOf({ client }: ShownCall, shown: readonly ShownCall[]): string {
  const role = shown.some(({ answerLine }) => answerLine !== null) ? 'process' : 'client';
  return /^\d+$/.test(client) ? `${role} ${client}` : client;
}

/** The sentence and the picture of a judged history. `verdict` is the sentence to use if no calls are singled out. */
export function summaryOf(judgement: Judgement, criterion: string, result: Result['kind'], verdict: string): RunSummary {
  const { shown, why, anomaly, calls, cycle = [], assumed = [], notChecked = [] } = judgement;
  const sentenceOf = (text: string): string => `${text.replace(/^[a-z]/, (first) => first.toUpperCase()).replace(/\.$/, '')}.`;
  const limits = [...assumed.map((each) => `Assumed: ${each}.`), ...notChecked.map((each) => `Not checked: ${each}.`)];
  const plain = { result, sentence: sentenceOf(verdict), detail: limits.join(' '), scope: '', links: [], picture: null };
  if (result !== 'breaks' || shown.length === 0) return plain;
  const bars = shown.map(
    (call): HistoryBar => ({
      client: callerOf(call, shown) || 'client',
      call: call.call,
      result: call.result,
      value: call.value,
      // Calls that touch at the same recorded time count as concurrent, so their bars overlap.
      from: 2 * call.start,
      to: call.end === null ? null : 2 * call.end + 1,
      when: `line ${call.line}`,
    }),
  );
  bars.sort((a, b) => a.from - b.from);
  const isInSequence = (first: HistoryBar, second: HistoryBar): boolean =>
    first.client === second.client && first.to === second.from + 1 && bars.indexOf(first) < bars.indexOf(second);
  const { explanation, picture } = explainHistory(bars, criterion, [], isInSequence);
  if (anomaly === undefined) {
    const sentence = [toSentence(writeHeadline(explanation)), ...listDetails(explanation).map(describeFact)].join(' ');
    const detail = [sentenceOf(why ?? verdict), ...limits].join(' ');
    return { ...plain, sentence, detail, scope: historyScope(shown.length, calls, criterion, 'history'), picture };
  }
  // The model has its own words for the anomaly, which may be a cycle with no single call at fault.
  const detail = [...cycle.map(({ text }) => sentenceOf(text)), ...limits].join(' ');
  return { ...plain, detail, picture: { ...picture, culprit: -1, contradicted: -1, correction: '' } };
}
