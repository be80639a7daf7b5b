import type { ReplayFault } from '../../findings/replay.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { hintsOf } from '../rules/hints.ts';

/**
 * The same faults, with silent members replaced by each adversary that their protocol names as a threat to its liveness. It acts from
 * the beginning of the run, before honest members have found each other.
 * @param start when the faults begin, in ns.
 */
export function listLibraryAttacks(system: System, faults: readonly ReplayFault[], start: number): (readonly ReplayFault[])[] {
  return listRunning(system).flatMap(({ protocol, members }) => {
    const requirements = system.protocols[protocol]!.requirements.filter(({ kind }) => kind === 'liveness');
    const adversaries = requirements.flatMap((each) => hintsOf(each, 'Adversary').map((hint) => hint.join('')));
    if (adversaries.length === 0) return [];
    const names = new Set(nodeNames(system, members));
    const isSilentMembers = (fault: ReplayFault): boolean =>
      fault.kind === 'byzantine' && fault.attack === 'silence' && !fault.adversary && fault.nodes.every((node) => names.has(node));
    if (!faults.some(isSilentMembers)) return [];
    return adversaries.map((adversary) => faults.map((fault) => (isSilentMembers(fault) ? { ...fault, adversary, at: -start } : fault)));
  });
}
