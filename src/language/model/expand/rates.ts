/*
 * A rate that depends on what has failed, as a polynomial in variables that are 0 or 1. A variable is 1 while a node of a cache is down,
 * or while the earlier alternatives of a need don't do. Each term is listed under its variables, ascending and joined by commas.
 */

export type Rate = ReadonlyMap<string, number>;

export const noRate: Rate = new Map();

export function constantRate(value: number): Rate {
  return value === 0 ? noRate : new Map([['', value]]);
}

export function variableRate(variable: number, factor: number = 1): Rate {
  return new Map([[`${variable}`, factor]]);
}

export function variablesOf(term: string): number[] {
  return term === '' ? [] : term.split(',').map(Number);
}

function isConstant(rate: Rate): boolean {
  return rate.size === Number(rate.has(''));
}

export function sumOf(rates: readonly Rate[]): Rate {
  const present = rates.filter(({ size }) => size > 0);
  return present.length > 1 ? collected(present.flatMap((rate) => [...rate])) : (present[0] ?? noRate);
}

export function productOf(first: Rate, second: Rate): Rate {
  if (second.size === 1 && second.get('') === 1) return first;
  if (isConstant(first) && isConstant(second)) return collected([['', (first.get('') ?? 0) * (second.get('') ?? 0)]]);
  const joined = (a: string, b: string): string =>
    a === '' || b === '' ? a + b : `${[...new Set([...variablesOf(a), ...variablesOf(b)])].sort((x, y) => x - y)}`;
  return collected([...first].flatMap(([a, x]) => [...second].map(([b, y]): [string, number] => [joined(a, b), x * y])));
}

/** @param known the value of a variable, or undefined to keep it. */
export function substituted(rate: Rate, known: (variable: number) => 0 | 1 | undefined): Rate {
  if (isConstant(rate)) return rate;
  return collected(
    [...rate].flatMap(([term, factor]): [string, number][] => {
      const variables = variablesOf(term);
      return variables.some((each) => known(each) === 0) ? [] : [[`${variables.filter((each) => known(each) === undefined)}`, factor]];
    }),
  );
}

/** An upper bound that grows with every failure. It keeps the load on an alternative that is no longer in use. */
export function withoutRelief(rate: Rate): Rate {
  if (isConstant(rate)) return (rate.get('') ?? 0) > 0 ? rate : noRate;
  return new Map([...rate].filter(([, factor]) => factor > 0));
}

/** With more variables, `raisedTo` only gives an upper bound, because the exact result can have a term for each set of them. */
const mostVariables = 6;

/** No less than the largest value of a rate. */
export function boundRate(rate: Rate): number {
  return [...rate].reduce((sum, [term, factor]) => (term === '' || factor > 0 ? sum + factor : sum), 0);
}

/** The larger of a rate and a constant, for each value of the variables. It expands f = f(0) + x (f(1) − f(0)) for one at a time. */
export function raisedTo(floor: number, rate: Rate): Rate {
  if (boundRate(rate) <= floor) return constantRate(floor);
  const variables = [...new Set([...rate.keys()].flatMap(variablesOf))];
  const [first] = variables;
  if (first === undefined) return rate;
  if (variables.length > mostVariables) return sumOf([withoutRelief(rate), constantRate(Math.max(0, floor - (rate.get('') ?? 0)))]);
  const raiseWith = (value: 0 | 1): Rate =>
    raisedTo(
      floor,
      substituted(rate, (variable) => (variable === first ? value : undefined)),
    );
  const usual = raiseWith(0);
  return sumOf([usual, productOf(variableRate(first), raiseWith(1)), productOf(variableRate(first, -1), usual)]);
}

/** Terms that cancel out leave a rounding error of at most this share. */
const cancelled = 1e-12;

function collected(terms: readonly (readonly [string, number])[]): Rate {
  const sums = new Map<string, number>();
  for (const [term, factor] of terms) {
    const sum = (sums.get(term) ?? 0) + factor;
    if (Math.abs(sum) > cancelled * Math.abs(factor)) sums.set(term, sum);
    else sums.delete(term);
  }
  return sums;
}
