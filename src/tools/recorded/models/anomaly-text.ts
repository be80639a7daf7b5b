import type {
  Anomaly,
  CycleAnomaly,
  DataType,
  Dependency,
  ReadAnomaly,
  Transaction,
} from '../../../execution/history/transactions/model.ts';
import type { ShownDependency } from '../judgement.ts';

export interface Names {
  readonly nameOf: (transaction: number) => string;
  /** Lists transactions with their lines. */
  readonly everyone: (transactions: readonly number[]) => string;
}

export interface AnomalyText {
  /** As in Adya's thesis and in Elle, such as `G-single-realtime`. */
  readonly name: string;
  readonly sentence: string;
  readonly transactions: readonly number[];
  readonly cycle: readonly ShownDependency[];
}

/** The number of steps of a transaction that are shown in full. */
export const maxShownSteps = 6;

/** Transactions are numbered from 1 in order of invocation. */
export function transactionName(id: number): string {
  return `T${id + 1}`;
}

export function describeAnomaly(anomaly: Anomaly, history: readonly Transaction[], type: DataType, names: Names): AnomalyText {
  if (anomaly.type === 'cycle') return describeCycle(anomaly, history, type, names);
  return { name: anomaly.type, sentence: readSentence(anomaly, names), transactions: [...new Set(anomaly.transactions)], cycle: [] };
}

function readSentence({ type, transactions, key, value }: ReadAnomaly, { everyone }: Names): string {
  const [reader, other] = transactions.map((id) => everyone([id]));
  const read = `${reader} read ${value} from key ${key}`;
  switch (type) {
    case 'garbage-read':
      return `garbage read: ${read}, which nobody wrote`;
    case 'duplicate-elements':
      return `duplicate elements: ${read} twice in one list, although it was appended once`;
    case 'G1a':
      return `aborted read (G1a): ${read}, which the aborted ${other} wrote`;
    case 'G1b':
      return `intermediate read (G1b): ${read}, which is not the last value that ${other} wrote there`;
    case 'future-read':
      return `future read: ${read} before writing it`;
    case 'incompatible-order':
      return value === null
        ? `incompatible order: ${reader} and ${other} read lists from key ${key} of which neither is a prefix of the other`
        : `incompatible order: ${other} appended another value to key ${key} before ${value}, but in the list that ${reader} read, that value is missing or comes after ${value}`;
    case 'internal':
      return `internal inconsistency: a read of key ${key} by ${reader} contradicts an earlier step of the same transaction`;
    case 'lost-update':
      return `lost update: ${reader} and ${other} read the same version of key ${key}, and both wrote it`;
  }
}

function describeCycle(anomaly: CycleAnomaly, history: readonly Transaction[], type: DataType, { nameOf, everyone }: Names): AnomalyText {
  const cycle = anomaly.cycle();
  const has = (kind: Dependency['kind']): boolean => cycle.some((each) => each.kind === kind);
  const [base, meaning] = classOf(cycle, history);
  const name = base + (has('realtime') ? '-realtime' : has('process') ? '-process' : '');
  const transactions = cycle.map(({ from }) => from);
  const sources = cycle.map((each) => (each.kind === 'rw' && type === 'register' ? sourceOf(each, history) : null));
  const doubt = anomaly.assumesOrder ? '; the reads leave the order of some writes open, but every possible order leads to a cycle' : '';
  return {
    name,
    sentence: `${meaning} (${name}): ${everyone(transactions)} form a dependency cycle${doubt}`,
    transactions: [...new Set([...sources.filter((id): id is number => id !== null && !transactions.includes(id)), ...transactions])],
    cycle: cycle.map(({ kind, key, ...ends }, at) => {
      const source = sources[at] ?? null;
      const [from, to] = [nameOf(ends.from), nameOf(ends.to)];
      const reason = {
        ww: `${to} wrote key ${key} after ${from}`,
        wr: `${to} read key ${key} and saw the write`,
        rw:
          source === null
            ? `${from} read key ${key} and missed the write`
            : `${from} read the value that ${nameOf(source)} wrote to key ${key} and missed the write of ${to}`,
        process: 'one client ran them in this order',
        realtime: `${from} ended before ${to} began`,
      }[kind];
      return { from, to, kind, key, text: `${from} precedes ${to} (${kind}): ${reason}` };
    }),
  };
}

/** The transaction whose value the reader of an anti-dependency saw in a register, or null for the initial state. */
function sourceOf({ from, key }: Dependency, history: readonly Transaction[]): number | null {
  const read = history[from]?.steps.find((step) => step.key === key);
  if (read?.kind !== 'read') return null;
  const source = history.findIndex(
    ({ outcome, steps }) =>
      outcome !== 'aborted' && steps.some((step) => step.kind === 'write' && step.key === key && step.value === read.values[0]),
  );
  return source < 0 ? null : source;
}

/** The class of a cycle, and the common name of its pattern. */
function classOf(cycle: readonly Dependency[], history: readonly Transaction[]): readonly [string, string] {
  const count = (kind: Dependency['kind']): number => cycle.filter((each) => each.kind === kind).length;
  const isOrdered = count('realtime') + count('process') > 0;
  if (count('rw') === 0) {
    if (count('wr') === 0) return ['G0', isOrdered ? 'reordered writes' : 'write cycle'];
    return ['G1c', 'circular information flow'];
  }
  if (count('rw') === 1) return ['G-single', isOrdered ? 'stale read' : 'read skew'];
  if (cycle.some(({ kind }, at) => kind === 'rw' && cycle.at(at - 1)?.kind === 'rw')) {
    const allWrite = cycle.every(({ from }) => history[from]?.steps.some(({ kind }) => kind === 'write'));
    return ['G2-item', allWrite && !isOrdered ? 'write skew' : 'anti-dependency cycle'];
  }
  return ['G-nonadjacent', cycle.length === 4 && count('wr') === 2 ? 'long fork' : 'anti-dependency cycle'];
}

export function keysOfAnomaly(anomaly: Anomaly): ReadonlySet<string | null> {
  return new Set(anomaly.type === 'cycle' ? anomaly.cycle().map(({ key }) => key) : [anomaly.key]);
}

/** `r(x) = [1 2], append(y, 3)`. Of a long transaction, only the steps on the involved keys are shown. */
export function stepsText({ steps, outcome }: Transaction, type: DataType, involved: ReadonlySet<string | null>): string {
  const shown = steps.filter(({ key }) => steps.length <= maxShownSteps || involved.has(key)).slice(0, maxShownSteps);
  const texts = shown.map((step) => {
    if (step.kind === 'write') return `${type === 'list' ? 'append' : 'w'}(${step.key}, ${step.value})`;
    if (outcome !== 'committed') return `r(${step.key})`;
    const tail = [...(step.values.length > maxShownSteps ? ['…'] : []), ...step.values.slice(-maxShownSteps)];
    return `r(${step.key}) = ${type === 'list' ? `[${tail.join(' ')}]` : (step.values[0] ?? 'nil')}`;
  });
  return [...texts, ...(shown.length < steps.length ? ['…'] : [])].join(', ');
}
