/* What can show that a deployment is connected. Its callers can't if each member answers them by itself. */

import { knownBounds } from '../../analysis/facts/cost/index.ts';
import { Work } from '../../base/work.ts';
import { metricsOf } from '../../execution/simulator/verdicts/expectations.ts';
import type { Metric } from '../../language/model/metric.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';

/** The request and its answer. */
const localRounds = 2;
const boundSteps = 1e6;

const ofReach: readonly Metric['kind'][] = ['time_to_reach', 'time_to_each', 'time_to_all', 'reach'];

export function answersAlone(system: System, deployment: Deployment): boolean {
  const { operations, shows = [] } = system.protocols[deployment.protocol]!;
  const isLocal = (name: string): boolean => (knownBounds(system, deployment, name, new Work(boundSteps))?.rounds.most ?? 0) <= localRounds;
  return shows.some(({ kind }) => kind === 'spread') || operations.every(({ name }) => isLocal(name));
}

/** Whether a goal says how far the events of a deployment must get. */
export function measuresReach({ expect }: NonNullable<SystemCode['measuredGoals']>[number], deployment: number): boolean {
  const metrics = expect.kind === 'metric' ? metricsOf(expect.condition) : [];
  return metrics.some((metric) => ofReach.includes(metric.kind) && 'deployment' in metric && metric.deployment === deployment);
}
