import { isPlaceholderReason } from '../analysis/harms/accept-lines.ts';
import type { Gap } from '../analysis/views/summary/gap.ts';
import { joinName, listAccepted, matchedBy, nameIn, writeName } from '../base/item-names.ts';
import { nearest } from '../base/nearest.ts';
import { stringLiteral } from '../base/source-text.ts';
import type { Finding } from '../findings/finding.ts';
import { checkGapNames, runGapNames } from '../findings/gap-names.ts';
import type { AcceptedGap } from '../language/model/system-code.ts';
import { readSentence } from '../stored/text/item-sentences.ts';
import type { CheckedSystem } from './api.ts';
import { notCheckedIn } from './summary.ts';

/** Reports `accept` lines whose reason is still a placeholder, and `accept unchecked` lines that accept nothing. */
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
    ...checkUncheckedLines(checked),
  ];
}

/** The items that the checks leave open: first in `dsys check`, then in `dsys test`. A line may be meant for either. */
type OpenLists = readonly [readonly Gap[], readonly Gap[]];

function checkUncheckedLines(checked: CheckedSystem): Finding[] {
  const lines = checked.code.acceptedGaps;
  if (lines.length === 0 || checked.system === null) return [];
  const lists: OpenLists = [notCheckedIn(checked, 'skipped'), notCheckedIn(checked, 'run')];
  const [items] = lists;
  const accepted = lines.flatMap((line) => (line.scenario === null ? listAccepted(line.item, items) : []));
  const unaccepted = items.filter(({ text }) => !accepted.some((each) => each.text === text));
  const others = listNames(unaccepted, items);
  return lines.flatMap((line): Finding[] => {
    const name = nameIn(line.item);
    const isOfCheck = checkGapNames.some((known) => known === name);
    if (!isOfCheck && !runGapNames.some((known) => known === name)) return [reportUnknownName(line, lists, others)];
    if (isOfCheck !== (line.scenario === null)) return [reportMisplaced(line, name)];
    // Only a run can tell what a scenario leaves out, and only a variation which values are unused.
    if (!isOfCheck || (name === 'unused-value' && !checked.unused) || checked.leftOpen) return [];
    if (lists.some((list) => listAccepted(line.item, list).length > 0)) return [];
    return [reportIneffective(line, items, others)];
  });
}

function findOnlyMatch(written: string, items: readonly Gap[]): Gap[] {
  const matched = matchedBy(written, items);
  return matched.length === 1 ? matched : [];
}

function listNames(some: readonly Gap[], items: readonly Gap[]): string {
  return [...new Set(some.map((each) => stringLiteral(writeName(each, items))))].join(', ');
}

/** This is no error of the language, so the system still runs, and its stored campaigns and explorations still open. */
function reportUnknownName(line: AcceptedGap, lists: OpenLists, others: string): Finding {
  const finding = {
    code: 'DS2095',
    severity: 'error',
    span: line.itemSpan,
    message: 'This `accept` has no effect: its text is not the name of a "Not checked" item.',
    why: 'Items are accepted by their names, which stay the same when their sentences are reworded.',
  } as const;
  const meant = guessName(line, lists);
  if (meant !== undefined) {
    const text = stringLiteral(meant);
    return { ...finding, help: `Write ${text}.`, fixes: [{ title: `Write \`${text}\``, edits: [{ span: line.itemSpan, text }] }] };
  }
  if (line.scenario !== null) return { ...finding, help: 'Remove it and run `dsys test`, which prints the line to write.' };
  return { ...finding, help: others === '' ? 'Remove it.' : `Name one of the items that were not checked: ${others}.` };
}

/** The name of the one item that a quoted sentence or a misspelled name stands for. */
function guessName({ item, scenario }: AcceptedGap, lists: OpenLists): string | undefined {
  const written = nameIn(item);
  const near = written.includes(' ') ? null : nearest(written, scenario === null ? checkGapNames : runGapNames);
  const quoted = readSentence(item, scenario !== null);
  const converted = quoted && joinName(quoted.name, quoted.subjects ?? []);
  const guess = converted ?? (near === null ? undefined : item.replace(written, near));
  if (guess === undefined) return undefined;
  if (scenario !== null) return quoted?.subjects === null ? undefined : guess;
  return lists.flatMap((list) => findOnlyMatch(guess, list).map((each) => writeName(each, list)))[0];
}

function reportMisplaced({ scenario, span }: AcceptedGap, name: string): Finding {
  const owner = scenario === null ? 'a scenario or an exploration' : 'the checks of a system';
  return {
    code: 'DS2091',
    severity: 'warning',
    span,
    message: `This \`accept\` has no effect: only ${owner} can leave \`${name}\` open.`,
    help: scenario === null ? 'Before `because`, add `in` and the name of that scenario or exploration.' : `Remove \`in ${scenario}\`.`,
  };
}

function reportIneffective(line: AcceptedGap, items: readonly Gap[], others: string): Finding {
  const finding = { code: 'DS2091', severity: 'warning', span: line.span } as const;
  const matched = matchedBy(line.item, items);
  if (matched.length > 1) {
    const message = `This \`accept\` has no effect: it matches ${matched.length} items that were not checked, and a line accepts only one.`;
    return { ...finding, message, help: `Name one of them: ${listNames(matched, items)}.` };
  }
  return {
    ...finding,
    message: `This \`accept\` has no effect: no "Not checked" line of \`${line.system}\` matches it.`,
    why: 'If it stays, it will accept this gap when a later change opens it.',
    ...(others !== '' && { help: `Remove it, or name one of the items that were not checked: ${others}.` }),
    fixes: [{ title: 'Remove this `accept`', edits: [{ span: line.span, text: '' }] }],
    tags: ['unnecessary'],
  };
}
