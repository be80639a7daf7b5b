// What the first screen says about a run, and what it leaves to the drawer.

import type { RunSummary } from '../../../execution/simulator/summary/summary.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import { unpackInfinities } from '../../../findings/explanation/infinities.ts';
import type { Tone } from '../../../findings/tone.ts';
import { describeFact, phraseFact } from '../../../findings/words/facts.ts';
import { toSentence } from '../../../findings/words/grammar.ts';
import { writeHeadline } from '../../../findings/words/headline.ts';
import { listDetails } from '../../../findings/words/run-summary.ts';
import { describeBands, groupBands } from '../../../output/editor-api/band-words.ts';
import type { RunView, SourcePlace } from '../../../output/editor-api/view-model.ts';
import { describeRule } from '../cause/broken-rule.ts';
import { buildHeadline, type FactLine, isAboutVictims, listFacts, splitSentences, writeFact, writeVictims } from '../frame/words.ts';
import { button, h, rich } from '../shared/dom.ts';
import { explainRun, listLeadingFacts } from '../stage/account.ts';
import { bandsAt } from '../stage/faults.ts';
import type { Film } from '../stage/film.ts';
import { describeLostKeys } from '../stage/keys/words.ts';
import { isCramped } from '../stage/page.ts';
import { historyFigure } from './history-figure.ts';
import { compareWithPrevious } from './previous-run.ts';
import { buildMeasures, summaryView } from './summary-view.ts';

interface Actions {
  readonly reveal: (place: SourcePlace) => void;
  readonly rerun: (seed: number | undefined, variant?: string) => void;
}

/** The `figures` are the table of a sweep, and the calls that contradict each other. */
type RunWords = Readonly<Record<'words' | 'figures' | 'details', readonly HTMLElement[]>>;

/** A measured figure agrees with a predicted one within this share. */
const tolerance = 0.1;
/** About three lines. */
const maxCrampedLength = 180;

export function tellRun(run: RunView, film: Film | null, actions: Actions): RunWords {
  const { sweep, summary, summaryPlaces, variant, seed } = run;
  const reveal = (link: number): void => {
    const place = summaryPlaces?.[link];
    if (place) actions.reveal(place);
  };
  const details = summary ? [...summaryView({ ...summary, measures: undefined, picture: null }, { reveal }).children].slice(1) : [];
  const history =
    summary?.picture?.kind === 'history' && !run.cause ? [h('div', { class: 'run-summary' }, historyFigure(summary.picture))] : [];
  return {
    words: tellShownRun(run, film, actions),
    figures: [
      ...(sweep
        ? [summaryView(sweep, { heading: 'h2', current: variant, open: (row) => actions.rerun(row.seed ?? seed, row.variant) })]
        : []),
      ...(summary?.measures && !sweep ? [h('div', { class: 'run-summary' }, buildMeasures(summary.measures))] : []),
      ...history,
    ],
    details: details.length > 0 ? [h('div', { class: 'run-summary' }, ...details)] : [],
  };
}

function tellShownRun(run: RunView, film: Film | null, actions: Actions): HTMLElement[] {
  const { summary, cause } = run;
  const explanation = explainRun(run);
  const facts = listLeadingFacts(explanation?.facts ?? []);
  const isOfCause = explanation !== undefined && explanation === cause?.explanation;
  const own = isOfCause ? toSentence(writeHeadline(explanation) + describeFaults(run)) : (summary?.sentence ?? run.scenario);
  const others =
    explanation && facts.length > 0 ? listDetails(explanation).filter((fact) => !facts.includes(fact) && !isAboutVictims(fact)) : undefined;
  const rest = others?.map(describeFact) ?? splitSentences(summary?.detail ?? '');
  const changes = film ? compareWithPrevious(film) : [];
  const isUnexplained = facts.every(({ kind }) => kind === 'unreached') || (run.passed && !cause);
  // A headline about a guarantee quotes its rule.
  const hasRule = cause?.documentation && explanation?.outcome.kind !== 'missed-guarantee' && !summary?.explainsDelay;
  const [remark] = [
    ...changes,
    ...(hasRule ? [describeRule({ ...cause, step: '' }, actions.reveal)] : []),
    ...compareWithPrediction(run),
    ...(isUnexplained ? tellForeseen(run) : []),
    h('p', { class: 'lead' }),
  ];
  const victims = tellVictims(run, film, others ? explanation?.asides : []);
  if (remark?.classList.contains('lead')) remark.append(...rich(fitSentences(rest, victims.textContent.length)));
  // A narrow panel has no room for both the victims and the details.
  const isBrief = victims.hasChildNodes() && facts.length > 1 && remark?.matches('.lead, .rule');
  const closing = isBrief ? h('p', {}) : (remark as HTMLElement);
  if (changes.length === 0) closing.prepend(victims);
  return [
    buildHeadline(cause ? 'stops' : findTone(summary), own),
    ...listFacts(facts.map((fact) => tellFact(fact, run, actions))),
    closing,
  ];
}

