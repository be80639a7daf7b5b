import type { AddressSetting } from '../application/topology.ts';
import { expanded } from './configuration.ts';
import type { Field } from './documents.ts';
import { below, listAt } from './documents.ts';
import { writerOfSecret } from './operators.ts';
import { dig, itemsOf, sortedEntriesOf, textOf } from './values.ts';
import type { Inventory, Workload } from './workloads.ts';

/* Collects the variables, arguments and mounted files of a workload, with the values that ConfigMaps and Secrets give them. */

export function addressSettingsOf({ specs, resource }: Workload, inventory: Inventory): readonly AddressSetting[] {
  /** A Secret's value is cited where the workload refers to it, so that no report quotes its line. */
  const dataOf = (kind: 'ConfigMap' | 'Secret', reference: Field, only?: readonly unknown[]): readonly AddressSetting[] => {
    const name = reference.get('name') ?? reference.get('secretName');
    const source = name === undefined ? undefined : inventory.named(kind, textOf(name), resource.namespace);
    if (!source) {
      const host = kind === 'Secret' && name !== undefined && writerOfSecret(textOf(name), resource.namespace, inventory)?.name;
      return host ? [{ key: textOf(name), value: `tcp://${host}`, isSecret: true, at: () => reference.at() }] : [];
    }
    return ['data', 'stringData'].flatMap((field) =>
      sortedEntriesOf(source.get(field))
        .filter(([key]) => !only?.length || only.includes(key))
        .map(([key, value]) =>
          kind === 'ConfigMap'
            ? { ...settingAt(key, below(source, field, key)), source }
            : { key, value: field === 'data' ? decoded(textOf(value)) : textOf(value), source, isSecret: true, at: () => reference.at() },
        ),
    );
  };
  const settingsOf = (container: Field): readonly AddressSetting[] => {
    if (!['env', 'envFrom', 'command', 'args'].some((key) => container.get(key))) return [];
    const variables = new Map<string, AddressSetting>();
    const values = new Map<string, string>();
    const add = (setting: AddressSetting): void => {
      variables.set(setting.key, setting);
      values.set(setting.key, setting.value);
    };
    const expand = (setting: AddressSetting): AddressSetting => ({
      ...setting,
      value: expanded(setting.value, values),
      isSecret: [...setting.value.matchAll(/\$\(([\w.-]+)\)/g)].some(([, key = '']) => variables.get(key)?.isSecret),
    });
    for (const from of listAt(container, 'envFrom')) {
      for (const each of [...dataOf('ConfigMap', below(from, 'configMapRef')), ...dataOf('Secret', below(from, 'secretRef'))])
        add({ ...each, key: textOf(from.get('prefix')) + each.key });
    }
    for (const variable of listAt(container, 'env')) {
      const key = textOf(variable.get('name'));
      const [map, secret] = [below(variable, 'valueFrom', 'configMapKeyRef'), below(variable, 'valueFrom', 'secretKeyRef')];
      const [referred] = [...dataOf('ConfigMap', map, [map.get('key')]), ...dataOf('Secret', secret, [secret.get('key')])];
      if (referred) add({ ...referred, key, source: undefined });
      else if (!variable.get('valueFrom')) add(expand(settingAt(key, below(variable, 'value'))));
      else if (variable.get('valueFrom', 'fieldRef', 'fieldPath') === 'metadata.namespace')
        values.set(key, resource.namespace ?? 'default');
      else variables.delete(key);
    }
    const words = [...listAt(container, 'command'), ...listAt(container, 'args')];
    const flagBefore = (index: number): string => /^--[\w.-]+$/.exec(textOf(words[index - 1]?.get()))?.[0] ?? 'an argument';
    return [...variables.values(), ...words.map((word, index) => expand(settingAt(flagBefore(index), word)))];
  };
  const filesOf = (kind: 'ConfigMap' | 'Secret', reference: Field): readonly AddressSetting[] =>
    dataOf(
      kind,
      reference,
      itemsOf(reference.get('items')).map((item) => dig(item, 'key')),
    );
  return specs.flatMap((spec) => [
    ...[...listAt(spec, 'containers'), ...listAt(spec, 'initContainers')].flatMap(settingsOf),
    ...listAt(spec, 'volumes')
      .flatMap((volume) => [volume, ...listAt(volume, 'projected', 'sources')])
      .flatMap((volume) => [...filesOf('ConfigMap', below(volume, 'configMap')), ...filesOf('Secret', below(volume, 'secret'))]),
  ]);
}

function settingAt(key: string, field: Field): AddressSetting {
  const value = textOf(field.get());
  return { key, value, at: (line) => (value.includes('\n') ? field.find([], line, line) : undefined) ?? field.at() };
}

function decoded(base64: string): string {
  try {
    return atob(base64);
  } catch {
    return '';
  }
}
