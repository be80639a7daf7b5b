import { printable } from '../base/printable.ts';

/** Text for an element or a quoted attribute of XML or HTML. XML 1.0 can't represent most control characters, so they are made visible. */
export function escapeXml(text: string): string {
  return printable(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll('\n', '&#10;')
    .replaceAll('\t', '&#9;');
}
