import { printableLine } from '../../base/printable.ts';
import { LineIndex } from '../../base/source.ts';
import type { RewrittenBudget } from '../../stored/text/rewritten-budgets.ts';
import { type UpgradedText, upgradeText } from '../../stored/text/upgrade-text.ts';
import { disk } from '../api/checker.ts';
import { displayPath } from '../api/files.ts';

const changes: Readonly<Record<NonNullable<RewrittenBudget['change']>, string>> = {
  separate: 'Each fault now has its own budget, so they can affect different nodes at the same time.',
  'no-slowdown': 'It no longer allows a tenfold slowdown too. If you meant one, add a `slow` budget.',
  outage: 'Scenarios under this fault model must fail these zones with `outage(…)` instead of `crash(…)`.',
};

export interface UpgradedFile {
  readonly text: string;
  /** A line for each budget that now allows other faults. */
  readonly notes: string;
}

/** The files in today's syntax, for `dsys fmt --upgrade`. */
export function upgradeFiles(texts: ReadonlyMap<string, string>): Map<string, UpgradedFile> {
  const upgraded = upgradeText([...texts.keys()], { ...disk.host, readText: (uri) => texts.get(uri) ?? disk.host.readText(uri) });
  return new Map([...upgraded].map(([uri, file]) => [uri, { text: file.text, notes: describeChanges(uri, file) }]));
}

function describeChanges(uri: string, { text, rewritten }: UpgradedText): string {
  const lines = new LineIndex(text);
  const notes = rewritten.flatMap(({ span, change }) => {
    if (change === null) return [];
    const place = `${displayPath(uri)}:${lines.position(span.start).line + 1}`;
    return printableLine(`${place}: this budget becomes \`${text.slice(span.start, span.end).trim()}\`. ${changes[change]}`);
  });
  return notes.map((note) => `${note}\n`).join('');
}
