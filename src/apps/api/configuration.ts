import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { LineIndex } from '../../base/source.ts';
import { listed } from '../../base/units.ts';
import type { Severities } from '../../findings/finding.ts';
import { type Config, ConfigError, Configs, configName } from '../../language/project/config.ts';
import { readSourceFile } from '../../language/project/read-file.ts';
import { UsageError } from './exit-code.ts';
import { pages } from './installation.ts';

const configs = new Configs(() => pages.codes(), {
  parent: (folder) => (dirname(folder) === folder ? undefined : dirname(folder)),
  file: (folder) => join(folder, configName),
  read: readSourceFile,
});

/** The severity overrides from the `dsys.json` that applies to a file. */
export function severitiesFor(uri: string): Severities | undefined {
  return uri.startsWith('file:') ? configIn(dirname(fileURLToPath(uri)))?.severity : undefined;
}

/** The reason for each item of a listing that `dsys.json` accepts, by its name. */
export function acceptedInListings(): Readonly<Record<string, string>> {
  return configIn(process.cwd())?.acceptInListings ?? {};
}

/** The reason for each unread file or folder that `dsys.json` accepts, by its absolute path. */
export function acceptedUnread(): ReadonlyMap<string, string> {
  const { folder = '.', acceptUnread = {} } = configIn(process.cwd()) ?? {};
  return new Map(Object.entries(acceptUnread).map(([path, reason]) => [resolve(folder, path), reason]));
}

/** The inputs that `dsys.json` lists for an environment. */
export function environmentPaths(name: string): readonly string[] {
  const { folder = '.', environments = {} } = configIn(process.cwd()) ?? {};
  const paths = Object.hasOwn(environments, name) ? environments[name] : undefined;
  if (paths) return paths.map((path) => relative(process.cwd(), join(folder, path)) || '.');
  const names = Object.keys(environments);
  throw new UsageError(`dsys.json has no environment \`${name}\`${names.length > 0 ? `; choose from ${listed(names)}` : ''}`);
}

/** The `paths` of `dsys.json`, relative to the working directory. */
export function configuredPaths(): readonly string[] | undefined {
  const config = configIn(process.cwd());
  return config?.paths?.map((path) => relative(process.cwd(), join(config.folder, path)) || '.');
}

/** Applies the options and paths from `dsys.json` as defaults for a command. Without any paths, it gets the `fallback`. */
export function configure(command: Command, fallback?: readonly string[]): void {
  const config = configIn(process.cwd());
  for (const [name, value] of Object.entries({ format: config?.format, strict: config?.strict, ...config?.limits })) {
    const option = command.options.find((candidate) => candidate.attributeName() === name);
    const isOpen = option && command.getOptionValueSource(name) !== 'cli' && option.argChoices?.includes(String(value)) !== false;
    if (isOpen && value !== undefined) command.setOptionValueWithSource(name, value, 'config');
  }
  const [first] = command.registeredArguments;
  if (!first?.variadic || command.args.length > 0) return;
  const paths = configuredPaths() ?? fallback;
  if (!paths) command.error(`error: missing required argument '${first.name()}'`);
  command.processedArgs[0] = paths;
}

function configIn(folder: string): Config | null {
  try {
    return configs.of(folder);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw usageErrorOf(error);
  }
}

export function usageErrorOf(error: ConfigError): UsageError {
  const { line, column } = new LineIndex(error.text).position(error.start);
  return new UsageError(`${relative(process.cwd(), error.path)}:${line + 1}:${column + 1}: ${error.message}`);
}
