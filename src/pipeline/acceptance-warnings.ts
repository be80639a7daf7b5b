import { isPlaceholderReason } from '../analysis/harms/accept-lines.ts';
import { literalFor, matchedBy, namesClosedGap, namesGap } from '../analysis/views/summary/accepted-gaps.ts';
import type { Gap } from '../analysis/views/summary/gap.ts';
import { describeTransfer } from '../analysis/views/summary/size-gaps.ts';
import type { Finding } from '../base/finding.ts';
import type { CheckedSystem } from './api.ts';
import { notCheckedIn } from './summary.ts';

/** Warns of `accept` lines whose reason is still a placeholder, and of `accept unchecked` lines that accept nothing. */
export function acceptanceWarnings(checked: CheckedSystem): Finding[] {
  const { acceptances, acceptedGaps } = checked.code;
  const unexplained = [...acceptances, ...acceptedGaps].filter(({ because }) => isPlaceholderReason(because));
  return [
    ...unexplained.map(
      ({ span }): Finding => ({
        code: 'DS2093',
        severity: 'warning',
        span,
        message: 'The reason of this `accept` is still a placeholder.',
        why: 'Every report shows the reason, so that a reviewer can judge whether it still applies.',
        help: 'Replace the text after `because` with the reason why this is acceptable.',
      }),
    ),
    ...ineffectiveLines(checked),
  ];
}

function ineffectiveLines(checked: CheckedSystem): Finding[] {
  // Only a run can tell what a scenario leaves out, and only a variation which values are unused.
  const lines = checked.code.acceptedGaps.filter((line) => line.scenario === null && (checked.unused || !namesGap(line, 'unused-value')));
  if (lines.length === 0 || checked.leftOpen || checked.system === null) return [];
  // `dsys check` and `dsys test` leave different things open, and a line may be meant for either.
  const lists = (['skipped', 'run'] as const).map((scenarios) => notCheckedIn(checked, scenarios));
  // Up to 0.6, no requirement judged a size, so files accept gaps that are closed now.
  const { system } = checked;
  lists.push(system.deployments.flatMap((deployment) => describeTransfer(system, deployment)));
  const [items = []] = lists;
  const unaccepted = items.filter(({ text }) => !lines.some((line) => matchedBy(line, items).join() === text));
  const literals = (some: readonly Gap[]): string => [...new Set(some.map((each) => literalFor(each, items)))].join(', ');
  return lines.flatMap((line): Finding[] => {
    if (namesClosedGap(line) || lists.some((list) => matchedBy(line, list).length === 1)) return [];
    const finding = { code: 'DS2091', severity: 'warning', span: line.span } as const;
    const matched = matchedBy(line, items);
    if (matched.length > 1) {
      const message = `This \`accept\` has no effect: it matches ${matched.length} items that were not checked, and a line accepts only one.`;
      return [{ ...finding, message, help: `Name one of them: ${literals(items.filter(({ text }) => matched.includes(text)))}.` }];
    }
    return [
      {
        ...finding,
        message: `This \`accept\` has no effect: no "Not checked" line of \`${line.system}\` matches it.`,
        why: 'If it stays, it will accept this gap when a later change opens it.',
        ...(unaccepted.length > 0 && { help: `Remove it, or name one of the items that were not checked: ${literals(unaccepted)}.` }),
        fixes: [{ title: 'Remove this `accept`', edits: [{ span: line.span, text: '' }] }],
        tags: ['unnecessary'],
      },
    ];
  });
}
