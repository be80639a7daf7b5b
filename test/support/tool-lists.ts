/** The only files outside `src/tools` that import from it. Each has one array `tools`. */
export const toolLists = [
  'src/apps/cli/tools.ts',
  'src/apps/start/tools.ts',
  'language-server/tools.ts',
  'src/pipeline/check-tools.ts',
  'src/pipeline/run-tools.ts',
  'src/pipeline/workers/tools.ts',
];
