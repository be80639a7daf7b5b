/** A term or formula in the SMT-LIB language. The functions below simplify the trivial cases. */
export type Term = string;

export const TRUE: Term = 'true';
export const FALSE: Term = 'false';

function joined(operator: string, unit: Term, zero: Term, all: readonly Term[]): Term {
  const terms = [...new Set(all)].filter((term) => term !== unit);
  if (terms.includes(zero)) return zero;
  return terms.length > 1 ? `(${operator} ${terms.join(' ')})` : (terms[0] ?? unit);
}

export const and = (...terms: readonly Term[]): Term => joined('and', TRUE, FALSE, terms);
export const or = (...terms: readonly Term[]): Term => joined('or', FALSE, TRUE, terms);
export const not = (term: Term): Term => (term === TRUE ? FALSE : term === FALSE ? TRUE : `(not ${term})`);
export const implies = (condition: Term, term: Term): Term => (condition === term ? TRUE : or(not(condition), term));
export const same = (a: Term, b: Term): Term => (a === b ? TRUE : `(= ${a} ${b})`);
export const apply = (name: string, terms: readonly Term[]): Term => (terms.length > 0 ? `(${name} ${terms.join(' ')})` : name);
export const integer = (value: number): Term => (value < 0 ? `(- ${-value})` : String(value));
export const countOf = (conditions: readonly Term[]): Term => `(+ 0 ${conditions.map((each) => ite(each, '1', '0')).join(' ')})`;

export function ite(condition: Term, a: Term, b: Term): Term {
  return condition === TRUE || a === b ? a : condition === FALSE ? b : `(ite ${condition} ${a} ${b})`;
}

export interface Variable {
  readonly term: Term;
  readonly sort: string;
}

export type Quantifier = 'forall' | 'exists';

export const binders = (variables: readonly Variable[]): string => `(${variables.map(({ term, sort }) => `(${term} ${sort})`).join('')})`;

export function quantified(quantifier: Quantifier, variables: readonly Variable[], body: Term): Term {
  if (body === TRUE || body === FALSE || variables.length === 0) return body;
  // `exists x: x = t and p(x)` becomes `p(t)`. Otherwise the solver would invent a new value for each instance, often without end.
  const parts = quantifier === 'exists' ? conjunctsOf(body) : [];
  for (const variable of variables) {
    const value = parts.map((part) => valueIn(part, variable.term)).find((each) => each !== undefined);
    if (value === undefined) continue;
    const replaced = body.replace(/[^\s()]+/g, (token) => (token === variable.term ? value : token));
    return quantified(
      quantifier,
      variables.filter((each) => each !== variable),
      replaced,
    );
  }
  return `(${quantifier} ${binders(variables)} ${body})`;
}

/** The value that a formula demands of a variable, if it is an equation or the variable itself. */
function valueIn(formula: Term, variable: Term): Term | undefined {
  if (formula === variable || formula === not(variable)) return String(formula === variable);
  const [a, b] = formula.startsWith('(= ') ? operandsOf(formula) : [];
  const value = a === variable ? b : b === variable ? a : undefined;
  return value !== undefined && !tokensOf(value).includes(variable) ? value : undefined;
}

function conjunctsOf(formula: Term): Term[] {
  return formula.startsWith('(and ') ? operandsOf(formula).flatMap(conjunctsOf) : [formula];
}

function operandsOf(application: Term): Term[] {
  const operands: Term[] = [];
  let start = application.indexOf(' ') + 1;
  for (let at = start, depth = 0; at < application.length; at++) {
    const character = application[at];
    if (depth === 0 && (character === ' ' || character === ')')) {
      operands.push(application.slice(start, at));
      start = at + 1;
    } else depth += character === '(' ? 1 : character === ')' ? -1 : 0;
  }
  return operands;
}

export const tokensOf = (text: string): string[] => text.match(/[^\s()]+/g) ?? [];

/** Turns any name of the user into a part of a symbol, so that different names stay different. */
export const escaped = (name: string): string => name.replace(/\W/g, (each) => `%${each.charCodeAt(0)}%`);

interface Declaration {
  readonly order: number;
  readonly text: string;
  /** What is always true of the symbol. */
  readonly facts: Term[];
}

/** The declared symbols, and the variables that are bound around the term that is being built. */
export class Signature {
  bound: Variable[] = [];
  private readonly declarations = new Map<string, Declaration>();
  private count = 0;

  get size(): number {
    return this.declarations.size;
  }

  fresh(prefix: string): string {
    return `${prefix}!${this.count++}`;
  }

  /** Adds a command that declares symbols, unless they are declared already. Returns the first. */
  declare(symbols: readonly [string, ...string[]], text: string, facts: readonly Term[] = []): string {
    if (!this.declarations.has(symbols[0])) {
      const declaration = { order: this.declarations.size, text, facts: [...facts] };
      for (const symbol of symbols) this.declarations.set(symbol, declaration);
    }
    return symbols[0];
  }

  declareFunction(name: string, parameters: readonly string[], sort: string, facts: readonly Term[] = []): string {
    return this.declare([name], `(declare-fun ${name} (${parameters.join(' ')}) ${sort})`, facts);
  }

  /** Adds a fact to every query that mentions the symbol. */
  addFact(symbol: string, fact: Term): void {
    this.declarations.get(symbol)?.facts.push(fact);
  }

  /** Calls `body` with other bound variables. */
  within<Result>(bound: readonly Variable[], body: () => Result): Result {
    const outer = this.bound;
    this.bound = [...bound];
    try {
      return body();
    } finally {
      this.bound = outer;
    }
  }

  /** The symbols on which some terms depend, directly or through definitions and facts. */
  symbolsOf(terms: readonly Term[]): Set<string> {
    const found = new Set<string>();
    const add = (text: string): void => {
      for (const token of tokensOf(text)) if (this.declarations.has(token)) found.add(token);
    };
    terms.forEach(add);
    for (const symbol of found) {
      const { text, facts } = this.declarations.get(symbol) as Declaration;
      [text, ...facts].forEach(add);
    }
    return found;
  }

  /** The commands that assert the formulas, with only the declarations that they and the `mentioned` terms need. */
  script(formulas: readonly Term[], mentioned: readonly Term[] = []): string {
    const symbols = [...this.symbolsOf([...formulas, ...mentioned])];
    const needed = [...new Set(symbols.map((symbol) => this.declarations.get(symbol) as Declaration))].sort((a, b) => a.order - b.order);
    const asserted = new Set([...needed.flatMap(({ facts }) => facts), ...formulas]);
    asserted.delete(TRUE);
    return [...needed.map(({ text }) => text), ...[...asserted].map((formula) => `(assert ${formula})`)].join('\n');
  }
}
