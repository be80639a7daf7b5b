import type { Replay, ReplayFault } from '../../../findings/replay.ts';
import type { GoalOwner } from '../../../language/model/service.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { Overrun } from '../../engine/index.ts';
import { describeJams, measureDowntime, replayOfCause, subjectAt } from '../../replay/replays.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import type { ExternalOutage } from './uncounted-outages.ts';

export function outageReplay(system: System, service: GoalOwner, model: FaultModel | null, outage: Overrun, limit: number): Replay {
  const measure = {
    ...measureDowntime(subjectAt(system, service.index), outage.length, limit),
    ...describeJams(system, service.index, 'course' in outage.cause ? outage.cause.course : null),
  };
  return { faults: faultsOfOutage(system, service.index, model, outage), measure, faultModel: model?.name ?? null };
}

export function externalReplay(system: System, service: GoalOwner, { name, length }: ExternalOutage, limit: number): Replay {
  return {
    faults: [{ kind: 'outage', zone: name, loses: null, at: 0, lasts: length }],
    measure: measureDowntime(subjectAt(system, service.index), length, limit),
    faultModel: null,
  };
}

function faultsOfOutage(system: System, service: number, model: FaultModel | null, { cause, length }: Overrun): readonly ReplayFault[] {
  const faults = new WitnessFaults(system, model);
  if (cause.kind === 'sequence') return faults.ofSequence(cause.sequence, 'mttr');
  if (cause.kind === 'needs') return faults.of(cause.breach, length === Infinity ? 'late' : 'mttr', 'silence');
  return replayOfCause(system, service, model, { outcomes: ['stops'], origin: service, cause }).faults;
}
