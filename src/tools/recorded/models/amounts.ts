/** Jepsen's checkers for counters and banks, which compare each read with sums. */

import { lastWhere } from '../../../base/bisect.ts';
import { counted } from '../../../base/units.ts';
import type { RecordedCall } from '../calls.ts';
import { type Datum, datumText, Entries, isList, NumberText } from '../datum.ts';
import type { Judgement } from '../judgement.ts';
import {
  acknowledgedAt,
  argumentOf,
  byOperation,
  invalid,
  isAnswered,
  isRead,
  type JepsenModel,
  type ModelRequest,
  mayHaveEffect,
  misfit,
  resultOf,
  undecided,
  valid,
} from './model.ts';

export const counter: JepsenModel = {
  name: 'counter',
  criteria: ['valid'],
  options: [],
  values: 'numbers',
  showsKey: isRead,
  judge: judgeCounter,
};

export const bank: JepsenModel = {
  name: 'bank',
  criteria: ['valid'],
  options: ['total', 'negativeBalances'],
  showsKey: isRead,
  spansKeys: true,
  judge: judgeBank,
};

/** A read must include the additions that were acknowledged before it began, and may include all that began before it ended. */
function judgeCounter(calls: readonly RecordedCall[]): Judgement {
  const { add, read } = byOperation(calls, ['add', 'read']);
  const adds = add.filter(mayHaveEffect).map((call) => ({ call, amount: wholeNumber(call, argumentOf(call)) }));
  const sumsOf = (some: typeof adds): ((read: RecordedCall) => readonly [certain: bigint, possible: bigint]) => {
    const acknowledged = runningSum(some.map(({ call, amount }) => [acknowledgedAt(call), amount]));
    const begun = runningSum(some.map(({ call, amount }) => [call.start, amount]));
    return (call) => [acknowledged(call.start - 1), begun(acknowledgedAt(call))];
  };
  const increments = sumsOf(adds.filter(({ amount }) => amount > 0n));
  const decrements = sumsOf(adds.filter(({ amount }) => amount < 0n));
  const reads = read.filter(isAnswered);
  for (const call of reads) {
    const value = wholeNumber(call, resultOf(call) ?? new NumberText('0'));
    const [up, down] = [increments(call), decrements(call)];
    const [least, most] = [up[0] + down[1], up[1] + down[0]];
    if (value >= least && value <= most) continue;
    const range = least === most ? `${least}` : `between ${least} and ${most}`;
    return invalid(calls, 'out-of-bounds', `a read returns ${resultOf(call) === null ? 'nil' : value}, but the counter must be ${range}`, [
      call,
    ]);
  }
  // In Jepsen's histories, the answer to an addition only repeats its amount.
  const hasResults = add.some(
    (call) => call.answer instanceof NumberText && (call.form === 'json' || call.answer.text !== datumText(argumentOf(call))),
  );
  return {
    ...valid(calls, reads.length === 0 ? ['the value of the counter, which was never read'] : []),
    ...(hasResults && { assumed: ['the results of `add` can be ignored'] }),
  };
}

/** Returns the sum of the amounts up to and including a time. */
function runningSum(amounts: (readonly [time: number, amount: bigint])[]): (time: number) => bigint {
  const sorted = amounts.filter(([time]) => Number.isFinite(time)).sort(([a], [b]) => a - b);
  const sums = [0n];
  for (const [, amount] of sorted) sums.push((sums.at(-1) as bigint) + amount);
  return (time) => sums[lastWhere(0, sums.length, (count) => (sorted[count - 1]?.[0] as number) <= time)] as bigint;
}

/** Transfers keep the total, so every read of all accounts must show the same one. */
function judgeBank(calls: readonly RecordedCall[], { total: given, negativeBalances }: ModelRequest): Judgement {
  const reads = byOperation(calls, ['read', 'transfer']).read.filter(isAnswered);
  if (reads.length === 0) return undecided(calls, 'the accounts were never read');
  const sums = new Map<RecordedCall, bigint>();
  for (const call of reads) {
    let sum = 0n;
    for (const [account, balance] of balancesOf(call)) {
      if (balance === null) return invalid(calls, 'nil-balance', `a read shows no balance for account ${datumText(account)}`, [call]);
      const amount = wholeNumber(call, balance);
      if (amount < 0n && !negativeBalances) {
        const why = `account ${datumText(account)} has a balance of ${amount}; if that is allowed, pass --negative-balances`;
        return invalid(calls, 'negative-value', why, [call]);
      }
      sum += amount;
    }
    sums.set(call, sum);
  }
  const first = reads[0] as RecordedCall;
  const total = given === undefined ? (sums.get(first) as bigint) : BigInt(given);
  const wrong = reads.filter((call) => sums.get(call) !== total);
  if (!wrong[0]) {
    if (reads.every((call) => balancesOf(call).length === 0))
      return undecided(calls, 'no read shows an account, so the total was not checked');
    return { ...valid(calls), ...(given === undefined && { assumed: [`the total is ${total}, as in every read; set it with --total`] }) };
  }
  const before = reads[reads.indexOf(wrong[0]) - 1];
  const why =
    given === undefined
      ? `the total of the balances changes from ${total} to ${sums.get(wrong[0])} between two reads`
      : `the balances add up to ${sums.get(wrong[0])} instead of ${total}; the total is wrong in ${wrong.length} of ${counted(reads.length, 'read')}`;
  return invalid(calls, 'wrong-total', why, before ? [before, wrong[0]] : [wrong[0]]);
}

function balancesOf(call: RecordedCall): Entries['pairs'] {
  const result = resultOf(call) ?? [];
  if (result instanceof Entries) return result.pairs;
  if (isList(result)) return result.map((balance, account) => [new NumberText(String(account)), balance]);
  throw misfit(call, result, 'a map from accounts to balances');
}

function wholeNumber(call: RecordedCall, datum: Datum): bigint {
  const digits = datum instanceof NumberText ? /^(-?\d+)(\.0*)?$/.exec(datum.text)?.[1] : undefined;
  if (digits === undefined) throw misfit(call, datum, 'a whole number');
  return BigInt(digits);
}
