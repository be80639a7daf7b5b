// Renders Markdown as GitHub does, with links that lead to pages of the site, highlighted code and "Try it" links.

import { posix } from 'node:path';
import Slugger from 'github-slugger';
import MarkdownIt, { type MarkdownIt as Markdown, type Token } from 'markdown-it';
import { createHighlighter, type Grammar, type LanguageRegistration } from 'shiki';
import type { BundledTexts } from '../../src/base/bundled-texts.ts';
import dsysGrammar from '../../syntaxes/dsys.tmLanguage.json';
import { tokenKind } from '../shared/tokens.ts';
import { type Block, exampleOf, fragmentFor, withImports } from './examples.ts';
import { fileFor, type Page, readText } from './pages.ts';
import { isExternal, isImage, pagePathOf, rootFrom, targetOf } from './paths.ts';

/** The data that Eleventy passes along with a page. */
interface Environment {
  readonly source?: Page;
}

const languages = ['sh', 'yaml', 'json', 'toml', 'js', 'python'];
const { escapeHtml } = new MarkdownIt().utils;

export async function createMarkdown(texts: BundledTexts): Promise<Markdown> {
  const highlighter = await createHighlighter({ themes: [], langs: [dsysGrammar as unknown as LanguageRegistration, ...languages] });
  const known = new Set(highlighter.getLoadedLanguages());
  const markdown = new MarkdownIt({ html: true });

  markdown.core.ruler.push('site', ({ tokens, env }) => {
    const { source } = env as Environment;
    if (!source) return;
    addAnchors(tokens);
    rewriteLinks(tokens, source.file);
    // The policy of the pages forbids style attributes.
    for (const cell of tokens.filter((token) => token.attrGet('style') !== null)) {
      cell.attrs = [['class', String(cell.attrGet('style')).replace('text-align:', '')]];
    }
  });

  markdown.renderer.rules.fence = (tokens, at, _options, env) => {
    const source = (env as Environment).source as Page;
    const { language, ...block } = blockOf(tokens[at] as Token);
    const code = known.has(language) ? highlight(highlighter.getLanguage(language), block.text) : escapeHtml(block.text);
    const fragment = language === 'dsys' ? playgroundFragment(source, block, tokens, texts) : null;
    const link = fragment && `<a class="try" href="${rootFrom(source.file)}playground/index.html${fragment}">Try it</a>`;
    const name = /\.\w+$/.test(block.label) ? `<span>${escapeHtml(block.label)}</span>` : '';
    const bar = link || name ? `<div class="bar" data-pagefind-ignore>${name}${link ?? ''}</div>` : '';
    return `<div class="code">${bar}<pre tabindex="0"><code>${code}</code></pre></div>\n`;
  };
  return markdown;
}

function blockOf({ info, content }: Token): Block & { readonly language: string } {
  const [language = '', ...label] = info.trim().split(/\s+/);
  return { language, label: label.join(' '), text: content };
}

function playgroundFragment({ file, isSource }: Page, block: Block, tokens: readonly Token[], texts: BundledTexts): string | null {
  if (isSource) return /^system /m.test(block.text) ? fragmentFor(withImports([file, readText(file) ?? ''], readText)) : null;
  const files = exampleOf(file, block, tokens.filter(({ type }) => type === 'fence').map(blockOf), texts);
  return files && fragmentFor(files);
}

function addAnchors(tokens: readonly Token[]): void {
  const slugger = new Slugger();
  for (const [at, token] of tokens.entries()) {
    if (token.type !== 'heading_open') continue;
    const words = tokens[at + 1]?.children?.filter(({ type }) => type === 'text' || type === 'code_inline') ?? [];
    token.attrSet('id', slugger.slug(words.map(({ content }) => content).join('')));
  }
}

function rewriteLinks(tokens: readonly Token[], file: string): void {
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    const link = token.attrGet('href');
    if (typeof link !== 'string' || isExternal(link) || /^[#/]/.test(link)) continue;
    const { path, fragment } = targetOf(file, link);
    if (!isImage(path)) token.attrSet('href', encodeURI(posix.relative(posix.dirname(file), pagePathOf(fileFor(path)))) + fragment);
  }
}

function highlight(grammar: Grammar, code: string): string {
  let stack: Parameters<Grammar['tokenizeLine']>[1] = null;
  const lines = code
    .trimEnd()
    .split('\n')
    .map((line) => {
      const { tokens, ruleStack } = grammar.tokenizeLine(line, stack);
      stack = ruleStack;
      const spans = tokens.map(({ startIndex, endIndex, scopes }) => {
        const text = line.slice(startIndex, endIndex);
        const kind = tokenKind(scopes, text);
        return kind ? `<span class="${kind}">${escapeHtml(text)}</span>` : escapeHtml(text);
      });
      return spans.join('');
    });
  return lines.join('\n');
}
