import lists from '../../../../library/audit-settings.json' with { type: 'json' };
import { once } from '../../../base/once.ts';
import type { CatalogueEntry } from '../catalogue.ts';
import type { Candidate } from './configuration.ts';
import { type Configuration, commandOf, isSpellingOf, millisecondsOf, settingValueOf } from './configuration.ts';
import type { Field, Path } from './documents.ts';
import { hasWrongPrefix } from './images.ts';
import { flagsIn, isScript, isVariable, type NamedValue, settingsIn } from './setting-texts.ts';
import { dig, entriesOf, itemsOf, textOf } from './values.ts';
import { containersOf, type Unread, type Workload } from './workloads.ts';

/*
 * Finds the fields and settings that dsys doesn't read, so that none is silently taken to be harmless.
 *
 * `library/audit-settings.json` has lists of patterns, separated by spaces. They match whole words of a name that is written in lower
 * case with `_` between its words. The first list that matches decides:
 *
 * - `irrelevant` names and `harmless` pairs of `name=value` don't affect availability or durability. An irrelevant name that also has
 *   a decisive word is mentioned.
 * - `minor` names are only mentioned, like those that no list matches.
 * - `decisive` names, `decisiveValues` and, in an operator's resource, `decisiveFields` can override what a verdict relies on.
 */

const patterns = once(() => {
  const any = (list: readonly string[]): string => list.join(' ').replaceAll(' ', '|');
  const words = (list: readonly string[]): RegExp => new RegExp(`(?:^|_)(?:${any(list)})(?:_|$)`);
  const pairs = (list: readonly string[]): RegExp => new RegExp(`(?:^|_|(?==))(?:${any(list)})$`);
  return {
    irrelevant: words(lists.irrelevant),
    harmless: pairs(lists.harmless),
    minor: words(lists.minor),
    decisive: words(lists.decisive),
    decisiveValues: pairs(lists.decisiveValues),
    decisiveFields: words(lists.decisiveFields),
  };
});

function wordsOf(text: string): string {
  return text
    .slice(0, 200)
    .replace(/([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z])/g, '$1$3_$2$4')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_')
    .replace(/^_|_$/g, '');
}

/** Whether a setting names a directory for data, or for a log of writes. The logs of messages don't count. */
export function namesDirectory({ name, value }: NamedValue): boolean {
  const words = wordsOf(name);
  const holds =
    /(^|_)(data(log)?|wal|storage|store|journal|commit_?log|(tx|txn|transaction|bin|redo)_?log|raft|db|mnesia|snapshots?|ledgers?|innodb)_?(\w+_)?(dirs?|director(y|ies)|path)$/;
  const isOther =
    /(^|_)(te?mp|cache|conf|config|init|pid|socket|key|trust)(_|$)/.test(words) ||
    patterns().irrelevant.test(words.replace(/database/g, ''));
  return (name === 'log.dir' || /^(pgdata|path_data|store|dir)$/.test(words) || (holds.test(words) && !isOther)) && /[/$]/.test(value);
}

/** Whether the words that make a name irrelevant leave a decisive one, as in `service_quorum`. */
function isMixed(words: string): boolean {
  const { irrelevant, decisive } = patterns();
  return decisive.test(words.split(irrelevant).join('_'));
}

function classified({ name, value, standIn }: NamedValue, isField: boolean): readonly Unread[] {
  const { irrelevant, harmless, minor, decisive, decisiveValues, decisiveFields } = patterns();
  const words = wordsOf(name);
  // A flag without a value switches something on.
  const pair = `${words}=${value === '' && !isField ? 'true' : wordsOf(value)}`;
  const isUnsafe = decisiveValues.test(pair);
  const isAside = irrelevant.test(words);
  if (!isUnsafe && ((isAside && !isMixed(words)) || harmless.test(pair))) return [];
  const isDecisive = isUnsafe || (!isAside && !minor.test(words) && (decisive.test(words) || (isField && decisiveFields.test(words))));
  // A decisive name has a known word in it, and the user needs it for `dsys-accept`.
  if (standIn !== undefined && !isDecisive) return [{ name: standIn, text: standIn, isDecisive }];
  return [{ name: name.slice(0, 100), text: `\`${name.slice(0, 100)}\``, isDecisive }];
}

/** Below these fields, the keys are the product's own settings. */
const freeForm = /config|parameters|cnf|yaml|^conf$|^env$|args$|options$/i;

/** The fields below `path` that are set, and for which `isRead` is false. */
export function unreadFields(value: unknown, path: Path, isRead: (path: Path) => boolean): readonly (Unread & { readonly path: Path })[] {
  if (value === null || value === undefined || value === '' || isRead(path)) return [];
  const keys = path.slice(1).filter((key) => typeof key === 'string');
  const [name, last = ''] = [keys.join('.'), keys.at(-1)];
  if (patterns().irrelevant.test(wordsOf(last)) && !isMixed(wordsOf(last))) return [];
  const found = (settings: readonly NamedValue[], isField: boolean): readonly (Unread & { readonly path: Path })[] =>
    settings.flatMap((setting) =>
      classified(setting, isField).map((unread) => ({ ...unread, path, isDecisive: unread.isDecisive || namesDirectory(setting) })),
    );
  if (isVariable(value) || (typeof value === 'string' && freeForm.test(last) && /[\s=]/.test(value)))
    return found(settingsIn(isVariable(value) ? [value] : value), false);
  // Only a volume with a name like these can replace the one for data.
  if (path.at(-2) === 'volumes' && !/^$|data|storage|persist|wal|db/.test(textOf(dig(value, 'name')))) return [];
  const inner: readonly (readonly [string | number, unknown])[] = Array.isArray(value) ? [...value.entries()] : entriesOf(value);
  if (inner.length > 0) {
    // The fields of a part that is switched off don't apply.
    const applying = dig(value, 'enabled') === false ? inner.filter(([key]) => key === 'enabled') : inner;
    return applying.flatMap(([key, item]) => unreadFields(item, [...path, key], isRead));
  }
  if (typeof value === 'object' && last !== 'emptyDir') return [];
  const isSetting = keys.slice(0, -1).some((key) => freeForm.test(key) && !/^(storage|configuration$)/.test(key));
  return found([{ name, key: last, value: textOf(value) }], !isSetting);
}

