import { inBoth, type Versions } from '../../base/versions.ts';
import type { Workspace } from '../../language/frontend/workspace.ts';
import { isSelected } from '../../language/model/alternative.ts';
import { checkFile } from '../check.ts';
import { keyOf } from '../summary.ts';
import { type Change, inOrder, paired } from './change.ts';
import type { Settings } from './settings.ts';
import { specificationChanges } from './specifications.ts';

/** One version of a set of specifications. */
export interface Project {
  /** It reads imports and tables from the same version. */
  readonly workspace: Workspace;
  readonly files: readonly ProjectFile[];
}

export interface ProjectFile {
  readonly uri: string;
  /** The same for the same file in both versions. */
  readonly path: string;
  /** From the `dsys.json` that applies to it. */
  readonly settings: Settings;
}

/** The differences between two versions. A file is only checked if it, one of its imports or its settings have changed. */
export function projectChanges(projects: Versions<Project>, effort: number): Change[] {
  const { deleted, added } = paired(
    inBoth(projects, ({ files }) => files),
    [
      ({ uri, path, settings: { severity, strict, limits } }, side) => {
        const { workspace } = projects[side];
        return JSON.stringify([path, severity, strict, limits, workspace.withImports(uri).map((each) => workspace.text(each))]);
      },
    ],
  );
  const checked = ({ workspace }: Project, files: readonly ProjectFile[]) =>
    files.map(({ uri, path, settings }) => ({
      path,
      settings,
      workspace,
      protocols: workspace.check(uri).protocols,
      report: checkFile(workspace, uri, { effort, fixes: false, severities: settings.severity }),
    }));
  return inOrder([
    ...specificationChanges({ old: checked(projects.old, deleted), now: checked(projects.now, added) }, effort),
    ...newlyUnused(projects),
  ]);
}

/** Adds the first fix of each error that is new or worse. Only the files that have one pay for the search. */
export function addFixes({ workspace, files }: Project, changes: readonly Change[], effort: number): Change[] {
  const failing = new Set(changes.flatMap(({ finding }) => (finding?.severity === 'error' ? finding.span.uri : [])));
  const findings = files
    .filter(({ uri }) => failing.has(uri))
    .map(({ uri }) => checkFile(workspace, uri, { effort, fixes: true }))
    .flatMap((report) => [...report.systems.flatMap((system) => system.findings), ...report.findings]);
  const fixes = new Map(findings.map((finding) => [keyOf(finding), finding.fixes?.[0]?.title]));
  return changes.map((change) => (change.finding?.severity === 'error' ? { ...change, fix: fixes.get(keyOf(change.finding)) } : change));
}

/** Nothing in a file is deployed if it has no system and no other file imports it. */
function newlyUnused(projects: Versions<Project>): Change[] {
  const unused = inBoth(projects, ({ workspace, files }) => {
    const imported = new Set(files.flatMap(({ uri }) => workspace.withImports(uri).slice(1)));
    const candidates = files.filter(({ uri }) => !imported.has(uri)).map(({ uri, path }) => ({ path, file: workspace.check(uri) }));
    return candidates.filter(({ file }) => file.systems.length === 0 && !file.proposed.some(({ severity }) => severity === 'error'));
  });
  return paired(unused, [({ path }) => path, () => 'renamed']).added.map(({ path, file }) => ({
    effect: 'worse',
    kind: 'coverage',
    text: `Newly not checked: \`${path}\`, which has no system and which no checked file imports`,
    system: null,
    span: { uri: file.uri, start: 0, end: 0 },
  }));
}

/** The differences between two systems of one file, such as a base and its variant. */
export function variantChanges(
  workspace: Workspace,
  { uri, path, settings }: ProjectFile,
  names: Versions<string>,
  effort: number,
): Change[] {
  const report = checkFile(workspace, uri, { effort, fixes: false, severities: settings.severity });
  const versions = inBoth(names, (name) => {
    const systems = report.systems.filter(({ code }) => isSelected(code, name));
    return [{ path, settings, workspace, protocols: [], report: { ...report, systems } }];
  });
  return inOrder(specificationChanges(versions, effort));
}
