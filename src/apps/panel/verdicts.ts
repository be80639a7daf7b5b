// The header and the list of verdicts, which show whether the system behaved as expected.

import { formatDuration } from '../../base/units.ts';
import { quote, shortenValue } from '../../findings/words/grammar.ts';
import type { RunView, SourcePlace, VerdictView } from '../../output/editor-api/view-model.ts';
import { type Bar, buildButton } from './frame/frame.ts';
import { button, h, withCode } from './shared/dom.ts';
import { momentText } from './shared/moment-text.ts';

export interface VerdictActions {
  readonly reveal: (place: SourcePlace) => void;
  readonly rerun: (seed: number | undefined) => void;
  /** Starts stepping through an exploration from the state that these steps lead to. */
  readonly walk: (path: readonly string[]) => void;
  readonly exportRun: () => void;
  readonly goTo: (timeMs: number) => void;
}

/** The badge with the overall verdict. */
export function badge(run: RunView): HTMLElement {
  const { passed, mark, explored, sweep, variant, seed, schedule, skipsSeeds, unreproduced } = run;
  const open = (text: string): HTMLElement => h('span', { class: 'badge open' }, text);
  if (run.stored?.hasVerdict === false) return h('span', { class: 'badge ran', title: 'This file has no verdict.' }, 'Recorded');
  if (explored?.isOpen) return open('Not proved');
  if (!passed) return mark === 'not-checked' ? open('? Open') : h('span', { class: 'badge failed' }, '✗ Failed');
  if (mark === 'breaks' || sweep?.result === 'breaks') return open(`Passed with ${variant}, but not with all`);
  if (unreproduced) return open('Not reproduced');
  if (isIdle(run)) return open('Nothing happened');
  if (mark === null && !schedule) return h('span', { class: 'badge ran', title: 'It promises nothing. Add an expect line.' }, 'Ran');
  const isOpen = mark ? mark === 'not-checked' : run.verdicts.some((each) => each.kind === 'expectation' && each.isOpen);
  if ((skipsSeeds || schedule) && !(run.stored && isOpen)) return open(`Seed ${seed} passed`);
  return isOpen ? open('? Open') : h('span', { class: 'badge passed' }, '✓ Passed');
}

/** The overall verdict, and what was run. */
export function buildBar(run: RunView, actions: Pick<VerdictActions, 'rerun' | 'walk' | 'exportRun'>, savePicture: () => void): Bar {
  const facts = [
    run.cause && run.passed ? 'expects this violation' : '',
    run.topology.system,
    run.faultModel ? `under ${run.faultModel}` : '',
    run.variant ?? '',
    run.schedule ? `adversarial order (${run.schedule})` : '',
    formatDuration(run.durationMs * 1e6),
    run.explored?.claims[0] ?? '',
    !run.explored && (run.seeds === 1 ? `seed ${run.seed}` : `${run.seeds.toLocaleString('en')} seeds`),
  ];
  const told = facts.flatMap((fact) => fact || []);
  const described = told.join(' · ');
  return {
    path: [
      badge(run),
      ...(run.isGenerated ? [] : [h('b', {}, run.scenario)]),
      // A narrow bar hides the facts, but other seeds have other figures.
      ...(run.explored || run.seeds === 1 ? [] : [h('span', { class: 'seed' }, `seed ${run.seed}`)]),
      h('span', { class: 'facts', title: described }, ...told.map((fact, at) => h('span', {}, ...withCode(at > 0 ? ` · ${fact}` : fact)))),
    ],
    buttons: [
      ...stepButton(run, actions.walk),
      ...(run.stored ? [] : [buildButton({ title: run.skipsSeeds ? 'Run all seeds' : 'Run again', act: () => actions.rerun(undefined) })]),
    ],
    more: [{ title: 'Save picture…', act: savePicture }, ...(run.stored ? [] : [{ title: 'Export…', act: actions.exportRun }])],
  };
}

/** The button that steps through an exploration. For a counterexample, it opens just before the last step. */
export function stepButton({ explored }: RunView, walk: VerdictActions['walk']): readonly HTMLElement[] {
  if (!explored) return [];
  const onclick = (): void => walk(explored.steps);
  return [button({ class: 'action', title: 'Choose what happens next', onclick }, 'Step through')];
}

/** The alert for a run-time error or a limit, which is shown above the results. */
export function problemView(run: RunView, reveal: VerdictActions['reveal']): readonly HTMLElement[] {
  const { problem, problemPlace: place } = run;
  if (!problem) return [];
  const link = place ? [button({ class: 'link', onclick: () => reveal(place) }, 'Show line')] : [];
  return [h('p', { class: 'problem', role: 'alert' }, ...withCode(describeTrigger(run) ?? problem), ' ', ...link)];
}

