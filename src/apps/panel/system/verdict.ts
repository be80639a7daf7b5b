// The top of the system view: the worst thing that is true, its cause and its fix, followed by the other problems.

import type { Headline } from '../../../analysis/views/overview/system-overview.ts';
import { formatTime, listed } from '../../../base/units.ts';
import { dropRanges, type Located, type SystemView } from '../../../output/editor-api/system-view.ts';
import { buildHeadline, listFacts, writeFact, writeVictims } from '../frame/words.ts';
import { button, h } from '../shared/dom.ts';
import { listLeadingFacts } from '../stage/account.ts';
import { listInsertions } from './fix-card.ts';
import type { SystemChoices, SystemHost } from './host.ts';
import { heading, mark, placeLink, rich, sentence, shortList, toneOfVerdict } from './parts.ts';

export function tellVerdict({ overview: { headline, notChecked, rows, promises } }: SystemView, host: SystemHost): HTMLElement[] {
  const { explanation, verdict, span } = headline;
  const title = buildHeadline(
    toneOfVerdict[verdict],
    `${verdict === 'accepted' ? 'Accepted: ' : ''}${headline.text.replace(/(?<![.…])$/, '.')}`,
  );
  const places = listLeadingFacts(explanation?.facts ?? []).map((fact, at) => fact.span ?? (at === 0 ? span : undefined));
  if (!explanation || places.length === 0) {
    const [gap] = verdict === 'holds' && !promises ? notChecked : [];
    const more = notChecked.length > 1 ? `, and ${notChecked.length - 1} more` : '';
    const open = gap ? [h('p', { class: 'lead reason' }, ...sentence(`Not checked: ${gap.briefText ?? gap.text}${more}`))] : [];
    return [title, h('p', { class: 'reason' }, ...tellInjected(headline), ...causeOf(headline, host)), ...open];
  }
  const { facts: causes, asides = [] } = dropRanges(explanation);
  const facts = listLeadingFacts(causes);
  // The deployments below a service are its causes.
  const isVictim = (name: string): boolean =>
    explanation.subject.kind !== 'service' || rows.some((row) => row.name === name && row.kind === 'service');
  const names = headline.affected?.filter(isVictim) ?? [];
  const scope = writeVictims(names.length > 0 ? [{ kind: 'affected', names }, ...asides] : asides);
  return [
    title,
    ...listFacts(
      facts.map((fact, at) => ({ content: writeFact(fact), range: places[at], aside: places[at] && placeLink(places[at], host) })),
    ),
    h('p', { class: 'reason' }, ...tellInjected(headline), scope),
  ];
}

function tellInjected({ run, explanation }: Located<Headline>): (Node | string)[] {
  if (!run) return [];
  const at = explanation?.outcome.kind === 'violated' ? explanation.outcome.at : null;
  const when = at ? ` at ${formatTime(at)}` : '';
  if (run.actions.length === 0) return rich(`This happens${when} in the generated run \`${run.scenario.name}\`. `);
  return rich(`This happens in a run that injects ${listed(run.actions, 2)} at ${formatTime(run.start)}. `);
}

/** The first screen has only the leading facts. */
export function tellWholeCause({ overview: { headline } }: SystemView, host: SystemHost): HTMLElement[] {
  return headline.explanation && headline.cause ? [h('section', {}, h('b', {}, 'Why: '), ...causeOf(headline, host))] : [];
}

/** The other problems, or the other things that are survived. */
export function othersView(
  { overview: { headline, others } }: SystemView,
  host: SystemHost,
  choices: SystemChoices,
  isComplete: boolean,
): HTMLElement[] {
  if (others.length === 0) return [];
  const isRepeated = ({ fix, help }: Located<Headline>): boolean => fix === null && help === headline.help;
  const items = others.map((other) =>
    h(
      'li',
      {},
      mark(toneOfVerdict[other.verdict]),
      ' ',
      h('b', {}, ...claimOf(other)),
      ' ',
      ...causeOf(other, host),
      ...(isRepeated(other) ? [] : remedyOf(other, host)).flatMap((remedy) => [h('br'), remedy]),
    ),
  );
  const holding = others.filter(({ verdict }) => verdict === 'holds').length;
  const title =
    holding === 0
      ? 'Other problems'
      : holding < others.length
        ? 'Other results'
        : headline.verdict === 'holds'
          ? 'Other checks that pass'
          : 'Checks that pass';
  return [h('section', { class: 'marked' }, heading(title), ...shortList(choices, 'others', items, 3, isComplete))];
}

export function changesView({ changes }: SystemView): HTMLElement[] {
  if (changes === undefined) return [];
  const items = changes.items.map(({ tone, text }) => h('li', {}, mark(tone), ' ', ...sentence(text)));
  return [
    h(
      'section',
      { class: 'marked' },
      heading(changes.title),
      items.length > 0 ? h('ul', {}, ...items) : h('p', {}, 'No result has changed.'),
    ),
  ];
}

function claimOf({ verdict, text }: Located<Headline>): (Node | string)[] {
  return sentence(verdict === 'accepted' ? `Accepted: ${text}` : text, true);
}

function causeOf({ verdict, cause, span }: Located<Headline>, host: SystemHost): (Node | string)[] {
  return [...(cause === null ? [] : [...sentence(cause), ' ']), ...(verdict === 'holds' ? [] : [placeLink(span, host)])];
}

function remedyOf({ fix, help }: Located<Headline>, { applyFix }: SystemHost): HTMLElement[] {
  if (fix === null) return help === null ? [] : [h('span', {}, h('b', {}, 'What to do: '), ...sentence(help))];
  const title = applyFix
    ? [button({ class: 'link fix', title: 'Apply this fix', onclick: () => applyFix(fix) }, ...rich(fix.title))]
    : sentence(fix.title);
  return [h('span', {}, h('b', {}, 'Fix: '), ...title, ...(applyFix ? [] : listInsertions(fix)))];
}
