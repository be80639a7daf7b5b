import { describe, expect, it } from 'vitest';
import { checkIsolation } from '../../../src/execution/history/transactions/isolation.ts';
import {
  type DataType,
  type IsolationLevel,
  isolationLevels,
  levelNames,
  type Transaction,
} from '../../../src/execution/history/transactions/model.ts';
import { seedsOf, tries } from '../../support/tries.ts';
import { type Behavior, simulatedTransactions } from './transaction-histories.ts';

type Store = Readonly<Record<string, readonly string[]>>;

/**
 * Tries every execution of a level. A transaction reads the store as it was when it began, and its writes are installed when it commits.
 * Without snapshots only one transaction is open at a time, and with them no two open transactions write the same key.
 */
function hasExecution(history: readonly Transaction[], type: DataType, level: IsolationLevel): boolean {
  const kinds: readonly string[] = isolationLevels[level].kinds;
  const { hasSnapshots } = isolationLevels[level];
  const mustPrecede = (a: Transaction, b: Transaction) =>
    a.outcome === 'committed' && a.end! < b.start && (kinds.includes('realtime') || (kinds.includes('process') && a.client === b.client));
  const writesKey = (transaction: Transaction, key: string) => transaction.steps.some((step) => step.kind === 'write' && step.key === key);
  const run = ({ steps, outcome }: Transaction, before: Store) => {
    const store = { ...before };
    let readsFit = true;
    for (const step of steps) {
      const values = store[step.key] ?? [];
      if (step.kind === 'write') store[step.key] = type === 'list' ? [...values, step.value] : [step.value];
      else readsFit &&= outcome === 'unknown' || values.join() === step.values.join();
    }
    return { store, readsFit };
  };
  const seen = new Set<string>();
  const search = (waiting: readonly Transaction[], open: readonly Transaction[], store: Store): boolean => {
    if (open.length === 0 && waiting.every(({ outcome }) => outcome === 'unknown')) return true;
    const key = JSON.stringify([[waiting, open].map((some) => some.map(({ start }) => start).sort()), Object.entries(store).sort()]);
    if (seen.size === seen.add(key).size) return false;
    const canBegin = (next: Transaction) =>
      ![...waiting, ...open].some((other) => mustPrecede(other, next)) &&
      open.every((other) => hasSnapshots && !next.steps.some(({ key }) => writesKey(next, key) && writesKey(other, key))) &&
      run(next, store).readsFit;
    const without = (some: readonly Transaction[], one: Transaction) => some.filter((each) => each !== one);
    return (
      open.some((next) => search(waiting, without(open, next), run(next, store).store)) ||
      waiting.some((next) => canBegin(next) && search(without(waiting, next), [...open, next], store))
    );
  };
  return search(
    history.filter(({ outcome }) => outcome !== 'aborted'),
    [],
    {},
  );
}

const behaviors: readonly Behavior[] = ['atomic', 'snapshot', 'old-snapshot', 'read-committed', 'dirty'];

describe.each(['list', 'register'] as const)('transactions on a %s', (type) => {
  it('get the verdict of a search through all executions, at each level that has one', () => {
    const verdicts = new Set<string>();
    for (const seed of seedsOf(1200)) {
      const behavior = behaviors[seed % behaviors.length]!;
      const history = simulatedTransactions({ type, behavior, count: 4 + (seed % 4), clients: 4, keys: 1 + (seed % 3), seed });
      for (const level of levelNames.slice(2)) {
        const { verdict, anomalies } = checkIsolation(history, type, level);
        expect(verdict, `seed ${seed}, ${level}`).toBe(hasExecution(history, type, level) ? 'yes' : 'no');
        verdicts.add(`${level} ${verdict}`);
        for (const cycle of anomalies.flatMap((anomaly) => (anomaly.type === 'cycle' ? [anomaly.cycle()] : []))) {
          expect(new Set(cycle.map(({ from }) => from)).size).toBe(Math.max(2, cycle.length));
          expect(cycle.map(({ to }) => to)).toEqual(cycle.map((_, at) => cycle[(at + 1) % cycle.length]!.from));
        }
      }
    }
    expect(verdicts.size).toBe(14);
  });

  it.each([
    ['atomic', 'strictly_serializable', undefined],
    ['snapshot', 'strong_snapshot_isolation', 'serializable'],
    ['old-snapshot', 'snapshot_isolation', 'strong_snapshot_isolation'],
  ] as const)('of a database that is %s satisfy %s', (behavior, level, violated) => {
    const history = simulatedTransactions({ type, behavior, count: tries(10_000), clients: 10, keys: 6, seed: 1 });
    const { verdict, ruledOut } = checkIsolation(history, type, level);
    expect(verdict).toBe('yes');
    if (violated) expect(ruledOut).toContain(violated);
  });
});

it('a search that reaches its limit proves nothing', () => {
  const history = simulatedTransactions({ type: 'register', behavior: 'atomic', count: 200, clients: 10, keys: 3, seed: 1 });
  expect(checkIsolation(history, 'register', 'serializable', 1e-6)).toMatchObject({ verdict: 'unknown', ruledOut: [] });
  expect(checkIsolation(history, 'register', 'serializable').verdict).toBe('yes');
});
