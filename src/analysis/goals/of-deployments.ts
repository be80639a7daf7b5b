import { inBoth, sides } from '../../base/versions.ts';
import { gapId } from '../../findings/gap-names.ts';
import { zonesPhrase } from '../../language/model/domains.ts';
import type { GoalOwner } from '../../language/model/service.ts';
import type { Deployment } from '../../language/model/system.ts';
import { zoneNames } from '../../language/model/text/node-names.ts';
import { ownerAt } from '../needs/goal-owners.ts';
import { componentOf } from '../needs/service-graph.ts';
import { describeChanges, type GoalKind } from '../scorecard/goal-kind.ts';
import type { Scorecard } from '../scorecard/scorecard.ts';
import type { Sheet } from '../scorecard/sheet.ts';
import { reportGoalAssumptions } from './downtime/assumptions.ts';

/** A kind of goal of services, for the deployments that state goals. Each counts as a service with that one need. */
export function ofDeployments(kind: GoalKind<GoalOwner>): GoalKind<Deployment> {
  return {
    noun: kind.noun,
    ...(kind.isImplied && { isImplied: true }),
    ...(kind.isFigure && { isFigure: true }),
    score: (card, deployment) => (deployment.goals ? card.get(kind, ownerOf(card, deployment)) : []),
    listLimits: (card, deployment) => kind.listLimits?.(card, ownerOf(card, deployment)) ?? [],
    measure: (card, deployment) => kind.measure?.(card, ownerOf(card, deployment)) ?? [],
    findMissedCell: (card, deployment, model, part) => kind.findMissedCell?.(card, ownerOf(card, deployment), model, part) ?? null,
    listWorstCases: (card, deployment, model) => kind.listWorstCases?.(card, ownerOf(card, deployment), model) ?? [],

    explain(sheet, deployment, scores) {
      if (scores.length === 0) return;
      kind.explain(sheet, ownerOf(sheet.card, deployment), scores);
      completeRemarks(sheet, deployment);
    },

    describeChanges(comparison) {
      const { cards, subject } = comparison;
      if (!subject.old.goals) return [];
      return describeChanges(kind, comparison.about(inBoth(sides, (side) => ownerOf(cards[side], subject[side]))));
    },
  };
}

/** For a kind that every deployment has, even one without goals. It writes no claims and assumes nothing. */
export function ofAllDeployments(kind: GoalKind<GoalOwner>): GoalKind<Deployment> {
  return {
    ...ofDeployments(kind),
    score: (card, deployment) => card.get(kind, ownerOf(card, deployment)),
    explain: (sheet, deployment, scores) => kind.explain(sheet, ownerOf(sheet.card, deployment), scores),
  };
}

function ownerOf({ system }: Scorecard, deployment: Deployment): GoalOwner {
  return ownerAt(system, componentOf(system, deployment));
}

/** Does for one deployment what the summary does for all services together. */
function completeRemarks(sheet: Sheet, { called }: Deployment): void {
  const { claims, openZones, perfectZones } = sheet.remarks;
  const { system, engine } = sheet.card;
  for (const [at, claim] of claims.entries()) claims[at] = `\`${called}\` ${claim}`;
  if (openZones.length > 0) {
    const zones = [...new Set(openZones)];
    const text = `the downtime of \`${called}\` during an outage of ${zonesPhrase(system, zones)}, which no \`outage\` budget includes`;
    sheet.notChecked(gapId('downtime-zones', zoneNames(system, zones)), text);
  }
  reportGoalAssumptions(system, engine.graph, [...new Set(perfectZones)], sheet);
}
