import type { RunSummary, Timeline } from '../../../execution/simulator/summary/summary.ts';
import type { RunView, SourcePlace } from '../../../output/editor-api/view-model.ts';
import { h, withCode } from '../shared/dom.ts';
import type { Film } from '../stage/film.ts';
import type { Wave } from '../stage/wave.ts';
import { describeWave } from '../stage/wave-words.ts';
import { summaryView } from './summary-view.ts';

interface Actions {
  readonly reveal: (place: SourcePlace) => void;
  readonly rerun: (seed: number | undefined, variant?: string) => void;
}

/** The panel's summaries of a sweep and of the shown run. A violation has a view of its own, which replaces the latter. */
export function runSummaries(
  { sweep: all, summary, summaryPlaces, cause, variant, seed }: RunView,
  actions: Actions,
  film: Film | null,
): Readonly<Record<'sweep' | 'sentence' | 'details', readonly HTMLElement[]>> {
  const sweep = all ? [summaryView(all, { current: variant, open: (row) => actions.rerun(row.seed ?? seed, row.variant) })] : [];
  if (cause || !summary) return { sweep, sentence: [], details: [] };
  const reveal = (link: number): void => {
    const place = summaryPlaces?.[link];
    if (place) actions.reveal(place);
  };
  // The stage and the metrics tell what a report needs a timeline for.
  const { picture, result, isWarning } = summary;
  const plain = picture?.kind === 'timeline' ? { ...summary, picture: null, isWarning: isWarning || hasUnjudgedOutage(picture) } : summary;
  const isAboutWave = (result === 'holds' && !isWarning) || (film?.isWaveStuck && film.violationMs !== null);
  const told = film?.wave && isAboutWave ? leadWithWave(plain, film.wave, film) : plain;
  const view = summaryView(told, { heading: all ? 'h2' : 'h1', reveal });
  // The calls that contradict each other are the picture of their run.
  if (told.picture) return { sweep, sentence: [view], details: [] };
  const details = h('div', { class: 'run-summary' }, ...[...view.children].slice(1));
  if (told === plain && told.detail) view.append(h('p', { class: 'lead' }, ...withCode(told.detail)));
  return { sweep, sentence: [view], details: [details] };
}

/** An outage gets a tick only if an expectation allows it. */
function hasUnjudgedOutage({ strips }: Timeline): boolean {
  return strips.some(({ outages }) => outages.length > 0) && strips.every(({ outageLimit }) => outageLimit === null);
}

/** How far something has spread says more than the call that started it. */
function leadWithWave(summary: RunSummary, wave: Wave, film: Film): RunSummary {
  const isWarning = wave.timesMs.length < wave.audience;
  return { ...summary, sentence: describeWave(wave, film), isWarning, detail: `${summary.sentence} ${summary.detail}`.trim() };
}
