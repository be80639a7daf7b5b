import type { Replay } from '../../../findings/replay.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Engine, type Harm, isRisk } from '../../engine/index.ts';
import { isExcused } from '../../needs/judged-by-goals.ts';
import { anyFaults } from '../../replay/any-faults.ts';
import { harmReplay, subjectAt } from '../../replay/replays.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import { acceptanceOf } from '../../rules/accept.ts';
import { componentAt } from '../../services/graph.ts';

/** The open problem of a deployment that isn't only a stop. Without one, its Byzantine members attack it all the same. */
export function findWorstAttack(engine: Engine, component: number, model: FaultModel): Replay | null {
  const { system } = engine;
  const subject = subjectAt(system, component);
  const isOpen = ({ outcomes }: Harm): boolean =>
    !isExcused(system, subject.name, outcomes, model.name) &&
    !acceptanceOf(system.acceptances ?? [], subject.name, outcomes, [model.name]).isAccepted;
  const unsafe = engine.assess(component, model).problems.filter((harm) => !isRisk(harm) && harm.outcomes.some((each) => each !== 'stops'));
  const harm = unsafe.find(isOpen);
  if (harm) return harmReplay(engine, component, model, harm);
  const { members } = componentAt(engine.graph, component);
  const witness = anyFaults(system, model);
  if (unsafe.length > 0 || !witness.faults.byzantine.some((node) => members.includes(node))) return null;
  const faults = new WitnessFaults(system, model).of(witness, 'late', 'lie');
  const isUndecided = engine.assess(component, model).gaps.length > 0;
  return { faults, measure: { kind: 'invariants', subject, isHarm: false }, faultModel: model.name, ...(isUndecided && { isOpen: true }) };
}
