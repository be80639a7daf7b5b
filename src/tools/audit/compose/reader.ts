import type { Span } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { enumerated, listed } from '../../../base/units.ts';
import type { AuditGapName } from '../../../findings/gap-names.ts';
import { checkTopology } from '../application/check.ts';
import { callsByAddress } from '../facts.ts';
import type { InputFile } from '../input.ts';
import { fileNameOf, InputError, uriNear } from '../input.ts';
import type { Reader, ReadOptions } from '../reader.ts';
import { type AuditStatement, assumedAt, clause, uncheckedAt } from '../statements.ts';
import { composeFacts } from './facts.ts';
import type { ComposeProject } from './project.ts';
import { projectOf, variablesFor } from './project.ts';
import { composeTopology } from './topology.ts';

/* Reads Compose files. All containers share one machine, so the useful question is which container the application can lose. */

/** In Compose's order of preference. */
const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

export const composeReader: Reader = {
  format: 'Compose files',
  detects({ uri, text }) {
    if (/^\s*\{/.test(text) || !/^(services|include):/m.test(text) || /^kind:/m.test(text)) return false;
    const hasOtherKeys = /^(?!(services|include|version|name|networks|volumes|configs|secrets|models):|x-)[\w-]+:/m.test(text);
    return /compose/.test(fileNameOf(uri)) || (!hasOtherKeys && /\b(image|build|deploy|environment|ports|depends_on|labels):/.test(text));
  },
  read(files, judge, options = {}) {
    const errors: InputError[] = [];
    const load = (own: readonly InputFile[]): readonly ComposeProject[] => {
      try {
        return own[0] ? [projectOf([own[0], ...own.slice(1)], options)] : [];
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        errors.push(error);
        return [];
      }
    };
    const all = [...Map.groupBy(files, ({ uri, isNamed }) => isNamed || uriNear(uri, '.')).values()].flatMap((same) =>
      projectsIn(same, load, options),
    );
    // Projects that build on each other are both judged, so that a cycle can't make all of them disappear.
    const isPartOf = (project: ComposeProject, other: ComposeProject): boolean =>
      other !== project && other.used.has(project.at.uri) && !isDefault(project.at, other.at);
    const roots = new Set(all.filter((project) => !all.some((other) => isPartOf(project, other))));
    const covered = new Set(roots);
    for (const other of covered) for (const project of all) if (isPartOf(project, other)) covered.add(project);
    const outermost = all.filter((project) => roots.has(project) || !covered.has(project));
    const projects = outermost.filter(({ refusal }) => !refusal);
    errors.push(...outermost.flatMap(({ refusal }) => refusal ?? []));
    const used = new Set([...all.flatMap((project) => [...project.merged, ...project.used]), ...errors.map(({ uri }) => uri)]);
    const checked = projects.map((project) => {
      const topology = composeTopology(project);
      return { project, parts: topology.parts, ...checkTopology(topology, options.calls ?? [], judge) };
    });
    return {
      clusters: [],
      projects,
      fragments: files.flatMap(({ uri, isNamed }) => (used.has(uri) || isNamed ? [] : uri)),
      facts: () => checked.flatMap(({ project, parts, edges }) => composeFacts(project, parts, callsByAddress(parts, edges))),
      errors: uniqueBy(errors, ({ uri, line }) => `${uri} ${line}`),
      applications: checked.flatMap(({ applications }) => applications),
      edges: checked.flatMap(({ edges }) => edges),
      findings: checked.flatMap(({ findings }) => findings),
      statements: [...checked.flatMap(({ statements }) => statements), ...projects.flatMap(limitsOf)],
    };
  },
};

/** Whether Compose would read a file by default in the folder of another. It is then a project even if the other builds on it. */
function isDefault(file: Span, other: Span): boolean {
  return defaultNames.some((name) => uriNear(other.uri, name) === file.uri);
}

/**
 * Named files are merged, as with `-f`. In a folder without `COMPOSE_FILE`, each further file is an environment if Compose would start it
 * alone or as an override.
 */
function projectsIn(
  files: readonly InputFile[],
  load: (files: readonly InputFile[]) => readonly ComposeProject[],
  options: ReadOptions,
): readonly ComposeProject[] {
  if (files[0]?.isNamed) return load(files);
  const base = defaultNames.flatMap((name) => files.filter(({ uri }) => fileNameOf(uri) === name)).slice(0, 1);
  const overrides = files.filter(({ uri }) => /\/(docker-)?compose\.override\.ya?ml$/.test(uri)).slice(0, 1);
  const chosen = chosenFiles(files, options);
  if (chosen) return load(chosen);
  const usual = base.length > 0 ? [...base, ...overrides] : [];
  const variants = files
    .filter((file) => !usual.some(({ uri }) => uri === file.uri))
    .flatMap((file) => {
      const alone = load([file]);
      return (alone.every(isComplete) ? alone : load([...base, file])).filter(isComplete).map((project) => ({
        ...project,
        name: `${project.name} (${fileNameOf(file.uri)})`,
        at: { uri: file.uri, start: 0, end: 0 },
      }));
    });
  return [...load(usual), ...variants];
}

/** The files that the variable `COMPOSE_FILE` lists, if they can all be read. */
function chosenFiles([first]: readonly InputFile[], options: ReadOptions): readonly InputFile[] | undefined {
  if (!first) return undefined;
  const { values } = variablesFor(first, options);
  const paths = (values.get('COMPOSE_FILE') ?? '').split(values.get('COMPOSE_PATH_SEPARATOR') || ':').filter(Boolean);
  const files = paths.flatMap((path) => {
    const uri = uriNear(first.uri, path);
    const text = path.startsWith('/') ? undefined : first.readOther?.(uri);
    return text === undefined ? [] : { ...first, uri, text };
  });
  return paths.length > 0 && files.length === paths.length ? files : undefined;
}

function isComplete({ refusal }: ComposeProject): boolean {
  return refusal === undefined;
}

function limitsOf({ at, unset, decisive, missing, inactiveProfiles }: ComposeProject): readonly AuditStatement[] {
  const gap = (name: AuditGapName, subjects: readonly string[], text: string): AuditStatement =>
    uncheckedAt(at, clause(name, subjects, text));
  const variables = enumerated([...new Set(unset.values())]);
  return [
    assumedAt(at, 'the one machine on which Compose runs all containers stays up'),
    gap('container-data', [], 'whether the containers keep their data, and whether their replication works'),
    ...(inactiveProfiles.length > 0
      ? [assumedAt(at, `you don't use the profiles ${listed(inactiveProfiles)}; otherwise, pass \`--profile\``)]
      : []),
    ...(unset.size > 0
      ? [
          gap(
            decisive.length > 0 ? 'unset-variables' : 'unset-texts',
            decisive,
            `the settings that use ${variables}; pass their values with \`--env-file\``,
          ),
        ]
      : []),
    ...(missing.length > 0 ? [gap('missing-files', missing, `the settings in ${listed(missing)}, which dsys can't read`)] : []),
  ];
}
