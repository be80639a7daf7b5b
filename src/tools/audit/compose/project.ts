import type { Span } from '../../../base/source.ts';
import type { AddressSetting } from '../application/topology.ts';
import type { InputFile } from '../input.ts';
import { fileNameOf, InputError, uriNear } from '../input.ts';
import { annotationMistakes } from '../kubernetes/annotations.ts';
import { wholeOf } from '../kubernetes/values.ts';
import { locationOf } from '../locations.ts';
import { mistakeIn } from './mistakes.ts';
import type { Tree } from './tree.ts';
import { child, fieldsOf, listOf, merged, mountOf, treeOf, wordsOf } from './tree.ts';
import { Variables } from './variables.ts';

/* Puts Compose files together: overrides, `include`, `extends`, variables and profiles. The shell's variables are never read. */

export interface ComposeOptions {
  /** The active profiles, and the text that replaces `.env`. */
  readonly profiles?: readonly string[] | undefined;
  readonly variables?: string | undefined;
}

export interface ComposeProject {
  readonly name: string;
  /** How the names of its containers and volumes start, and whether that is only the name of its folder. */
  readonly prefix: string;
  readonly isNamedByFolder: boolean;
  readonly volumes: Tree | undefined;
  /** Why Compose wouldn't start these files without others. */
  readonly refusal: InputError | undefined;
  /** The URIs of the files that were merged. */
  readonly merged: readonly string[];
  readonly at: Span;
  /** The services that start with the active profiles. */
  readonly services: readonly ComposeService[];
  readonly inactiveProfiles: readonly string[];
  /** The variables without a value, each with the words by which a report may name it. */
  readonly unset: ReadonlyMap<string, string>;
  /** Those of them that may decide availability. */
  readonly decisive: readonly string[];
  /** The names of the files that it refers to, and that can't be read. */
  readonly missing: readonly string[];
  /** The URIs of the files that it includes or extends. */
  readonly used: ReadonlySet<string>;
}

export interface ComposeService {
  readonly name: string;
  readonly tree: Tree;
  /** The containers that can start. */
  readonly replicas: number;
  readonly environment: readonly AddressSetting[];
  readonly files: readonly AddressSetting[];
}

const limits = { replicas: 1000, files: 200, depth: 30 };
const envTemplates = ['default.env', '.env.example', '.env.sample'];

/** Those of `--env-file`, of the `.env` next to a file, or else of a template for it that chooses the project's files. */
export function variablesFor(file: InputFile, options: ComposeOptions): Variables {
  const read = (name: string): string | undefined => file.readOther?.(uriNear(file.uri, name));
  const text = options.variables ?? read('.env') ?? envTemplates.map(read).find((each) => /^COMPOSE_FILE=/m.test(each ?? ''));
  return new Variables(new Variables().assignmentsIn(text ?? ''));
}

