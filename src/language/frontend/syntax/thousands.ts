import type { Finding } from '../../../findings/finding.ts';

const grouped = /(?<=[(\s])[1-9]\d{0,2}(?:,\d{3})+(?=[a-zA-Z/])/;

/** `serving(1,500/s, api)` parses, with one argument too many. If such a call is an error without a fix, this adds the likely one. */
export function explainThousands(finding: Finding, text: string): Finding {
  if (finding.severity !== 'error' || finding.fixes?.length) return finding;
  const { uri, start, end } = finding.span;
  const match = grouped.exec(text.slice(start, end));
  if (!match) return finding;
  const meant = match[0].replaceAll(',', '_');
  const span = { uri, start: start + match.index, end: start + match.index + meant.length };
  return {
    ...finding,
    help: `A comma separates arguments, also in \`${match[0]}\`. Thousands are separated by \`_\` or not at all.`,
    plain: finding.help === undefined ? {} : { help: finding.help },
    fixes: [{ title: `Change to \`${meant}\``, edits: [{ span, text: meant }] }],
  };
}
