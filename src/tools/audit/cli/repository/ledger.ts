import { counted } from '../../../../base/units.ts';
import type { Audit } from '../../audit.ts';
import type { AuditInput } from '../audit-input.ts';

export type InputState = 'judged' | 'irrelevant' | 'not read';

const states: readonly InputState[] = ['judged', 'irrelevant', 'not read'];

/** The state of each file within the given paths, by its URI. A file that nothing vouches for is not read. */
export function ledgerOf(input: AuditInput, audits: readonly Audit[]): ReadonlyMap<string, InputState> {
  const { found, skipped, environments } = input;
  const failed = new Set(audits.flatMap(({ foreign, errors }) => [...foreign, ...errors.map(({ uri }) => uri)]));
  const isWithheld = new Set(environments.flatMap(({ files, unapplied }) => (unapplied ? files.map(({ uri }) => uri) : [])));
  const read = new Set(input.files.flatMap(({ uri, origins = [] }) => [uri, ...origins]));
  const undeployed = new Set([...skipped.undeployed, ...audits.flatMap(({ fragments }) => fragments)]);
  const stateOf = (uri: string): InputState => {
    if (skipped.irrelevant.has(uri) || undeployed.has(uri)) return 'irrelevant';
    if (skipped.unread.has(uri) || failed.has(uri) || isWithheld.has(uri)) return 'not read';
    // The remaining files belong to charts and overlays, or couldn't be opened.
    return read.has(uri) || input.isComplete ? 'judged' : 'not read';
  };
  return new Map([...found, ...undeployed, ...skipped.irrelevant.keys(), ...skipped.unread.keys()].map((uri) => [uri, stateOf(uri)]));
}

export function ledgerText(ledger: ReadonlyMap<string, InputState>): string {
  const byState = Map.groupBy(ledger.values(), (state) => state);
  return `Of ${counted(ledger.size, 'input file')}: ${states.map((state) => `${byState.get(state)?.length ?? 0} ${state}`).join(', ')}.`;
}
