import { once } from '../../../base/once.ts';
import type { Span } from '../../../base/source.ts';
import type { CatalogueEntry, SettingSource } from '../catalogue.ts';
import { below, type Field, type Path } from './documents.ts';
import { dig, entriesOf, itemsOf, sortedEntriesOf, textOf, wholeOf } from './values.ts';
import { containersOf, type Inventory, type Workload } from './workloads.ts';

/* Collects a product's settings from wherever a workload can have them: variables, arguments, labels, and the files of ConfigMaps. */

export interface Stated {
  /** In lower case, with `_` for every separator. */
  readonly key: string;
  readonly value: string;
  /** Where the value is written, if an edit can replace it. */
  at(): Span | undefined;
}

export interface Configuration {
  /** The value of the first of these keys that is set. A variable may have a prefix, as in `KAFKA_CFG_MIN_INSYNC_REPLICAS`. */
  lookUp(keys: readonly string[]): Stated | undefined;
  /** The workload's name, its containers and their settings as one text in lower case. */
  own(): string;
  /** The same with the files that it mounts, without their comments. */
  whole(): string;
  /** Whether some settings are in objects that the input lacks. */
  isIncomplete(): boolean;
  /** The data of its ConfigMaps, and the settings in its operator's resource. */
  files(): readonly Field[];
  /** The names of its ConfigMaps that the input lacks. */
  missingMaps(): readonly string[];
}

function normalized(key: string): string {
  return key.toLowerCase().replace(/[^a-z0-9]+/g, '_');
}

/** Whether a written key means a known one. Of `KAFKA_CFG_` and `KAFKA_METRICS_REPORTER_`, only the first is a mere prefix. */
export function isSpellingOf(written: string, known: string): boolean {
  const [long, key] = [normalized(written), normalized(known)];
  return long === key || (long.endsWith(`_${key}`) && long.slice(0, -key.length).split('_').length <= 3);
}

/** A number or Boolean. It comes last in `sentinel monitor NAME HOST PORT QUORUM` and in MinIO's `EC:2`. */
export function settingValueOf(text: string | undefined, words: SettingSource['words'] = {}): number | boolean | undefined {
  const word = text
    ?.split(/ |^EC:/)
    .at(-1)
    ?.toLowerCase();
  if (word !== undefined && Object.hasOwn(words, word)) return words[word] ?? undefined;
  return word === 'true' || word === 'false' ? word === 'true' : wholeOf(word);
}

