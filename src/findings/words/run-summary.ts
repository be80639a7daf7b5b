/* The parts of a run's explanation that the panel and the terminal show below its headline. */

import type { Explanation, Fact } from '../explanation/explanation.ts';
import { describeFact } from './facts.ts';
import { phraseFault } from './faults.ts';
import { toSentence } from './grammar.ts';
import { phraseOutcome, writeHeadline } from './headline.ts';
import { listRunEndings } from './run-trigger.ts';

/** A row of a timeline. Without a time, it goes on from the row before. */
export interface Moment {
  readonly at: number | null;
  readonly text: string;
}

const maxRows = 6;
const maxFaults = 3;

/** For a paragraph. It has the faults only if the headline has no room for their names. */
export function listDetails(explanation: Explanation): Fact[] {
  const { trigger } = explanation;
  const isNamed = trigger.run?.isHarmless || writeHeadline(explanation) === phraseOutcome(explanation) + listRunEndings(trigger)[0];
  const faults = isNamed ? [] : trigger.faults.slice(-maxFaults);
  return [...faults.map((fault): Fact => ({ kind: 'injected', fault, at: fault.at })), ...listEffects(explanation)];
}

function listEffects({ facts, asides = [] }: Explanation): Fact[] {
  return [...facts, ...asides].filter(({ kind }) => kind !== 'injected');
}

/** The faults of a harm, what they cause, and the end of its outage. The `notes` are all other sentences. */
export function writeTimeline(explanation: Explanation): { readonly moments: Moment[]; readonly notes: string[] } {
  const { trigger, facts } = explanation;
  const details = listEffects(explanation);
  if (trigger.faults.length === 0 || trigger.run?.isHarmless) return { moments: [], notes: details.map(describeFact) };
  const faults = trigger.faults
    .slice(-Math.max(1, maxRows - 1 - facts.length))
    .map((fault) => ({ at: fault.at ?? null, text: toSentence(phraseFault(fault)) }));
  const isRow = (fact: Fact): boolean => facts.includes(fact) || fact.kind === 'resumes';
  const rows = details.filter(isRow).map((fact) => ({ at: fact.kind === 'resumes' ? (fact.at ?? null) : null, text: describeFact(fact) }));
  return { moments: [...faults, ...rows], notes: details.filter((fact) => !isRow(fact)).map(describeFact) };
}

/** For a view that has no room for details. */
export function writeGist({
  sentence,
  reason,
  needsReason,
}: {
  readonly sentence: string;
  readonly reason?: string | undefined;
  readonly needsReason?: boolean;
}): string {
  return needsReason && reason ? `${sentence} ${reason}` : sentence;
}