/** Containers that run beside the product, and whose settings aren't the product's. */
const sidecars = /exporter|metrics|backup|reload|sidecar|proxy|logs?\b|fluent|jmx/;

export function ownContainers(workload: Workload): readonly Field[] {
  return containersOf(workload).filter((each, index) => index === 0 || !sidecars.test(textOf(each.get('name'))));
}

/** All arguments, variables and keys of files that a workload gives its product. */
export function settingsOf({ workload, configuration }: Pick<Candidate, 'workload' | 'configuration'>): readonly NamedValue[] {
  const containers = ownContainers(workload);
  return [
    ...containers
      .map(commandOf)
      .filter((command) => !isScript(command))
      .flatMap((command) => flagsIn(command, 'its arguments')),
    ...containers.flatMap((container) => settingsIn(itemsOf(container.get('env')))),
    ...configuration.files().flatMap((file) => settingsIn(file.get())),
  ];
}

/** Whether a script or an init container may change the settings before the product starts. */
export function hasScript(workload: Workload): boolean {
  return (
    ownContainers(workload)
      .map(commandOf)
      .some((command) => isScript(command) || /\.sh\b/.test(command)) ||
    workload.specs.some((spec) => itemsOf(spec.get('initContainers')).length > 0)
  );
}

/** What dsys didn't read about a workload that plays the role `entry` of its product. The model takes its timing from `modeled`. */
export function unreadOf(
  { workload, configuration, entry: own }: Candidate,
  entry: CatalogueEntry,
  modeled: Configuration,
): readonly Unread[] {
  const entries = own ? [entry, own] : [entry];
  const texts = entries.flatMap(({ voters, split, dataDirectory, directories = [], rackKeys, identity, doubts = [] }) =>
    [voters?.keys, voters?.countKeys, split?.keys, split?.dataKeys, split?.voterKeys, dataDirectory, rackKeys, identity]
      .concat([...directories, ...doubts].map(({ keys }) => keys))
      .flatMap((keys) => keys ?? []),
  );
  const numbers = entries
    .flatMap(({ settings = [], replicaSets = [] }) => [...settings, ...replicaSets.flatMap((set) => set.settings)])
    .flatMap(({ keys = [], words }) => keys.map((each) => [each, words] as const));
  // If a timeout is set twice, the value that the model doesn't use is unread.
  const isRead = ({ key, value }: NamedValue): boolean =>
    Object.values(entry.milliseconds ?? {}).some(
      (keys) =>
        keys.some((each) => isSpellingOf(key, each)) && (millisecondsOf(value) ?? -1) === millisecondsOf(modeled.lookUp(keys)?.value),
    ) ||
    (entry.listens !== undefined && new RegExp(`^(${entry.memberId})$`, 'i').test(key)) ||
    (value !== '$' && texts.some((each) => isSpellingOf(key, each))) ||
    numbers.some(([each, words]) => isSpellingOf(key, each) && settingValueOf(configuration.lookUp([each])?.value, words) !== undefined);
  const containers = ownContainers(workload);
  // storage.ts compares these with the volumes.
  const isCompared = (setting: NamedValue): boolean => !workload.operated && !entry.isStateless && namesDirectory(setting);
  const all = settingsOf({ workload, configuration });
  const settings = all.filter((setting) => !isCompared(setting));
  const secrets = [
    ...containers.flatMap((container) => itemsOf(container.get('envFrom'))).map((source) => dig(source, 'secretRef', 'name')),
    ...workload.specs.flatMap((spec) => itemsOf(spec.get('volumes'))).map((volume) => dig(volume, 'secret', 'secretName')),
  ].filter((name) => name !== undefined && !/tls|cert|\bca\b|password|token/.test(textOf(name)));
  const unseen = [
    ...configuration.missingMaps().map((name) => ({ name, text: `the ConfigMap \`${name}\`` })),
    ...secrets.map(textOf).map((name) => ({ name, text: `the Secret \`${name}\`` })),
    ...(hasScript(workload) ? [{ name: 'command', text: 'its start scripts' }] : []),
  ];
  // A command, a script or another variable may pass a variable on.
  const main = hasScript(workload) ? undefined : containers[0];
  const isIgnored = (setting: NamedValue): boolean =>
    /^[A-Z_]+$/.test(setting.name) &&
    hasWrongPrefix(setting.name, textOf(main?.get('image'))) &&
    isRead(setting) &&
    !new RegExp(`\\$[({]?${setting.name}\\b`).test(JSON.stringify(main?.get()));
  return [
    ...all.filter(isIgnored).map(({ name }) => ({
      name,
      text: `\`${name}\` (its image expects another prefix, and may ignore it)`,
      danger: 'prefix',
      isDecisive: true,
    })),
    ...unseen.map((each) => ({ ...each, isDecisive: false })),
    ...(workload.operated?.unread ?? []),
    ...settings.filter((setting) => !isRead(setting)).flatMap((setting) => classified(setting, false)),
  ];
}
