// What to do about the headline: a fix with the lines that it changes, or else advice.

import { counted } from '../../../base/units.ts';
import type { Fix } from '../../../findings/finding.ts';
import type { DiffLine } from '../../../findings/fix-diff.ts';
import { insertedLines } from '../../../findings/inserted-lines.ts';
import type { Change, Located, Preview, SystemView } from '../../../output/editor-api/system-view.ts';
import { button, h } from '../shared/dom.ts';
import type { SystemHost } from './host.ts';
import { rich, sentence } from './parts.ts';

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
    ...drawDiff(diff),
    ...(diff.length > 0 ? [] : listInsertions(fix)),
  ];
}

/** The card of a repair, or of a fix that has a price. */
export function buildPreviewCard({ title, effect, notes, change, also }: Preview, { applyFix }: SystemHost): HTMLElement {
  const box = h('input', { type: 'checkbox' }) as HTMLInputElement;
  const listChosen = (): Change | undefined => (box.checked ? also?.change : change);
  const apply = (): void => applyFix?.({ title, edits: listChosen()?.edits ?? [] });
  const head = h(
    'p',
    {},
    h('span', {}, h('b', {}, ...rich(`${title}.`)), effect ? ` ${effect}` : ''),
    ...(change ? [button({ class: 'apply', onclick: apply }, 'Apply')] : []),
  );
  const offer = also ? [h('p', {}, h('span', {}, h('label', {}, box, ' ', ...rich(also.title))))] : [];
  const told = notes.map((note) => h('p', {}, h('span', {}, ...rich(note))));
  let diff = drawDiff(change?.diff ?? []);
  box.onchange = (): void => {
    for (const line of diff) line.remove();
    diff = drawDiff(listChosen()?.diff ?? []);
    offer[0]?.before(...diff);
  };
  return h(
    'div',
    { class: 'frame-footer is-preview', role: 'group', 'aria-label': 'Preview', tabindex: 0 },
    head,
    ...told,
    ...diff,
    ...offer,
  );
}

function drawDiff(diff: readonly DiffLine[]): HTMLElement[] {
  return diff.map(({ sign, text }) => h('code', { class: sign === '-' && 'removed' }, `${sign} ${text.trim()}`));
}

/** The lines that a fix puts into a manifest. */
export function listInsertions({ edits }: Located<Fix>): HTMLElement[] {
  return edits.flatMap(({ span, text }) => {
    const inserted = insertedLines(span.uri, text);
    return inserted === null ? [] : h('p', {}, h('span', {}, `At ${span.uri}:${span.line + 1}:`, h('code', { class: 'lines' }, inserted)));
  });
}