/** The headline has the error itself. */
function describeTrigger({ breach, summary, topology: { nodes } }: RunView): string | undefined {
  const [message] = breach?.error && summary ? breach.messages : [];
  if (!message) return undefined;
  const [from, to] = [message.from, message.to].map((node) => quote(nodes[node]?.name ?? ''));
  return `It happens while ${to} handles ${quote(`${message.name}(${shortenValue(message.content)})`)} from ${from}.`;
}

/** A run in which nothing happens passes without showing anything. */
export function idleView(run: RunView, addLines: (lines: readonly string[]) => void): readonly HTMLElement[] {
  if (!isIdle(run)) return [];
  const advice = 'No node sent a message or changed its state. Add a `workload`, or a `call` line in the scenario.';
  const { offeredCalls = [] } = run;
  const offer = offeredCalls.length > 0 ? [' ', button({ class: 'action', onclick: () => addLines(offeredCalls) }, 'Add some calls')] : [];
  return [h('p', { class: 'note' }, ...withCode(advice), ...offer)];
}

function isIdle({ scene, states, playback, passed, explored, summary, loads, stored }: RunView): boolean {
  if (loads || stored || summary?.explanation?.subject.kind === 'network') return false;
  const hasServices = playback?.diagram.boxes.some(({ isService }) => isService);
  return passed && !explored && !hasServices && scene?.sent.timesMs.length === 0 && states.timeMs.every((timeMs) => timeMs === 0);
}

export function notesView({ limitNote, unreproduced, comparison }: RunView): readonly HTMLElement[] {
  const stands = unreproduced && `The checks say that ${unreproduced}. These runs didn't show it, which doesn't rule it out.`;
  const compared = comparison ? [`Predicted: ${comparison.predicted}.`, `Measured: ${comparison.measured}.`] : [];
  return [...compared, stands, limitNote].flatMap((note) => (note ? h('p', { class: 'note' }, ...withCode(note)) : []));
}

/** What the result doesn't cover, followed by the assumptions of an exploration. */
export function notCheckedView({ notChecked = [], explored }: RunView): readonly HTMLElement[] {
  const caveat = (label: string, text: string): HTMLElement => h('p', { class: 'not-checked' }, h('b', {}, label), ...withCode(`${text}.`));
  return [
    ...notChecked.map((text) => caveat('Not checked: ', text)),
    ...(explored?.assumed ?? []).map((text) => caveat('Assumed: ', text)),
  ];
}

/** One line for each expectation and property. */
export function verdictsView(run: RunView, actions: VerdictActions): HTMLElement {
  return h('ul', { class: 'verdict-list', 'aria-label': 'Expectations' }, ...run.verdicts.map((verdict) => line(run, verdict, actions)));
}

/** `2 of 3 hold, 1 not checked` */
export function heldText({ verdicts, notChecked = [] }: RunView): string {
  const claims = verdicts.filter(({ isNote }) => !isNote);
  const open = Math.max(notChecked.length, claims.filter(({ isOpen }) => isOpen).length);
  if (claims.length + open === 0) return '';
  const gaps = open > 0 ? `, ${open} not checked` : '';
  return `${claims.filter(({ passed, isOpen }) => passed && !isOpen).length} of ${claims.length} hold${gaps}`;
}

function markOf({ isNote, isOpen, passed }: VerdictView): readonly [state: string, mark: string] {
  if (isNote) return ['note', 'i'];
  if (isOpen) return ['open', '?'];
  return passed ? ['passed', '✓'] : ['failed', '✗'];
}

function line(run: RunView, verdict: VerdictView, actions: VerdictActions): HTMLElement {
  const { place, timeMs, seed } = verdict;
  const text = h('code', {}, verdict.text);
  const isDrawn =
    !run.cause && run.summary?.picture?.kind === 'history' && run.verdicts.filter(({ detail }) => detail.includes('\n')).length === 1;
  const extras: HTMLElement[] = [];
  if (timeMs !== null) {
    extras.push(button({ class: 'link', onclick: () => actions.goTo(timeMs) }, `at ${momentText(timeMs)}`));
  }
  if (seed !== null && seed !== run.seed && !run.stored) {
    extras.push(button({ class: 'link', onclick: () => actions.rerun(seed) }, `show seed ${seed}`));
  }
  const [state, mark] = markOf(verdict);
  return h(
    'li',
    { class: state },
    h('span', { class: 'mark', role: 'img', 'aria-label': state === 'open' ? 'not checked' : state }, mark),
    h(
      'div',
      { class: 'said' },
      place ? button({ class: 'link expectation', title: 'Go to this line', onclick: () => actions.reveal(place) }, text) : text,
      // The picture above shows the conflicting calls that further lines list.
      h('span', { class: 'measured' }, ...withCode(isDrawn ? verdict.detail.replace(/:\n.*/s, '') : verdict.detail)),
      ...extras,
    ),
  );
}
