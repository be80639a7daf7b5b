import { withEdits } from '../../base/edits.ts';
import type { Finding, Fix, TextEdit } from '../../base/finding.ts';
import { ifDecided, Work } from '../../base/work.ts';

/* The fix for a syntax error is a guess. It is only preferred once the fixed text has been parsed, and has no new error. */

/** The characters that are parsed again for one file. A longer file still gets one attempt. */
const maxReparsed = 200_000;

export function verifyFixes(text: string, findings: readonly Finding[], findErrors: (text: string) => readonly Finding[]): Finding[] {
  const work = new Work(Math.max(maxReparsed, text.length));
  const isHarmless = ({ edits }: Fix, fixed: Finding): boolean => {
    work.spend(text.length);
    const others = findings.filter((other) => other !== fixed);
    const known = new Set(others.map(({ span }) => moveOffset(span.start, edits)));
    const after = findErrors(withEdits(text, edits));
    return after.length <= others.length && after.every(({ span }) => known.has(span.start));
  };
  const verify = (fix: Fix, finding: Finding): Fix => {
    if (!fix.preferred) return fix;
    const harmless = ifDecided(() => [fix, ...reuseCloser(text, fix)].find((each) => isHarmless(each, finding)));
    return harmless ?? { title: fix.title, edits: fix.edits };
  };
  return findings.map((finding) => (finding.fixes ? { ...finding, fixes: finding.fixes.map((fix) => verify(fix, finding)) } : finding));
}

/** If a fix puts brackets around something, the closing one may be there already. */
function reuseCloser(text: string, fix: Fix): Fix[] {
  const [edit, ...others] = fix.edits;
  if (!edit || others.length > 0 || !/[)\]]$/.test(edit.text) || text[edit.span.end] !== edit.text.at(-1)) return [];
  const { uri, start, end } = edit.span;
  return [{ ...fix, edits: [{ span: { uri, start, end: end + 1 }, text: edit.text }] }];
}

function moveOffset(offset: number, edits: readonly TextEdit[]): number {
  const earlier = edits.filter(({ span }) => span.end <= offset);
  return earlier.reduce((moved, { span, text }) => moved + text.length - (span.end - span.start), offset);
}
