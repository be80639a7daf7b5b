import type { Replay, ReplayFault } from '../base/replay.ts';

/** What trace files and JSON reports call three fault actions. */
const storedWords: ReadonlyMap<string, string> = new Map([
  ['cut', 'disconnect'],
  ['loss', 'lose'],
  ['omission', 'omit'],
]);

const verbs: ReadonlyMap<string, string> = new Map([...storedWords].map(([verb, word]) => [word, verb]));

export function toStoredWord(verb: string): string {
  return storedWords.get(verb) ?? verb;
}

export function fromStoredWord(word: string): string {
  return verbs.get(word) ?? word;
}

type StoredFaults = readonly { readonly kind: string }[];

export type StoredReplay = Omit<Replay, 'faults' | 'linkFaults'> & { readonly faults: StoredFaults; readonly linkFaults?: StoredFaults };

export function toStoredReplay(replay: Replay): StoredReplay {
  const store = (faults: readonly ReplayFault[]): StoredFaults => faults.map((fault) => ({ ...fault, kind: toStoredWord(fault.kind) }));
  return { ...replay, faults: store(replay.faults), ...(replay.linkFaults && { linkFaults: store(replay.linkFaults) }) };
}

/** The faults that were in force together. Coverage has always said `omission`. */
export function toStoredCombination(kinds: readonly string[]): string[] {
  return kinds.map((kind) => (kind === 'omission' ? kind : toStoredWord(kind))).sort();
}
