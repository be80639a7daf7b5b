import type { Gap } from '../../analysis/views/summary/gap.ts';
import type { Span } from '../../base/source.ts';
import { contains, fixedSpan } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { counted } from '../../base/units.ts';
import type { Finding, TextEdit } from '../../findings/finding.ts';
import { gapId } from '../../findings/gap-names.ts';
import { nameValue, nameValues, subjectsOf } from '../../findings/ignored-value.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem } from '../api.ts';

/** DS2094. */
export function listFadedValues({ code, unused }: CheckedSystem, text: string): Finding[] {
  return (unused?.faded ?? []).map((value) => ({
    code: 'DS2094',
    severity: 'hint',
    span: value.span,
    message: `No check depends on ${nameValue(value)}.`,
    why: 'The results are the same with a tiny and with a huge value.',
    help: 'If it should count, add a goal or a scenario that it affects.',
    tags: ['unnecessary'],
    ...(value.isRemovable && { fixes: [{ title: `Remove \`${value.attribute}\``, edits: [removeAttribute(code, text, value.span)] }] }),
  }));
}

export function listUnusedGaps({ unused }: CheckedSystem): Gap[] {
  const gaps = (unused?.unchecked ?? []).map((value) => ({
    gap: gapId('unused-value', subjectsOf(value)),
    text: `the effect of ${nameValue(value)}, which no verdict depends on`,
    span: value.span,
  }));
  return uniqueBy(gaps, ({ gap }) => gap.subjects.join());
}

export function listUnusedAssumptions({ unused }: CheckedSystem): string[] {
  if (!unused) return [];
  const everyday = unused.faded.filter(({ isDoubtful }) => !isDoubtful);
  return [
    ...(everyday.length > 0 ? [`it is safe to ignore ${nameValues(everyday)}, which no check depends on`] : []),
    ...(unused.untried > 0 ? [`the checks use ${counted(unused.untried, 'further value')}, which it would take too long to vary`] : []),
  ];
}

/** With its comma, or with the parentheses if it is alone in them. A channel can't be without attributes. */
function removeAttribute({ channels }: SystemCode, text: string, span: Span): TextEdit {
  const { uri, start, end } = span;
  const channel = channels.find(({ attributes }) => attributes.length === 1 && contains(attributes[0]!.span, span));
  if (channel) return { span: fixedSpan(channel.span), text: '' };
  const before = text.slice(Math.max(0, start - 200), start);
  const after = text.slice(end, end + 200);
  const opening = /[ \t]*(\bwith\s*)?\(\s*$/.exec(before)?.[0].length;
  const closing = /^\s*,?\s*\)/.exec(after)?.[0].length;
  if (opening && closing) return { span: { uri, start: start - opening, end: end + closing }, text: '' };
  const next = /^\s*,\s*/.exec(after)?.[0].length ?? 0;
  const previous = next > 0 ? 0 : (/,[ \t]*$/.exec(before)?.[0].length ?? 0);
  return { span: { uri, start: start - previous, end: end + next }, text: '' };
}