function tellVictims({ summary, cause, callers = [] }: RunView, film: Film | null, asides: readonly Fact[] = []): HTMLElement {
  // The cause of a violation knows nothing of the calls.
  const answers = (cause && summary?.explanation?.asides?.filter(({ kind }) => kind === 'wrong-answer')) ?? [];
  const victims = writeVictims(answers.length > 0 ? answers : [...asides, ...callers]);
  const lostKeys = film && describeLostKeys(film);
  if (lostKeys) victims.prepend(...rich(lostKeys), ' ');
  return victims;
}

/** In a cramped panel, as many whole sentences as fit after some characters. */
function fitSentences(sentences: readonly string[], taken: number): string {
  const texts = sentences.map((_, dropped) => sentences.slice(0, sentences.length - dropped).join(' '));
  const fits = (text: string): boolean => !isCramped() || taken + text.length <= maxCrampedLength;
  return texts.find(fits) ?? (taken > 0 ? '' : (sentences[0] ?? ''));
}

/** The headline of a violation names no fault, so this adds those of its moment. */
function describeFaults(run: RunView): string {
  if (!run.cause || run.explored || run.cause.explanation?.trigger.faults.length) return '';
  if (run.cause.explanation?.asides?.some((fact) => fact.kind === 'remark' && fact.remark === 'no-suspect')) return '';
  const groups = groupBands(bandsAt(run, run.cause.timeMs));
  return groups.length === 0 || groups.length > 2 ? '' : `, while ${groups.map((same) => describeBands(same, run.topology)).join(' and ')}`;
}

/** An outage, or a value that misses some members, gets a tick only if an expectation allows it. */
function findTone(summary: RunSummary | undefined): Tone {
  if (summary?.result !== 'holds') return summary?.result === 'breaks' ? 'stops' : 'unknown';
  const strips = summary.picture?.kind === 'timeline' ? summary.picture.strips : [];
  const isUnjudged = strips.some(({ outages }) => outages.length > 0) && strips.every(({ outageLimit }) => outageLimit === null);
  const { outcome, arrivals } = summary.explanation ?? {};
  const isPartial = outcome?.kind === 'reaches' && outcome.count < outcome.total && !arrivals?.limit;
  return isUnjudged || isPartial ? 'risk' : 'ok';
}

function tellFact(fact: Fact, { summary, summaryPlaces, comparison, isGenerated }: RunView, { reveal }: Actions): FactLine {
  const place = summaryPlaces?.[summary?.links.findIndex(({ span }) => span.start === fact.span?.start) ?? -1];
  const predicted = unpackInfinities(comparison?.facts)?.find(({ kind }) => kind === fact.kind);
  const remark = predicted && compareFacts(predicted, fact);
  return {
    content: [...writeFact(fact), ...(remark ? [' ', h('span', { class: 'note' }, ...rich(remark))] : [])],
    aside: place && !isGenerated ? button({ class: 'link place', onclick: () => reveal(place) }, `line ${place.line + 1}`) : undefined,
  };
}

/** Null if they have no figure in common. */
function compareFacts(predicted: Fact, measured: Fact): string | null {
  const figures = new Map<string, unknown>(Object.entries(measured));
  const matches = Object.entries(predicted).flatMap(([name, value]) => {
    const other = figures.get(name);
    if (name === 'at' || typeof value !== 'number' || typeof other !== 'number') return [];
    const isExact = (Number.isInteger(value) && Number.isInteger(other)) || value === Infinity;
    return isExact ? other === value : Math.abs(other - value) <= tolerance * value;
  });
  if (matches.length === 0) return null;
  return matches.every(Boolean) ? '=\u00a0as\u00a0predicted' : `≠ predicted: ${phraseFact(predicted)}`;
}

function compareWithPrediction({ comparison }: RunView): HTMLElement[] {
  if (comparison?.agrees === undefined) return [];
  const ending = comparison.agrees ? 'The runs agree.' : "The runs don't show that.";
  return [h('p', { class: 'note' }, ...rich(`The checks predict that ${comparison.predicted}. ${ending}`))];
}

function tellForeseen(run: RunView): HTMLElement[] {
  const foreseen = unpackInfinities(run.foreseen);
  if (!foreseen) return [];
  const facts = listLeadingFacts(foreseen.facts);
  return [h('p', {}, h('b', {}, 'The checks say: '), ...rich([toSentence(writeHeadline(foreseen)), ...facts.map(describeFact)].join(' ')))];
}
