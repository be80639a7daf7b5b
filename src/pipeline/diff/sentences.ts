/** "`a`, `b` or `c`" */
export function eitherOf(phrases: readonly string[]): string {
  const shown = phrases.length > 5 ? [...phrases.slice(0, 4), `any of ${phrases.length - 4} more`] : phrases;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} or ${shown.at(-1)}`;
}
