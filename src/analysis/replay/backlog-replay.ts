import type { Replay } from '../../base/replay.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import type { CallLoad } from '../facts/load.ts';
import { WitnessFaults } from './witness-faults.ts';

/** The replay of an overload, unless background messages cause it. */
export function backlogReplay(
  system: System,
  load: Pick<CallLoad, 'call'> | undefined,
  utilization: number,
  after?: { readonly model: FaultModel; readonly faults: FaultSet },
): { readonly replay?: Replay } {
  const deployment = system.deployments[load?.call.deployment ?? -1];
  if (load === undefined || deployment === undefined || !Number.isFinite(utilization)) return {};
  const { operation, timeout, retries } = load.call;
  const subject = { kind: 'deployment', name: deployment.called } as const;
  const measure = { kind: 'backlog', subject, operation, utilization, patience: (timeout ?? 0) * (retries + 1) } as const;
  const faults = after ? new WitnessFaults(system, after.model).of(after, 'late', 'silence') : [];
  return { replay: { faults, measure, faultModel: after?.model.name ?? null } };
}
