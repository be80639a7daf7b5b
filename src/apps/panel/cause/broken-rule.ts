// Which property a run violates.

import type { CauseView, SourcePlace } from '../../../output/editor-api/view-model.ts';
import { button, h, withCode } from '../shared/dom.ts';

export function describeRule({ step, property, place, documentation }: CauseView, reveal: (place: SourcePlace) => void): HTMLElement {
  const name = place ? button({ class: 'link', title: 'Go to this property', onclick: () => reveal(place) }, property) : property;
  return h(
    'p',
    { class: 'rule' },
    'This breaks ',
    name,
    ...withCode(documentation === '' ? '.' : `: “${firstSentence(documentation)}”`),
    ...withCode(step ? ` ${step}` : ''),
  );
}

/** Only the first sentence of a property's documentation is quoted. */
function firstSentence(documentation: string): string {
  const text = documentation.replace(/\s+/g, ' ').trim();
  return /^.*?[.!?](?= |$)/.exec(text)?.[0] ?? text;
}
