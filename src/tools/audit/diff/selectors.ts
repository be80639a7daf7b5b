/* Finds the label selectors in a Kubernetes object of any kind. */
import { dig, entriesOf, itemsOf, textOf } from '../kubernetes/values.ts';

export interface Selector {
  readonly path: string;
  readonly value: unknown;
  /** The labels that it reads. */
  readonly keys: readonly string[];
  /** Whether it can select in other namespaces. */
  readonly isWide: boolean;
}

export function selectorsIn(parent: unknown, prefix = ''): Selector[] {
  return [...entriesOf(parent), ...itemsOf(parent).entries()].flatMap(([key, value]): Selector[] => {
    const path = `${prefix}${key}`;
    if (!/selector$|LabelKeys$/i.test(path)) return selectorsIn(value, `${path}.`);
    const keys = [
      ...[value, dig(value, 'matchLabels')].flatMap((labels) => entriesOf(labels).map(([label]) => label)),
      ...itemsOf(dig(value, 'matchExpressions')).map((each) => textOf(dig(each, 'key'))),
      ...[value, ...itemsOf(value)].flatMap((each) => textOf(each).match(/[\w./-]+/g) ?? []),
    ];
    return [{ path, value, keys, isWide: Boolean(dig(parent, 'namespaceSelector') ?? dig(parent, 'namespaces')) }];
  });
}
