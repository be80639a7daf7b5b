import { clopperPearson } from '../../../base/confidence.ts';
import { formatRatio, roundTo } from '../../../base/units.ts';
import type { Frequency } from '../result.ts';

const confidence = 0.95;
/** With fewer runs, the confidence interval is too wide to be worth showing. */
const tellingRuns = 100;

/** Seeds are independent samples of all possible runs, so their frequency gives a confidence interval for the probability. */
export function frequency(of: Frequency['of'], seen: number, runs: number): Frequency {
  return { of, seen, runs, ...clopperPearson(seen, runs, confidence), confidence };
}

/** `fails in 0.03% of runs (95% confidence interval: 0.0061% … 0.088%)`. It is empty if there are few runs. `seeds` includes undecided ones. */
export function frequencyText({ of, seen, runs, low, high }: Frequency, seeds = runs): string {
  if (runs < tellingRuns) return '';
  const sure = `${formatRatio(confidence)} confidence`;
  const [what, would] = of === 'failures' ? ['fails', 'fail'] : ['seen', 'show it'];
  if (seen === 0) return `with ${sure}, fewer than ${rounded(high, 'up')} of runs would ${would}`;
  if (seen === runs) return `with ${sure}, more than ${rounded(low, 'down')} of runs would ${would}`;
  const share = formatRatio(roundTo(seen / runs, 2));
  return `${what} in ${share} of ${runs < seeds ? `the ${runs} decided ` : ''}runs (${sure} interval: ${rounded(low, 'down')} … ${rounded(high, 'up')})`;
}

/** Rounds outwards to two digits, so that the interval doesn't shrink. */
function rounded(value: number, way: 'up' | 'down'): string {
  const [digits = '', exponent = ''] = value.toExponential(1).split('e');
  const number = (tenths: number): number => Number(`${tenths}e${Number(exponent) - 1}`);
  const nearest = Math.round(Number(digits) * 10);
  if (way === 'up' && number(nearest) < value) return formatRatio(number(nearest + 1));
  if (way === 'down' && number(nearest) > value) return formatRatio(number(nearest - 1));
  return formatRatio(number(nearest));
}
