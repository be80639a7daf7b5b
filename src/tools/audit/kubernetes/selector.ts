import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Labels } from './documents.ts';
import { dig, entriesOf, itemsOf, textOf } from './values.ts';

/** Whether a selector of Kubernetes matches labels. A missing selector matches nothing, an empty one everything. */
export function selects(selector: unknown, labels: Labels): boolean {
  if (typeof selector !== 'object' || selector === null) return false;
  const has = (key: string, values: readonly string[]): boolean => Object.hasOwn(labels, key) && values.includes(labels[key] as string);
  if (!entriesOf(dig(selector, 'matchLabels')).every(([key, value]) => has(key, [value === null ? 'null' : textOf(value)]))) return false;
  return itemsOf(dig(selector, 'matchExpressions')).every((expression) => {
    const key = textOf(dig(expression, 'key'));
    const values = itemsOf(dig(expression, 'values')).map(textOf);
    switch (dig(expression, 'operator')) {
      case 'In':
        return has(key, values);
      case 'NotIn':
        return !Object.hasOwn(labels, key) || !has(key, values);
      case 'Exists':
        return Object.hasOwn(labels, key);
      case 'DoesNotExist':
        return !Object.hasOwn(labels, key);
      default:
        return false;
    }
  });
}

/** The keys of a selector that aren't among these labels. */
export function unknownKeys(selector: unknown, labels: Labels): readonly string[] {
  const keys = [
    ...entriesOf(dig(selector, 'matchLabels')).map(([key]) => key),
    ...itemsOf(dig(selector, 'matchExpressions')).map((each) => textOf(dig(each, 'key'))),
  ];
  return keys.filter((key) => !Object.hasOwn(labels, key));
}

/** Whether a selector matches pods with these labels, whichever others an operator adds. */
export function surelySelects(selector: unknown, labels: Labels): boolean {
  return selects(selector, labels) && unknownKeys(selector, labels).length === 0;
}

/** Finds the items that a selector matches, without testing all of them. */
export class LabelIndex<Item extends { readonly labels: Labels }> {
  private readonly byLabel = new Map<string, Item[]>();

  constructor(private readonly items: readonly Item[]) {
    for (const item of items) {
      for (const [key, value] of Object.entries(item.labels)) getOrInsert(this.byLabel, `${key}=${value}`, () => []).push(item);
    }
  }

  selected(selector: unknown): readonly Item[] {
    const having = (key: unknown, value: unknown): readonly Item[] => this.byLabel.get(`${textOf(key)}=${textOf(value)}`) ?? [];
    const candidates = [
      ...entriesOf(dig(selector, 'matchLabels')).flatMap(([key, value]) => (value === null ? [] : [having(key, value)])),
      ...itemsOf(dig(selector, 'matchExpressions'))
        .filter((expression) => dig(expression, 'operator') === 'In')
        .map((expression) => [...new Set(itemsOf(dig(expression, 'values')).flatMap((value) => having(dig(expression, 'key'), value)))]),
    ];
    const fewest = candidates.reduce((best, each) => (each.length < best.length ? each : best), this.items);
    return fewest.filter(({ labels }) => selects(selector, labels));
  }
}

/** Whether a fix may select pods by this value of a label. */
export function isSelectable(value: string): boolean {
  return /^[a-z0-9]([\w.-]{0,61}[a-z0-9])?$/i.test(value);
}
