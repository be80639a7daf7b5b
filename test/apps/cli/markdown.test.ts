/*
 * Runs the sessions in the Markdown files of this folder: a heading is a test in a folder of its own, a `dsys NAME` block is a
 * file, a `console` block holds commands after `$ ` and what they print, stdout before stderr, then `exit N` unless it is 0.
 * UPDATE=1 rewrites the blocks.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { folderWith, Package } from './dsys.ts';

const here = fileURLToPath(new URL('.', import.meta.url));
let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

const pages = ['../../../docs/guides/review.md'];

for (const name of [...readdirSync(here).filter((entry) => entry.endsWith('.md')), ...pages]) {
  const path = join(here, name);
  const sections = sectionsOf(readFileSync(path, 'utf8'));
  describe(name, () => {
    for (const [index, section] of sections.entries()) {
      if (!section.includes('```console')) continue;
      it(/^#+ (.*)/.exec(section)?.[1] ?? name, async () => {
        const actual = await replay(section);
        if (process.env.UPDATE) sections[index] = actual;
        else expect(actual).toBe(section);
      });
    }
    afterAll(() => {
      if (process.env.UPDATE) writeFileSync(path, sections.join(''));
    });
  });
}

/** A text cut before its headings; what a command prints may look like one. */
function sectionsOf(text: string): string[] {
  const sections = [''];
  let isFenced = false;
  for (const line of text.split(/(?<=\n)/)) {
    if (line.startsWith('```')) isFenced = !isFenced;
    if (!isFenced && /^#+ /.test(line)) sections.push('');
    sections[sections.length - 1] += line;
  }
  return sections;
}

/** The section with the output that its commands have now. */
async function replay(section: string): Promise<string> {
  const files = Object.fromEntries([...section.matchAll(/^```dsys (\S+)\n(.*?)^```$/gms)].map(([, name, text]) => [name, text]));
  const folder = folderWith(files as Record<string, string>);
  try {
    let output = '';
    let at = 0;
    for (const match of section.matchAll(/(?<=^```console\n).*?(?=^```$)/gms)) {
      output += section.slice(at, match.index) + (await dsys.replay(match[0], folder));
      at = match.index + match[0].length;
    }
    return output + section.slice(at);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
