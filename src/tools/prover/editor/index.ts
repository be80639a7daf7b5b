import type { EditorTool } from '../../../../language-server/tool.ts';
import { requests } from '../../../output/editor-api/messages.ts';
import type { ProveParams } from '../../../output/editor-api/proof-view.ts';
import { describeProof, proofLenses, prove } from './proofs.ts';

export const prover: EditorTool = {
  listLenses: proofLenses,
  describeDeployment: describeProof,
  handleRequests: (session, on) => on(requests.prove, (params: ProveParams, token) => prove(session, params, token)),
};
