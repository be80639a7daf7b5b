import { foldNames } from '../../../base/copy-names.ts';
import type { Span } from '../../../base/source.ts';
import { spanAfter, spanBefore } from '../../../base/source.ts';
import { listed } from '../../../base/units.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { GroupCode, SystemCode } from '../../../language/model/system-code.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { type DoubtfulRelay, findNeededRelays, type NeededRelays } from './needed-relays.ts';

/** DS3303: a pass needs nodes to forward that may well be hosts. Other such nodes are named as an assumption. */
export function unstatedRelays({ code, report, notChecked, assumedHere }: SystemUnderCheck): Finding[] {
  const needs = findNeededRelays(report.card);
  const groups = [...new Set(needs.flatMap((need) => need.likely))].sort((a, b) => a.index - b.index);
  const likely = foldNames(
    code.copies,
    groups.map(({ name }) => name),
  );
  if (likely.length > 0) assumedHere(`${listed(likely)} ${likely.length === 1 ? 'forwards' : 'forward'} messages (\`forwards: true\`)`);
  return needs.flatMap((need) => {
    const { subject, doubtful } = need;
    const names = doubtful.map(({ group }) => group.name);
    if (names.length === 0) return [];
    const paths = foldNames(code.copies, names);
    const text = `whether ${listed(paths)} ${paths.length === 1 ? 'forwards' : 'forward'} the messages of \`${subject.name}\`; say so with \`forwards\``;
    notChecked(gapId('unstated-relays', [subject.name, ...names]), text);
    const certain = doubtful.filter(({ isCertain }) => isCertain);
    return certain.length > 0 ? reportRelays(code, need, certain) : [];
  });
}

function reportRelays(code: SystemCode, { subject, span }: NeededRelays, relays: readonly DoubtfulRelay[]): Finding {
  const names = relays.map(({ group }) => group.name);
  const facts = relays.map(({ group, doubt }): Fact => ({ kind: 'doubtful-relay', name: group.name, doubt, span: group.nameSpan }));
  const fixes = [true, false].map((forwards) => ({
    title: `If ${forwards ? 'these are routers' : 'they are hosts'}, add \`(forwards: ${forwards})\``,
    edits: relays.map(({ group }) => addAttribute(code.groups[group.index]!, `forwards: ${forwards}`)),
  }));
  return {
    code: 'DS3303',
    severity: 'warning',
    span,
    ...tell({ subject, outcome: { kind: 'needs-relays', names, stops: subject.kind === 'deployment' }, trigger: noTrigger, facts }),
    why: 'A group without `forwards` counts as routers. Real servers pass on only what their own software relays.',
    fixes,
  };
}

function addAttribute({ attributes: [first], span }: GroupCode, text: string): { readonly span: Span; readonly text: string } {
  if (!first) return { span: spanAfter(span), text: ` (${text})` };
  return { span: spanBefore(first.span), text: `${text}, ` };
}
