import type { ReplayFault } from '../../findings/replay.ts';
import type { FailureScenarioParams } from './messages.ts';

/** The request for the same replay with one more fault. Operators may then use copies that the finding didn't count on. */
export function withFault(params: FailureScenarioParams, fault: ReplayFault): FailureScenarioParams {
  const { replay } = params;
  if (replay === undefined) return params;
  const faults = [...replay.faults, fault].sort((a, b) => a.at - b.at);
  const measure = 'hasTakeovers' in replay.measure ? { ...replay.measure, hasTakeovers: true } : replay.measure;
  return { ...params, replay: { ...replay, faults, measure }, isAltered: true };
}
