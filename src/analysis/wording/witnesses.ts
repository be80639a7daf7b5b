import type { Witness } from '../../findings/finding.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../language/model/text/node-names.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';
import type { Split } from '../../theory/quorums/intersection.ts';

export function faultSetWitness(system: System, faults: FaultSet): Witness & { kind: 'fault-set' } {
  return {
    kind: 'fault-set',
    crashed: nodeNames(system, faults.crashed),
    byzantine: nodeNames(system, faults.byzantine),
    omitting: nodeNames(system, faults.omitting),
    outages: zoneNames(system, faults.outages),
    ...(faults.slowness && { slow: [...nodeNames(system, faults.slow), ...faults.slowness.flatMap(({ externals }) => externals)] }),
    ...(faults.domains && { domains: zoneNames(system, [...new Set(faults.domains.map(({ zone }) => zone))]) }),
  };
}

export function coverWitness(system: System, nodes: readonly number[], sets: readonly FaultSet[]): Witness {
  const failed = (set: FaultSet): number[] => [...set.crashed, ...set.omitting, ...set.byzantine].sort((a, b) => a - b);
  return {
    kind: 'cover',
    nodes: nodeNames(system, nodes),
    sets: sets.map((set) => ({ outages: zoneNames(system, set.outages), nodes: nodeNames(system, failed(set)) })),
  };
}

export function quorumsWitness(system: System, { first, second, shared, faulty }: Split): Witness {
  const names = (nodes: readonly number[]): string[] => nodeNames(system, nodes);
  return { kind: 'quorums', quorums: [names(first), names(second)], shared: names(shared), byzantine: names(faulty) };
}

export function cutWitness(system: System, faults: FaultSet, sides: readonly (readonly number[])[]): Witness {
  return { kind: 'cut', nodes: nodeNames(system, goneNodes(system, faults)), sides: sides.map((side) => nodeNames(system, side)) };
}
