import { printable } from '../../../base/printable.ts';
import { counted, listed } from '../../../base/units.ts';
import { codeFrame } from '../../../output/report/code-frame.ts';
import { resultMark } from '../../../output/report/result-mark.ts';
import type { SourceLocator } from '../../../output/report/sources.ts';
import type { Style } from '../../../output/report/style.ts';
import { wrapped } from '../../../output/report/wrap.ts';
import { type Binding, type Counterexample, type Failure, faultWords, type ProofResult, type Suggestion } from '../result.ts';

const WIDTH = 100;
const LABEL = 15;

/** A labeled part of a result. The terminal and the panel show the same rows. */
export interface ProofRow {
  readonly label: string;
  readonly lines: readonly string[];
}

const row = (label: string, lines: readonly string[]): ProofRow[] => (lines.length > 0 ? [{ label, lines }] : []);
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
const all = (names: readonly string[]): string => listed(names, names.length);

export function proofHeadline({ verdict, protocol, invariants, lemmas, assumptions, requirements, sizeWarning }: ProofResult): string {
  const claims = invariants.length > 0 ? invariants : lemmas;
  if (claims.length === 0) return `nothing is proved about ${protocol}`;
  const subject = `${invariants.length > 0 ? '' : `the lemma${claims.length > 1 ? 's' : ''} `}${all(claims)} of ${protocol} ${claims.length > 1 ? 'are' : 'is'}`;
  if (verdict !== 'proved') return `${subject} not proved`;
  const conditions = [...assumptions, ...requirements.filter((text) => /\b(n|size)\b/.test(text))];
  const isRepeated = conditions.some((text) => sizeWarning?.includes(`most ${text.replace('n <= ', '')} `));
  const warning = sizeWarning && !isRepeated ? ` (but ${sizeWarning})` : '';
  if (conditions.length > 0) return `${subject} proved if ${conditions.map((text) => `\`${oneLine(text)}\``).join(' and ')}${warning}`;
  if (warning) return `${subject} proved${warning}`;
  // A premise can also limit the size indirectly, through a constant or the intersection of quorums of a fixed size.
  return `${subject} proved for every size${requirements.length > 0 ? ' that meets the premises' : ''}`;
}

/** What a successful proof rests on, and what it leaves out. */
export function proofRows(result: ProofResult): ProofRow[] {
  if (result.verdict !== 'proved') return [];
  const premises = [
    ...result.requirements.map((text) => `requires safety ${text}`),
    ...result.assumptions.map((text) => `assumes ${text}`),
  ];
  return [
    ...row('premises', premises.length > 0 ? premises.map(oneLine) : ['none']),
    ...row('covers', faultWords(result.faults)),
    ...row('not covered', result.notCovered),
  ];
}

/** Such as "after `on Vote`" or "in the initial state". */
const stepWords = (step: string): string =>
  step.startsWith('on ') ? `after \`${step}\`` : `${step.startsWith('the ') ? 'in' : 'after'} ${step}`;

export function failureHeadline({ claim, step, counterexample, run }: Failure): string {
  if (run) return `a run of the protocol breaks ${claim}`;
  if (!counterexample)
    return `the solver can't decide whether ${claim} ${step === null ? 'follows from the lemmas in its `from` list' : `holds ${stepWords(step)}`}`;
  return step === null ? `${claim} doesn't follow from the lemmas in its \`from\` list` : `${claim} can be false ${stepWords(step)}`;
}

