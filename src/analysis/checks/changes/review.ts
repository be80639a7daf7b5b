import { spanAfter } from '../../../base/source.ts';
import { stringLiteral } from '../../../base/source-text.ts';
import type { Explanation, Fact, FactOf } from '../../../findings/explanation/explanation.ts';
import { addAsides } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { withAsides } from '../../../findings/finding.ts';
import { type OutcomeName, type Outcomes, predicateOf } from '../../../findings/outcomes.ts';
import { tell } from '../../../findings/words/findings.ts';
import { capitalised, joined } from '../../../findings/words/grammar.ts';
import { writeInFull } from '../../../findings/words/headline.ts';
import type { StepCode } from '../../../language/model/step-code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { isPlaceholderReason, missingReason } from '../../harms/accept-lines.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { type Assessor, acceptanceOfExposure, type Exposure, isDowntime } from './exposure.ts';
import type { Migration } from './migration.ts';
import { downIn, type Phase, type Step, stepText } from './steps.ts';

interface StepExposure extends Exposure {
  readonly phase: Phase;
  /** Whether the system has this problem before the change, so that it has a finding of its own. */
  readonly isOld: boolean;
  /** Whether the problem lasts from this step into the final state, so that the step's `accept` can't cover it. */
  readonly isPermanent: boolean;
}

/** A step with the results of its checks. */
export interface ReviewedStep {
  readonly step: Step;
  /** From 1. */
  readonly number: number;
  /** The worst first. */
  readonly exposures: readonly StepExposure[];
  readonly open: readonly string[];
  /** What may be unable to start, as phrases that can follow "whether". An `accept` on the step doesn't cover it. */
  readonly waits: readonly string[];
}

/**
 * Permanent problems are the worst. Wrong answers are worse than an outage, and a certain problem is worse than one that takes a fault.
 * Services are named first.
 */
function rankOf({ outcomes, model, kind, isOld, isPermanent }: StepExposure): number {
  return (
    16 * Number(!isPermanent) +
    8 * Number(isOld) +
    4 * Number(outcomes.every((outcome) => outcome === 'stops')) +
    2 * Number(model !== null) +
    Number(kind !== 'service')
  );
}

/** Checks every phase of every step. Throws OutOfWork. */
export function review(assessor: Assessor, steps: readonly Step[]): ReviewedStep[] {
  let permanent: string[] | undefined;
  // Going backwards traces each problem of the final state to the step that introduces it.
  const reviewed = steps.toReversed().map((step, at): ReviewedStep => {
    // What holds after the step comes first, because the absent member is then not to blame.
    const assessed = [...step.phases.slice(-1), ...step.phases.slice(0, -1)].map((phase) => ({ phase, ...assessor.assess(phase) }));
    const after = assessed[0]?.exposures ?? [];
    permanent ??= after.length > 0 ? assessor.permanentIn(step.after) : [];
    const remaining = after.filter(({ key }) => permanent?.includes(key));
    permanent = remaining.map(({ key }) => key);
    const exposures = assessed.flatMap(({ phase, exposures = [] }) =>
      exposures.map((exposure) => ({
        ...exposure,
        phase,
        isOld: assessor.exposedAtStart.has(exposure.key),
        isPermanent: remaining.includes(exposure),
      })),
    );
    // A new node starts before the membership changes. Among the phases, those with an absent member explain a wait best.
    const joins = ['add', 'add_learner', 'move'].includes(step.kind);
    return {
      step,
      number: steps.length - at,
      exposures: exposures.sort((a, b) => rankOf(a) - rankOf(b)),
      open: assessed.flatMap(({ open = [] }) => open),
      waits: [
        ...(joins ? assessor.waitsIn({ configuration: step.before, absent: null }, step.target ?? step.node, false) : []),
        ...assessed.toReversed().flatMap(({ phase, exposures }) => assessor.waitsIn(phase, phase.absent, Boolean(exposures?.length))),
      ],
    };
  });
  return reviewed.reverse();
}

/** The members that are missing in a phase, as a clause that can follow "while". It is empty if there are none. */
export function absencesText(migration: Migration, step: Step, phase: Phase): string {
  const down = downIn(migration, phase.configuration);
  return joined([
    ...(phase.absent === null ? [] : [`${migration.quote(phase.absent)} ${step.kind === 'add' ? 'catches up' : 'restarts'}`]),
    ...(down.length === 0 ? [] : [`${migration.quote(...down)} ${down.length === 1 ? 'is' : 'are'} down`]),
  ]);
}

