import type { FaultModel } from '../../../language/model/system.ts';
import { type Engine, exceeds, sizeOfLoss } from '../../engine/index.ts';
import { lossMeasure, subjectAt } from '../../replay/replays.ts';
import { withStaleCopies } from '../../replay/stale-copies.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import type { WorstCase } from '../../scorecard/goal-kind.ts';

/** Null unless the service has a goal, and can lose writes that no line accepts. */
export function findWorstLoss(engine: Engine, service: number, model: FaultModel): WorstCase | null {
  const { system } = engine;
  const { goal, lossiest, loss: verdict } = engine.assess(service, model).recovery ?? {};
  const loss = lossiest?.losses.find(({ isAccepted }) => !isAccepted);
  if (!goal || !lossiest || !loss || (typeof loss.amount !== 'number' && !exceeds(loss, goal))) return null;
  const measure = { ...lossMeasure(system, subjectAt(system, service), loss, goal.rpo, lossiest.time), isHarm: exceeds(loss, goal) };
  const replay = {
    faults: new WitnessFaults(system, model).ofCourse(lossiest),
    measure,
    faultModel: model.name,
    ...(!measure.isHarm && verdict?.kind !== 'holds' && { isOpen: true as const }),
  };
  return { topic: 'loss', size: sizeOfLoss(loss), replay: withStaleCopies(system, replay, loss) };
}
