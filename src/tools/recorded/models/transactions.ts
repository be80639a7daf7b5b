/** The transactional workloads of Elle and Jepsen: reads their histories for the isolation checker, and words its result. */

import { enumerated, listed } from '../../../base/units.ts';
import { checkIsolation } from '../../../execution/history/transactions/isolation.ts';
import {
  type DataType,
  type IsolationLevel,
  implies,
  levelNames,
  levelOf,
  type MicroOperation,
  type Transaction,
} from '../../../execution/history/transactions/model.ts';
import type { RecordedCall } from '../calls.ts';
import { fullText, isList } from '../datum.ts';
import { criterionText, type Judgement, shownCall } from '../judgement.ts';
import { describeAnomaly, keysOfAnomaly, maxShownSteps, stepsText, transactionName } from './anomaly-text.ts';
import { isAnswered, type JepsenModel, type ModelRequest, misfit, valid } from './model.ts';
import { stepKindOf, stepsOf } from './steps.ts';

/** The isolation levels that correspond to criteria for single calls. */
const synonyms: Readonly<Record<string, IsolationLevel>> = {
  linearizable: 'strictly_serializable',
  sequential: 'strong_session_serializable',
};

export const listAppend = transactionModel('list-append', 'list', 'strictly_serializable');
export const rwRegister = transactionModel('rw-register', 'register', 'strictly_serializable');
export const longFork = transactionModel('long-fork', 'register', 'snapshot_isolation');

/** The name of the model for a history that consists of transactions, or undefined for any other history. */
export function transactionModelOf(calls: readonly RecordedCall[]): string | undefined {
  const kinds = new Set(calls.flatMap(({ given }) => (isList(given) ? given.map(stepKindOf) : [undefined])));
  if (kinds.size === 0 || kinds.has(undefined)) return undefined;
  return (kinds.has('append') ? listAppend : rwRegister).name;
}

function transactionModel(name: string, type: DataType, level: IsolationLevel): JepsenModel {
  return {
    name,
    criteria: [level, ...levelNames.filter((each) => each !== level), ...Object.keys(synonyms)],
    options: [],
    spansKeys: true,
    showsKey: () => false,
    judge(recorded, request) {
      const calls = [...recorded].sort((a, b) => a.start - b.start);
      const history = calls.map((call) => transactionOf(call, type));
      const implied = name === 'long-fork' ? impliedWrites(history) : [];
      const judgement = judgeTransactions(calls, [...history, ...implied], type, request);
      return implied.length === 0
        ? judgement
        : { ...judgement, assumed: ['the history has no writes, so each value that was read comes from a transaction of its own'] };
    },
  };
}

function transactionOf(call: RecordedCall, type: DataType): Transaction {
  const steps = stepsOf(call, type === 'list' ? 'append' : 'w').map(({ kind, key, value }): MicroOperation => {
    if (kind !== 'r' && value === null) throw misfit(call, value, 'a value to write');
    if (kind !== 'r') return { kind: 'write', key, value: fullText(value) };
    if (value === null || !isAnswered(call)) return { kind: 'read', key, values: [] };
    if (type === 'register') return { kind: 'read', key, values: [fullText(value)] };
    if (!isList(value)) throw misfit(call, value, `the list of key ${key}`);
    return { kind: 'read', key, values: value.map(fullText) };
  });
  const outcome = isAnswered(call) ? 'committed' : call.outcome === 'open' ? 'unknown' : 'aborted';
  return { client: call.client === '' ? null : call.client, start: call.start, end: call.end, outcome, steps };
}

/** A long fork shows in the reads alone, so a history may omit all writes. Each value then stands for a write at an unknown time. */
function impliedWrites(history: readonly Transaction[]): readonly Transaction[] {
  const writes = new Map<string, MicroOperation>();
  for (const step of history.flatMap(({ steps }) => steps)) {
    if (step.kind === 'write') return [];
    for (const value of step.values) writes.set(JSON.stringify([step.key, value]), { kind: 'write', key: step.key, value });
  }
  return [...writes.values()].map((write) => ({ client: null, start: -1, end: null, outcome: 'unknown', steps: [write] }));
}

/** @param history the transactions of `calls`, followed by those that are only implied. */
function judgeTransactions(
  calls: readonly RecordedCall[],
  history: readonly Transaction[],
  type: DataType,
  request: ModelRequest,
): Judgement {
  const level = synonyms[request.criterion] ?? (request.criterion as IsolationLevel);
  const { verdict, anomalies, ruledOut, ambiguous } = checkIsolation(history, type, level, request.effort);
  const keys = `${ambiguous.length === 1 ? 'key' : 'keys'} ${listed(ambiguous)}`;
  const skipped = ambiguous.length === 0 ? [] : [`the dependencies on ${keys}, where a value that was read has several writers`];
  const common = {
    ...valid(calls, skipped),
    criterion: level,
    ruledOut,
    notRuledOut: levelNames.filter((each) => !ruledOut.includes(each)),
  };
  if (verdict === 'yes') return common;
  const anomaly = anomalies.find((each) => implies(level, levelOf(each)));
  if (!anomaly) {
    const cause =
      ambiguous.length > 0
        ? 'the order of versions can be inferred only if each value is written once per key'
        : 'the reads leave the order of some writes open, and the search for one reached its limit; use --effort 10';
    return { ...common, verdict: 'undecided', why: `no known dependency rules out "${criterionText(level)}", but ${cause}` };
  }
  const nameOf = (id: number): string => {
    const step = history[id]?.steps[0];
    return id >= calls.length && step?.kind === 'write' ? `the write of ${step.value} to key ${step.key}` : transactionName(id);
  };
  const everyone = (ids: readonly number[]): string =>
    enumerated(
      ids.map((id) => (calls[id] ? `${nameOf(id)} (line ${calls[id].line})` : nameOf(id))),
      maxShownSteps,
    );
  const { name, sentence, transactions, cycle } = describeAnomaly(anomaly, history, type, { nameOf, everyone });
  const involved = keysOfAnomaly(anomaly);
  const shown = transactions.flatMap((id) => {
    const call = calls[id];
    const result = { committed: 'committed', aborted: 'aborted', unknown: 'no answer' }[history[id]?.outcome ?? 'unknown'];
    return call
      ? [shownCall(call, () => ({ call: `${nameOf(id)}: ${stepsText(history[id] as Transaction, type, involved)}`, result }))]
      : [];
  });
  return { ...common, verdict: 'broken', why: sentence, anomaly: name, shown, cycle };
}
