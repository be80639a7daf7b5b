import { allOf, breaksWith, leaveOpen, mapNonEmpty, type Verdict, verdictOn } from '../../../findings/verdict.ts';
import { addCarriers } from '../../../language/model/network/carriers.ts';
import type { PartitionGoal, Service } from '../../../language/model/service.ts';
import type { System } from '../../../language/model/system.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { mark } from '../../../theory/node-marks.ts';
import { listSides } from '../../../theory/paths/sides.ts';
import type { Engine, Gap, Harm } from '../../engine/index.ts';
import { cutOffFrom } from '../../rules/fault-models.ts';
import { isAboutSequences } from '../staying-up/cases.ts';

type Goal = PartitionGoal<readonly number[]>;

/** A connected part of the side that must serve, and on which the service is down. */
export interface UnservedSide {
  readonly side: readonly number[];
  /** All other nodes. */
  readonly lost: readonly number[];
  /** Null if the search gave up, although the side plainly lacks a need. */
  readonly stop: Harm | null;
}

/** Decides `requires serves … when cut off`. For the side that must serve, the nodes beyond the partition are as good as crashed. */
export function partitionVerdict(engine: Engine, service: Service, goal: Goal): Verdict<UnservedSide, Gap> {
  const { system } = engine;
  const beyond = nodesBeyond(system, goal);
  const near = [...system.nodes.keys()].filter((node) => !beyond.has(node));
  const [first = goal.side, ...others] = connectedParts(system, near).filter((part) => part.some((node) => goal.side.includes(node)));
  return allOf(mapNonEmpty([first, ...others], (side) => sideVerdict(engine, service, goal, side)));
}

export function nodesBeyond({ nodes }: System, { side, from }: Goal): ReadonlySet<number> {
  return new Set(from ?? [...nodes.keys()].filter((node) => !side.includes(node)));
}

function sideVerdict(engine: Engine, service: Service, goal: Goal, side: readonly number[]): Verdict<UnservedSide, Gap> {
  const { system } = engine;
  const lost = [...system.nodes.keys()].filter((node) => !side.includes(node));
  const assessment = engine.assess(service.index, cutOffFrom(goal, lost));
  const { stop, gaps } = assessment;
  // An assessment keeps all clients up, whereas those beyond the partition put no load on this side.
  if (stop?.cause.kind === 'overloaded' && system.workloads.some(({ clients }) => clients.some((node) => lost.includes(node))))
    return leaveOpen({ kind: 'load', origin: stop.origin, overload: stop.cause });
  if (stop !== null || !engine.outageOf({ nodes: lost }).isUp(service.index)) return breaksWith({ side, lost, stop });
  // Nodes that are cut off don't restart.
  return verdictOn(
    assessment,
    [],
    gaps.filter((gap) => !isAboutSequences(gap)),
  );
}

/** The sets of these nodes that links among themselves connect. Whether hosts are in the way is for the engine to say. */
function connectedParts({ network, nodes }: System, among: readonly number[]): number[][] {
  const twoWay = { ...addCarriers(network, among), directed: new Uint8Array(network.from.length) };
  return listSides(graphOf(twoWay, nodes.length), mark(among, nodes.length));
}
