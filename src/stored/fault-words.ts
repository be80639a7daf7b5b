import type { CoverageData } from '../execution/simulator/verdicts/coverage.ts';
import type { Replay, ReplayFault, StoredFault, StoredReplay } from '../findings/replay.ts';
import type { SystemCode } from '../language/model/system-code.ts';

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

export function toStoredReplay(replay: Replay): StoredReplay {
  const { faults, linkFaults } = replay;
  const store = (fault: ReplayFault): StoredFault => ({ ...fault, kind: toStoredWord(fault.kind) }) as StoredFault;
  return { ...replay, faults: faults.map(store), linkFaults: linkFaults?.map(store) };
}

/** The faults that were in force together. Coverage has always said `omission`. */
export function toStoredCombination(kinds: readonly string[]): string[] {
  return kinds.map((kind) => (kind === 'omission' ? kind : toStoredWord(kind))).sort();
}

/** Campaigns have either word. */
export function fromStoredCoverage(coverage: CoverageData): CoverageData {
  const respell = (kinds: string): string => kinds.split(' + ').map(fromStoredWord).sort().join(' + ');
  return { ...coverage, faults: Object.fromEntries(Object.entries(coverage.faults).map(([kinds, runs]) => [respell(kinds), runs])) };
}

const storedAttributes: Readonly<Record<string, string>> = { factor: 'slowdown', for: 'heals' };

/** The code in the words over which format 1 of saved explorations has its hash. */
export function withStoredWords(code: SystemCode): SystemCode {
  const faultModels = code.faultModels.map((model) => ({
    ...model,
    budgets: model.budgets.map((budget) => {
      if (budget.kind !== 'timing' && budget.kind !== 'partition') return budget;
      return { ...budget, attributes: budget.attributes.map((each) => ({ ...each, name: storedAttributes[each.name] ?? each.name })) };
    }),
  }));
  const scenarios = code.scenarios.map((scenario) => ({
    ...scenario,
    actions: scenario.actions.map((each) => ({ ...each, action: toStoredWord(each.action) as typeof each.action })),
  }));
  return { ...code, faultModels, scenarios };
}