/** What a user can choose differently for the final state. */
export const otherChoices = ({ stakes }: Migration): string => (stakes.areCounted ? 'other members or stakes' : 'other members or zones');

/** The advice for a problem that the system has both before and after the change. */
export const oldProblemHelp = ({ subject, outcomes }: Exposure): string =>
  `\`${subject}\` ${predicateOf(outcomes)} even before the change, so first fix or accept that problem in the system itself.`;

/** The worst exposure of a step in one line. */
export function exposureText(migration: Migration, reviewed: ReviewedStep): string | null {
  return reviewed.exposures.length === 0 ? null : writeInFull(explainExposure(migration, reviewed));
}

export function explainExposure(migration: Migration, { step, number, exposures }: ReviewedStep): Explanation {
  const { model, phase, explain } = exposures[0] as StepExposure;
  const { subject, outcome, trigger, facts } = explain();
  const absent = (nodes: readonly number[], reason: FactOf<'absent'>['reason']): Fact[] =>
    nodes.length === 0 ? [] : [{ kind: 'absent', names: nodeNames(migration.system, nodes), reason }];
  return {
    subject,
    outcome,
    trigger: { ...(model ? trigger : noTrigger), faults: trigger.faults, phase: { step: number, isDone: phase === step.phases.at(-1) } },
    facts: [
      { kind: 'plan-step', number, step: stepText(migration, step), span: step.line?.span },
      ...absent(phase.absent === null ? [] : [phase.absent], step.kind === 'add' ? 'catch-up' : 'restart'),
      ...absent(downIn(migration, phase.configuration), 'down'),
      ...facts,
    ],
  };
}

const outcomesOf = (steps: readonly ReviewedStep[]): OutcomeName[] => [
  ...new Set(steps.flatMap(({ exposures }) => exposures.flatMap(({ outcomes }) => outcomes))),
];

/** The exposures that remain once the step is complete. */
export const exposuresAfter = ({ step, exposures }: ReviewedStep): StepExposure[] =>
  exposures.filter(({ phase }) => phase === step.phases.at(-1));

const hasDowntime = ({ exposures }: ReviewedStep): boolean => exposures.some(isDowntime);

/** The reason of the step's `accept`, if that covers all of its exposures. */
export function acceptedBecause(reviewed: ReviewedStep): string | null {
  const acceptance = reviewed.step.line?.acceptance;
  const outcomes = outcomesOf([reviewed]);
  if (reviewed.exposures[0]?.isPermanent || (hasDowntime(reviewed) && !acceptance?.downtime)) return null;
  return acceptance && outcomes.length > 0 && outcomes.every((outcome) => acceptance.outcomes.includes(outcome))
    ? acceptance.because
    : null;
}

/** What would help with an exposed change. */
export interface Advice extends Pick<Finding, 'help' | 'fixes'> {
  /** Set if it also helps with a problem of the final state. */
  readonly changesEnd?: true;
}

