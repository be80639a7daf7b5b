import { printable } from '../../base/printable.ts';
import { counted, formatCount } from '../../base/units.ts';
import type { CoverageItem, CoverageReport } from '../../execution/simulator/result.ts';
import { neverExercised } from '../../execution/simulator/verdicts/coverage-report.ts';
import type { SourceLocator } from './sources.ts';
import type { Style } from './style.ts';

/** Combinations of faults to list, the most frequent first. */
const combinationsShown = 8;

const words: readonly (readonly [kind: CoverageItem['kind'], plural: string])[] = [
  ['handler', 'handlers'],
  ['branch', 'branches'],
  ['function', 'functions'],
  ['message', 'message types delivered'],
  ['timer', 'timers'],
  ['operation', 'operations'],
  ['event', 'events'],
];

/** Summarizes the coverage, and then lists each item that no run exercised, with its location. */
export function coverageLines(coverage: CoverageReport, places: SourceLocator, style: Style): string[] {
  const { items, faults, runs, states, changes } = coverage;
  const shares = words.flatMap(([kind, many]) => {
    const all = items.filter((item) => item.kind === kind);
    return all.length === 0 ? [] : [`${all.filter(({ count }) => count > 0).length} of ${all.length} ${many}`];
  });
  const lines = [
    `  coverage of ${counted(runs, 'run')}: ${shares.join(', ')}`,
    `    about ${formatCount(states)} distinct states in ${counted(changes, 'change')}`,
  ];
  const often = faults.toSorted((a, b) => b.runs - a.runs);
  if (faults.length > 0) {
    const listed = often.slice(0, combinationsShown).map(({ kinds, runs: seen }) => `${kinds.join(' + ')} (${counted(seen, 'run')})`);
    const more = often.length > combinationsShown ? `, and ${often.length - combinationsShown} more` : '';
    lines.push(`    faults at the same time: ${printable(listed.join(', '))}${more}`);
  }
  const missed = neverExercised(coverage);
  if (missed.length > 0) lines.push('  never exercised:');
  for (const { span, never } of missed) {
    const { path, line } = places.of(span);
    lines.push(`    ${style.dim(printable(`${path}:${line}`))}  ${printable(never)}`);
  }
  return lines;
}
