import { durationLiteral, formatDuration } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { breaksWith, gapsOf, harmsOf, holdsOn, leaveOpen, type Verdict } from '../../../findings/verdict.ts';
import { tell } from '../../../findings/words/findings.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { type Assessment, type Engine, type Gap, OutageLengths, type Overrun, witnessOf } from '../../engine/index.ts';
import { listImpatientCalls } from '../../facts/backlog.ts';
import { boundReroute } from '../../facts/links.ts';
import { boundRetries } from '../../facts/pauses.ts';
import { boundResend } from '../../facts/resends.ts';
import { boundSingleFailover, pauseBound } from '../../facts/worst-pause.ts';
import { acceptHead, narrowest, orAccept } from '../../harms/accept-lines.ts';
import { nameComponent } from '../../harms/breach.ts';
import { gapReason } from '../../harms/gap-words.ts';
import { impliedCompanions } from '../../needs/companions.ts';
import { findUse, isCalled } from '../../needs/deployment-use.ts';
import { identifyOwner } from '../../needs/goal-owners.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { hasStatedOutages } from '../../needs/stated-outages.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import { disruptionsOf, maxBriefStop } from '../../rules/disruptions.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score, Scorecard } from '../../scorecard/scorecard.ts';
import { type GapItem, gapUnder, leftToRuns } from '../../scorecard/sheet.ts';
import { criticalPath } from '../../services/timeline/steps.ts';
import { pauseText } from '../../wording/recovery-words.ts';
import { finiteOnes } from '../../wording/words.ts';
import { toMissedCase } from '../staying-up/worst-outage.ts';
import { explainOverrun } from './findings.ts';
import { outageReplay } from './replay.ts';

interface PauseScore extends Score {
  readonly faults: FaultModel;
  /** A number is an upper bound on the pause, in ns. */
  readonly verdict: Verdict<Overrun, number | Gap>;
}

/** Without a goal, no failover or switch takes over a minute. */
export const briefPauseGoal: GoalKind<GoalOwner, PauseScore> = {
  noun: 'goal of pausing for at most a minute',
  isImplied: true,

  score(card, { index }) {
    const { system } = card;
    const deployment = deploymentAt(system, index);
    const models = system.faultModels.filter((model) => !hasStatedOutages(system, index, model));
    return models.map((faults): PauseScore => {
      if (deployment && !mayPauseLong(system, deployment)) return { faults, part: '', verdict: holdsOn(faults) };
      // If it stops anyway, a version in which it only pauses is no worse.
      const stops = card.engine.assess(index, faults).stop !== null;
      return { faults, part: '', verdict: judge(card, index, faults), ...(stops && { isRedundant: true }) };
    });
  },

  explain({ card, remarks }, owner, scores) {
    for (const { faults, verdict } of scores) {
      remarks.findings.push(...harmsOf(verdict).map((outage) => describePause(card.engine, owner, faults, outage)));
      if (acceptanceOf(card.acceptances, owner.name, ['stops'], [faults.name]).isAccepted) continue;
      remarks.gaps.push(...gapsOf(verdict).map((doubt) => describeDoubt(card.engine, faults, doubt)));
    }
  },

  measure(card, owner) {
    return card
      .get(briefPauseGoal, owner)
      .flatMap(({ faults, part, verdict }) => harmsOf(verdict).map(({ length }) => ({ faults, part, value: length, limit: maxBriefStop })));
  },

  /** The figures of failovers say more. */
  describeChanges: () => [],

  findMissedCell(card, owner, model, part) {
    if (!card.get(briefPauseGoal, owner).some(({ faults, verdict }) => faults === model && verdict.kind === 'breaks')) return null;
    const [outage] = harmsOf(judge(card, owner.index, part));
    if (outage === undefined) return null;
    const witness = witnessOf({ outcomes: ['stops'], origin: owner.index, cause: outage.cause });
    return { code: 'DS3902', text: `${pauseText(outage.length)}, over a minute`, witness };
  },

  listWorstCases(card, owner, model) {
    const outages = card.get(briefPauseGoal, owner).flatMap(({ faults, verdict }) => (faults === model ? harmsOf(verdict) : []));
    return outages.map((outage) => toMissedCase(outageReplay(card.system, owner, model, outage, maxBriefStop)));
  },
};

