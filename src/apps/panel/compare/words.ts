// The headline and the facts of a ranking.

import { formatWholeShare, listed } from '../../../base/units.ts';
import type { Tone } from '../../../findings/tone.ts';
import { capitalised } from '../../../findings/words/grammar.ts';
import type { ComparedFailure, ComparisonView } from '../../../output/editor-api/comparison-view.ts';
import type { Ranked, Ranking } from './ranking.ts';

const mostFacts: number = 3;
const harms: Partial<Record<Ranked['status'], string>> = { unsafe: 'is unsafe', stops: 'stops', 'not-checked': "isn't checked" };

export function writeHeadline(view: ComparisonView, ranking: Ranking, failure: ComparedFailure | undefined): readonly [Tone, string] {
  const { survivors, winners, isOpen } = ranking;
  const ifCertain: Tone = winners.length > 0 ? 'ok' : 'stops';
  const tone = isOpen ? 'unknown' : ifCertain;
  if (!failure) return [tone, capitalised(tellWinners(view, ranking))];
  const fault = `${failure.isLoss ? 'the loss of ' : ''}${failure.title}`;
  const isKnown = failure.cells.every(({ status }) => status !== 'not-checked');
  if (survivors.length === 0) return [tone, `No protocol ${isKnown ? 'survives' : 'is known to survive'} ${fault}`];
  if (isKnown && survivors.length === 1 && winners.length === 1) return [tone, `Only \`${winners[0]!.title}\` survives ${fault}`];
  return [tone, `Of those ${isKnown ? 'that' : 'known to'} survive ${fault}, ${tellWinners(view, ranking)}`];
}

function tellWinners({ measure, scenario }: ComparisonView, { survivors, passing, lossy, winners, isOpen }: Ranking): string {
  if (winners.length === 0) return `no protocol ${isOpen ? 'is known to pass' : 'passes'} \`${scenario}\``;
  if (passing.some(({ onlyRan }) => onlyRan)) return `${tell(passing, 'ran', 'ran')} \`${scenario}\``;
  if (lossy.length > 0)
    return `${tell(winners, 'passes', 'pass')} \`${scenario}\`, with fewer failed calls than ${listed(
      lossy.map(({ title }) => title),
      3,
    )}`;
  if (measure === 'load') return `${tell(winners, 'carries', 'carry')} the most load${isOpen ? ' that could be confirmed' : ''}`;
  if (!measure || passing.length < survivors.length) return `${tell(passing, 'passes', 'pass')} \`${scenario}\``;
  return `${tell(winners, 'has', 'have')} the ${measure.best} \`${measure.metric}\``;
}

function tell(protocols: readonly Ranked[], singular: string, plural: string): string {
  const titles = protocols.map(({ title }) => title);
  return `${listed(titles, 3)} ${titles.length === 1 ? singular : plural}`;
}

/** The first, and then the others with the best figures, because the user will ask why those lose. */
export function chooseTold({ all: [first, ...rest] }: Ranking): Ranked[] {
  return [first!, ...rest.sort((a, b) => b.score - a.score)].slice(0, mostFacts);
}

export function writeStanding(view: ComparisonView, protocol: Ranked): string {
  const lost = protocol.failedShare > 0 ? ` (${formatWholeShare(protocol.failedShare)} of its calls fail)` : '';
  const standing = `\`${protocol.title}\` ${tellResult(view, protocol)}${lost}`;
  const harm = harms[protocol.status];
  if (!harm) return `${standing}.`;
  return `${standing}, ${protocol.result === 'holds' ? 'but' : 'and'} ${harm} under that failure.`;
}

function tellResult({ measure }: ComparisonView, { result, figure, onlyRan }: Ranked): string {
  if (onlyRan) return 'ran without a promise';
  if (measure === 'load' && result === 'holds' && figure) return `meets the goals up to \`${figure.text}\``;
  if (measure === 'load' && result === 'breaks' && figure) return `meets the goals up to \`${figure.text}\`, and fails at a higher load`;
  const verb = { holds: 'passes', breaks: 'fails the scenario', 'not-checked': "isn't fully checked" }[result];
  return measure && measure !== 'load' && figure ? `${verb}, with ${measure.metric} at \`${figure.text}\`` : verb;
}
