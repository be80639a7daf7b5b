// Gives the finding of a failed expectation the explanation of its worst run.

import type { Span } from '../../../base/source.ts';
import { counted } from '../../../base/units.ts';
import { addAsides, type Explanation } from '../../../findings/explanation/explanation.ts';
import { describeFact } from '../../../findings/words/facts.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import type { System } from '../../../language/model/system.ts';
import { reportsTurns } from '../../../language/model/turns.ts';
import type { ScenarioResult, Verdict } from '../result.ts';
import type { ObservedRun } from './account.ts';
import { adviseOnMiss } from './advice.ts';
import { explainMiss, explainSilence, findFigure, findRequests } from './explain-expectation.ts';
import { limitOf } from './limit.ts';
import type { ObservedSeed } from './worst-seed.ts';

interface Explained {
  readonly explanation: Explanation;
  readonly help: string;
  /** How many requests a goal has left out. */
  readonly spared: number;
  readonly hasCaveats: boolean;
}

/** @param observe repeats a seed, or returns null if it can't. */
export function explainFindings(
  system: System,
  scenario: Scenario,
  result: ScenarioResult,
  observe: (seed: number) => ObservedSeed | null,
): Pick<ScenarioResult, 'findings' | 'verdicts'> {
  const explain = (verdict: Verdict): Explained | null => {
    const { seed, rate, span, passed, measured } = verdict;
    const at = scenario.expectations.findIndex((each) => spanKey(each.span) === spanKey(span));
    const expectation = scenario.expectations[at];
    if (passed || !measured || seed === null || !expectation) return null;
    const { result: run, observations } = observe(seed) ?? {};
    const figure = findFigure(system, { expectation, verdict, outcome: run?.expectations[at] });
    if (!observations || observations.conflicts[at]) return null;
    const observed = { ...observations, system, scenario: scenario.name };
    if (!figure) return explainMissingFigure(observed, expectation);
    const explanation = explainMiss(observed, figure, expectation);
    const requests = findRequests(observed, figure.metric);
    const judged = observations.findJudged?.(figure.metric);
    const total = result.seeds.count;
    return {
      explanation: addAsides(explanation, rate && total > 1 ? [{ kind: 'failing-seeds', count: rate.seen, total, seed }] : []),
      help: adviseOnMiss(observed, explanation, figure.metric),
      spared: requests && judged ? requests.calls - judged.total : 0,
      hasCaveats: !rate || observations.hasCaveats(figure.metric),
    };
  };
  const explained = new Map(result.verdicts.map((verdict) => [spanKey(verdict.span), explain(verdict)]));
  const find = (span: Span): Explained | null | undefined => explained.get(spanKey(span));
  const describeTurnsOf = (span: Span): string[] => {
    const { seed = null } = result.verdicts.find((verdict) => spanKey(verdict.span) === spanKey(span) && verdict.measured) ?? {};
    const hasTurns = system.protocols.some(({ events }) => events.some(({ fields }) => reportsTurns(fields)));
    return seed !== null && hasTurns ? (observe(seed)?.observations?.turnFacts ?? []).map(describeFact) : [];
  };
  return {
    verdicts: result.verdicts.map((verdict) => (find(verdict.span)?.hasCaveats ? { ...verdict, hasCaveats: true } : verdict)),
    findings: result.findings.map((finding) => {
      const told = finding.code === 'DS5005' && find(finding.span);
      if (told) return { ...finding, ...tell(told.explanation), help: told.help, ...noteSpared(told) };
      const notes = finding.code === 'DS5005' ? describeTurnsOf(finding.span) : [];
      return notes.length > 0 ? { ...finding, notes: [...notes, ...(finding.notes ?? [])] } : finding;
    }),
  };
}

function explainMissingFigure(run: ObservedRun, expectation: Expectation): Explained | null {
  const metric = limitOf(run.system, expectation)?.metric;
  const explanation = metric && explainSilence(run, metric);
  return explanation ? { explanation, help: adviseOnMiss(run, explanation, metric), spared: 0, hasCaveats: true } : null;
}

function noteSpared({ spared }: Explained): { readonly notes?: string[] } {
  if (spared === 0) return {};
  return { notes: [`The goal doesn't count ${counted(spared, 'other request')}, such as those during the longest outages.`] };
}