/** Later files override earlier ones. Throws InputError. */
export function projectOf(files: readonly [InputFile, ...InputFile[]], options: ComposeOptions): ComposeProject {
  const [first] = files;
  const loader = new Loader(first);
  const variables = variablesFor(first, options);
  const written = files.flatMap((file) =>
    /^name:/m.test(file.text) ? wordsOf(child(treeOf(file, new Variables(variables.values)), 'name')) : [],
  );
  const stated = variables.values.get('COMPOSE_PROJECT_NAME') || written.at(-1);
  const name = stated ?? fileNameOf(uriNear(first.uri, '.'));
  const prefix = name.toLowerCase().replace(/^[^a-z\d]+|[^\w-]/g, '');
  variables.values.set('COMPOSE_PROJECT_NAME', prefix);
  const whole = loader.load(files, variables);
  // Without any profile, the one with the empty name is active.
  const active = options.profiles ?? (variables.values.get('COMPOSE_PROFILES') ?? '').split(/\s*,\s*/);
  const profilesOf = (tree: Tree): readonly string[] => wordsOf(child(tree, 'profiles'));
  const isActive = (tree: Tree): boolean =>
    profilesOf(tree).length === 0 || ['*', ...profilesOf(tree)].some((each) => active.includes(each));
  const all = fieldsOf(child(whole, 'services'));
  const inactive = new Set(all.flatMap(([name, tree]) => (isActive(tree) ? [] : name)));
  const services = all
    .filter(([, tree]) => isActive(tree))
    .map(([name, tree]): ComposeService => {
      const count = child(tree, 'deploy', 'replicas') ?? child(tree, 'scale');
      const replicas = count?.text ? wholeOf(count.text) : 1;
      if (replicas === undefined || replicas > limits.replicas)
        throw loader.errorAt((count ?? tree).at, `the replicas of \`${name}\` must be a number up to ${limits.replicas}`);
      if (replicas > 1 && child(tree, 'container_name')?.text)
        throw loader.errorAt((count ?? tree).at, `\`${name}\` has a \`container_name\`, so Compose can't run more than one container`);
      const [off, how] =
        fieldsOf(child(tree, 'depends_on')).find(([other, each]) => inactive.has(other) && child(each, 'required')?.text !== 'false') ?? [];
      if (how) throw loader.errorAt(how.at, `\`${name}\` depends on \`${off}\`, whose profile is off; enable it with \`--profile\``);
      const labels = new Map(fieldsOf(child(tree, 'labels')));
      const [mistake] = annotationMistakes({ annotations: Object.fromEntries([...labels].map(([key, { text = '' }]) => [key, text])) });
      if (mistake) throw loader.errorAt((labels.get(mistake[0]) ?? tree).at, `the label \`${mistake[0]}\` ${mistake[1]}`);
      return {
        name,
        tree,
        replicas: Math.min(replicas, mostContainersOf(tree)),
        environment: loader.environmentOf(tree, variables),
        files: loader.mountedBy(tree, whole),
      };
    });
  const mistake = loader.lacksServices ? undefined : mistakeIn(whole, new Map(all.filter(([, tree]) => isActive(tree))));
  return {
    name,
    prefix,
    isNamedByFolder: stated === undefined,
    volumes: child(whole, 'volumes'),
    refusal: mistake && loader.errorAt(mistake.at, mistake.text),
    merged: files.map(({ uri }) => uri),
    at: { uri: first.uri, start: 0, end: 0 },
    services: services.filter(({ replicas }) => replicas > 0),
    inactiveProfiles: [...new Set(all.flatMap(([, tree]) => (isActive(tree) ? [] : profilesOf(tree).filter(Boolean))))],
    unset: variables.unset,
    decisive: [...variables.decisive],
    missing: [...loader.missing],
    used: loader.used,
  };
}

/** Only one container can bind a port of the host. Each takes its own from a range, unless it publishes a whole range. */
export function mostContainersOf(service: Tree): number {
  const counts = listOf(child(service, 'ports')).map((port) => {
    const mapping = port.text ?? `${child(port, 'published')?.text}:0`;
    const [, first, last = first, range] = /(?:^|:)([1-9]\d*)(?:-(\d+))?:\d+(-\d+)?(?:\/\w+)?$/.exec(mapping) ?? [];
    if (first === undefined) return Infinity;
    return range ? 1 : Math.max(1, Number(last) - Number(first) + 1);
  });
  return counts.reduce((least, count) => Math.min(least, count), Infinity);
}

class Loader {
  readonly missing = new Set<string>();
  readonly used = new Set<string>();
  /** Whether an included or extended file is missing, which may define anything. */
  lacksServices = false;
  private readonly texts = new Map<string, string>();
  private includes = 0;

  constructor(private readonly first: InputFile) {}

  load(files: readonly InputFile[], variables: Variables): Tree {
    let whole: Tree = { at: { uri: this.first.uri, start: 0, end: 0 } };
    for (const file of files) {
      const tree = this.parse(file, variables);
      for (const entry of listOf(child(tree, 'include'))) whole = merged(whole, this.included(entry, variables));
      const services = fieldsOf(child(tree, 'services')).map(
        ([name, service]) => [name, this.extended(service, tree, variables, 0)] as const,
      );
      whole = merged(whole, { ...tree, fields: new Map(tree.fields).set('services', { at: tree.at, fields: new Map(services) }) });
    }
    this.lacksServices = this.missing.size > 0;
    return whole;
  }

