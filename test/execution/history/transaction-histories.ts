import { Random } from '../../../src/base/random.ts';
import type { DataType, MicroOperation, Transaction } from '../../../src/execution/history/transactions/model.ts';

/**
 * How the simulated database behaves. `atomic` runs a transaction at one moment. `snapshot` reads from its start, and
 * `old-snapshot` from any earlier time; with both, the first committer wins. `read-committed` reads each key at some
 * time while it runs. `dirty` does too, but sometimes installs the writes of a transaction that aborts.
 */
export type Behavior = 'atomic' | 'snapshot' | 'old-snapshot' | 'read-committed' | 'dirty';

export interface Workload {
  readonly type: DataType;
  readonly behavior: Behavior;
  readonly count: number;
  readonly clients: number;
  readonly keys: number;
  readonly seed: number;
}

/** As in Elle's generator, a key is retired after this many writes. */
const writesPerKey = 32;

/** Runs random transactions of up to four steps. Some abort, and some never get an answer. */
export function simulatedTransactions({ type, behavior, count, clients, keys, seed }: Workload): Transaction[] {
  const random = new Random(seed, 'transactions');
  const history: { -readonly [Key in keyof Transaction]: Transaction[Key] }[] = [];
  const versions = new Map<string, { at: number; values: readonly string[] }[]>();
  const active = Array.from({ length: keys }, (_, key) => ({ key, writes: 0 }));
  const running = Array.from({ length: clients }, (_, name) => ({ name, id: -1, hasRun: false }));
  const valuesAt = (key: string, time: number) => versions.get(key)?.findLast(({ at }) => at <= time)?.values ?? [];
  const written = (values: readonly string[], value: string) => (type === 'list' ? [...values, value] : [value]);
  const nextStep = (): MicroOperation => {
    const slot = active[random.nextInt(keys)]!;
    if (slot.writes === writesPerKey) Object.assign(slot, { key: slot.key + keys, writes: 0 });
    const key = String(slot.key);
    return random.chance(0.5) ? { kind: 'read', key, values: [] } : { kind: 'write', key, value: String(++slot.writes) };
  };
  const execute = (transaction: (typeof history)[number], now: number) => {
    const { start, steps } = transaction;
    const snapshot = behavior === 'snapshot' ? start : behavior === 'old-snapshot' ? start - random.nextInt(12) : now;
    const writes = steps.filter((step) => step.kind === 'write');
    const conflicts = writes.some(({ key }) => (versions.get(key)?.at(-1)?.at ?? Number.NEGATIVE_INFINITY) > snapshot);
    transaction.outcome = conflicts || random.chance(0.05) ? 'aborted' : 'committed';
    transaction.steps = steps.map((step, at) => {
      if (step.kind === 'write') return step;
      const time = behavior === 'read-committed' || behavior === 'dirty' ? start + random.nextInt(now - start + 1) : snapshot;
      const own = steps.slice(0, at).flatMap((each) => (each.kind === 'write' && each.key === step.key ? [each.value] : []));
      return { ...step, values: own.reduce(written, valuesAt(step.key, time)) };
    });
    if (behavior === 'dirty' && random.chance(0.2)) transaction.outcome = 'aborted';
    else if (transaction.outcome === 'aborted') return;
    for (const { key, value } of writes)
      versions.set(key, [...(versions.get(key) ?? []), { at: now, values: written(valuesAt(key, now), value) }]);
  };
  for (let [now, finished] = [0, 0]; finished < count; now++) {
    const client = running[random.nextInt(clients)]!;
    const transaction = history[client.id];
    if (!transaction) {
      if (history.length === count) continue;
      const steps = Array.from({ length: 1 + random.nextInt(4) }, nextStep);
      client.id = history.push({ client: String(client.name), start: now, end: null, outcome: 'unknown', steps }) - 1;
    } else if (!client.hasRun) {
      execute(transaction, now);
      client.hasRun = true;
    } else {
      if (random.chance(0.05)) {
        transaction.outcome = 'unknown';
        client.name += clients;
      } else transaction.end = now;
      Object.assign(client, { id: -1, hasRun: false });
      finished++;
    }
  }
  return history;
}

/** The history as Jepsen writes it. */
export function asEdn(history: readonly Transaction[], type: DataType): string {
  const events = history.flatMap(({ client, start, end, outcome, steps }) => {
    const event = (time: number, kind: string) => {
      const value = steps.map((step) => {
        if (step.kind === 'write') return `[:${type === 'list' ? 'append' : 'w'} ${step.key} ${step.value}]`;
        return `[:r ${step.key} ${kind !== 'ok' ? 'nil' : type === 'list' ? `[${step.values.join(' ')}]` : (step.values[0] ?? 'nil')}]`;
      });
      return { time, text: `:time ${time * 1000}, :type :${kind}, :process ${client}, :f :txn, :value [${value.join(' ')}]` };
    };
    return [event(start, 'invoke'), ...(end === null ? [] : [event(end, outcome === 'committed' ? 'ok' : 'fail')])];
  });
  return events
    .sort((a, b) => a.time - b.time)
    .map(({ text }, index) => `{:index ${index}, ${text}}\n`)
    .join('');
}
