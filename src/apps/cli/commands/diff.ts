import { resolve } from 'node:path';
import { inBoth, type Versions } from '../../../base/versions.ts';
import { isSpecification } from '../../../language/frontend/library.ts';
import { nodeLibrary } from '../../../language/frontend/node-library.ts';
import { isSelected } from '../../../language/model/alternative.ts';
import { type DiffReport, renderDiffJson, renderDiffMarkdown, renderDiffText } from '../../../output/report/diff.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { thorough } from '../../../pipeline/api.ts';
import { type Change, inOrder } from '../../../pipeline/diff/change.ts';
import { addFixes, projectChanges, variantChanges } from '../../../pipeline/diff/projects.ts';
import { suggestion } from '../../api/checker.ts';
import { ExitCode, UsageError } from '../../api/exit-code.ts';
import { displayPath, repositoryPath } from '../../api/files.ts';
import { installed, toolVersion } from '../../api/installation.ts';
import { type Version, versionsOf } from '../diff/versions.ts';
import type { DiffOptions } from '../options.ts';
import type { Terminal } from '../terminal.ts';
import { tools } from '../tools.ts';
import { writeWhole } from '../whole-file.ts';

/** `dsys diff OLD NEW`, `dsys diff REVISION [PATH…]` and `dsys diff FILE --old A --new B` */
export async function diff(terminal: Terminal, args: readonly string[], options: DiffOptions): Promise<void> {
  const library = nodeLibrary(installed('package.json'));
  const systems = readSystemNames(args, options);
  const infrastructure = systems ? undefined : await tools.find(({ loadDiff }) => loadDiff)?.loadDiff?.();
  const versions = versionsOf(systems ? args.flatMap((path) => [resolve(path), resolve(path)]) : args, infrastructure);
  const { old, now } = versions;
  const hasData = [old, now].some(({ data, skipped }) => data.length + skipped.length > 0);
  if (!hasData && old.files.length + now.files.length === 0) throw new UsageError('neither version has a .dsys file or a manifest');
  const data = await infrastructure?.compare(versions, args, options.render === true, library);
  const isIncomplete = data?.isIncomplete ?? false;
  const ofProjects = addFixes(now, systems ? compareSystems(now, systems) : projectChanges(versions, thorough), thorough);
  // What a model's own values break is reported once.
  const ofSources = (data?.ofModels ?? []).filter((change) => !ofProjects.some((other) => isSameChange(change, other)));
  const changes = inOrder([...ofSources, ...ofProjects, ...(data?.changes ?? [])]);
  const places = new SourceLocator({
    textOf: (uri) => data?.textOf(uri) ?? now.workspace.text(uri),
    pathOf: displayPath,
    repositoryPathOf: repositoryPath,
  });
  const report: DiffReport = {
    version: toolVersion(),
    names: systems ?? inBoth(versions, ({ name }) => name),
    changes: changes.map((change) => ({ ...change, location: change.span && places.of(data?.locate(change.span) ?? change.span) })),
    uncompared: [...(data?.uncompared ?? [])],
    hasEditedManifests: data?.hasEditedManifests ?? false,
    isIncomplete,
    notCompared: [...(data?.notCompared ?? []), ...notCompared(now)],
  };
  const render = (format: DiffOptions['format']): string => {
    if (format === 'text') return renderDiffText(report, { style: terminal.style(options.color), verbose: options.verbose });
    return format === 'json' ? renderDiffJson(report) : renderDiffMarkdown(report);
  };
  terminal.print(render(options.format));
  for (const { format, path } of options.report) writeWhole(path, render(format), 'the report to ');
  process.exitCode = ExitCode.good;
  if (options.failIfWorse && isIncomplete) process.exitCode = ExitCode.stopped;
  if (options.failIfWorse && changes.some(({ effect }) => effect === 'worse')) process.exitCode = ExitCode.specification;
  if (data?.hasFailed) process.exitCode = ExitCode.usage;
  if (options.comment)
    await (await import('../diff/comment.ts')).postComment(terminal, options.comment, report, args.slice(1), process.env);
}

function readSystemNames([file = '', ...rest]: readonly string[], { old, new: now }: DiffOptions): Versions<string> | null {
  if (old === undefined && now === undefined) return null;
  if (old === undefined || now === undefined) throw new UsageError('--old and --new belong together: each names a system');
  if (rest.length > 0 || !isSpecification(file))
    throw new UsageError('--old and --new compare two systems of one .dsys file, so name only that');
  return { old, now };
}

function compareSystems({ workspace, files: [file] }: Version, names: Versions<string>): Change[] {
  const systems = file ? workspace.check(file.uri).systems : [];
  const unknown = [names.old, names.now].find((name) => !systems.some((code) => isSelected(code, name)));
  if (file && unknown === undefined) return variantChanges(workspace, file, names, thorough);
  throw new UsageError(
    `unknown system \`${unknown}\`${suggestion(
      unknown ?? '',
      systems.map(({ name }) => name),
    )}`,
  );
}

function isSameChange(a: Change, b: Change): boolean {
  return a.text === b.text || (a.code !== undefined && a.code === b.code && a.span?.uri === b.span?.uri && a.span?.start === b.span?.start);
}

function notCompared({ workspace, files }: Version): string[] {
  const systems = files.flatMap(({ uri }) => workspace.check(uri).systems);
  const hasRuns = systems.some(({ scenarios, explorations }) => scenarios.length + explorations.length > 0);
  return [
    ...(hasRuns ? ['the results of scenarios and explorations, which `dsys test` runs'] : []),
    ...(files.length > 0 ? ['latencies without a goal, and throughput'] : []),
    'the steps that lead from the old version to the new one',
  ];
}
