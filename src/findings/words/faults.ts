import { counted, enumerated, formatCount, formatNumber, formatTime, listed, pluralOf } from '../../base/units.ts';
import type { Fault, FaultKind, FaultLine, Trigger } from '../explanation/trigger.ts';
import { agree } from './grammar.ts';

type Forms = readonly [one: string, many: string];

const verbs: Readonly<Record<FaultKind, Forms>> = {
  crash: ['crashes', 'crash'],
  outage: ['fails', 'fail'],
  corruption: ['is corrupted', 'are corrupted'],
  omission: ['drops messages', 'drop messages'],
  byzantine: ['is Byzantine', 'are Byzantine'],
  slow: ['is slow', 'are slow'],
  pause: ['pauses', 'pause'],
  isolation: ['is cut off', 'are cut off'],
  partition: ['splits', 'split'],
  cut: ['is cut', 'are cut'],
  'disk-loss': ['loses its disk', 'lose their disks'],
  'write-loss': ['loses its last writes', 'lose their last writes'],
  leave: ['leaves', 'leave'],
  drift: ['gets a drifting clock', 'get drifting clocks'],
  'due-crash': ['is set to crash', 'are set to crash'],
  messages: ['messages', 'messages'],
  restart: ['restarts', 'restart one after another'],
  repair: ['is repaired', 'are repaired'],
};

const nouns: Readonly<Partial<Record<FaultKind, Forms>>> = {
  crash: ['crash', 'crashes'],
  omission: ['node to drop messages', 'nodes to drop messages'],
  byzantine: ['Byzantine node', 'Byzantine nodes'],
  cut: ['cut link', 'cut links'],
};

/** How a fault with many names is told: by some of them, or by their number. */
type Naming = { readonly most: number; readonly beyond: 'list' | 'count' };

const inFull: Naming = { most: 5, beyond: 'list' };

/** "zone `a` fails and `db[0]` crashes", to follow "if". */
export function phraseFaults({ faults, isOrdered }: Pick<Trigger, 'faults' | 'isOrdered'>, naming: Naming = inFull): string {
  if (faults.length === 0) return 'nothing fails';
  const phrases = (isOrdered ? faults : joinLeaves(faults, naming)).map((fault) => phraseFault(fault, naming));
  return isOrdered ? phrases.join(', then ') : enumerated(phrases, Infinity);
}

/** Churn makes hundreds of nodes leave, which are told as one fault. */
function joinLeaves(faults: readonly Fault[], { most }: Naming): readonly Fault[] {
  const leaves = faults.filter(({ kind }) => kind === 'leave');
  const [first] = leaves;
  if (!first || leaves.length <= most) return faults;
  const names = [...new Set(leaves.flatMap((fault) => fault.names))];
  return faults
    .filter((fault) => fault === first || fault.kind !== 'leave')
    .map((fault) => (fault === first ? { ...first, names } : fault));
}

export function phraseFault(fault: Fault, naming: Naming = inFull): string {
  const { kind, lasts } = fault;
  if (kind === 'messages') return `links ${enumerated(fault.names)} ${chooseVerb(fault)}`;
  const what = kind === 'partition' ? 'the network splits' : `${nameVictims(fault, naming)} ${chooseVerb(fault)}`;
  if (lasts === undefined) return what;
  return `${what} for ${lasts === Infinity ? 'good' : formatTime(lasts)}`;
}

function nameVictims({ names, noun, areHubs }: Fault, { most, beyond }: Naming): string {
  if (areHubs) return `its ${counted(names.length, 'hub')}`;
  if (names.length > most && beyond === 'count') return `${formatCount(names.length)} ${pluralOf(noun ?? 'node')}`;
  return noun === undefined ? listed(names, most) : `${agree(names, noun, pluralOf(noun))} ${listed(names, most)}`;
}

function chooseVerb({ kind, names, noun, factor, isRestart }: Fault): string {
  if (isRestart) return agree(names, 'restarts', 'restart');
  if (factor !== undefined) return `${agree(names, 'is', 'are')} ${formatNumber(factor)} times slower`;
  if (kind === 'byzantine' && noun !== undefined) return `${agree(names, 'is', 'are')} compromised`;
  if (kind === 'disk-loss' && noun !== undefined) return agree(names, 'loses its disks', 'lose their disks');
  return agree(names, ...verbs[kind]);
}

export function labelFaultLine({ kind, count }: FaultLine): string {
  if (kind === 'restart') return 'allows this restart';
  const noun = kind && nouns[kind];
  return noun && count !== null ? `allows ${counted(count, ...noun)}` : `allows this ${kind === 'partition' ? 'split' : 'failure'}`;
}