/** DS3950 for each line that has an exposed step, and the warnings about its `accept`. Only the first error states the advice. */
export function stepFindings(migration: Migration, reviewed: readonly ReviewedStep[], advice: Advice): Finding[] {
  let unsaid = advice.help;
  const takeAdvice = (): string | undefined => {
    const help = unsaid;
    unsaid = undefined;
    return help;
  };
  const findAdvice = (): Pick<Finding, 'help' | 'fixes'> => {
    const help = takeAdvice();
    return { ...(help && { help }), fixes: advice.fixes ?? [] };
  };
  return [...Map.groupBy(reviewed, ({ step }) => step.line as StepCode)].flatMap(([{ span, acceptance }, steps]): Finding[] => {
    const exposed = steps.filter(({ exposures }) => exposures.length > 0);
    const rank = (each: ReviewedStep): number => 32 * Number(acceptedBecause(each) !== null) + rankOf(each.exposures[0] as StepExposure);
    const [shown] = exposed.toSorted((a, b) => rank(a) - rank(b));
    if (shown === undefined) {
      if (acceptance === null || steps.some(({ open }) => open.length > 0)) return [];
      const fixes = [{ title: 'Remove this `accept`', edits: [{ span: acceptance.span, text: '' }] }];
      const message = "This `accept` isn't needed: no check finds that the step is exposed.";
      return [{ code: 'DS2091', severity: 'warning', span: acceptance.span, message, fixes, tags: ['unnecessary'] }];
    }
    const { model, findFaults, subject, key, isPermanent } = shown.exposures[0] as StepExposure;
    // A problem that lasts to the end is reported at the line that brings it.
    const earlier = reviewed.slice(0, steps[0]!.number - 1).flatMap(({ exposures }) => exposures.filter((each) => each.isPermanent));
    if (exposed.every(({ exposures }) => exposures.every((each) => earlier.some(({ key }) => key === each.key)))) return [];
    const faults = findFaults();
    const outcomes = outcomesOf([shown, ...exposed]) as unknown as Outcomes;
    const others = exposed.filter((each) => each !== shown).map(({ number }) => number);
    const affected = [...new Set(shown.exposures.map((each) => each.subject))].filter((name) => name !== subject);
    const asides: Fact[] = [];
    if (others.length > 0) asides.push({ kind: 'other-steps', numbers: others });
    if (affected.length > 0) asides.push({ kind: 'affected', names: affected });
    const final = steps.filter(({ number }) => number === reviewed.length).flatMap(exposuresAfter);
    const labels = migration.code.acceptances
      .filter((line) => final.some((each) => !isDowntime(each) && acceptanceOfExposure(migration.code, each).lines.includes(line)))
      .map(({ span }) => ({ span, message: 'this accepts the risk in the final state' }));
    const finding: Finding = {
      code: 'DS3950',
      severity: 'error',
      span,
      ...tell(addAsides(explainExposure(migration, shown), asides), labels),
      why: 'A fault can happen during any step, and a change that stalls can stay in this state for a long time.',
      outcome: outcomes[0],
      outcomes,
      ...(model && { faultModel: model.name }),
      ...(hasFaults(faults) && { witness: faultSetWitness(migration.system, faults) }),
    };
    if (isPermanent && advice.changesEnd) return [{ ...finding, ...findAdvice() }];
    if (isPermanent) {
      const first = reviewed.find(({ exposures }) => exposures.some((each) => each.isPermanent && each.key === key))?.step;
      const choice = first?.kind === 'set' ? `another value for \`${first.line?.name}\`` : `${otherChoices(migration)} for the final state`;
      return [{ ...finding, help: `Choose ${choice}. The problem remains after the change, so \`accept\` on a step can't cover it.` }];
    }
    const because = acceptedBecause(shown);
    if (because !== null && acceptance !== null) {
      const message = 'The reason of this `accept` is still a placeholder.';
      return [
        { ...finding, severity: 'information', notes: [`accepted: ${because}`], expected: { because } },
        ...(isPlaceholderReason(because) ? [{ code: 'DS2093', severity: 'warning', span: acceptance.span, message } as const] : []),
      ];
    }
    const old = exposuresAfter(reviewed.at(-1) as ReviewedStep).find((each) => each.isOld && each.key === key);
    if (old) return [{ ...finding, ...(advice.changesEnd ? findAdvice() : { help: oldProblemHelp(old) }) }];
    const isCertain = exposed.some(hasDowntime);
    const head = `accept ${outcomes.map((each) => (isCertain && each === 'stops' ? 'downtime' : each)).join(', ')} because`;
    const accepting = {
      title: 'Accept the risk of this step',
      edits: [{ span: spanAfter(span), text: ` ${head} ${stringLiteral(missingReason)}` }],
    };
    const isUncovered = isCertain && acceptance?.outcomes.includes('stops') && !acceptance.downtime;
    const how = acceptance ? `replacing the \`accept\` of step ${shown.number} with \`${head} "…"\`` : `adding \`${head} "…"\` to the step`;
    const better = takeAdvice();
    const help = capitalised(`${better ? `${better} Or ` : ''}accept the ${isCertain ? 'outage' : 'risk'} by ${how}.`);
    return [
      {
        ...withAsides(finding, isUncovered ? [{ kind: 'planned-outage' }] : []),
        help,
        fixes: [...(advice.fixes ?? []), ...(acceptance === null ? [accepting] : [])],
      },
    ];
  });
}
