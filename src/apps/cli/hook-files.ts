/*
 * The files that a hook of pre-commit checks. pre-commit would pass only the files of the commit, but a system also breaks through
 * its imports and maps. So the hooks get no files, and dsys applies their `files` and `exclude` to all tracked files itself.
 */
import { lstatSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { isSpecification } from '../../language/frontend/library.ts';
import { readSourceFile } from '../../language/project/read-file.ts';
import { configuredPaths } from '../api/configuration.ts';
import { UsageError } from '../api/exit-code.ts';
import { collectFiles } from '../api/files.ts';
import { compilePythonPattern } from './python-pattern.ts';
import { listTracked } from './tracked-files.ts';

const configName = '.pre-commit-config.yaml';

interface Filter {
  readonly files?: string;
  readonly exclude?: string;
}

interface Hook extends Filter {
  readonly id: string;
  readonly entry?: string;
  readonly args?: readonly string[];
}

/** pre-commit has validated its configuration before it starts a hook. */
interface HookConfig extends Filter {
  readonly repos?: readonly { readonly repo: string; readonly hooks?: readonly Hook[] }[];
}

/** The paths for a command that was `given` these, or undefined if it doesn't run as one of our hooks. */
export function selectHookFiles(command: string, given: readonly string[]): readonly string[] | undefined {
  const config = readHookConfig();
  const hooks = findRunningHooks(config, command);
  if (hooks.length === 0) return undefined;
  const hasOwnEntry = hooks.every(({ entry }) => entry !== undefined);
  if (hasOwnEntry && given.length > 0) return given;
  const tracked = listTracked().filter((path) => isSpecification(path) && lstatSync(path, { throwIfNoEntry: false })?.isFile());
  const candidates = applyFilter(config, tracked);
  const selected = hooks.flatMap((hook) => applyFilter(hook, candidates));
  return hasOwnEntry ? keepConfigured(selected) : [...given, ...selected];
}

function readHookConfig(): HookConfig {
  try {
    return parse(readSourceFile(configName) ?? '', { version: '1.1', uniqueKeys: false }) ?? {};
  } catch (error) {
    throw new UsageError(`can't read \`${configName}\`: ${(error as Error).message.split('\n')[0]}`);
  }
}

/** pre-commit doesn't say which hook it runs, and one id can be listed twice with different options. The command line tells them apart. */
function findRunningHooks({ repos = [] }: HookConfig, command: string): Hook[] {
  const words = process.argv.slice(2);
  const hooks = repos.flatMap(({ repo, hooks = [] }) => (repo === 'local' ? [] : hooks));
  return hooks.filter(({ id, entry = command, args = [] }) => {
    const line = [...splitWords(entry), ...args];
    return id === `dsys-${command}` && isDeepStrictEqual(line.slice(line.indexOf(command)), words);
  });
}

function splitWords(line: string): string[] {
  const words = line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

function applyFilter({ files = '', exclude = '^$' }: Filter, paths: readonly string[]): string[] {
  const included = compileFilter('files', files);
  const excluded = compileFilter('exclude', exclude);
  return paths.filter((path) => included.test(path) && !excluded.test(path));
}

function compileFilter(key: keyof Filter, pattern: string): RegExp {
  try {
    return compilePythonPattern(pattern);
  } catch {
    throw new UsageError(
      `can't apply \`${key}: ${pattern.trim()}\` of \`${configName}\`; simplify it, or set \`entry: dsys check FOLDER\``,
    );
  }
}

/** An `entry` without a path asks for the `paths` of `dsys.json`. */
function keepConfigured(selected: readonly string[]): readonly string[] {
  const paths = configuredPaths();
  if (paths === undefined) return selected;
  const configured = new Set(collectFiles(paths));
  return selected.filter((path) => configured.has(pathToFileURL(path).href));
}
