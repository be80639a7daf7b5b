// Turns links that the user draws or deletes into edits of the text.

import type { SystemView } from '../../../output/editor-api/system-view.ts';
import { h } from '../shared/dom.ts';
import type { LinkEditor } from '../stage/host.ts';
import type { SystemHost } from './host.ts';

/** @param footer shows the new line in the place of the fix. */
export function createLinkEditor({ source, topology }: SystemView, { applyFix }: SystemHost, footer: HTMLElement): LinkEditor | undefined {
  if (!source?.newLink || !topology || !applyFix) return undefined;
  const { span, before, after } = source.newLink;
  const usual = [...footer.children];
  const write = (ends: readonly number[]): string => `${before}${ends.map((node) => topology.nodes[node]?.name).join(' -- ')}${after}`;
  const hint = h('p', { role: 'status' }, h('b', {}, `This goes after line ${span.line + 1}.`), 'Escape cancels.');
  // A second line would replace the attributes of the first.
  const exists = (ends: readonly number[]): boolean => topology.links.some(({ from, to }) => ends.includes(from) && ends.includes(to));
  const describe = (ends: readonly number[]): HTMLElement[] =>
    exists(ends) ? [h('p', { role: 'status' }, 'These nodes are linked already.')] : [hint, h('code', {}, `+ ${write(ends).trim()}`)];
  return {
    preview: (ends) => footer.replaceChildren(...(ends ? describe(ends) : usual)),
    add: (ends) => exists(ends) || applyFix({ title: 'Add a link', edits: [{ span, text: write(ends) }] }),
    offerRemoval(from, to) {
      const line = source.linkLines?.[topology.links.findLastIndex((link) => link.from === from && link.to === to)];
      if (!line) return null;
      const title = `Remove it from line ${line.line + 1}`;
      return { title, act: () => applyFix({ title, edits: [{ span: line, text: '' }] }) };
    },
  };
}
