import { counted, formatCount, listed } from '../../../base/units.ts';
import { Cancelled, OutOfWork, Work } from '../../../base/work.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { headlineOf, tell } from '../../../findings/words/findings.ts';
import { capitalised, joined } from '../../../findings/words/grammar.ts';
import { writeInFull } from '../../../findings/words/headline.ts';
import type { Configuration } from '../../../language/model/expand/change-states.ts';
import { displayName } from '../../../language/model/product.ts';
import type { ChangeCode } from '../../../language/model/system-code.ts';
import { defaultLimit } from '../../facts/facts.ts';
import type { CaveatReporter } from '../../scorecard/caveats.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { assumptionsOf, faultGapsOf } from './coverage.ts';
import { Assessor } from './exposure.ts';
import { compareFinalGoals } from './final-goals.ts';
import { lostTolerance } from './lost-tolerance.ts';
import { ImpossibleChange, Migration } from './migration.ts';
import { otherFaultModels } from './other-fault-models.ts';
import { orderFix, orderText, type Remedy, remedyFor, stakeRemedy } from './remedies.ts';
import {
  type Advice,
  acceptedBecause,
  explainExposure,
  exposuresAfter,
  exposureText,
  oldProblemHelp,
  otherChoices,
  type ReviewedStep,
  review,
  stepFindings,
} from './review.ts';
import { findSafeStake } from './safe-stake.ts';
import { findOrder, type SearchResult } from './search.ts';
import { sharedNodes } from './shared-nodes.ts';
import { UnknownStake } from './stakes.ts';
import { downIn, instructionsOf, type Step, stepText, writtenSteps } from './steps.ts';
import type { ChangeVerdict } from './verdict.ts';

/*
 * Checks each `change` of a system. `migration.ts` evaluates its nodes, `steps.ts` turns its lines into steps and phases,
 * `exposure.ts` applies the ordinary checks to the system of each phase, and `search.ts` finds an order if only the goal is given.
 */

const maxMembers = 500;
const maxNodes = 10_000;

type ChangesUnderCheck = Omit<SystemUnderCheck, 'report' | 'withFixes' | 'engine'>;

/** The result for one change. `plan` is what a simulation needs; it is null if there are no steps to carry out. */
export interface CheckedChange {
  readonly findings: readonly Finding[];
  readonly verdict: ChangeVerdict;
  readonly plan: { readonly migration: Migration; readonly assessor: Assessor; readonly steps: readonly ReviewedStep[] } | null;
}

export function checkChanges(checked: ChangesUnderCheck): { readonly findings: Finding[]; readonly changes: ChangeVerdict[] } {
  const results: CheckedChange[] = [];
  try {
    for (const change of checked.code.changes ?? []) results.push(checkChange(checked, change));
  } catch (error) {
    if (!(error instanceof Cancelled)) throw error;
  }
  const changes = results.map(({ verdict }) => verdict);
  for (const text of new Set(changes.flatMap(({ assumed }) => assumed))) {
    const names = changes.flatMap(({ name, assumed }) => (assumed.includes(text) ? name : []));
    checked.assumed(`in ${names.length === 1 ? 'change' : 'changes'} ${listed(names)}, ${text}`);
  }
  for (const { name, notChecked } of changes)
    for (const text of notChecked) checked.notChecked(gapId('change', [name]), `in change \`${name}\`, ${text}`);
  return { findings: results.flatMap(({ findings }) => findings), changes };
}

/** Throws Cancelled. */
export function checkChange(checked: Omit<ChangesUnderCheck, keyof CaveatReporter>, change: ChangeCode): CheckedChange {
  const { code, system } = checked;
  const protocol = system.protocols[system.deployments[change.run]?.protocol ?? -1];
  const undeclared = `every step, because \`${displayName(protocol)}\` doesn't declare which steps it allows`;
  if (protocol?.product?.allowedSteps === undefined) return unchecked(change, undeclared);
  if ((system.deployments[change.run]?.members.length ?? 0) > maxMembers || system.nodes.length > maxNodes) {
    return unchecked(change, `every step, because the limits are ${formatCount(maxMembers)} members and ${formatCount(maxNodes)} nodes`);
  }
  try {
    const migration = new Migration(code, system, change);
    if (migration.allowedSteps(migration.states.start).length === 0)
      return unchecked(change, `${undeclared} for this role and these settings`);
    return new ChangeCheck(checked, migration).run();
  } catch (error) {
    if (error instanceof OutOfWork) {
      checked.leaveOpen();
      return unchecked(change, `every step, because ${error.reason}`);
    }
    if (!(error instanceof ImpossibleChange)) throw error;
    const { span, message, help } = error;
    return failed(change, { code: 'DS3953', severity: 'error', span, message: `${capitalised(message)}.`, ...(help && { help }) });
  }
}

