const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;

/**
 * The first token of the value at a path, or of its nearest existing ancestor, in the valid JSON that begins at `start`. Listings have
 * thousands of objects, and a syntax tree for each would take longer than the whole audit.
 */
export function jsonRange(text: string, start: number, path: readonly (string | number)[]): readonly [start: number, end: number] {
  tokens.lastIndex = start;
  const next = (): string => tokens.exec(text)?.[0] ?? '}';
  const skip = (first: string): void => {
    for (let depth = 0, token = first; ; token = next()) {
      if (token === '{' || token === '[') depth++;
      else if (token === '}' || token === ']') depth--;
      if (depth <= 0) return;
    }
  };
  let value = next();
  for (const key of path) {
    const here = [tokens.lastIndex - value.length, tokens.lastIndex] as const;
    const isObject = value === '{';
    if (!isObject && value !== '[') return here;
    for (let index = 0; ; index++) {
      const first = next();
      if (first === '}' || first === ']') return here;
      value = isObject ? next() : first;
      if (isObject ? first === JSON.stringify(key) : index === key) break;
      skip(value);
    }
  }
  return [tokens.lastIndex - value.length, tokens.lastIndex];
}
