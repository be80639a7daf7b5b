/* What generated runs need for the goals about turns: faults of the chosen members, their return, and time for everybody's turn. */

import { valueIfAny } from '../../analysis/wording/expression-text.ts';
import { findCatchUpPatience } from '../../execution/simulator/turns/own-faults.ts';
import type { ReplayFault } from '../../findings/replay.ts';
import { declaredScaling } from '../../language/model/declared-scaling.ts';
import { systemEnvironment } from '../../language/model/environment.ts';
import { isTurnMetric } from '../../language/model/metric.ts';
import { covers } from '../../language/model/service-goal.ts';
import type { Deployment } from '../../language/model/system.ts';
import { nodesOf } from '../../language/model/value-operations.ts';
import { walkExpression } from '../../language/model/walk.ts';
import type { Case } from '../scenario-goals.ts';

/** Members catch up at a steady pace, so a fault of this length (ns) stands for longer ones. */
const longestFault = 60e9;

/** So many blocks for each member give all of them turns, even if they are drawn by lot. */
const blocksPerMember = 3;
const leastBlocks = 30;

export interface TurnGoal {
  readonly deployment: Deployment;
  readonly chosen: readonly number[];
}

export function listTurnGoals({ code, system, model }: Case): TurnGoal[] {
  const found: TurnGoal[] = [];
  for (const { expect } of (code.measuredGoals ?? []).filter((goal) => !model || covers(goal, model.name))) {
    if (expect.kind !== 'metric') continue;
    walkExpression(expect.condition, (part) => {
      if (part.kind !== 'metric' || !isTurnMetric(part.metric)) return;
      const deployment = system.deployments[part.metric.deployment]!;
      const written = part.nodes && nodesOf(valueIfAny(part.nodes, systemEnvironment(system)) ?? null);
      found.push({ deployment, chosen: written ?? deployment.members });
    });
  }
  return found;
}

/** The faults themselves, then with an end that the run sees, and with clocks that are behind instead of ahead. */
export function varyForTurns(faults: readonly ReplayFault[]): (readonly ReplayFault[])[] {
  const isLong = ({ lasts }: ReplayFault): boolean => lasts === 'unknown' || (lasts ?? 0) > longestFault;
  const ended = faults.map((fault) => (isLong(fault) ? { ...fault, lasts: longestFault } : fault));
  const behind = ended.map((fault) => (fault.kind === 'skew' ? { ...fault, amount: -fault.amount } : fault));
  return [faults, ended, behind];
}

/** The time from the first fault to the end of a run, in ns. */
export function findTurnWindow({ system }: Case, goals: readonly TurnGoal[], faults: readonly ReplayFault[]): number {
  const rotations = goals.map(({ deployment }) => {
    const blocks = Math.max(leastBlocks, blocksPerMember * deployment.members.length);
    return blocks * declaredScaling(system, deployment).block.time;
  });
  const rotation = Math.max(0, ...rotations);
  const returns = faults.flatMap(({ at, lasts }) =>
    typeof lasts === 'number' && lasts <= longestFault ? at + lasts + Math.max(rotation, findCatchUpPatience(lasts)) : [],
  );
  return goals.length === 0 ? 0 : Math.max(rotation, ...returns);
}
