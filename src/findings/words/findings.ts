import { sameSpan } from '../../base/source.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { listed } from '../../base/units.ts';
import type { Explanation, Fact, Outcome } from '../explanation/explanation.ts';
import { findDecisiveFact, findFact } from '../explanation/explanation.ts';
import type { Finding, Fix, FurtherHarm, Label } from '../finding.ts';
import { describeFact, labelFact, phraseFact } from './facts.ts';
import { labelFaultLine, phraseFaults } from './faults.ts';
import { countAll } from './grammar.ts';
import { describeUntoldFaults, phrasePredicate, writeHeadline, writeLine } from './headline.ts';

/** The fields of a finding that follow from its explanation. */
export function tell(
  explanation: Explanation,
  labels: readonly Label[] = [],
): Required<Pick<Finding, 'explanation' | 'message' | 'labels'>> {
  return { explanation, message: `${writeLine(explanation)}.`, labels: [...listLabels(explanation), ...labels] };
}

/** A finding that describes no harm has only its message. */
export function headlineOf({
  explanation,
  message,
  alternative,
  within,
}: Pick<Finding, 'explanation' | 'message' | 'alternative' | 'within'>): string {
  return explanation ? `${locate(within)}${introduce(alternative)}${writeHeadline(explanation)}` : message.replace(/\.$/, '');
}

/** For a view that shows nothing else of a finding. An author's sentence names the setting that the numbers are about. */
export function writeOneLine(finding: Finding): string {
  const authored = findFact(finding.explanation?.facts ?? [], 'authored');
  const isAbstract = finding.explanation && findDecisiveFact(finding.explanation)?.kind === 'overlap';
  return authored && isAbstract ? `${headlineOf(finding)}: ${authored.sentence}.` : finding.message;
}

/** Says which alternative a finding is about, unless its subject does. */
export function nameAlternative(finding: Finding, alternative: string): Finding {
  if (finding.alternative !== undefined || finding.explanation?.subject.name === alternative) return finding;
  return { ...finding, alternative, message: `${introduce(alternative)}${finding.message}` };
}

/** Says which systems a finding in a part or a base is about. */
export function nameSystems(finding: Finding, within: readonly string[]): Finding {
  if (within.length === 1 && finding.explanation?.subject.name === within[0]) return finding;
  return { ...finding, within, message: `${locate(within)}${finding.message}` };
}

function locate(systems: readonly string[] | undefined): string {
  return systems === undefined ? '' : `In ${listed(systems, 3)}: `;
}

/** For a view without remarks: " (the same for `cell[1].Api`)", or nothing. */
export function mentionTwins({ alike, copies = [] }: Finding): string {
  if (!alike) return '';
  return alike.isAll ? ` (the same in ${countAll(copies.length)} copies)` : ` (the same for ${listed(alike.names, 3)})`;
}

/** The copies and variants that have the same finding. */
function describeTwins({ alike, copies = [], variants = [], faultModel }: Finding): string[] {
  const ofCopies = alike?.isAll ? `${countAll(copies.length)} copies (${listed(alike.names)})` : alike && listed(alike.names);
  return [
    ...(ofCopies ? [`${faultModel === undefined ? 'The same applies to' : 'This fault model can do the same to'} ${ofCopies}.`] : []),
    ...(variants.length > 0 ? [`The same applies to the ${variants.length > 1 ? 'variants' : 'variant'} ${listed(variants)}.`] : []),
  ];
}

function introduce(alternative: string | undefined): string {
  return alternative === undefined ? '' : `With \`${alternative}\`: `;
}

export function listLabels({ trigger, facts, asides = [] }: Explanation): Label[] {
  const placed = [...facts, ...asides].flatMap((fact) => (fact.span ? { fact, span: fact.span } : []));
  // The copies of a part share a line, so only whole sentences tell their facts apart.
  const isShared = (own: (typeof placed)[number]): boolean =>
    placed.some((other) => other !== own && other.fact.kind === own.fact.kind && sameSpan(other.span, own.span));
  return [
    ...placed.map((each) => ({ span: each.span, message: isShared(each) ? phraseFact(each.fact) : labelFact(each.fact) })),
    ...(trigger.lines ?? []).map((line) => ({ span: line.span, message: labelFaultLine(line) })),
  ];
}