/** A number of milliseconds. It comes last in `sentinel down-after-milliseconds NAME 5000`. */
export function millisecondsOf(text: string = ''): number | undefined {
  const digits = /(?:^|[ "'])(\d{1,9})["',]*$/.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

export function configurationOf(workload: Workload, inventory: Inventory): Configuration {
  const containers = containersOf(workload);
  const maps = once(() => mapNames(workload).map((name) => inventory.named('ConfigMap', name, workload.resource.namespace)));
  const files = once(() => [...(workload.operated?.config ?? []), ...maps().flatMap((map) => (map ? [below(map, 'data')] : []))]);
  const labels = sortedEntriesOf(workload.labels).map(
    ([key, value]): Stated => ({ key: normalized(key), value: textOf(value), at: () => undefined }),
  );
  const own = once(() => [...containers.flatMap((each) => variablesOf(each)), ...containers.flatMap(argumentsOf), ...labels]);
  const all = once(() => [...own(), ...files().flatMap((file) => statedIn(file, [], ''))]);
  const ownText = once(() =>
    [
      workload.name,
      ...containers.map((each) => `${textOf(each.get('name'))} ${textOf(each.get('image'))}: ${commandOf(each)}`),
      ...Object.keys(workload.labels),
      ...containers
        .flatMap((each) => variablesOf(each))
        .flatMap(({ key, value }) => (/^(no|false|0|)$/i.test(value) ? [] : [`${key}=${value}`])),
    ]
      .join('\n')
      .toLowerCase(),
  );
  const texts = (): readonly string[] =>
    files().flatMap((file) => entriesOf(file.get()).flatMap(([name, text]) => (name.endsWith('.sh') ? [] : [`${name}=${textOf(text)}`])));
  return {
    lookUp: (keys) =>
      keys.map(normalized).reduce<Stated | undefined>((found, key) => {
        if (found) return found;
        const matching = all().filter((each) => each.key === key || each.key.endsWith(`_${key}`));
        return matching.find((each) => isSpellingOf(each.key, key) || labels.includes(each));
      }, undefined),
    own: ownText,
    files,
    missingMaps: () => mapNames(workload).filter((_, index) => maps()[index] === undefined),
    whole: once(() =>
      [ownText(), ...texts()]
        .join('\n')
        .replace(/^[ \t]*(#|\/\/).*$/gm, '')
        .toLowerCase(),
    ),
    isIncomplete: () => workload.operated?.hasOwnDefaults === true || maps().includes(undefined),
  };
}

export function commandOf(container: Field): string {
  return [...itemsOf(container.get('command')), ...itemsOf(container.get('args'))].map(textOf).join(' ');
}

/** The ConfigMaps that the pods mount or take variables from. */
function mapNames(workload: Workload): readonly string[] {
  const volumes = workload.specs.flatMap((spec) => itemsOf(spec.get('volumes')));
  const sources = [...volumes, ...volumes.flatMap((volume) => itemsOf(dig(volume, 'projected', 'sources')))];
  const names = [
    ...sources.map((source) => dig(source, 'configMap', 'name')),
    ...containersOf(workload).flatMap((container) => [
      ...itemsOf(container.get('envFrom')).map((source) => dig(source, 'configMapRef', 'name')),
      ...itemsOf(container.get('env')).map((variable) => dig(variable, 'valueFrom', 'configMapKeyRef', 'name')),
    ]),
  ];
  return [...new Set(names.map(textOf))].filter((name) => name !== '' && name !== 'kube-root-ca.crt');
}

/** Replaces each `$(NAME)` whose value is known, as Kubernetes does in variables and arguments. `$$` escapes a reference. */
export function expanded(text: string, values: ReadonlyMap<string, string>): string {
  let room = maxExpansion;
  return text.replace(/\$\$|\$\(([\w.-]+)\)/g, (reference: string, name: string = '') => {
    const value = values.get(name) ?? reference;
    room -= value.length;
    return room < 0 ? reference : value;
  });
}

/** In characters. Variables that repeat each other could otherwise grow exponentially. */
const maxExpansion = 10_000;

/** The variables that have a value in the manifest. Each can refer to the variables before it. */
function variablesOf(container: Field, values: Map<string, string> = new Map()): readonly Stated[] {
  return itemsOf(container.get('env')).flatMap((variable, index) => {
    if (dig(variable, 'valueFrom')) return [];
    const [name, written] = [textOf(dig(variable, 'name')), textOf(dig(variable, 'value'))];
    const value = expanded(written, values);
    values.set(name, value);
    return [{ key: normalized(name), value, at: () => container.find(['env', index, 'value'], written, written) }];
  });
}

function argumentsOf(container: Field): readonly Stated[] {
  const pairs = /(?<![\w.-])(?:--([\w.-]{1,80}) +(?![\w.-]+=)|-{0,2}([\w.-]{1,80})=)["']?([^\s"'-][^\s"']*)/g;
  const values = new Map<string, string>();
  variablesOf(container, values);
  return [...expanded(commandOf(container), values).matchAll(pairs)].map(([passage, flag, key, value = '']) => ({
    key: normalized(flag ?? key ?? ''),
    value,
    at: () =>
      ['command', 'args']
        .flatMap((list) => itemsOf(container.get(list)).map((_, index) => container.find([list, index], passage, value)))
        .find(Boolean),
  }));
}

/** The settings in a mapping, in a list of `key=value`, or in the lines of a file. */
function statedIn(field: Field, path: Path, key: string): readonly Stated[] {
  const value = field.get(...path);
  if (path.length > 6) return [];
  if (Array.isArray(value)) {
    const joined: Stated = { key: normalized(key), value: value.map(textOf).join(), at: () => undefined };
    return [joined, ...value.flatMap((item, index) => linesIn(field, [...path, index], textOf(item)))];
  }
  if (typeof value === 'object')
    return sortedEntriesOf(value).flatMap(([name]) => statedIn(field, [...path, name], key ? `${key}.${name}` : name));
  const text = textOf(value);
  if (text.includes('\n') || key === '') return linesIn(field, path, text);
  return [
    { key: normalized(key), value: text, at: () => field.find(path, text, text) },
    ...linesIn(field, path, text.includes('=') ? text : ''),
  ];
}

/** If a file sets a key twice, the last line counts. */
function linesIn(field: Field, path: Path, text: string): readonly Stated[] {
  const lines = /^[ \t]*(?:export )?"?((?:sentinel )?[\w.-]+)"?(?:[ \t]*[=:][ \t]*|[ \t]+)["'[]?([^\n#"']*[^\s#"',;\]])/gm;
  return [...text.matchAll(lines)].reverse().map(([passage, key = '', value = '']) => ({
    key: normalized(key),
    value,
    at: () => field.find(path, passage.trimStart(), value),
  }));
}

export interface Candidate {
  readonly workload: Workload;
  readonly entry: CatalogueEntry | undefined;
  readonly configuration: Configuration;
}
