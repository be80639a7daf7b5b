import type { SpreadCode } from '../../language/model/code.ts';
import { deploymentEnvironment } from '../../language/model/environment.ts';
import { evaluate } from '../../language/model/evaluate/evaluate.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { ifEvaluable } from './expressions.ts';

/** A `spreads` line, evaluated for one deployment. */
export interface Spread {
  readonly deployment: Deployment;
  readonly code: SpreadCode;
  /** Null if the calls decide. */
  readonly bytes: number | null;
  /** Infinity stands for all neighbors. */
  readonly fanout: number;
  readonly firstFanout: number;
  readonly asks: boolean;
  readonly takes: number;
  readonly source: string | null;
  /** Null if calls start it. */
  readonly every: number | null;
}

export function spreadsOf(system: System): Spread[] {
  return system.deployments.flatMap((deployment) =>
    (system.protocols[deployment.protocol]?.spreads ?? []).flatMap((code) => ifEvaluable(() => spreadOf(system, deployment, code)) ?? []),
  );
}

function spreadOf(system: System, deployment: Deployment, code: SpreadCode): Spread {
  const value = <T>(name: keyof SpreadCode['attributes'], otherwise: T): T => {
    const expression = code.attributes[name];
    return expression ? (evaluate(expression, deploymentEnvironment(system, deployment)) as T) : otherwise;
  };
  return {
    deployment,
    code,
    bytes: value('payload', null),
    fanout: value('fanout', Infinity),
    firstFanout: value('first_fanout', Infinity),
    asks: value('asks', false),
    takes: value('takes', 0),
    source: value('source', null),
    every: value('every', null),
  };
}