const withoutSteps = { claim: null, steps: [], assumed: [], notChecked: [] } as const;

function unchecked({ name }: ChangeCode, gap: string): CheckedChange {
  const verdict = { ...withoutSteps, name, isSafe: 'undecided', headline: `Not checked: ${gap}`, notChecked: [gap] } as const;
  return { findings: [], verdict, plan: null };
}

function failed({ name }: ChangeCode, finding: Finding): CheckedChange {
  return {
    findings: [finding],
    verdict: { ...withoutSteps, name, isSafe: false, headline: finding.message.replace(/\.$/, '') },
    plan: null,
  };
}

class ChangeCheck {
  private readonly assessor: Assessor;

  constructor(
    private readonly checked: Omit<ChangesUnderCheck, keyof CaveatReporter>,
    private readonly migration: Migration,
  ) {
    this.assessor = new Assessor(migration, { effort: checked.effort, shouldStop: checked.shouldStop }, this.work());
  }

  run(): CheckedChange {
    try {
      return this.check();
    } catch (error) {
      if (!(error instanceof UnknownStake)) throw error;
      const { migration } = this;
      const { system, states, stakes } = migration;
      const group = system.groups[system.nodes[error.nodes[0]!]!.group]!;
      const example = stakes.of(states.start.voters.at(-1)!, states.start);
      const lack = `${migration.quote(...error.nodes)} ${error.nodes.length === 1 ? 'has' : 'have'} no stake, and the stakes differ`;
      return unchecked(migration.change, `every step, because ${lack} (declare \`${group.name}\` with one, as in \`(stake: ${example})\`)`);
    }
  }

  private check(): CheckedChange {
    const { migration } = this;
    const { change, goal, states } = migration;
    const atStart = change.down && this.assessor.assess({ configuration: states.start, absent: null });
    if (
      change.down &&
      atStart?.exposures.some(({ model, kind, outcomes }) => !model && kind === 'requirement' && outcomes.includes('stops'))
    ) {
      const message = `${migration.subject} has stopped without ${migration.quote(...migration.down)}, so it can't carry out any step`;
      throw new ImpossibleChange(message, change.down.span, "Repair a member first, or follow the product's guide to disaster recovery.");
    }
    return change.steps.length === 0 && goal !== null ? this.planned(goal) : this.written();
  }

  /** Each search, and each review of its result, has a limit of its own. */
  private work(): Work {
    return new Work(defaultLimit * this.checked.effort, this.checked.shouldStop);
  }

  private review(steps: readonly Step[]): ReviewedStep[] {
    this.assessor.work = this.work();
    return review(this.assessor, steps);
  }

  private safeStake(reviewed: readonly ReviewedStep[]): Remedy | null {
    const work = this.work();
    this.assessor.work = work;
    const found = findSafeStake(this.migration, this.assessor, reviewed);
    if (work.spent > work.limit) this.checked.leaveOpen();
    return found && stakeRemedy(this.migration, found);
  }

  private search(goal: readonly number[], onlySafe: boolean, stakes: Configuration['stakes'] = {}): SearchResult {
    this.assessor.work = this.work();
    const found = findOrder(this.migration, this.assessor, goal, onlySafe, stakes);
    if (found.kind === 'undecided' || (found.kind === 'exposed' && !found.isComplete && !onlySafe)) this.checked.leaveOpen();
    return found;
  }

