import { readFileSync } from 'node:fs';

/** A page of docs/guides, cut in two before one of its headings. */
export function guideAround(page: string, heading: string): { readonly before: string; readonly after: string } {
  const text = readFileSync(new URL(`../../docs/guides/${page}.md`, import.meta.url), 'utf8');
  const at = text.indexOf(`\n## ${heading}\n`);
  if (at < 0) throw new Error(`docs/guides/${page}.md has no section "${heading}".`);
  return { before: text.slice(0, at), after: text.slice(at) };
}
