/* Finds the fields in which two versions of a Kubernetes object differ. */

import { inBoth, type Versions } from '../../../base/versions.ts';
import type { Path } from '../kubernetes/documents.ts';
import { dig, entriesOf, itemsOf, textOf } from '../kubernetes/values.ts';

export interface ChangedField extends Versions<unknown> {
  /** With dots between the keys. The items of a list go by their names if they have any. */
  readonly name: string;
  /** The field, or the outermost one around it that only one version has. */
  readonly outermost: string;
  readonly paths: Versions<Path>;
}

export function changedFields(
  values: Versions<unknown>,
  name = '',
  paths: Versions<Path> = { old: [], now: [] },
  lone = '',
): ChangedField[] {
  const { old, now } = inBoth(values, (value) => JSON.stringify(value ?? null));
  if (old === now) return [];
  const outermost = lone || ([old, now].includes('null') && !/(metadata|annotations|labels)$/.test(name) ? name : '');
  const keys = inBoth(values, keysOf);
  const labels = new Set([...keys.old.keys(), ...keys.now.keys()]);
  if (labels.size === 0) return [{ ...values, name, outermost: outermost || name, paths }];
  return [...labels].flatMap((label) => {
    const key = inBoth(keys, (own) => own.get(label) ?? -1);
    const inner = { old: dig(values.old, key.old), now: dig(values.now, key.now) };
    return changedFields(
      inner,
      name ? `${name}.${label}` : label,
      { old: [...paths.old, key.old], now: [...paths.now, key.now] },
      outermost,
    );
  });
}

/** A list of scalars counts as one value. */
function keysOf(value: unknown): Map<string, string | number> {
  const keys = new Map<string, string | number>(entriesOf(value).map(([key]) => [key, key]));
  const items = itemsOf(value);
  for (const [at, item] of items.some((each) => typeof each === 'object') ? items.entries() : []) {
    const name = textOf(dig(item, 'name'));
    keys.set(name && !keys.has(name) ? name : `${name}${at}`, at);
  }
  return keys;
}

/** Labels and annotations that controllers act on. */
const active =
  /ingress|load-?balancer|helm\.sh\/(hook|resource)|argoproj|fluxcd|cnpg|strimzi|keda|evict|karpenter|istio|linkerd|reconcil|pod-security/;

/** A quantity such as `2Gi` or `500m` as a number. */
function amountOf(value: unknown): number {
  const [, digits, unit = '', binary] = /^([\d.]+(?:e\d+)?)(?:([mkKMGTP])(i)?)?$/.exec(textOf(value)) ?? [];
  return Number(digits) * (binary ? 1024 : 1000) ** (unit === 'm' ? -1 : unit ? ' KMGTP'.indexOf(unit.toUpperCase()) : 0);
}

/** Whether only the version of an image rises, within its major version, or within its minor version if it keeps data. */
function isSmallUpdate(images: Versions<unknown>, keepsData: boolean): boolean {
  const { old, now } = inBoth(images, (image) => {
    const [, repository, version = '', variant = ''] = /^(.*):v?(\d+(?:\.\d+)*)([-_+][^/]*)?$/.exec(textOf(image).replace(/@.*/, '')) ?? [];
    return { version, series: `${repository} ${variant} ${version.split('.').slice(0, keepsData ? 2 : 1)}` };
  });
  return old.series === now.series && old.version.localeCompare(now.version, 'en', { numeric: true }) < 0;
}

/** A key with a prefix belongs to some controller, unless it is one of these, which only describe an object. */
const descriptive =
  /^[^/]*$|^app\.kubernetes\.io\/|^helm\.sh\/chart$|kubernetes\.io\/(last-applied-configuration|revision|change-cause|description)$/;

export const labelOf = ({ name }: ChangedField): string => /metadata\.labels\.(.*)/i.exec(name)?.[1] ?? '';

/** @param selected the labels that a selector reads in either version. */
export function isHarmless(field: ChangedField, selected: ReadonlySet<string>, keepsData: boolean): boolean {
  const { name, old, now } = field;
  if (selected.has(labelOf(field))) return false;
  if (/(storage|persistence)\.size$|requests\.storage$/i.test(name)) return amountOf(now) >= amountOf(old);
  if (/\.image(Name)?$/.test(name)) return isSmallUpdate(field, keepsData);
  const key = /(?:^|\.)metadata\.(?:labels|annotations)\b\.?(.*)/.exec(name)?.[1];
  if (key !== undefined) return descriptive.test(key) && !active.test(name);
  // The API server writes these.
  return /^(status|metadata\.(uid|resourceVersion|generation|creationTimestamp|managedFields|selfLink))\b/.test(name);
}

/** Whether the new value hibernates, pauses, suspends or fences something, or scales it to zero. */
export function halts({ name, old, now, paths }: ChangedField): boolean {
  const key = `${paths.now.at(-1)}`;
  const isOn = (value: unknown): boolean => {
    if (/^(replicas|instances|numberOfInstances)$|paused-replicas$/.test(key)) return textOf(value) === '0';
    if (key.endsWith('/reconciliationLoop')) return value === 'disabled';
    return /hibernat|pause|suspend|fenced|stopped|shutdown$/i.test(key) && /^(true|on|yes|\[\s*".*)$/is.test(textOf(value));
  };
  return /^(spec|metadata)\./.test(name) && isOn(now) && !isOn(old);
}
