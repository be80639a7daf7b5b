/** The entry point of `dsys judge`: checks recorded calls against a specification or one of Jepsen's models. */

import type { IsolationLevel } from '../../execution/history/transactions/model.ts';
import { type Criterion, criteria, isCriterion } from '../../language/model/builtins/criteria.ts';
import type { SpecificationCode } from '../../language/model/code.ts';
import { judgeByCriterion } from './by-criterion.ts';
import { isReadName, type RecordedCall, RecordingError } from './calls.ts';
import { historyOf, operationOf } from './history.ts';
import { byKey, byKeyEntry } from './independent.ts';
import { keyStatements, withoutNullPlaceholders, withRefusals } from './json-calls.ts';
import { combined, type Judgement } from './judgement.ts';
import { type JepsenModel, jepsenModels, modelNamed } from './models/index.ts';
import type { ModelOptions } from './models/model.ts';
import { refuseKeysInArguments, unwrapArguments } from './models/single-argument.ts';
import { transactionModelOf } from './models/transactions.ts';

export interface JudgeSettings extends ModelOptions {
  /** With `mismatch`, a compare-and-set that fails without an error has found another value. By default it says nothing. */
  readonly failedCas?: 'no-effect' | 'mismatch';
  /** The model for a history of Jepsen that doesn't fit the specification. */
  readonly standIn?: JepsenModel | undefined;
}

type Subject = SpecificationCode | JepsenModel;

const flags: Readonly<Record<keyof ModelOptions, string>> = {
  initial: '--initial',
  total: '--total',
  negativeBalances: '--negative-balances',
};

/** Why the options don't apply to a specification or model, or null if they do. */
export function optionMistake(subject: Subject, criterion: string | undefined, options: ModelOptions): string | null {
  const model = 'criteria' in subject ? subject : null;
  const allowed: readonly string[] = model?.criteria ?? Object.keys(criteria);
  if (criterion !== undefined && !allowed.includes(criterion)) {
    const choices = allowed.filter((each) => each !== 'valid');
    return `\`${subject.name}\` can't be checked for ${criterion}; ${choices.length > 0 ? `use ${choices.join(', ')}` : 'leave out --criterion'}`;
  }
  const foreign = (Object.keys(flags) as (keyof ModelOptions)[]).find(
    (name) => options[name] !== undefined && !model?.options.includes(name),
  );
  if (!foreign) return null;
  const owners = jepsenModels.filter((each) => each.options.includes(foreign)).map(({ name }) => name);
  return `${flags[foreign]} applies only to ${owners.join(', ')}`;
}

/**
 * Throws RecordingError if the calls don't fit.
 * @param criterion one that `optionMistake` accepts, or undefined for the default of the subject.
 */
export function judge(
  recorded: readonly RecordedCall[],
  subject: Subject,
  criterion: Criterion | IsolationLevel | undefined,
  effort: number,
  settings: JudgeSettings = {},
): Judgement {
  const calls = recorded.map(
    (call): RecordedCall => (call.outcome === 'declined' && settings.failedCas !== 'mismatch' ? { ...call, outcome: 'failed' } : call),
  );
  const byModel = (model: JepsenModel): Judgement => {
    const plain = unwrapArguments(withoutNullPlaceholders(calls, returnsData), model);
    const read = withRefusals(plain.calls, ({ operation }) => /^(write|add|enqueue|release|transfer)$/i.test(operation));
    return judgeEachKey(read, (model.spansKeys ? null : byKeyEntry(read)) ?? byKey(read, model.showsKey), (part) => {
      const judgement = model.judge(part, { ...settings, criterion: criterion ?? model.criteria[0], effort });
      if (judgement.verdict === 'broken' && !model.spansKeys) refuseKeysInArguments(part);
      return plain.assumed.length === 0 ? judgement : { ...judgement, assumed: [...plain.assumed, ...(judgement.assumed ?? [])] };
    });
  };
  if ('criteria' in subject) return byModel(subject);
  const chosen = criterion !== undefined && isCriterion(criterion) ? criterion : 'linearizable';
  try {
    const showsKey = (call: RecordedCall): boolean => operationOf(call, subject).fields.length === 0;
    const canReturnNull = (call: RecordedCall): boolean =>
      ['Optional', 'List', 'Set', 'Map'].includes(operationOf(call, subject).result.kind);
    const read = withRefusals(withoutNullPlaceholders(calls, canReturnNull), (call) => operationOf(call, subject).result.kind === 'Unit');
    return judgeEachKey(read, byKey(read, showsKey), (part) => judgeByCriterion(historyOf(part, subject), chosen, effort));
  } catch (error) {
    if (!(error instanceof RecordingError) || calls[0]?.form !== 'jepsen') throw error;
    const model = modelNamed(transactionModelOf(calls)) ?? settings.standIn;
    if (!model || optionMistake(model, criterion, settings) !== null) throw error;
    const judgement = byModel(model);
    const replaced = `the specification ${subject.name}, which doesn't fit line ${error.line}; dsys used the model \`${model.name}\` instead`;
    return { ...judgement, notChecked: [replaced, ...(judgement.notChecked ?? [])] };
  }
}

/** Whether an operation of Jepsen's models returns data, so that null means that it found none. */
function returnsData({ operation }: RecordedCall): boolean {
  return isReadName(operation) || /^(dequeue|drain)$/i.test(operation);
}

/** @param parts the calls of each key, or null if the history is about one object. */
function judgeEachKey(
  calls: readonly RecordedCall[],
  parts: ReadonlyMap<string, readonly RecordedCall[]> | null,
  judgeObject: (calls: readonly RecordedCall[]) => Judgement,
): Judgement {
  const judgement = parts ? combined([...parts].map(([key, part]) => [key, judgeObject(part)])) : judgeObject(calls);
  const stated = keyStatements(parts ? [...parts.values()].flat() : calls);
  const isSplit = parts !== null && calls[0]?.form === 'json';
  const assumed = [...(isSplit ? ['each value of `key` names a separate object'] : []), ...stated.assumed, ...(judgement.assumed ?? [])];
  const notChecked = [
    ...stated.notChecked,
    ...(judgement.verdict === 'holds' ? untestedOrder(calls) : []),
    ...(judgement.notChecked ?? []),
  ];
  return { ...judgement, ...(assumed.length > 0 && { assumed }), ...(notChecked.length > 0 && { notChecked }) };
}

/**
 * If `end` has a finer unit than `start`, all calls overlap, so they may take effect in any order. One burst of concurrent calls is
 * legitimate, so it takes a second sign: a client whose own calls overlap, or the magnitude of the times.
 */
function untestedOrder(calls: readonly RecordedCall[]): readonly string[] {
  const answered = calls.filter(({ outcome }) => outcome === 'answered');
  const lastStart = calls.reduce((last, { start }) => Math.max(last, start), 0);
  if (answered.length < 2 || answered.some(({ end }) => end !== null && end <= lastStart)) return [];
  return new Set(answered.map(({ client }) => client)).size < answered.length || answered.some(({ hasMixedUnits }) => hasMixedUnits)
    ? ['real-time order, because no call ends before another starts; check that `start` and `end` use the same time unit']
    : [];
}
