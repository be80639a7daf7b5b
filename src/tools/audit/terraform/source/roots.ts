import type { InputFile } from '../../input.ts';
import { folderOf, variableFileNames } from './folders.ts';
import { blocksOf, type Module, type Modules } from './modules.ts';

/** A module that no other module of the input calls. */
export interface Root {
  readonly module: Module;
  /** Itself, and the local modules that it reaches. */
  readonly reached: ReadonlySet<Module>;
  /** The input's files of variables that lie below it, or below no root at all. */
  readonly variableFiles: readonly InputFile[];
}

export function rootsOf(files: readonly InputFile[], modules: Modules): readonly Root[] {
  const folders = new Set(files.flatMap(({ uri }) => (variableFileNames.test(uri) ? [] : folderOf(uri))));
  const given = [...folders].map((folder) => modules.at(folder)).filter((module) => module !== 'outside');
  const reach = new Map(given.map((module) => [module, reachedFrom(module, modules)]));
  const called = new Set([...reach].flatMap(([module, reached]) => [...reached].filter((each) => each !== module)));
  const roots: Module[] = [];
  const covered = new Set<Module>();
  // Modules that only call each other must not go unnoticed.
  for (const module of [...given.filter((each) => !called.has(each)), ...given]) {
    if (covered.has(module)) continue;
    roots.push(module);
    for (const each of reach.get(module) ?? []) covered.add(each);
  }
  const innermostFirst = roots.filter(declaresResources).toSorted((a, b) => b.folder.length - a.folder.length);
  const variableFiles = Map.groupBy(
    files.filter(({ uri }) => variableFileNames.test(uri)),
    ({ uri }) => innermostFirst.find(({ folder }) => uri.startsWith(folder)),
  );
  return roots.map((module) => {
    const own = new Set([...(variableFiles.get(module) ?? []), ...(variableFiles.get(undefined) ?? [])]);
    // The order of named files decides which value wins.
    return { module, reached: reach.get(module) ?? new Set(), variableFiles: own.size === 0 ? [] : files.filter((file) => own.has(file)) };
  });
}

/** A folder with nothing but variables serves other roots, as with Terragrunt. */
export function declaresResources(module: Module): boolean {
  return module.unread.length + blocksOf(module, 'resource').length + blocksOf(module, 'module').length > 0;
}

function reachedFrom(root: Module, modules: Modules): ReadonlySet<Module> {
  const reached = new Set([root]);
  for (const caller of reached) {
    for (const call of blocksOf(caller, 'module')) {
      const module = modules.calledBy(call, caller);
      if (typeof module !== 'string') reached.add(module);
    }
  }
  return reached;
}
