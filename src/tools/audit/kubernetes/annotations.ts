import { isOutcome, outcomeNames } from '../../../findings/outcomes.ts';
import { catalogue, entryNamed } from '../catalogue.ts';
import type { Resource } from './documents.ts';

/** For each annotation, a function that describes the problem with a value, or returns null if the value is valid. */
const checks: ReadonlyMap<string, (value: string) => string | null> = new Map<string, (value: string) => string | null>([
  ['dsys-quorum', (value) => (isQuorum(value) ? null : 'must be `majority` or a number of members')],
  ['dsys-product', (value) => (entryNamed(value) ? null : `must be one of ${productNames().join(', ')}`)],
  ['dsys-service', () => null],
  ['dsys-needs', () => null],
  ['dsys-prefers', () => null],
  ['dsys-ignores', () => null],
  ['dsys-entry', (value) => (/^(true|false)$/.test(value) ? null : 'must be `true` or `false`')],
  ['dsys-copies', (value) => (value === 'zones' ? null : 'can only be `zones`')],
  [
    'dsys-accept',
    (value) =>
      acceptancesIn(value)
        ? null
        : `must have lines such as \`lost_writes: a reason\`, with \`setting NAME\` or any of ${outcomeNames.join(', ')}`,
  ],
]);

/** The reason for each outcome, or `setting NAME`, that the lines of `dsys-accept` name. Null if they are invalid. */
export function acceptancesIn(value: string): ReadonlyMap<string, string> | null {
  const accepted = new Map<string, string>();
  for (const line of value.trim().split(/\n+/)) {
    const [, names = '', reason = ''] = /^([^:]*):(.*)/.exec(line) ?? [];
    for (const name of names.split(',').map((each) => each.trim())) {
      if (reason.trim() === '' || !(isOutcome(name) || /^setting \S/.test(name))) return null;
      accepted.set(name, reason.trim());
    }
  }
  return accepted;
}

function productNames(): readonly string[] {
  return [...new Set(catalogue.filter(({ product }) => typeof product === 'string').map(({ name }) => name))];
}

/** The unknown or invalid `dsys-` annotations of an object, each with its problem. */
export function annotationMistakes({ annotations }: Pick<Resource, 'annotations'>): readonly (readonly [name: string, problem: string])[] {
  return Object.entries(annotations).flatMap(([name, value]) => {
    if (!name.startsWith('dsys-')) return [];
    const check = checks.get(name);
    const problem = check ? check(value) : `isn't known; there are ${[...checks.keys()].join(', ')}`;
    return problem === null ? [] : [[name, problem] as const];
  });
}

export function isQuorum(value: string): boolean {
  return value === 'majority' || /^[1-9]\d{0,8}$/.test(value);
}
