import type { CheckTool } from '../../../pipeline/tool.ts';
import { unsupportedFeatures } from '../environment/unsupported.ts';

export const explorer: CheckTool = {
  check: (system) => system.explorations.flatMap((exploration) => unsupportedFeatures(system, exploration)),
};
