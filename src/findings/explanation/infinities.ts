// JSON turns Infinity into null, which in an explanation means something else. So it travels as the largest finite number.

export function packInfinities<Data>(data: Data): Data {
  return replace(data, Infinity, Number.MAX_VALUE) as Data;
}

export function unpackInfinities<Data>(data: Data): Data {
  return replace(data, Number.MAX_VALUE, Infinity) as Data;
}

function replace(data: unknown, from: number, to: number): unknown {
  if (data === from) return to;
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map((part) => replace(part, from, to));
  // A span computes its offsets.
  return Object.fromEntries(Object.entries(data).map(([key, part]) => [key, key === 'span' ? part : replace(part, from, to)]));
}