export function failureRows(failure: Failure, places: SourceLocator): ProofRow[] {
  const { counterexample: found, claim, run } = failure;
  if (run) {
    const help = `The solver accepted ${claim}, but this run meets the premises and breaks it. Trust the run, and please report the difference as a bug in dsys.`;
    return [
      ...row('deployment', run.deployment),
      ...row('steps', run.steps),
      ...row('false for', run.violation ? [run.violation] : []),
      ...row('help', [help]),
    ];
  }
  if (!found) {
    const help =
      'No small counterexample was found either. The claim may still be false, so run `dsys explore` first. Then list the relevant lemmas after `using`, split the lemma, or raise --steps.';
    return row('help', [help]);
  }
  const bindings = (each: readonly Binding[]): string => each.map(({ name, value }) => `${name} = ${value}`).join(', ');
  const nodes = found.nodes.map(
    ({ name, traits, state }) =>
      `${name}${traits.length > 0 ? ` (${traits.join(', ')})` : ''}${state.length > 0 ? `: ${bindings(state)}` : ''}`,
  );
  const approximated = new Set(
    found.approximated.map(
      (span) => `line ${places.of(span).line}: ${oneLine(places.sources.textOf(span.uri)?.slice(span.start, span.end) ?? '').slice(0, 60)}`,
    ),
  );
  return [
    ...row('parameters', found.settings),
    ...row('state', nodes),
    ...row('already sent', found.sent),
    ...row('step', found.action === null ? [] : [found.action]),
    ...row(
      'changes',
      found.changes.map(({ name, before, value }) => `${name}: ${before} → ${value}`),
    ),
    ...row('sends', found.sends),
    ...row('false for', found.violatedFor.length > 0 ? [bindings(found.violatedFor)] : []),
    ...row('approximated', [...approximated].slice(0, 5)),
    ...row('help', [helpFor(failure, found, claim)]),
  ];
}

function helpFor({ step }: Failure, { nodes, action, approximated }: Counterexample, claim: string): string {
  if (step === null)
    return 'The listed lemmas hold in this state, but the claim does not. List more lemmas after `from`, or add a lemma that rules this state out.';
  if (action === null)
    return `Every run starts in this state, in which ${claim} is false or has an error, such as a missing key${approximated.length > 0 ? ', unless approximated code rules it out' : ''}.`;
  return [
    `If a run can reach this state, ${claim} is false. Otherwise, add a lemma that rules the state out.`,
    ...(nodes.some(({ traits }) => traits.includes('Byzantine'))
      ? ['To exclude Byzantine members, add `requires safety byzantine == 0`.']
      : []),
    ...(action.endsWith('loses its disk') ? ['To exclude lost disks, add `requires safety wiped == 0`.'] : []),
    ...(approximated.length > 0
      ? ['The prover treats the approximated expressions as arbitrary values, so this step may be impossible.']
      : []),
  ].join(' ');
}

export function renderRows(rows: readonly ProofRow[], style: Style): string[] {
  return rows.flatMap(({ label, lines }) =>
    lines
      .flatMap((line) =>
        wrapped(printable(line), WIDTH - LABEL - 4).map((part, at) => (at === 0 || lines.length === 1 ? part : `  ${part}`)),
      )
      .map((line, at) => `  ${style.cyan((at === 0 ? label : '').padEnd(LABEL - 1))}${line}`),
  );
}

export function renderSuggestion({ name, refusal, guesses, lines, isComplete }: Suggestion, style: Style): string {
  const found = `${counted(guesses, 'candidate lemma')} held in the sampled states`;
  const outcome = isComplete
    ? 'The proof succeeds with the following lemmas and `proof` lines:'
    : lines.length > 0
      ? "These lemmas are inductive, but they don't complete the proof:"
      : 'None of them helps. The invariant may be false, so run `dsys explore` before you write lemmas by hand.';
  const head = `${resultMark(isComplete ? 'holds' : 'not-checked', style)} ${style.bold(name)}: ${refusal ?? `${found}. ${outcome}`}`;
  return `${[head, ...lines.map((line) => `  ${printable(line)}`)].join('\n')}\n\n`;
}

/** One result of `dsys prove`, which ends with an empty line. */
export function renderProof(result: ProofResult, places: SourceLocator, style: Style): string {
  const { verdict, name, failures, refusal, lemmas, invariants } = result;
  const mark = resultMark(verdict === 'proved' ? 'holds' : verdict === 'failed' ? 'breaks' : 'not-checked', style);
  const effort = verdict === 'proved' && invariants.length > 0 ? `, with ${counted(lemmas.length, 'lemma')}` : '';
  const lines = [`${mark} ${style.bold(name)}: ${proofHeadline(result)}${effort}`, ...renderRows(proofRows(result), style)];
  if (refusal) lines.push('', style.bold(refusal.message), ...codeFrame(refusal.span, [], places, style, style.red));
  for (const failure of failures) {
    const frame = codeFrame(failure.span, [], places, style, style.red);
    lines.push('', style.bold(failureHeadline(failure)), ...frame, ...renderRows(failureRows(failure, places), style));
  }
  return `${lines.join('\n')}\n\n`;
}
