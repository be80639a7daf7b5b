import { isOn } from '../../../../language-server/services/settings.ts';
import type { EditorTool } from '../../../../language-server/tool.ts';
import { Manifests } from './manifests.ts';
import { ModelAudits } from './model-audits.ts';

export const audit: EditorTool = {
  createManifests(shared) {
    const { Connection: connection, Uris: uris, Workspace: workspace, Configuration: configuration } = shared.dsys;
    const isEnabled = (): Promise<boolean> => isOn(shared, 'audit', 'enabled');
    const models = new ModelAudits(workspace, configuration, uris);
    return new Manifests(connection, uris, isEnabled, models, (files) => shared.dsys.Changes.announce(files));
  },
};
