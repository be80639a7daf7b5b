import { isLibraryUri } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { RunSummary } from '../../execution/simulator/summary/summary.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import type { Finding, FindingCode } from '../../findings/finding.ts';
import { describeFact } from '../../findings/words/facts.ts';
import { listDetails } from '../../findings/words/run-summary.ts';

const livenessCodes: readonly FindingCode[] = ['DS5003', 'DS5008'];
const propertyCodes: readonly FindingCode[] = ['DS5002', 'DS5009', ...livenessCodes];

/** The findings of a scenario as the terminal shows them without `--verbose`: one for each cause. */
export function briefRunFindings(result: ScenarioResult): Finding[] {
  const { summary, explored } = result;
  if (explored) return shortenHistory(result).map((each) => (each.why === summary?.reason ? { ...each, why: undefined } : each));
  const told = findToldProperty(result);
  // The properties of the library that break in one run mostly have one cause.
  const causeOf = (each: Finding): Finding | number => (isOfLibrary(each) && each.witness?.kind === 'run' ? each.witness.seed : each);
  const left = shortenHistory(result).filter((each) => !isSymptom(each, result));
  return uniqueBy(left, causeOf).map((each) => (each === told && summary ? addStory(withoutDetails(each), summary) : withoutDetails(each)));
}

/** Whether the findings tell what the summary does. */
export function isToldByFinding(result: ScenarioResult): boolean {
  return result.summary?.repeatsFinding ? result.findings.length > 0 : findToldProperty(result) !== undefined;
}

/** Whether a finding tells the story of a property of the library, for which the steps of the run are the evidence. */
export function isOfLibraryAlone(result: ScenarioResult): boolean {
  const told = findToldProperty(result);
  return told !== undefined && !isSymptom(told, result);
}

/** The summary is about the first property that breaks in the shown run. */
function findToldProperty({ findings, shown, summary, explored }: ScenarioResult): Finding | undefined {
  const [first] = shown?.violations ?? [];
  if (!first || explored || !summary?.explanation || summary.repeatsFinding) return undefined;
  return findings.find(
    (each) => isOfLibrary(each) && each.witness?.kind === 'run' && each.witness.seed === shown?.seed && each.witness.time === first.time,
  );
}

/** Beside a missed goal of the user's own, a missed deadline of the library says nothing new. */
function isSymptom(finding: Finding, { findings }: ScenarioResult): boolean {
  return isOfLibrary(finding) && livenessCodes.includes(finding.code) && findings.some(({ explanation }) => explanation);
}

function addStory(finding: Finding, { sentence, explanation, scope }: RunSummary): Finding {
  const details = explanation ? listDetails(explanation) : [];
  const known = details.filter((fact) => !isAboutLibrary(fact));
  const why = (known.length > 0 ? known : details).map(describeFact).join('\n');
  return { ...finding, message: sentence.replace(/\.$/, ''), why, notes: [scope] };
}

/** Such a fact only names a property that the user hasn't written, or guesses at what the other facts show. */
function isAboutLibrary(fact: Fact): boolean {
  return fact.kind === 'breach' || fact.kind === 'missed-deadline' || (fact.kind === 'remark' && fact.remark === 'suspect-nodes');
}

/** The seeds that the findings in the terminal are about. */
export function listToldSeeds(result: ScenarioResult): number[] {
  return [...new Set(briefRunFindings(result).flatMap(({ witness }) => (witness?.kind === 'run' ? witness.seed : [])))];
}

/** The summary draws the calls that conflict, so their finding needs only its headline. */
function shortenHistory({ findings, summary, explored }: ScenarioResult): Finding[] {
  const [only, other] = findings.filter(({ code, explanation }) => code === 'DS5005' && !explanation);
  if (!summary || other || !(explored || summary.picture?.kind === 'history')) return [...findings];
  return findings.map((each) => (each === only ? { ...each, message: summary.sentence, witness: undefined } : each));
}

function isOfLibrary({ code, labels = [] }: Finding): boolean {
  return propertyCodes.includes(code) && labels.some(({ span }) => isLibraryUri(span.uri));
}

/** Its only fix adds the smaller scenario, which the terminal prints. */
function withoutDetails({ fixes: _, ...finding }: Finding): Finding {
  if (!propertyCodes.includes(finding.code)) return finding;
  const { code, severity, span, message, help, labels = [] } = finding;
  return { code, severity, span, message, ...(help && { help }), labels: labels.filter((label) => !isLibraryUri(label.span.uri)) };
}
