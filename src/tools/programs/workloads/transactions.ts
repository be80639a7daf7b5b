/* Maelstrom's `txn-list-append` and `txn-rw-register`, judged by the isolation checker of `dsys judge`. */
import { enumerated, listed } from '../../../base/units.ts';
import { checkIsolation } from '../../../execution/history/transactions/isolation.ts';
import {
  type Anomaly,
  type DataType,
  type IsolationLevel,
  implies,
  levelNames,
  levelOf,
  type MicroOperation,
  type Transaction,
} from '../../../execution/history/transactions/model.ts';
import { type Anomalies, ProgramFailure } from '../../../execution/simulator/foreign-program.ts';
import { describeAnomaly, keysOfAnomaly, maxShownSteps, stepsText, transactionName } from '../../recorded/models/anomaly-text.ts';
import type { Body } from '../wire.ts';
import { type Exchange, type Workload, wrongReply } from './workload.ts';

type Step = readonly [kind: string, key: number, value: unknown];

/** Of this many anomalies, the one with the fewest transactions is shown. */
const maxCompared = 10;
const results = { committed: 'committed', aborted: 'aborted', unknown: 'no answer' } as const;

export class TransactionWorkload implements Workload {
  private readonly level: IsolationLevel;
  /** The last value of each key. The checker infers the order of versions from values that are written only once. */
  private readonly written = new Map<number, number>();

  constructor(
    private readonly type: DataType,
    consistency: unknown = 'strictly_serializable',
  ) {
    const level = levelNames.find((each) => each === consistency);
    if (!level) throw new ProgramFailure('unsupported', `\`consistency\` must be one of ${listed(levelNames, levelNames.length)}`);
    this.level = level;
  }

  /** `steps` is a text such as "r a, w b", in which `a` and `b` name other arguments that hold keys. */
  request(plain: Body): Body {
    const write = this.type === 'list' ? 'append' : 'w';
    const txn = String(plain.steps)
      .split(',')
      .map((text): Step => {
        const [kind, name = '', ...rest] = text.trim().split(/\s+/);
        const key = plain[name];
        if ((kind !== 'r' && kind !== write) || typeof key !== 'number' || rest.length > 0)
          throw new ProgramFailure('unsupported', `the step "${text.trim()}" isn't \`r\` or \`${write}\` with the name of a key parameter`);
        if (kind === 'r') return [kind, key, null];
        const value = (this.written.get(key) ?? 0) + 1;
        this.written.set(key, value);
        return [kind, key, value];
      });
    return { type: plain.type, txn };
  }

  accept(exchange: Exchange, reply: Body): void {
    const asked = exchange.request.txn as readonly Step[];
    const { txn } = reply;
    if (!Array.isArray(txn) || txn.length !== asked.length || !asked.every((step, at) => this.completes(step, txn[at])))
      throw wrongReply(exchange, reply, `with a \`txn\` that doesn't complete ${JSON.stringify(asked)}`);
  }

  judge(exchanges: readonly Exchange[]): Anomalies {
    const { type, level } = this;
    const history = exchanges.map((exchange) => this.transactionOf(exchange));
    const { verdict, anomalies } = checkIsolation(history, type, level);
    const forbidden = anomalies.filter((each) => implies(level, levelOf(each)));
    const sizeOf = (anomaly: Anomaly): number => (anomaly.type === 'cycle' ? anomaly.cycle() : anomaly.transactions).length;
    const [first] = forbidden.slice(0, maxCompared).sort((a, b) => sizeOf(a) - sizeOf(b));
    if (!first) return { count: 0, doubt: verdict === 'yes' ? null : 'the search for an order of the writes reached its limit' };
    const everyone = (ids: readonly number[]): string => enumerated(ids.map(transactionName), maxShownSteps);
    const { sentence, transactions, cycle } = describeAnomaly(first, history, type, { nameOf: transactionName, everyone });
    const calls = transactions
      .toSorted((a, b) => a - b)
      .map((id) => {
        const transaction = history[id] as Transaction;
        const text = `${transactionName(id)}: ${stepsText(transaction, type, keysOfAnomaly(first))}`;
        return { id: (exchanges[id] as Exchange).call.id, call: text, result: results[transaction.outcome] };
      });
    return {
      count: forbidden.length,
      doubt: null,
      first: { criterion: level, sentence, reasons: cycle.map(({ text }) => text), calls },
    };
  }

  /** Only the value of a read may differ from the request. */
  private completes([kind, key, value]: Step, step: unknown): boolean {
    if (!Array.isArray(step) || step.length !== 3 || step[0] !== kind || step[1] !== key) return false;
    if (kind !== 'r') return step[2] === value;
    return this.type === 'register' || step[2] === null || Array.isArray(step[2]);
  }

  private transactionOf({ client, request, reply, start, end, isRefused }: Exchange): Transaction {
    const steps = ((reply ?? request).txn as readonly Step[]).map(([kind, key, value]): MicroOperation => {
      if (kind !== 'r') return { kind: 'write', key: `${key}`, value: `${value}` };
      const values = this.type === 'list' ? (value as readonly unknown[]) : [value];
      return { kind: 'read', key: `${key}`, values: value === null ? [] : values.map((each) => JSON.stringify(each)) };
    });
    const failure = isRefused ? 'aborted' : 'unknown';
    return { client, start: start.rank, end: end?.rank ?? null, outcome: reply ? 'committed' : failure, steps };
  }
}
