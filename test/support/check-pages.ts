import { readdirSync, readFileSync } from 'node:fs';
import type { FindingCode } from '../../src/findings/finding.ts';

const folder = new URL('../../docs/checks/', import.meta.url);

/** A block of dsys in a page; `name` where it is a file beside the others. */
export interface PageExample {
  readonly name: string | undefined;
  readonly text: string;
}

/** Codes of the pages whose names match, ascending. */
export function pagesOf(pattern: RegExp): FindingCode[] {
  const codes = readdirSync(folder).map((name) => name.replace(/\.md$/, ''));
  return codes.filter((code) => pattern.test(code)).sort() as FindingCode[];
}

/**
 * The examples of a page, in order: the first that has no name shows the finding, the next is free of it. A `diff` block stands for the
 * first example with these changes.
 */
export function examplesOf(code: string): PageExample[] {
  const page = readFileSync(new URL(`${code}.md`, folder), 'utf8');
  const blocks = [...page.matchAll(/```(dsys|diff)(?: (\S+\.dsys))?\n([\s\S]*?)```/g)];
  return blocks.map(([, kind, name, text = '']) => ({ name, text: kind === 'diff' ? applyDiff(blocks[0]?.[3] ?? '', text) : text }));
}

/** A line `…` separates the changes, each of which must fit exactly one place. */
function applyDiff(text: string, diff: string): string {
  let result = `\n${text}`;
  for (const change of diff.split(/^…\n/m)) {
    const without = (lines: RegExp): string => `\n${change.replace(lines, '').replace(/^./gm, '')}`;
    const around = result.split(without(/^\+.*\n/gm));
    if (around.length !== 2) throw new Error(`This change fits ${around.length - 1} places:\n${change}`);
    result = around.join(without(/^-.*\n/gm));
  }
  return result.slice(1);
}
