import recorded from '../../proofs/record.json' with { type: 'json' };
import type { Workspace } from '../language/workspace.ts';
import type { FaultModel } from '../model/system.ts';
import { protocolHash, type RecordedProof } from '../prover/record.ts';
import type { CheckedSystem } from './api.ts';

/** What the library's proofs say about a deployment. */
export interface ProvedDeployment {
  readonly invariants: readonly string[];
  /** The fault models under which it meets the premises. Null stands for a system that has none. */
  readonly under: readonly (string | null)[];
  /** The protocol's other invariants. */
  readonly unproved: readonly string[];
}

/** Null if the protocol has no current proof, or if the deployment meets its premises under no fault model. */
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
  const covered = cards.filter(({ deployment: at, requirements, faultModel }) => {
    // A product's own requirements come first.
    const verdicts = requirements.filter(({ kind }) => kind === 'safety').slice(-count);
    const model = system.faultModels.find(({ name }) => name === faultModel);
    const meetsPremises = at === index && proof.requirements.every((each) => verdicts[each]?.holds === true);
    return meetsPremises && coversFaults(proof, model, deployment.members, system.network.complete);
  });
  if (covered.length === 0) return null;
  const unproved = original.invariants.map(({ name }) => name).filter((name) => !proof.invariants.includes(name));
  return { invariants: proof.invariants, under: covered.map(({ faultModel }) => faultModel), unproved };
}

/** The requirements already limit lost disks and Byzantine members. These are the faults of which they say nothing. */
function coversFaults({ faults }: RecordedProof, model: FaultModel | undefined, members: readonly number[], isComplete: boolean): boolean {
  return (model?.budgets ?? []).every((budget) => {
    // With `link` lines, a Byzantine node may relay and alter messages, but a proof assumes that they arrive as sent.
    if (budget.kind === 'byzantine')
      return faults.byzantine && isComplete && !budget.recovers && budget.nodes.every((node) => members.includes(node));
    return faults.unsyncedWrites || !('loses' in budget) || budget.loses !== 'unsynced';
  });
}
