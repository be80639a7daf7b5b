import type { Finding } from '../../src/findings/finding.ts';
import { findExtraHelp, headlineOf, listReasons, listRemarks, rankFixes } from '../../src/findings/words/findings.ts';
import { forEditor } from '../../src/output/report/brief-findings.ts';
import { markdownText } from '../../src/output/report/markdown.ts';
import { touches } from '../host/convert.ts';
import type { Session } from '../runs/session.ts';

/** The reasons and fixes of the harms at an offset, for an editor without the panel. */
export function hoverHarms(session: Session, uri: string, offset: number): string[] {
  const isThere = ({ explanation, span }: Finding): boolean => explanation !== undefined && span.uri === uri && touches(span, offset);
  if (session.findings(uri).some((finding) => isThere(finding) && !finding.isAccepted)) session.findFixes(uri);
  const harms = forEditor(session.findings(uri)).filter(isThere);
  return harms.flatMap((finding) => {
    const [fix] = rankFixes(finding);
    return [
      harms.length > 1 ? `**${markdownText(headlineOf(finding))}**` : '',
      [...listReasons(finding), ...listRemarks(finding)].map((reason) => `- ${markdownText(reason)}`).join('\n'),
      finding.expected ? `**Accepted:** ${markdownText(finding.expected.because ?? 'the file expects it')}` : '',
      markdownText(findExtraHelp(finding) ?? ''),
      fix ? `**Fix:** ${markdownText(fix.title)}.` : '',
      '---',
    ].filter(Boolean);
  });
}
