import type { Finding } from '../../../base/finding.ts';
import { groupBy } from '../../../base/group-by.ts';
import { type OutcomeName, type Outcomes, predicateOf } from '../../../base/outcomes.ts';
import { spanAfter } from '../../../base/source.ts';
import { stringLiteral } from '../../../base/source-text.ts';
import type { StepCode } from '../../../language/model/system-code.ts';
import { hasFaults } from '../../../theory/quorums/fault-sets.ts';
import { isPlaceholderReason, missingReason } from '../../harms/accept-lines.ts';
import { faultSetWitness } from '../../wording/witnesses.ts';
import { capitalised, joined } from '../../wording/words.ts';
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

/** The advice for a problem that the system has both before and after the change. */
export const oldProblemHelp = ({ subject, outcomes }: Exposure): string =>
  `\`${subject}\` ${predicateOf(outcomes)} even before the change, so first fix or accept that problem in the system itself.`;

/** "During step 2 (`add fresh`), `Etcd` stops if `etcd[0]` crashes while `fresh` catches up: 2 of its 4 members are left" */
export function exposureText(migration: Migration, { step, number, exposures }: ReviewedStep): string | null {
  const [worst] = exposures;
  if (worst === undefined) return null;
  const { kind, subject, model, phase } = worst;
  const { predicate, cause, detail } = worst.describe();
  const meanwhile = absencesText(migration, step, phase);
  const condition = cause !== null ? ` if ${cause}` : model !== null ? ` under \`${model.name}\`` : '';
  // A risk can apply whatever the fault model says, and still take a fault to come true.
  const when =
    `${condition}${meanwhile && ` while ${meanwhile}`}` ||
    (kind !== 'risk' && worst.outcomes.join() === 'stops' ? ' even with no faults' : '');
  const head = `${phase === step.phases.at(-1) ? 'After' : 'During'} step ${number} (\`${stepText(migration, step)}\`)`;
  return `${head}, ${kind === 'service' ? subject : `\`${subject}\``} ${predicate}${when}${detail && `: ${detail}`}`;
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

/** DS3950 for each line that has an exposed step, and the warnings about its `accept`. */
export function stepFindings(migration: Migration, reviewed: readonly ReviewedStep[], advice: Pick<Finding, 'help' | 'fixes'>): Finding[] {
  return [...groupBy(reviewed, ({ step }) => step.line as StepCode)].flatMap(([{ span, acceptance }, steps]): Finding[] => {
    const exposed = steps.filter(({ exposures }) => exposures.length > 0);
    const rank = (each: ReviewedStep): number => 32 * Number(acceptedBecause(each) !== null) + rankOf(each.exposures[0] as StepExposure);
    const [shown] = exposed.toSorted((a, b) => rank(a) - rank(b));
    if (shown === undefined) {
      if (acceptance === null || steps.some(({ open }) => open.length > 0)) return [];
      const fixes = [{ title: 'Remove this `accept`', edits: [{ span: acceptance.span, text: '' }] }];
      const message = "This `accept` isn't needed: no check finds that the step is exposed.";
      return [{ code: 'DS2091', severity: 'warning', span: acceptance.span, message, fixes, tags: ['unnecessary'] }];
    }
    const { model, describe, subject, key, isPermanent } = shown.exposures[0] as StepExposure;
    const { faults } = describe();
    const outcomes = outcomesOf([shown, ...exposed]) as unknown as Outcomes;
    const others = exposed.filter((each) => each !== shown).map(({ number }) => String(number));
    const affected = [...new Set(shown.exposures.map((each) => each.subject))].filter((name) => name !== subject);
    const notes = [
      ...(others.length > 0
        ? [`${others.length === 1 ? 'Step' : 'Steps'} ${joined(others)} of this line ${others.length === 1 ? 'is' : 'are'} exposed too.`]
        : []),
      ...(affected.length > 0 ? [`This step puts ${joined(affected.map((name) => `\`${name}\``))} at risk too.`] : []),
    ];
    const final = steps.filter(({ number }) => number === reviewed.length).flatMap(exposuresAfter);
    const labels = migration.code.acceptances
      .filter((line) => final.some((each) => !isDowntime(each) && acceptanceOfExposure(migration.code, each).lines.includes(line)))
      .map(({ span }) => ({ span, message: 'this accepts the risk in the final state' }));
    const finding: Finding = {
      code: 'DS3950',
      severity: 'error',
      span,
      message: `${exposureText(migration, shown)}.`,
      why: 'A fault can happen during any step, and a change that stalls can stay in this state for a long time.',
      outcome: outcomes[0],
      outcomes,
      notes,
      ...(labels.length > 0 && { labels }),
      ...(model && { faultModel: model.name }),
      ...(hasFaults(faults) && { witness: faultSetWitness(migration.system, faults) }),
    };
    if (isPermanent) {
      const first = reviewed.find(({ exposures }) => exposures.some((each) => each.isPermanent && each.key === key))?.step;
      const choice = first?.kind === 'set' ? `another value for \`${first.line?.name}\`` : 'other members or zones for the final state';
      return [{ ...finding, help: `Choose ${choice}. The problem remains after the change, so \`accept\` on a step can't cover it.` }];
    }
    const because = acceptedBecause(shown);
    if (because !== null && acceptance !== null) {
      const message = 'The reason of this `accept` is still a placeholder.';
      return [
        { ...finding, severity: 'information', notes: [...notes, `accepted: ${because}`], expected: { because } },
        ...(isPlaceholderReason(because) ? [{ code: 'DS2093', severity: 'warning', span: acceptance.span, message } as const] : []),
      ];
    }
    const old = exposuresAfter(reviewed.at(-1) as ReviewedStep).find((each) => each.isOld && each.key === key);
    if (old) return [{ ...finding, help: oldProblemHelp(old) }];
    const isCertain = exposed.some(hasDowntime);
    const head = `accept ${outcomes.map((each) => (isCertain && each === 'stops' ? 'downtime' : each)).join(', ')} because`;
    const accepting = {
      title: 'Accept the risk of this step',
      edits: [{ span: spanAfter(span), text: ` ${head} ${stringLiteral(missingReason)}` }],
    };
    if (isCertain && acceptance?.outcomes.includes('stops') && !acceptance.downtime)
      notes.push('This step causes an outage even if nothing else fails, which `accept stops` does not cover.');
    const how = acceptance ? `replacing the \`accept\` of step ${shown.number} with \`${head} "…"\`` : `adding \`${head} "…"\` to the step`;
    const help = capitalised(`${advice.help ? `${advice.help} Or ` : ''}accept the ${isCertain ? 'outage' : 'risk'} by ${how}.`);
    return [{ ...finding, help, fixes: [...(advice.fixes ?? []), ...(acceptance === null ? [accepting] : [])] }];
  });
}
