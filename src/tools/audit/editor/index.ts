import { isOn } from '../../../../language-server/services/settings.ts';
import type { EditorTool } from '../../../../language-server/tool.ts';
import { Manifests } from './manifests.ts';
import { ModelAudits } from './model-audits.ts';

export const audit: EditorTool = {
  createManifests(shared) {
    const { Connection: connection, Uris: uris, Workspace: workspace, Configuration: configuration } = shared.dsys;
    return new Manifests(connection, uris, () => isOn(shared, 'audit', 'enabled'), new ModelAudits(workspace, configuration, uris));
  },
};
