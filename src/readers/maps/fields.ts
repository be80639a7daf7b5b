import words from '../../../library/maps.json' with { type: 'json' };

/** The attributes of a node or link, by `fieldKey`. */
export type Fields = ReadonlyMap<string, string>;

/** `Latency (ms)` and `latency_ms` are the same field. The capital of `MB/s` is spelled out. */
export function fieldKey(name: string): string {
  return /^[a-z_]*$/.test(name)
    ? name
    : name
        .replace(/B(ps|\/s(ec)?)\b/, 'byte/s')
        .toLowerCase()
        .split(/[\s!-/:-@[-`]+/)
        .filter(Boolean)
        .join('_');
}

export type Meaning = Exclude<keyof typeof words, 'ends'>;

export function findKey(fields: Fields, meaning: Meaning): string | undefined {
  return words[meaning].find((key) => fields.has(key));
}

export function fieldOf(fields: Fields, meaning: Meaning): string | undefined {
  const key = findKey(fields, meaning);
  return key === undefined ? undefined : fields.get(key);
}

/** Stands for a list or an object in a field that isn't known, so that the field is reported. */
export const nested = '{…}';

export const isKnown = (key: string): boolean => knownKeys.has(key);

const knownKeys: ReadonlySet<string> = new Set(Object.values(words).flat(2));

export { words as fieldNames };
