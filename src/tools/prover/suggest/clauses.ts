import type { Atom, Bound } from './atoms.ts';
import type { Sample } from './samples.ts';
import type { Template } from './templates.ts';

/** A disjunction. Literal 2i is atom i, and literal 2i + 1 is its negation. */
export type Clause = readonly number[];

/** The values of a template's atoms for one binding of its variables, as ones and zeros. */
export type Row = string;

export const isFalseIn = (clause: Clause, row: Row): boolean => clause.every((literal) => row[literal >> 1] === '01'[literal & 1]);

/** The clauses of one template that hold in all states seen so far. They are never listed, only searched. */
export class Clauses {
  private readonly rows = new Set<Row>();
  /** For each literal, the rows in which it is false, as bits. */
  private readonly columns: number[][];
  private readonly rejected = new Set<string>();
  /** For a row, a length up to which no clause excludes it. */
  private readonly tried = new Map<Row, number>();

  constructor(readonly template: Template) {
    this.columns = template.atoms.flatMap(() => [[], []]);
  }

  rowsOf(sample: Sample): Row[] {
    const { binders, premise, atoms } = this.template;
    let bindings: Bound[] = [[]];
    for (const { values } of binders) bindings = bindings.flatMap((bound) => values(sample, bound).map((value) => [...bound, value]));
    const rowOf = (bound: Bound): Row => atoms.map(({ holds }) => (holds(sample, bound) ? '1' : '0')).join('');
    return bindings.filter((bound) => premise?.holds(sample, bound) ?? true).map(rowOf);
  }

  /** From now on, clauses must hold in these rows. */
  admit(rows: readonly Row[]): void {
    for (const row of rows) {
      if (this.rows.has(row)) continue;
      const at = this.rows.size;
      this.rows.add(row);
      for (const [literal, column] of this.columns.entries())
        column[at >> 5] = (column[at >> 5] ?? 0) | (isFalseIn([literal], row) ? 1 << at : 0);
    }
  }

  /** Rules out a clause, and all that contain it. */
  reject(clause: Clause): void {
    this.rejected.add(String(clause));
  }

  /** A clause of at most this length that is false in the row, or null. */
  excluding(row: Row, length: number): Clause | null {
    if (this.rows.has(row) || (this.tried.get(row) ?? 0) >= length) return null;
    const literals = this.template.atoms.flatMap(({ negation }, at) => (row[at] === '0' ? 2 * at : negation === null ? [] : 2 * at + 1));
    const all = (this.columns[0] ?? []).map((bits, word) => bits | (this.columns[1]?.[word] ?? 0));
    const found = this.complete([], all, literals, length);
    if (!found) this.tried.set(row, length);
    return found;
  }

  /** A hitting set: `open` has the rows in which `start` is false, and one of the literals must be true in the first of them. */
  private complete(start: Clause, open: readonly number[], literals: readonly number[], length: number): Clause | null {
    const word = open.findIndex((bits) => bits !== 0);
    if (word < 0) {
      const clause = start.toSorted((a, b) => a - b);
      return this.rejected.has(String(clause)) ? null : clause;
    }
    const first = (open[word] as number) & -(open[word] as number);
    let others = literals;
    for (const literal of literals) {
      const column = this.columns[literal] as number[];
      if ((column[word] as number) & first) continue;
      if (start.length + 1 === length && open.some((bits, at) => bits & (column[at] as number))) continue;
      others = others.filter((each) => each !== literal);
      const found = this.complete(
        [...start, literal],
        open.map((bits, at) => bits & (column[at] as number)),
        others,
        length,
      );
      if (found) return found;
    }
    return null;
  }

  /** The clause as a condition, in the form of an implication if it has negated atoms. */
  textOf(clause: Clause): string {
    const { binders, premise, atoms } = this.template;
    const atomsOf = (sign: number): Atom[] =>
      clause.filter((literal) => (literal & 1) === sign).map((literal) => atoms[literal >> 1] as Atom);
    const premises = [...(premise ? [premise] : []), ...atomsOf(1)];
    const conclusion =
      atomsOf(0)
        .map(({ text }) => text)
        .join(' or ') ||
      (premises.pop()?.negation ?? 'false');
    const head = binders.map(({ variable, domain }, at) =>
      binders[at + 1]?.domain === domain ? variable.text : `${variable.text} in ${domain}`,
    );
    return `forall ${head.join(', ')}: ${premises.map(({ text }) => text).join(' and ')}${premises.length > 0 ? ' implies ' : ''}${conclusion}`;
  }
}