  /** What to do if no order is safe. */
  private remedy(final: Configuration): Required<Pick<Finding, 'help' | 'fixes'>> {
    const { migration, checked } = this;
    const { start } = migration.states;
    const isExposed = (configuration: Configuration): boolean =>
      Boolean(this.assessor.assessAlike({ configuration, absent: null })?.exposures.length);
    this.assessor.work = this.work();
    if (isExposed(final)) {
      const old = this.assessor
        .assessAlike({ configuration: final, absent: null })
        ?.exposures.find(({ key }) => this.assessor.exposedAtStart.has(key));
      if (old) return { help: oldProblemHelp(old), fixes: [] };
      const down = downIn(migration, final);
      const advice = down.length > 0 ? `repair or replace ${migration.quote(...down)} first` : `choose ${otherChoices(migration)} for it`;
      return { help: `The final state is itself exposed to a fault, so ${advice}.`, fixes: [] };
    }
    if (migration.down.length > 0 && isExposed(start)) {
      return { help: `${migration.subject} is exposed from the start, because a member is down. Finish the change quickly.`, fixes: [] };
    }
    const work = this.work();
    const remedy = remedyFor(migration, final.voters, { effort: checked.effort, shouldStop: checked.shouldStop }, work);
    if (work.spent > work.limit) checked.leaveOpen();
    const lacksLearners = migration.allowedSteps(start).some(({ kind, limit }) => kind === 'add_learner' && limit <= 0);
    const learners = lacksLearners ? ['Allow learners, so that a new member can catch up before it votes.'] : [];
    return {
      help: [...learners, ...(remedy ? [remedy.help] : [])].join(' ') || 'Keep the exposed steps short.',
      fixes: remedy?.fixes ?? [],
    };
  }

  private written(): CheckedChange {
    const { migration } = this;
    const { change, goal } = migration;
    const steps = writtenSteps(migration, this.work());
    const final = steps.at(-1)?.after ?? migration.states.start;
    const { voters, learners } = final;
    if (change.goal && goal && (`${voters}` !== `${goal}` || learners.length > 0)) {
      const left = learners.length > 0 ? ` and the learner ${migration.quote(...learners)}` : '';
      throw new ImpossibleChange(
        `the steps end with the members ${migration.quote(...voters)}${left}, which isn't the goal`,
        change.goal.span,
      );
    }
    const reviewed = this.review(steps);
    const isExposed = reviewed.some((each) => each.exposures.length > 0 && acceptedBecause(each) === null);
    return this.result(reviewed, stepFindings(migration, reviewed, isExposed ? this.advise(reviewed, final) : {}));
  }

  /** Another order comes before another stake, because it has the same result. */
  private advise(reviewed: readonly ReviewedStep[], final: Configuration): Advice {
    const isEndExposed = exposuresAfter(reviewed.at(-1)!).length > 0;
    const order = isEndExposed ? null : this.reordering(reviewed, final);
    if (order?.isSafe) return order;
    const stake = this.safeStake(reviewed);
    return stake ? { ...stake, changesEnd: true } : (order ?? this.reordering(reviewed, final));
  }

  /** The advice to swap the first exposed line with the next one, if that is safe and has the same result. */
  private swap(reviewed: readonly ReviewedStep[], final: Configuration): string | null {
    const lines = this.migration.change.steps;
    const exposed = reviewed.find(({ exposures }) => exposures.length > 0)?.step;
    const at = exposed?.line ? lines.indexOf(exposed.line) : -1;
    const next = reviewed.find(({ step }) => step.line === lines[at + 1])?.step;
    if (!exposed?.line || !next?.line) return null;
    const keyOf = (state: Configuration): string => JSON.stringify({ ...state, settings: Object.entries(state.settings).sort() });
    try {
      const steps = writtenSteps(this.migration, this.work(), lines.toSpliced(at, 2, next.line, exposed.line));
      if (keyOf(steps.at(-1)?.after ?? final) !== keyOf(final)) return null;
      if (this.review(steps).some(({ exposures, open, waits }) => exposures.length + open.length + waits.length > 0)) return null;
      return `Swap two lines, so that ${orderText(this.migration, [next])} comes before ${orderText(this.migration, [exposed])}.`;
    } catch (error) {
      if (error instanceof ImpossibleChange || error instanceof UnknownStake || error instanceof OutOfWork) return null;
      throw error;
    }
  }

