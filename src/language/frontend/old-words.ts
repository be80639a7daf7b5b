/** The words of earlier releases, with today's. Each gets one error with its fix, and `dsys fmt --upgrade` replaces them all. */
export const oldWords: ReadonlyMap<string, string> = new Map([
  ['timing', 'slow'],
  ['slowdown', 'factor'],
  ['heals', 'for'],
  ['disconnect', 'cut'],
  ['lose', 'loss'],
  ['omit', 'omission'],
  ['utilisation', 'utilization'],
]);

/** A line of a protocol that listed the order which its parameters once had. */
export function matchFormerOrder(text: string, start: number): { readonly line: string; readonly parameters: string[] } | null {
  const pattern = /formerly\s*\(([^)]*)\)/y;
  pattern.lastIndex = start;
  const [line, list = ''] = pattern.exec(text) ?? [];
  return line ? { line, parameters: list.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '').match(/[^\s,]+/g) ?? [] } : null;
}
