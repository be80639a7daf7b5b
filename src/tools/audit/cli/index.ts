import { type AuditOptions, documentFormats } from '../../../apps/cli/options.ts';
import { reported } from '../../../apps/cli/shared-options.ts';
import type { CliTool } from '../../../apps/cli/tool.ts';
import { auditCommand, withRepository } from './repository/options.ts';

export const audit: CliTool = {
  commands: {
    audit(command, terminal) {
      auditCommand(reported(command, [...documentFormats, 'html'])).action(async (paths: string[], options: AuditOptions) =>
        (await import('./audit.ts')).audit(terminal, paths, options),
      );
    },
  },
  importers: {
    kubernetes: async (terminal, files, options) => (await import('./import.ts')).manifestsText(terminal, 'kubernetes', files, options),
    compose: async (terminal, files, options) => (await import('./import.ts')).manifestsText(terminal, 'compose', files, options),
    terraform: async (terminal, files) => (await import('./import.ts')).terraformText(terminal, files),
  },
  addImportOptions: withRepository,
  loadDiff: async () => (await import('./diff/infrastructure-diff.ts')).infrastructureDiff,
};
