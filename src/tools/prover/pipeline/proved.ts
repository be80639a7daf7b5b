import recorded from '../../../../proofs/record.json' with { type: 'json' };
import { reaches } from '../../../analysis/rules/gaps/fault-coverage.ts';
import type { Workspace } from '../../../language/frontend/workspace.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { CheckedSystem } from '../../../pipeline/api.ts';
import { protocolHash, type RecordedProof } from '../record.ts';

/** What the library's proofs say about a deployment. */
export interface ProvedDeployment {
  readonly invariants: readonly string[];
  /** The fault models under which it meets the premises. Null stands for a system that has none. */
  readonly under: readonly (string | null)[];
  /** The other fault models, each with a clause that says why the proof doesn't apply. */
  readonly withheld: readonly { readonly faultModel: string | null; readonly why: string }[];
  /** The protocol's other invariants. */
  readonly unproved: readonly string[];
}

/** Null if the protocol has no current proof. */
export function provedOf(
  workspace: Workspace,
  { system, cards }: CheckedSystem,
  index: number,
  record: readonly RecordedProof[] = recorded,
): ProvedDeployment | null {
  const deployment = system?.deployments[index];
  const deployed = deployment && system?.protocols[deployment.protocol];
  const proof = deployed && record.find(({ uri, protocol }) => uri === deployed.uri && protocol === deployed.name);
  // A product's code is a copy with other parameters, so the hash is that of the library's own protocol.
  const original = proof && workspace.check(proof.uri).protocols.find(({ name }) => name === proof.protocol);
  if (!system || !deployment || !proof || !original || protocolHash(original) !== proof.protocolHash) return null;
  const count = original.requirements.filter(({ kind }) => kind === 'safety').length;
  const judged = cards
    .filter(({ deployment: at }) => at === index)
    .map(({ requirements, faultModel }) => {
      // A product's own requirements come first.
      const verdicts = requirements.filter(({ kind }) => kind === 'safety').slice(-count);
      const budgets = system.faultModels.find(({ name }) => name === faultModel)?.budgets ?? [];
      const [uncovered] = budgets.flatMap((budget) => uncoveredFault(proof, budget, deployment.members, system.network.complete) ?? []);
      if (deployment.over !== undefined) return { faultModel, why: 'it knows no connections, which `over` gives the members' };
      if (uncovered) return { faultModel, why: uncovered };
      const wipes = budgets.filter((budget) => 'loses' in budget && budget.loses === 'all' && budget.recovers);
      if (!proof.faults.lostDisks && wipes.some((budget) => reaches(system, budget, new Set(deployment.members))))
        return { faultModel, why: 'it assumes that no node restarts with a wiped disk' };
      const isConfirmed = proof.requirements.every((each) => verdicts[each]?.holds === true);
      return { faultModel, why: isConfirmed ? undefined : "the safety requirements that it assumes aren't confirmed" };
    });
  return {
    invariants: proof.invariants,
    under: judged.flatMap(({ faultModel, why }) => (why ? [] : [faultModel])),
    withheld: judged.flatMap(({ faultModel, why }) => (why ? [{ faultModel, why }] : [])),
    unproved: original.invariants.map(({ name }) => name).filter((name) => !proof.invariants.includes(name)),
  };
}

/** Why the proof doesn't cover a budget, or null. The requirements already limit lost disks and the number of Byzantine members. */
function uncoveredFault(
  { faults }: RecordedProof,
  budget: FaultModel['budgets'][number],
  members: readonly number[],
  isComplete: boolean,
): string | null {
  if (budget.kind !== 'byzantine') {
    const isCovered = faults.unsyncedWrites || !('loses' in budget) || budget.loses !== 'unsynced';
    return isCovered ? null : 'it assumes that a crash loses no unsynced writes';
  }
  if (!faults.byzantine) return 'it assumes that no node is Byzantine';
  if (!isComplete) return 'it assumes that messages arrive as sent, but with `link` lines a Byzantine node may relay and alter them';
  if (budget.recovers) return 'it assumes that Byzantine nodes never recover';
  return budget.nodes.every((node) => members.includes(node)) ? null : 'it assumes that only members can be Byzantine';
}