  /** `environment` overrides the env files. */
  environmentOf(service: Tree, variables: Variables): readonly AddressSetting[] {
    const ofFiles = listOf(child(service, 'env_file')).flatMap((entry) => {
      const file = this.read(child(entry, 'path') ?? entry, child(entry, 'required')?.text !== 'false');
      return [...variables.assignmentsIn(file?.text ?? '')].map(([key, value]) => ({
        key,
        value,
        source: file?.uri,
        isSecret: true,
        at: () => entry.at,
      }));
    });
    const own = fieldsOf(child(service, 'environment')).map(([key, { text, at }]) => ({
      key,
      value: text ?? variables.values.get(key) ?? '',
      at: () => at,
    }));
    return [...new Map([...ofFiles, ...own].map((setting) => [setting.key, setting])).values()];
  }

  /** The configuration files that a service mounts. They are cited where they are mounted. */
  mountedBy(service: Tree, whole: Tree): readonly AddressSetting[] {
    const bound = listOf(child(service, 'volumes'))
      .map((volume) => ({ at: volume.at, text: mountOf(volume).source }))
      .filter(({ text }) => /^\..*(\.(conf|cfg|ya?ml|toml|ini|properties|template|json)|Caddyfile)$/.test(text))
      .map((path) => ({ key: path.text, value: this.read(path, false)?.text ?? '', at: () => path.at }));
    const configs = listOf(child(service, 'configs')).map((entry) => {
      const key = (child(entry, 'source') ?? entry).text ?? '';
      const [content, path] = ['content', 'file'].map((field) => child(whole, 'configs', key, field));
      return { key, value: (content ?? (path && this.read(path, false)))?.text ?? '', at: () => entry.at };
    });
    return [...bound, ...configs].map((setting) => ({ ...setting, isSecret: true }));
  }

  errorAt({ uri, start }: Span, message: string): InputError {
    return new InputError(message, uri, (this.texts.get(uri) ?? '').slice(0, start).split('\n').length);
  }

  private parse(file: InputFile, variables: Variables): Tree {
    this.texts.set(file.uri, file.text);
    return treeOf(file, variables);
  }

  private read({ text: path = '', at }: Tree, isRequired: boolean): InputFile | undefined {
    const uri = uriNear(at.uri, path);
    const text = path.startsWith('/') ? undefined : this.first.readOther?.(uri);
    if (text === undefined && isRequired) this.missing.add(locationOf(path));
    return text === undefined ? undefined : { uri, text };
  }

  /** An included project has its own `.env`, which the including project's variables override. */
  private included(entry: Tree, outer: Variables): Tree {
    if (++this.includes > limits.files) throw this.errorAt(entry.at, 'these files include each other, or too many others');
    const files = listOf(child(entry, 'path') ?? entry).flatMap((path) => this.read(path, true) ?? []);
    for (const { uri } of files) this.used.add(uri);
    const paths = listOf(child(entry, 'env_file') ?? { text: '.env', at: { start: 0, end: 0, uri: files[0]?.uri ?? entry.at.uri } });
    const defaults = paths.flatMap((path) => [...outer.assignmentsIn(this.read(path, false)?.text ?? '')]);
    const variables = new Variables(new Map([...defaults, ...outer.values]));
    const tree = this.load(files, variables);
    for (const [name, words] of variables.unset) outer.unset.set(name, words);
    for (const name of variables.decisive) outer.decisive.add(name);
    return { ...tree, fields: new Map(fieldsOf(tree).filter(([key]) => key !== 'name')) };
  }

  private extended(service: Tree, home: Tree, variables: Variables, depth: number): Tree {
    const reference = child(service, 'extends');
    if (!reference) return service;
    if (depth > limits.depth) throw this.errorAt(reference.at, 'these services extend each other');
    const path = child(reference, 'file');
    const file = path && this.read(path, true);
    if (path && !file) return service;
    if (file && file.uri !== home.at.uri) this.used.add(file.uri);
    const other = file ? this.parse(file, variables) : home;
    const base = child(other, 'services', (child(reference, 'service') ?? reference).text ?? '');
    if (!base) throw this.errorAt(reference.at, "the service that this one extends doesn't exist");
    return { ...merged(this.extended(base, other, variables, depth + 1), service), at: service.at };
  }
}