/** Why a harm happens, in sentences. The faults come first if the headline has no room for them. */
export function listReasons({ explanation }: Pick<Finding, 'explanation'>, isWanted: (fact: Fact) => boolean = () => true): string[] {
  return explanation ? [...describeUntoldFaults(explanation), ...explanation.facts.filter(isWanted).map(describeFact)] : [];
}

/** What every view shows besides the reasons. An aside with a span is a label instead. */
export function listRemarks(finding: Finding): string[] {
  const { explanation, affected = [], further = [] } = finding;
  const { asides = [] } = explanation ?? {};
  const unplaced = asides.filter(({ span }) => span === undefined);
  // Merged findings each have a share of the same partitions, and two figures for "this" would contradict each other.
  const facts = uniqueBy(unplaced, (fact) => (fact.kind === 'partitions' ? fact.name : fact));
  const told = (explanation?.facts ?? []).flatMap((fact) => [
    ...('chain' in fact ? fact.chain : []),
    ...('names' in fact ? fact.names : []),
  ]);
  const names = affected.filter((name) => !told.includes(name));
  if (names.length > 0) facts.push({ kind: 'affected', names });
  return [
    ...new Set([
      ...further.map((other, at) => describeOther(other, finding, further[at - 1]?.explanation)),
      ...facts.map(describeFact),
      ...describeTwins(finding),
    ]),
  ];
}

/** The remarks and the details. */
export function listNotes(finding: Finding): string[] {
  return [...listRemarks(finding), ...(finding.notes ?? [])];
}

/** What the message leaves out, for a format that shows it with one paragraph of reasons. */
export function writeWhy(finding: Finding): string | undefined {
  const decisive = finding.explanation && findDecisiveFact(finding.explanation);
  const reasons = listReasons(finding, (fact) => fact !== decisive);
  const why = [...new Set([...reasons, ...(finding.why ? [finding.why] : [])])].join(' ');
  return why || (decisive && describeFact(decisive));
}

/** A further harm with more facts or words keeps only the decisive fact. */
const maxFurther = { facts: 3, words: 48, characters: 300 };

/** It repeats neither the subject, trigger, facts and help of the finding, nor the outcome that was told just before. */
function describeOther({ explanation, help }: FurtherHarm, finding: Finding, previous: Explanation | undefined): string {
  const first = finding.explanation as Explanation;
  const { outcome, trigger, facts } = explanation;
  const hasSameFaults = ({ trigger: { faults } }: Explanation): boolean =>
    faults.length === 0 || JSON.stringify(faults) === JSON.stringify(first.trigger.faults);
  const isSame = hasSameFaults(explanation);
  const before = previous ?? first;
  const isTold = isSame && hasSameFaults(before) && isOutcomeOf(before, outcome);
  const lead = isTold ? 'Another cause:' : `Besides, it ${phrasePredicate(outcome)}${isSame ? '' : ` if ${phraseFaults(trigger)}`}.`;
  const advice = help === findExtraHelp(finding) ? [] : [help];
  const told = first.facts.map(describeFact);
  const untold = facts.filter((fact) => !told.includes(describeFact(fact)));
  const tell = (kept: readonly Fact[]): string => [lead, ...kept.map(describeFact), ...advice].join(' ');
  if (isTold && untold.length === 0) return help;
  const isLong = untold.length > maxFurther.facts || tell(untold).split(' ').length > maxFurther.words;
  const text = tell(isLong && untold.length > 1 ? [findDecisiveFact({ facts: untold }) as Fact] : untold);
  // Such a long help names the cause itself.
  return text.length > maxFurther.characters && advice.join('').length > text.length / 2 ? tell([]) : text;
}

function isOutcomeOf({ outcome: told, facts }: Explanation, outcome: Outcome): boolean {
  if (outcome.kind === 'outage' && outcome.time === findFact(facts, 'too-slow')?.takes) return true;
  return phrasePredicate(outcome) === phrasePredicate(told);
}

/** The preferred fix comes first. */
export function rankFixes({ fixes = [] }: Pick<Finding, 'fixes'>): Fix[] {
  return fixes.toSorted((a, b) => Number(b.preferred ?? false) - Number(a.preferred ?? false));
}

/** The help, for a view that also lists the fixes. */
export function findExtraHelp({ help, isHelpInFixes, fixes = [] }: Finding): string | undefined {
  return fixes.some(({ isGuess }) => isGuess || isHelpInFixes) ? undefined : help;
}
