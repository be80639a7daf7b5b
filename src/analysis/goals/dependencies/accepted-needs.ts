import { listed } from '../../../base/units.ts';
import { gapsOf, harmsOf, type Verdict } from '../../../findings/verdict.ts';
import type { Deployment, FaultModel } from '../../../language/model/system.ts';
import type { Assessment, Gap, Harm } from '../../engine/index.ts';
import { acceptHead, narrowest, orAccept } from '../../harms/accept-lines.ts';
import { harmFinding } from '../../harms/harm-finding.ts';
import { impliedCompanions } from '../../needs/companions.ts';
import { findUse } from '../../needs/deployment-use.ts';
import { listOwners } from '../../needs/goal-owners.ts';
import { isExcused } from '../../needs/judged-by-goals.ts';
import { componentOf } from '../../needs/service-graph.ts';
import { hasStatedOutages } from '../../needs/stated-outages.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import { hasDependencies } from '../../rules/gaps/fault-coverage.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score, Scorecard } from '../../scorecard/scorecard.ts';
import { componentAt, neededBy } from '../../services/graph.ts';
import { stopVerdict } from '../staying-up/cases.ts';
import { describeStopGap } from '../staying-up/words.ts';

interface NeedsScore extends Score {
  /** The names of the needs that stop. */
  readonly needs: readonly string[];
  readonly verdict: Verdict<Harm, Gap>;
}

/** The error of a need stands for the deployments that stop with it. Once the file allows that stop, each of them answers for itself. */
export const acceptedNeedsGoal: GoalKind<Deployment, NeedsScore> = {
  noun: 'goal of outlasting the accepted stops of its needs',
  isImplied: true,

  score(card, deployment) {
    const { system, acceptances } = card;
    const allowsStops = acceptances.some(({ outcome }) => outcome === 'stops') || listOwners(system).some(({ goals }) => goals.length > 0);
    const hasNeeds = deployment.uses.length + system.dependencies.length + impliedCompanions(system, deployment).length > 0;
    if (!allowsStops || !hasNeeds || deployment.goal) return [];
    const component = componentOf(system, deployment);
    // What happens without faults is the same under every fault model.
    const models = card.engine.assess(component, null).stop ? [null] : modelsOf(system);
    return models.flatMap((faults) => scoreUnder(card, component, faults) ?? []);
  },

  explain({ card: { system, engine }, remarks }, deployment, scores) {
    const component = componentOf(system, deployment);
    for (const { faults, needs, verdict } of scores) {
      const sharedCause = `${system.name} ${faults?.name} accepted ${needs}`;
      const advice = orAccept(`Keep ${listed(needs)} from stopping`, acceptHead('stops', deployment.called, narrowest(system, faults)));
      remarks.findings.push(
        ...harmsOf(verdict).map((harm) => ({ ...harmFinding(engine, component, faults, harm), ...advice, sharedCause })),
      );
      // The summary lists the gaps of its requirements, and `dependencyGoal` those of its `dependencies`.
      const own = engine.rulesOf(deployment, faults).gaps;
      const gaps = hasDependencies(system, deployment) ? [] : gapsOf(verdict).filter((gap) => !own.includes(gap));
      remarks.gaps.push(...gaps.map((gap) => describeStopGap(engine, 'stop', faults, gap)));
    }
    const held = scores.filter(({ verdict }) => verdict.kind === 'holds');
    for (const [needs, same] of Map.groupBy(held, (score) => listed(score.needs))) {
      const models = same.flatMap(({ faults }) => faults?.name ?? []);
      const under = models.length > 0 ? ` under ${listed(models)}` : '';
      remarks.claims.push(`\`${deployment.called}\` stays up through the stops of ${needs}${under}`);
    }
  },
};

/** Null if no need stops, if another finding tells of the stop, or if goals decide whether it matters. */
function scoreUnder(card: Scorecard, component: number, faults: FaultModel | null): NeedsScore | null {
  const { system, engine } = card;
  const { graph } = engine;
  const assessment = engine.assess(component, faults);
  const owners = neededBy(graph, component).filter((need) => need !== component && need < listOwners(system).length);
  const stopped = owners.map((need) => engine.assess(need, faults)).filter(reportsStop);
  if (stopped.length === 0 || !stopped.every((need) => isAccepted(card, need) || isLeftToGoals(card, need))) return null;
  if (reportsStop(assessment) || isLeftToGoals(card, assessment) || findUse(system, graph, component) === 'spare') return null;
  const { stop, harms } = assessment;
  // The statement of a risk says that it can stop.
  if (stop === null && harms.some(({ outcomes }) => outcomes.includes('stops'))) return null;
  const needs = stopped.map((need) => componentAt(graph, need.component).name);
  return { faults, part: '', needs, verdict: stopVerdict(assessment) };
}

function reportsStop({ stop, problems }: Assessment): boolean {
  return stop !== null && problems.some(({ outcomes, cause }) => outcomes.includes('stops') && cause.kind !== 'risk');
}

function isAccepted({ engine, acceptances }: Scorecard, { component, faults }: Assessment): boolean {
  return acceptanceOf(acceptances, componentAt(engine.graph, component).name, ['stops'], [faults?.name ?? null]).isAccepted;
}

function isLeftToGoals({ system, engine }: Scorecard, { component, faults, stop }: Assessment): boolean {
  if (isExcused(system, componentAt(engine.graph, component).name, ['stops'], faults?.name)) return true;
  return faults !== null && stop?.cause.kind === 'disruption' && hasStatedOutages(system, component, faults);
}
