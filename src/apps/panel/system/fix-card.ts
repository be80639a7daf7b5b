// What to do about the headline: a fix with the lines that it changes, or else advice.

import type { Fix } from '../../../base/finding.ts';
import { insertedLines } from '../../../base/inserted-lines.ts';
import { counted } from '../../../base/units.ts';
import type { Located, SystemView } from '../../../output/editor-api/system-view.ts';
import { button, h } from '../shared/dom.ts';
import type { SystemHost } from './host.ts';
import { sentence } from './parts.ts';

export function buildFixCard(view: SystemView, host: SystemHost, showFix: (title: string) => void): HTMLElement {
  const { fix } = view.overview.headline;
  const content = fix ? describeFix(view, fix, host, showFix) : advise(view, host);
  return h('div', { class: 'frame-footer', role: 'group', 'aria-label': 'What to do', tabindex: 0 }, ...content);
}

function advise({ overview, source, topology, map }: SystemView, { applyFix }: SystemHost): HTMLElement[] {
  const { help } = overview.headline;
  if (help !== null) return [h('p', {}, h('span', {}, h('b', {}, 'What to do: '), ...sentence(help)))];
  const drag = applyFix && source?.newLink ? ' To link two nodes, drag between them, or press L on each.' : '';
  return topology || map ? [h('p', { class: 'note hint' }, `Click a node or zone to fail or repair it.${drag}`)] : [];
}

function describeFix(view: SystemView, fix: Located<Fix>, { applyFix }: SystemHost, showFix: (title: string) => void): HTMLElement[] {
  const { otherFixes = [] } = view.overview.headline;
  const [next] = otherFixes;
  const diff = view.source?.diffs[fix.title] ?? [];
  const label = `Apply: ${fix.title.replaceAll('`', '')}`;
  return [
    h(
      'p',
      {},
      h('span', {}, h('b', {}, 'Fix: '), ...sentence((diff.length > 0 && fix.caption) || fix.title)),
      ...(next
        ? [button({ class: 'link other-fix', onclick: () => showFix(next.title) }, counted(otherFixes.length, 'other fix', 'other fixes'))]
        : []),
      ...(applyFix
        ? [button({ class: 'apply', title: 'Apply this fix', 'aria-label': label, onclick: () => applyFix(fix) }, 'Apply')]
        : []),
    ),
    ...diff.map(({ sign, text }) => h('code', { class: sign === '-' && 'removed' }, `${sign} ${text.trim()}`)),
    ...(diff.length > 0 ? [] : listInsertions(fix)),
  ];
}

/** The lines that a fix puts into a manifest. */
export function listInsertions({ edits }: Located<Fix>): HTMLElement[] {
  return edits.flatMap(({ span, text }) => {
    const inserted = insertedLines(span.uri, text);
    return inserted === null ? [] : h('p', {}, h('span', {}, `At ${span.uri}:${span.line + 1}:`, h('code', { class: 'lines' }, inserted)));
  });
}
