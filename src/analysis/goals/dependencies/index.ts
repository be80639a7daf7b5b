import { gapId } from '../../../base/gap-names.ts';
import { type OutcomeName, predicateOf } from '../../../base/outcomes.ts';
import { gapsOf, harmsOf, type Verdict, verdictOn } from '../../../base/verdict.ts';
import type { Deployment } from '../../../language/model/system.ts';
import { type Assessment, type DeploymentRules, type Gap, type Harm, isWorkLimit, witnessOf } from '../../engine/index.ts';
import { gapReason } from '../../harms/gap-words.ts';
import { harmFinding } from '../../harms/harm-finding.ts';
import { componentOf } from '../../needs/service-graph.ts';
import { modelsOf } from '../../rules/fault-models.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import type { Score } from '../../scorecard/scorecard.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { componentAt } from '../../services/graph.ts';

interface DependencyScore extends Score {
  readonly part: 'deceived' | 'led' | 'stopped';
  readonly verdict: Verdict<Harm, Gap>;
}

/** The dependencies of a deployment neither deceive its members nor stop it, and no fault corrupts its data. */
export const dependencyGoal: GoalKind<Deployment, DependencyScore> = {
  noun: 'goal of outlasting its dependencies',
  isImplied: true,
  isCheckedInPhases: true,

  score({ system, engine }, deployment) {
    const component = componentOf(system, deployment);
    const mayBeCorrupted = system.zones.some(({ fault }) => fault) && componentAt(engine.graph, component).sites;
    if (system.dependencies.length === 0 && !mayBeCorrupted) return [];
    return modelsOf(system).flatMap((faults): DependencyScore[] => {
      const assessment = engine.assess(component, faults);
      const gaps = assessment.gaps.filter(({ kind }) => kind === 'member-dependencies' || kind === 'deception');
      const ofLeaders = assessment.gaps.filter(({ kind }) => kind === 'leader');
      return [
        { faults, part: 'deceived', verdict: verdictOn(assessment, assessment.deceptions, gaps) },
        // If it stops anyway, a version in which a leader only may stop it is no worse.
        { faults, part: 'led', verdict: verdictOn(assessment, [], ofLeaders), ...(assessment.stop && { isRedundant: true }) },
        { faults, part: 'stopped', verdict: verdictOn(assessment, findStops(assessment, engine.rulesOf(deployment, faults)), []) },
      ];
    });
  },

  explain(sheet, deployment, scores) {
    const { system, engine } = sheet.card;
    for (const { faults, verdict } of scores) {
      for (const gap of gapsOf(verdict)) explainGap(sheet, deployment, gap);
      sheet.remarks.findings.push(...harmsOf(verdict).map((harm) => harmFinding(engine, componentOf(system, deployment), faults, harm)));
    }
  },
};

/** Its requirements and the check of cut links report their own stops. */
function findStops({ stop, problems }: Assessment, rules: DeploymentRules): Harm[] {
  const corruption = problems.find(({ cause }) => cause.kind === 'corruption');
  if (corruption) return [corruption];
  if (stop === null || !problems.includes(stop)) return [];
  return rules.harms.includes(stop) || witnessOf(stop)?.cut ? [] : [stop];
}

function explainGap({ card, remarks, notChecked }: Sheet, deployment: Deployment, gap: Gap): void {
  const ask = (outcomes: readonly OutcomeName[], rest: string): void =>
    notChecked(gapId('member-dependencies', outcomes), `whether \`${deployment.called}\` ${predicateOf(outcomes)}${rest}`, deployment);
  remarks.leftOpen ||= isWorkLimit(gap);
  if (gap.kind === 'member-dependencies') ask(gap.outcomes, ' when members lose the needs of their node group');
  else ask([gap.kind === 'leader' ? 'stops' : 'unsafe'], `: ${gapReason(card.engine.graph, gap)}`);
}