/** A quick bound, which spares most systems without services their graph. */
function mayPauseLong(system: System, deployment: Deployment): boolean {
  if (deployment.goal) return false;
  if (system.dependencies.length + impliedCompanions(system, deployment).length > 0) return true;
  if (listImpatientCalls(system, deployment).length > 0) return true;
  const canSplit = system.faultModels.some(({ budgets }) => budgets.some(({ kind }) => kind === 'partition'));
  const stops = system.faultModels.flatMap(disruptionsOf).map(({ length }) => (length !== null && length <= maxBriefStop ? length : 0));
  const afterStop = Math.max(0, ...stops) + (canSplit ? boundResend(system, deployment) : 0) + boundSingleFailover(system, deployment);
  const bound = Math.max(afterStop, pauseBound(system, deployment) + boundReroute(system));
  return boundRetries(system, deployment, () => canSplit) > 0 || bound > maxBriefStop;
}

/** The pause of an assessment can be an upper bound, so only a timeline shows a miss. */
function judge(card: Scorecard, component: number, faults: FaultModel): PauseScore['verdict'] {
  const assessment = card.engine.assess(component, faults);
  if (assessment.stop !== null) return holdsOn(faults);
  const { least } = assessment.pause;
  const bound = Math.max(least, boundBriefStop(card.system, assessment));
  const doubt = bound > maxBriefStop ? bound : card.use(OutageLengths).findAftermath(component, faults, maxBriefStop);
  if (doubt === null || isJudgedElsewhere(card.engine, component, faults)) return holdsOn(faults);
  if (least <= maxBriefStop) return leaveOpen(doubt);
  const verdict = card.use(OutageLengths).judge(assessment, maxBriefStop);
  if (verdict.kind === 'holds') return verdict;
  const [outage] = harmsOf(verdict);
  return outage && isCertain(outage) ? breaksWith(outage) : leaveOpen(least);
}

/** A failover can follow the end of a partition or a pause. */
function boundBriefStop(system: System, { component, briefStop }: Assessment): number {
  const deployment = deploymentAt(system, component);
  const length = briefStop?.disruption.length;
  return deployment && length ? length + boundSingleFailover(system, deployment) : 0;
}

/** Callers may notice only a part of a backlog. One that only others cause is a stop if it surely takes over a minute. */
function isCertain({ cause }: Overrun): boolean {
  if (cause.kind !== 'timeline') return true;
  const { course } = cause;
  const hasOwnPause = criticalPath(course).some(({ kind }) => kind !== 'backlog');
  return course.range === undefined || (hasOwnPause && course.range().least > maxBriefStop);
}

/** A service answers for the deployments that it can do without, and the goals of callers judge slow routes. */
function isJudgedElsewhere(engine: Engine, component: number, faults: FaultModel): boolean {
  const { system, graph } = engine;
  const isService = deploymentAt(system, component) === undefined;
  if (!isService && findUse(system, graph, component) === 'spare') return true;
  return (isService || isCalled(system, component)) && engine.rerouteOf(component, faults) > maxBriefStop;
}

function describeDoubt({ graph }: Engine, faults: FaultModel, doubt: number | Gap): GapItem {
  const reason =
    typeof doubt === 'number' ? `the calculation gives only an upper bound of ${formatDuration(doubt)}` : gapReason(graph, doubt);
  const rest = ` pauses for over a minute under \`${faults.name}\`: ${reason}`;
  return { id: leftToRuns(gapUnder('downtime-goal', faults)), lead: 'whether', rest };
}

function describePause(engine: Engine, owner: GoalOwner, model: FaultModel, outage: Overrun): Finding {
  const { system } = engine;
  const { index, name, nameSpan } = owner;
  const { trigger, facts, asides, witness } = explainOverrun(engine, index, maxBriefStop, model, outage);
  const accept = acceptHead('stops', name, narrowest(system, model));
  return {
    code: 'DS3902',
    severity: 'error',
    span: nameSpan,
    ...tell({
      subject: nameComponent(engine, index),
      outcome: { kind: 'outage', time: outage.length, isBound: true },
      trigger,
      facts,
      asides,
    }),
    ...identifyOwner(system, owner),
    outcome: 'stops',
    outcomes: ['stops'],
    faultModel: model.name,
    ...orAccept(`Shorten that to a minute, allow it with \`${writeGoal(system, owner, outage.length)}\``, accept),
    witness,
    numbers: finiteOnes({ downtime: outage.length }),
    replay: outageReplay(system, owner, model, outage, maxBriefStop),
    sharedCause: `${system.name} ${model.name} pause ${outage.length} ${JSON.stringify(trigger.faults)}`,
    sharedRank: deploymentAt(system, index) ? 0 : 1,
  };
}

/** The line that allows an outage, in whole minutes. */
function writeGoal(system: System, { index, name }: GoalOwner, length: number): string {
  const limit = length < Infinity ? durationLiteral(Math.ceil(length / maxBriefStop) * maxBriefStop) : '…';
  return `requires downtime${deploymentAt(system, index) ? `(${name})` : ''} <= ${limit}`;
}