  /** A safe order with the same result, if the change only replaces members. */
  private reordering(reviewed: readonly ReviewedStep[], final: Configuration): Advice & { readonly isSafe?: true } {
    const { migration } = this;
    const goal = final.voters;
    const isOther = ({ step }: ReviewedStep): boolean => ['restart', 'upgrade', 'set', 'set_stake'].includes(step.kind);
    if (reviewed.some(isOther) || final.learners.length > 0 || `${goal}` === `${migration.states.start.voters}`) {
      const swap = this.swap(reviewed, final);
      if (swap !== null) return { help: swap, isSafe: true };
      const isRestart = reviewed.some(({ step, exposures }) => step.kind !== 'add' && exposures[0] && exposures[0].phase.absent !== null);
      if (isRestart && migration.down.length > 0) return { help: `Repair or replace ${migration.quote(...migration.down)} first.` };
      return isRestart ? { help: 'A member that restarts uses up one failure, so add members or zones first.' } : {};
    }
    const found = this.search(goal, true, final.stakes);
    if (found.kind === 'undecided') return {};
    if (found.kind === 'exposed') {
      const { help, fixes } = this.remedy(final);
      return { help: `No order of these nodes is safe. ${help}`, fixes };
    }
    const order = `this safe order: ${orderText(migration, found.steps)}.`;
    // Without its `move`, a new node needs a stake of its own.
    const heirs = migration.stakes.usual === null ? migration.stakes.lacking.filter((node) => node in final.stakes) : [];
    const declared = heirs.map((node) => `${migration.quote(node)} with \`(stake: ${final.stakes[node]})\``);
    if (heirs.length > 0) return { help: `Declare ${joined(declared)}, and use ${order}`, isSafe: true };
    const fix = orderFix(migration, `Use a safe order of ${counted(found.steps.length, 'step')}`, found.steps);
    return { help: `Use ${order}`, fixes: [{ ...fix, preferred: true }], isSafe: true };
  }

  private planned(goal: readonly number[]): CheckedChange {
    const { migration } = this;
    const { name, nameSpan: span, goal: written } = migration.change;
    if (`${goal}` === `${migration.states.start.voters}`) {
      throw new ImpossibleChange(`${migration.subject} already has exactly these members`, written?.span ?? span);
    }
    const { usual, lacking } = migration.stakes;
    if (usual === null && lacking.length > 0) throw new UnknownStake(lacking);
    const found = this.search(goal, false);
    if (found.kind === 'undecided')
      return unchecked(migration.change, `whether a safe order exists, which is undecided because ${found.reason}`);
    const reviewed = this.review(found.steps ?? []);
    const list = reviewed.map(
      ({ step, number, exposures }) => `${number}. \`${stepText(migration, step)}\`${exposures.length > 0 ? ' (exposed)' : ''}`,
    );
    const count = counted(reviewed.length, 'step');
    if (found.kind === 'safe') {
      const headline = `The shortest safe order has ${count}`;
      const fix = { ...orderFix(migration, `Write out the ${count}`, found.steps), preferred: true };
      const isOpen = reviewed.some(({ open, waits }) => open.length + waits.length > 0) || faultGapsOf(migration, found.steps).length > 0;
      const message = `The shortest ${isOpen ? 'order without a known exposure' : 'safe order'} for \`${name}\` has ${count}: ${orderText(migration, found.steps)}.`;
      return this.result(reviewed, [{ code: 'DS3951', severity: 'information', span, message, headline, fixes: [fix] }]);
    }
    const finding = { code: 'DS3952', severity: 'error', span } as const;
    if (found.steps === null && found.isComplete) {
      throw new ImpossibleChange(`no steps that ${migration.subject} allows lead to this goal`, written?.span ?? span);
    }
    const stakes = Object.fromEntries(lacking.map((node) => [node, usual ?? 1]));
    const final = found.steps?.at(-1)?.after ?? { ...migration.states.start, voters: goal, stakes };
    const { help, fixes } = this.safeStake(reviewed) ?? this.remedy(final);
    if (found.steps === null)
      return failed(migration.change, { ...finding, ...tell(this.explainNoOrder({ kind: 'order-unknown' })), help, fixes });
    const exposed = reviewed.flatMap((each) => exposureText(migration, each) ?? []);
    const isOld = exposuresAfter(reviewed.at(-1) as ReviewedStep).some((each) => each.isOld);
    const best: Fact = { kind: 'best-order', exposed: exposed.length, steps: reviewed.length };
    return this.result(reviewed, [
      {
        ...finding,
        ...tell(this.explainNoOrder(isOld ? { kind: 'old-problem' } : best, reviewed)),
        notes: [`The least exposed order: ${list.join(', ')}.`, ...exposed.slice(0, 3).map((text) => `${text}.`)],
        help,
        fixes: [...fixes, orderFix(migration, 'Write out the least exposed order', found.steps)],
      },
    ]);
  }

  private explainNoOrder(reason: Fact, best: readonly ReviewedStep[] = []): Explanation {
    const { migration } = this;
    const first = best.find(({ exposures }) => exposures.length > 0);
    const { trigger = noTrigger, facts = [] } = first ? explainExposure(migration, first) : {};
    return {
      subject: { kind: 'change', name: migration.change.name },
      outcome: { kind: 'no-safe-order' },
      trigger: { faults: [], model: migration.models.length === 1 ? trigger.model : null, lines: trigger.lines ?? [] },
      facts: [reason],
      asides: trigger.faults.length > 0 ? facts.toSpliced(1, 0, { kind: 'step-faults', faults: trigger.faults }) : facts,
    };
  }

