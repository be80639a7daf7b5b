import type { Replay } from '../../findings/replay.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { CallLoad } from '../facts/load.ts';
import type { Outage } from '../facts/outage.ts';
import { WitnessFaults } from './witness-faults.ts';

const healthySuccess: number = 0.99;

/** The replay of an overload, unless background messages cause it. */
export function backlogReplay(
  system: System,
  load: Pick<CallLoad, 'call'> | undefined,
  utilization: number,
  after?: { readonly model: FaultModel; readonly outage: Outage },
): { readonly replay?: Replay } {
  const deployment = system.deployments[load?.call.deployment ?? -1];
  if (load === undefined || deployment === undefined || !Number.isFinite(utilization)) return {};
  const { operation, timeout, retries } = load.call;
  const subject = { kind: 'deployment', name: deployment.called } as const;
  const leastSuccess = after ? boundSuccess(load.call, utilization, after.outage) : healthySuccess;
  const measure = { kind: 'backlog', subject, operation, utilization, patience: (timeout ?? 0) * (retries + 1), leastSuccess } as const;
  const faults = after ? new WitnessFaults(system, after.model).of({ faults: after.outage.faults }, 'late', 'silence') : [];
  return { replay: { faults, measure, faultModel: after?.model.name ?? null } };
}

/**
 * Faults also cost the calls of a failover, and those that try only nodes that are down. So the bound is halfway between what reaches a
 * working node and what an overloaded one can answer.
 */
function boundSuccess({ targets, retries }: CallLoad['call'], utilization: number, { down }: Outage): number {
  // Without retries, the calls that the check counts against the other nodes fail instead. That is the same harm.
  const lost = retries > 0 ? targets.filter((node) => down.includes(node)).length / targets.length : 0;
  return (1 - lost ** (retries + 1)) * Math.min(healthySuccess, (1 + 1 / utilization) / 2);
}
