import { isBlank } from '../../base/csv.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import type { ValueProblem } from '../../findings/unread.ts';
import { holdsNames, isHarmless } from '../headings.ts';
import { type Fields, fieldKey, findKey, type Meaning } from './fields.ts';
import { statusFields } from './status.ts';

export interface OddValue {
  readonly problem: ValueProblem;
  readonly key: string;
  readonly at: number;
}

/** Records which fields the nodes or the links of a map have, and which of them were read. Whatever no code asks for is reported. */
export class FieldLog {
  /** The first of each kind. */
  readonly oddValues: OddValue[] = [];
  private readonly spellings = new Map<string, string>();
  private readonly seen = new Set<string>();
  private readonly read = new Set<string>();
  private readonly naming = new Map<string, boolean>();

  /** `fieldKey`, which also remembers how the file spells the name. */
  readonly keyOf = (name: string): string => {
    const key = fieldKey(name);
    if (!this.spellings.has(key)) this.spellings.set(key, name);
    return key;
  };

  spell(key: string): string {
    return this.spellings.get(key) ?? key;
  }

  see(fields: Fields, at: number): void {
    for (const [key, value] of fields) {
      const isInService = statusFields.get(key)?.get(fieldKey(value));
      if (isInService === false) this.reject('status', key, at);
      if (isInService === undefined && !this.seen.has(key) && !isBlank(value.trim())) this.seen.add(key);
    }
  }

  markRead(...keys: readonly string[]): void {
    for (const key of keys) this.read.add(key);
  }

  /** The value with this meaning, unless it is blank. */
  take(fields: Fields, meaning: Meaning): string | undefined {
    const key = fields.size === 0 ? undefined : findKey(fields, meaning);
    if (key === undefined) return undefined;
    this.read.add(key);
    const value = fields.get(key)?.trim() ?? '';
    return isBlank(value) ? undefined : value;
  }

  reject(problem: ValueProblem, key: string, at: number): void {
    if (!this.oddValues.some((odd) => odd.problem === problem && odd.key === key)) this.oddValues.push({ problem, key, at });
  }

  /** The values that tell a link from a parallel one, such as its ports. */
  identify(fields: Fields): string {
    let identity = '';
    for (const [key, value] of fields) if (getOrInsert(this.naming, key, () => holdsNames(this.spell(key)))) identity += `${value}\n`;
    return identity;
  }

  /** As the file spells them. */
  listUnread(): string[] {
    const unread = [...this.seen].filter((key) => !this.read.has(key));
    return unread.map((key) => this.spell(key)).filter((name) => !isHarmless(name));
  }
}