  private under(): string {
    const { models } = this.migration;
    return models.length === 0 ? '' : ` under ${listed(models.map(({ name }) => name))}`;
  }

  private result(reviewed: readonly ReviewedStep[], ofSteps: readonly Finding[]): CheckedChange {
    const { migration, assessor } = this;
    const { name } = migration.change;
    const steps = reviewed.map(({ step }) => step);
    const last = reviewed.at(-1);
    // If the final state stops, it misses its goals for a reason that has been reported, unless an `accept` silences that report.
    const isFinalExposed = last && exposuresAfter(last).length > 0;
    const isFinalAccepted = last && isFinalExposed && acceptedBecause(last) !== null;
    const down = isFinalAccepted ? downIn(migration, last.step.after) : [];
    assessor.work = this.work();
    const others = last && (!isFinalExposed || isFinalAccepted) ? otherFaultModels(migration, assessor, last.step.after) : null;
    const goals =
      last && others?.missed.length === 0
        ? compareFinalGoals(migration, assessor, last.step.after, this.checked)
        : { missed: [], open: [] };
    assessor.work = this.work();
    const shared = sharedNodes(migration, assessor, steps);
    const findings = [...ofSteps, ...(others?.missed ?? []), ...goals.missed, ...shared.findings];
    const undecided = [...new Set(reviewed.flatMap(({ open }) => open))].map((text) => `whether ${text} during every step`);
    if (undecided.length > 0) this.checked.leaveOpen();
    undecided.push(...new Set(reviewed.flatMap(({ waits }) => waits.map((text) => `whether ${text}`))), ...faultGapsOf(migration, steps));
    const notChecked = [...undecided, ...(others?.open ?? []), ...goals.open, ...shared.gaps];
    const exposed = reviewed.filter(({ exposures }) => exposures.length > 0);
    const error = findings.find(({ severity }) => severity === 'error');
    const subjects = joined([
      migration.subject,
      ...assessor.services.slice(0, 3).map((index) => migration.system.services[index]?.name ?? ''),
      ...(assessor.services.length > 3 ? [counted(assessor.services.length - 3, 'more service')] : []),
    ]);
    const exceptions = [
      ...(exposed.length > 0
        ? [`the accepted ${exposed.length === 1 ? 'step' : 'steps'} ${joined(exposed.map(({ number }) => String(number)))}`]
        : []),
      ...(assessor.inherited.some(({ kind }) => kind !== 'risk') ? ['the problems that the system already accepts'] : []),
    ];
    const scope = `${reviewed.length === 1 ? 'its step' : `each of its ${reviewed.length} steps`}${this.under() || ' if nothing fails'}`;
    const claim =
      error || notChecked.length > 0 || exposed.length === reviewed.length
        ? null
        : `Change \`${name}\` keeps ${subjects} up and safe during and after ${scope}${exceptions.length > 0 ? `, apart from ${joined(exceptions)}` : ''}`;
    assessor.work = this.work();
    const lost = last && !(error && isFinalExposed) ? lostTolerance(migration, assessor, last.step.after) : [];
    const verdict: ChangeVerdict = {
      name,
      isSafe: error || exposed.length > 0 ? false : notChecked.length === 0 || 'undecided',
      headline:
        (error?.explanation ? writeInFull(error.explanation) : error && headlineOf(error)) ??
        claim ??
        (notChecked.length > 0
          ? shared.findings[0]
            ? `${shared.findings[0].message} \`${name}\` is only partly checked, so it may have other problems too`
            : `\`${name}\` is only partly checked: dsys didn't check ${notChecked[0]}`
          : `Every step of \`${name}\` is exposed, which is accepted`),
      claim,
      steps: reviewed.map((each, at) => {
        const { instructions, verify } = instructionsOf(migration, each.step, each.number);
        return {
          text: stepText(migration, each.step),
          instructions: [...(shared.warnings[at] ?? []), ...instructions],
          verify,
          exposure: exposureText(migration, each),
          accepted: acceptedBecause(each),
        };
      }),
      assumed: [
        ...lost,
        ...(down.length > 0 ? [`you repair ${migration.quote(...down)} after the change`] : []),
        ...assumptionsOf(migration, steps),
      ],
      notChecked,
    };
    return { findings, verdict, plan: { migration, assessor, steps: reviewed } };
  }
}
