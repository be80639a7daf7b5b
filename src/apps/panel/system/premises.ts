// What the verdict rests on: whatever was not checked, accepted or assumed.

import type { SystemView } from '../../../output/editor-api/system-view.ts';
import { h } from '../shared/dom.ts';
import type { SystemChoices, SystemHost } from './host.ts';
import { heading, placeLink, sentence, shortList } from './parts.ts';

const kinds = [
  { key: 'notChecked', title: 'Not checked', most: 8 },
  { key: 'accepted', title: 'Accepted', most: 8 },
  { key: 'assumed', title: 'Assumed', most: 0 },
] as const;

export function premisesView({ overview }: SystemView, host: SystemHost, choices: SystemChoices, isComplete: boolean): HTMLElement[] {
  const parts = kinds.flatMap(({ key, title, most }) => {
    const items = overview[key].map(({ text, span }) => {
      const isOwn = span.line !== overview.span.line || span.uri !== overview.span.uri;
      return h('li', {}, ...sentence(text, key === 'accepted'), ...(isOwn ? [' ', placeLink(span, host)] : []));
    });
    if (items.length === 0) return [];
    return [
      h('dt', {}, title),
      h(
        'dd',
        {},
        ...shortList(choices, key, items, Math.max(most, overview[key].findLastIndex(({ isSpecific }) => isSpecific) + 1), isComplete),
      ),
    ];
  });
  return parts.length === 0 ? [] : [h('section', {}, heading('Assumptions and limits'), h('dl', { class: 'premises' }, ...parts))];
}
