import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createConnection, ProposedFeatures } from 'vscode-languageserver/node';
import { UnusableProgram } from '../../src/execution/simulator/user-program.ts';
import { isSpecification } from '../../src/language/frontend/library.ts';
import { nodeLibrary, packageFolder } from '../../src/language/frontend/node-library.ts';
import { nodePages } from '../../src/language/frontend/node-pages.ts';
import { filesBelow } from '../../src/language/project/find-files.ts';
import { canonicalUri, readSourceFile } from '../../src/language/project/read-file.ts';
import { requireRunTool } from '../../src/pipeline/run-tools.ts';
import type { Host } from './host.ts';

/** Matches build output folders, which are skipped even if git tracks them. */
const built = /(^|[\\/])(dist|out)[\\/]/;
const root = packageFolder(import.meta.url);

export const host: Host = {
  connect: (options) => createConnection(ProposedFeatures.all, options),
  library: nodeLibrary(import.meta.url),
  libraryFolder: root && pathToFileURL(join(root, 'library')).href,
  pages: nodePages(import.meta.url),
  version: root ? String((JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version?: unknown }).version ?? '') : '',
  simulation: new URL('../worker/worker.cjs', import.meta.url),
  analysis: new URL('../worker/analysis.cjs', import.meta.url),
  prover: new URL('../worker/prover.cjs', import.meta.url),

  readProgram: async (name, path) => {
    const readProgram = await requireRunTool().loadReader();
    try {
      return readProgram(name, path);
    } catch (error) {
      throw error instanceof UnusableProgram ? new Error(`${path} ${error.message}`) : error;
    }
  },

  versionOfProgram: (path) => {
    try {
      const { size, mtimeMs } = statSync(path);
      return `${size} ${mtimeMs}`;
    } catch {
      return 'absent';
    }
  },

  readText: (uri) => {
    if (!uri.startsWith('file:')) return undefined;
    try {
      return readSourceFile(fileURLToPath(uri));
    } catch (error) {
      return { error: (error as Error).message };
    }
  },

  // Unreadable folders are skipped. A file in one is still checked when it is opened.
  specificationsBelow: (folder, atMost) => {
    if (!folder.startsWith('file:')) return undefined;
    const path = fileURLToPath(folder);
    const found: string[] = [];
    for (const file of filesBelow(path, { wanted: isSpecification, unreadable: () => undefined })) {
      if (found.length >= atMost) break;
      if (!built.test(relative(path, file))) found.push(pathToFileURL(file).href);
    }
    return found;
  },

  filesIn: (folder) => {
    try {
      const path = fileURLToPath(folder);
      return readdirSync(path).map((name) => pathToFileURL(join(path, name)).href);
    } catch {
      // An open document needn't be on this disk.
      return [];
    }
  },

  // Node's spelling, with the drive letter in lower case.
  fileUri: (spelled) => canonicalUri(spelled).replace(/^file:\/\/\/[A-Z]:/, (drive) => drive.toLowerCase()),
};
