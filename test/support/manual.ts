import { readFileSync } from 'node:fs';

/** A page of the manual, such as `guides/services`. */
export function readPage(page: string): string {
  return readFileSync(new URL(`../../docs/${page}.md`, import.meta.url), 'utf8');
}

/** A section of a page with its subsections, from its `##` heading on. */
export function readSection(page: string, heading: string): string {
  const sections: string[] = readPage(page).split(/^(?=## )/m);
  const section: string | undefined = sections.find((text) => text.startsWith(`## ${heading}\n`));
  if (section === undefined) throw new Error(`docs/${page}.md has no section "${heading}".`);
  return section;
}

/** The contents of the code blocks of one language, or of several as in `text|console`. */
export function listBlocks(text: string, languages: string): string[] {
  return Array.from(text.matchAll(new RegExp(`^\`\`\`(?:${languages})\\b[^\\n]*\\n(.*?)^\`\`\``, 'gms')), ([, block]) => block as string);
}

/** The first example of a page that has this text. */
export function findExample(page: string, part = '', languages = 'dsys'): string {
  const example: string | undefined = listBlocks(readPage(page), languages).find((text) => text.includes(part));
  if (example === undefined) throw new Error(`docs/${page}.md has no example with "${part}".`);
  return example;
}
