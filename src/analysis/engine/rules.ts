import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { ifDecided, OutOfWork, orOutOfWork } from '../../base/work.ts';
import { breaksWith, type NonEmpty, type Verdict, verdictOn } from '../../findings/verdict.ts';
import type { Requirement } from '../../language/model/code.ts';
import type { Acceptance } from '../../language/model/system-code.ts';
import type { Facts } from '../facts/facts.ts';
import { mentioned } from '../facts/mentions.ts';
import { componentOf } from '../needs/service-graph.ts';
import { acceptanceOf } from '../rules/accept.ts';
import { evaluateForAnyCarriers } from '../rules/direct-links.ts';
import type { EvaluatedRequirement, RequirementOutcome } from '../rules/evaluate.ts';
import type { PlannedFaults } from '../rules/fault-models.ts';
import { faultNouns, hasRequirement, protocolsBehind, reaches } from '../rules/gaps/fault-coverage.ts';
import { uncheckedFaults } from '../rules/gaps/product-limits.ts';
import { hasUnknownByzantine, hasUnknownLostDisks } from '../rules/gaps/unknown-safety.ts';
import { isBudgetCovered, isDeafnessOpen } from '../rules/gaps/wider-faults.ts';
import { quorumsThatCannotForm } from '../rules/unformable-quorums.ts';
import type { Gap, Harm, TemporaryStop, Violation } from './assessment.ts';
import { isBrief, temporaryStopOf } from './disruptions.ts';
import { doubtDetours, mayCutMessages } from './needs/dead-routes.ts';
import { mayLoseRelayedMessages } from './needs/omitting-relays.ts';
import { isTriggered, listedRisks, listStops, type RiskedStop } from './risks.ts';

/** What the `requires` and `risks` lines of one deployment say about some faults, whatever else the deployment needs. */
export class DeploymentRules {
  private readonly origin: number;
  private readonly unplanned: Facts;
  private readonly outcomes = new Map<Requirement, RequirementOutcome>();
  private evaluated: readonly EvaluatedRequirement[] | undefined;
  private stopped: TemporaryStop | OutOfWork | null | undefined;
  private violated: readonly Harm[] | undefined;
  private listed: readonly Harm[] | undefined;
  private taken: readonly Harm[] | undefined;
  private open: readonly Gap[] | undefined;

  /** @param alike the rules of a deployment that differs only in the names of its nodes. */
  constructor(
    readonly facts: Facts,
    private readonly alike: DeploymentRules | null,
  ) {
    const faults: PlannedFaults | null = facts.model;
    this.origin = componentOf(facts.system, facts.deployment);
    this.unplanned = faults?.plan ? facts.under(faults.plan.unplanned) : facts;
  }

  get requirements(): readonly EvaluatedRequirement[] {
    if (this.alike?.isSound) return this.alike.requirements;
    const { system, deployment } = this.facts;
    this.evaluated ??= (system.protocols[deployment.protocol]?.requirements ?? []).map((requirement) => ({
      requirement,
      outcome: this.evaluate(requirement),
    }));
    return this.evaluated;
  }

  /** One requirement, without the cost of the others. */
  evaluate(requirement: Requirement): RequirementOutcome {
    const ofAlike = this.alike?.evaluate(requirement);
    // A requirement that holds names no node.
    if (ofAlike?.holds === true) return ofAlike;
    const facts = this.factsFor(requirement);
    return getOrInsert(this.outcomes, requirement, () => doubtDetours(evaluateForAnyCarriers(requirement, facts), facts));
  }

  /** Whether some requirements all hold. It stops at the first violation. */
  judge(requirements: NonEmpty<Requirement>): Verdict<Harm, Gap> {
    const { origin } = this;
    const gaps: Gap[] = [];
    for (const requirement of requirements) {
      const outcome = this.evaluate(requirement);
      if (outcome.holds === false) return breaksWith(toHarm(this.toViolation(requirement, outcome)));
      if (outcome.holds !== true) gaps.push({ kind: 'requirement', origin, requirement });
    }
    return verdictOn(requirements, [], gaps);
  }

  get isSound(): boolean {
    return this.requirements.every(({ outcome }) => outcome.holds === true);
  }

  get violations(): readonly Violation[] {
    return this.requirements.flatMap(({ requirement, outcome }) => (outcome.holds === false ? this.toViolation(requirement, outcome) : []));
  }

  get temporaryStop(): TemporaryStop | OutOfWork | null {
    if (this.stopped === undefined) this.stopped = orOutOfWork(() => temporaryStopOf(this.facts));
    return this.stopped;
  }

