import { gapId } from '../../../findings/gap-names.ts';
import { predicateOf } from '../../../findings/outcomes.ts';
import { gapsOf, type Verdict } from '../../../findings/verdict.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { PartitionGoal, Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import type { DeploymentRules, Gap, Harm } from '../../engine/index.ts';
import { gapReason } from '../../harms/gap-words.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import type { GoalKind } from '../../scorecard/goal-kind.ts';
import { newHarms } from '../../scorecard/guarantees.ts';
import { combineScores, type Score } from '../../scorecard/scorecard.ts';
import type { Sheet } from '../../scorecard/sheet.ts';
import { shortName } from '../../wording/names.ts';
import { cutOffText, placeText, unservedFinding } from './findings.ts';
import { nodesBeyond, partitionVerdict, type UnservedSide } from './verdict.ts';

interface PartitionScore extends Score {
  readonly goal: PartitionGoal<readonly number[]>;
  readonly verdict: Verdict<UnservedSide, Gap>;
}

/** `requires serves … when cut off` */
export const partitionGoal: GoalKind<Service, PartitionScore> = {
  noun: '`requires serves` goal',

  score({ engine }, service) {
    return (service.partitionGoals ?? []).map((goal) => ({
      faults: null,
      part: '',
      goal,
      verdict: partitionVerdict(engine, service, goal),
    }));
  },

  explain(sheet, service, scores) {
    for (const score of scores) explainSide(sheet, service, score);
    if (combineScores(scores)?.kind === 'holds') sheet.remarks.claims.push('meets its `serves … when cut off` goals');
  },
};

function explainSide(sheet: Sheet, service: Service, { goal, verdict }: PartitionScore): void {
  const { system, engine } = sheet.card;
  const beyond = nodesBeyond(system, goal);
  reportUncheckedSafety(sheet, service, beyond);
  for (const gap of gapsOf(verdict)) {
    const rest = ` serves ${cutOffText(engine, goal)}: ${gapReason(engine.graph, gap)}`;
    sheet.remarks.gaps.push({ id: gapId('service-partition'), lead: 'whether', rest });
  }
  if (verdict.kind === 'breaks') sheet.remarks.findings.push(unservedFinding(engine, service, goal, verdict.harms[0]));
  if (verdict.kind !== 'holds') return;
  sheet.assumed('in a partition, each side treats the other as crashed, and still reaches external services');
  const unlisted = [...system.nodes.keys()].filter((node) => !beyond.has(node) && !goal.side.includes(node));
  if (unlisted.length > 0)
    sheet.assumedHere(`${service.name} can still use ${placeText(engine, unlisted)} to serve ${cutOffText(engine, goal)}`);
}

/** A goal says that partitions happen, but only a `partition` budget checks the safety of the deployments that they divide. */
function reportUncheckedSafety({ card, notChecked }: Sheet, service: Service, beyond: ReadonlySet<number>): void {
  const { system, engine, acceptances } = card;
  if (system.faultModels.some(({ budgets }) => budgets.some(({ kind }) => kind === 'partition'))) return;
  // Under an endless partition, a requirement that reads `longest_partition` can fail, even if it holds for any length.
  const model: FaultModel = { ...service, budgets: [{ kind: 'partition', for: yearNs, span: service.span }] };
  for (const deployment of listRunning(system)) {
    const { members, called } = deployment;
    if (members.every((node) => beyond.has(node)) || !members.some((node) => beyond.has(node))) continue;
    const [calm, split] = [engine.rulesOf(deployment, null), engine.rulesOf(deployment, model)];
    const unsafe = [...new Set(newDangers(calm, split).flatMap(({ outcomes }) => outcomes))].filter((outcome) => outcome !== 'stops');
    const [first, ...others] = acceptanceOf(acceptances, called, unsafe, [null]).open;
    if (first === undefined) continue;
    notChecked(
      gapId('partition-safety', [called, first, ...others]),
      `whether ${shortName(system, deployment)} ${predicateOf([first, ...others])} in a partition, because no fault model has a \`partition\` budget`,
    );
  }
}

/** The safety requirements that are no longer known to hold, and the further risks. */
function newDangers(calm: DeploymentRules, split: DeploymentRules): Pick<Harm, 'outcomes'>[] {
  const unmet = split.requirements.filter(({ outcome }, at) => outcome.holds !== true && calm.requirements[at]?.outcome.holds === true);
  return [
    ...unmet.map(({ requirement }) => requirement).filter(({ kind }) => kind === 'safety'),
    ...newHarms(calm.listedRisks, split.listedRisks),
  ];
}
