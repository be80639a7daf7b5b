import type { Replay, ReplayFault } from '../../findings/replay.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { LostData } from '../engine/index.ts';
import { serviceGraphOf } from '../needs/service-graph.ts';
import { listStoreNodes } from '../services/copy-ends.ts';

/** By how much a partition without an end outlasts the goal, in ns. */
const margin = 60e9;

/** If a partition adds to a loss, it first cuts the store off from its copies, and the other faults begin as it heals. */
export function withStaleCopies(system: System, replay: Replay, loss: LostData | undefined): Replay {
  const { faults, measure } = replay;
  if (!loss?.cutOff || measure.kind !== 'lost_data') return replay;
  const nodes = listStoreNodes(serviceGraphOf(system), loss.store);
  const side = nodes.length > 0 && nodes.length < system.nodes.length ? nodes : [0];
  const lasts = loss.cutOff < Infinity ? loss.cutOff : (measure.goal ?? 0) + margin;
  const partition: ReplayFault = { kind: 'partition', sides: [nodeNames(system, side)], at: 0, lasts };
  const { store: _, ...measured } = measure;
  return {
    ...replay,
    faults: [partition, ...faults.map((fault) => ({ ...fault, at: fault.at + lasts }))],
    measure: loss.cutOff < Infinity ? measure : { ...measured, predicted: null },
  };
}
