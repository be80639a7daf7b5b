// Builds the pages, the search index and the link check. It runs in the root of the repository.

import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Eleventy from '@11ty/eleventy';
import * as pagefind from 'pagefind';
import type { BundledTexts } from '../../src/base/bundled-texts.ts';
import { brokenLinks } from './check-links.ts';
import { fragmentFor } from './examples.ts';
import { createMarkdown } from './markdown.ts';
import { indexFile, navigationOf } from './navigation.ts';
import { collectPages, fileFor, readText } from './pages.ts';
import { pagePathOf, rootFrom } from './paths.ts';

/** The pages about working on dsys itself, which the search ranks below the manual. */
const forContributors = /^(CONTRIBUTING\.md|docs\/(architecture|background\/dependencies)\.md|(src|test|bench|language-server)\/)/;

/** Writes the pages into `output`, which already has the scripts and styles. Returns the broken links. */
export async function buildPages(output: string, texts: BundledTexts, libraryPages: ReadonlyMap<string, string>): Promise<string[]> {
  const markdown = await createMarkdown(texts);
  const { pages, images } = collectPages(markdown, libraryPages);
  const navigation = navigationOf(pages.find(({ file }) => file === indexFile)?.markdown ?? '').map(({ title, links }) => ({
    title,
    links: links.map(({ title, path, fragment }) => ({ title, href: pagePathOf(fileFor(path)) + fragment })),
  }));
  const firstExample = /^```dsys\n(.*?)^```/ms.exec(readText('README.md') ?? '')?.[1];
  if (firstExample === undefined) throw new Error('README.md has no dsys example for the playground to start with.');

  await new Eleventy('site/templates', output, {
    configPath: false,
    quietMode: true,
    config: (config) => {
      config.setLibrary('md', markdown);
      config.addGlobalData('navigation', navigation);
      config.addGlobalData('example', fragmentFor([['main.dsys', firstExample]]));
      for (const [at, source] of pages.entries()) {
        const path = pagePathOf(source.file);
        const data = { source, title: source.title, path, permalink: path, root: rootFrom(path), layout: 'manual.njk' };
        // Only Markdown: the manual quotes templates of other tools, such as `${{ … }}`.
        config.addTemplate(`page-${at}.md`, source.markdown, {
          ...data,
          isForContributors: forContributors.test(source.file),
          templateEngineOverride: 'md',
        });
      }
    },
  }).write();
  for (const image of images) cpSync(image, join(output, image));
  await writeSearchIndex(output);

  const names = readdirSync(output, { recursive: true, encoding: 'utf8' }).map((name) => name.replaceAll('\\', '/'));
  return brokenLinks(new Map(names.map((name) => [name, name.endsWith('.html') ? readFileSync(join(output, name), 'utf8') : null])));
}

async function writeSearchIndex(output: string): Promise<void> {
  try {
    const { index, errors } = await pagefind.createIndex();
    if (index) {
      errors.push(...(await index.addDirectory({ path: output })).errors);
      errors.push(...(await index.writeFiles({ outputPath: join(output, 'pagefind') })).errors);
    }
    if (errors.length > 0) throw new Error(`Couldn't build the search index: ${errors.join('; ')}`);
  } finally {
    await pagefind.close();
  }
}