  /** All harms but the risks. */
  get harms(): readonly Harm[] {
    this.violated ??= [...this.findHarms()];
    return this.violated;
  }

  /** The risks that it has as it is configured, including those that only other faults trigger. */
  get listedRisks(): readonly Harm[] {
    this.listed ??= this.alike?.listedRisks.length === 0 ? [] : listedRisks(this.unplanned, this.alike?.listedRisks);
    return this.listed;
  }

  /** The risks whose harm these faults can do. A planned restart triggers a risk like any other. */
  get risks(): readonly Harm[] {
    this.taken ??= this.listedRisks.filter((harm) => isTriggered(harm, this.facts));
    return this.taken;
  }

  get listedStops(): readonly RiskedStop[] {
    return listStops(this.listedRisks, this.facts);
  }

  /** The stops that these faults trigger, the longest first. */
  get riskedStops(): readonly RiskedStop[] {
    return listStops(this.risks, this.facts);
  }

  areStopsAccepted(acceptances: readonly Acceptance[]): boolean {
    const { deployment, model } = this.facts;
    return acceptanceOf(acceptances, deployment.called, ['stops'], [model?.name ?? null]).isAccepted;
  }

  readonly losesRelayedMessages: () => boolean = once(() => mayLoseRelayedMessages(this.facts));

  get gaps(): readonly Gap[] {
    this.open ??= [...this.undecided(), ...this.uncovered()];
    return this.open;
  }

  /** `can_restart` asks about restarts that nobody attends, whereas an operator carries out those of a plan. */
  private factsFor({ condition }: Requirement): Facts {
    const { facts, unplanned } = this;
    return unplanned !== facts && mentioned(condition, 'intrinsic').has('can_restart') ? unplanned : facts;
  }

  private toViolation(requirement: Requirement, failure: Violation['failure']): Violation {
    return { component: this.origin, requirement, failure, facts: this.factsFor(requirement) };
  }

  private *findHarms(): Generator<Harm> {
    const { origin, temporaryStop: stop } = this;
    yield* this.violations.map(toHarm);
    for (const quorum of quorumsThatCannotForm(this.facts)) yield { outcomes: ['stops'], origin, cause: { kind: 'no-quorum', quorum } };
    if (stop === null || stop instanceof OutOfWork || isBrief(stop)) return;
    yield { outcomes: ['stops'], origin, cause: { kind: 'disruption', ...stop } };
  }

  private *undecided(): Generator<Gap> {
    const { origin, temporaryStop } = this;
    for (const { requirement, outcome } of this.requirements) {
      if (typeof outcome.holds !== 'boolean') yield { kind: 'requirement', origin, requirement };
    }
    if (temporaryStop instanceof OutOfWork) yield { kind: 'work-limit', search: 'disruptions', limit: temporaryStop };
  }

  /** The faults that reach the deployment, and about which its requirements say nothing. */
  private *uncovered(): Generator<Gap> {
    const { origin, facts } = this;
    const { system, deployment, model } = facts;
    // The goal of a system has no code or data that other faults could harm.
    if (model === null || deployment.goal) return;
    const members = new Set(deployment.members);
    const reaching = model.budgets.filter((budget) => reaches(system, budget, members));
    if (reaching.length > 0 && !hasRequirement(protocolsBehind(system, deployment), 'liveness')) yield { kind: 'unmodelled', origin };
    if (ifDecided(() => hasUnknownLostDisks(facts)) !== false) yield { kind: 'lost-disks', origin };
    if (ifDecided(() => hasUnknownByzantine(facts)) !== false) yield { kind: 'byzantine', origin };
    if (mayCutMessages(system, deployment, model, () => this.facts.work())) yield { kind: 'cut-links', origin };
    if (this.losesRelayedMessages()) yield { kind: 'uncovered', origin, fault: 'relays that omit messages' };
    for (const fault of uncheckedFaults(facts)) yield { kind: 'uncovered', origin, fault };
    for (const budget of reaching) {
      if (isDeafnessOpen(system, deployment, model, budget)) yield { kind: 'deafness', origin, fault: 'deafness' };
      if (!isBudgetCovered(system, deployment, budget)) for (const fault of faultNouns(budget)) yield { kind: 'uncovered', origin, fault };
    }
  }
}

function toHarm(violation: Violation): Harm {
  return { outcomes: violation.requirement.outcomes, origin: violation.component, cause: { kind: 'requirement', ...violation } };
}
