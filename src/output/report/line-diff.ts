/** The unchanged lines that are shown around a change. */
const context = 3;

/** A unified diff of two texts with the same number of lines. It is empty if they are equal. */
export function lineDiff(path: string, before: string, after: string): string {
  const [old, now] = [linesOf(before), linesOf(after)];
  const hunks: { from: number; to: number }[] = [];
  for (const at of [...old.keys()].filter((each) => old[each] !== now[each])) {
    const [from, to] = [Math.max(0, at - context), Math.min(old.length, at + context + 1)];
    const last = hunks.at(-1);
    if (last && from <= last.to) last.to = to;
    else hunks.push({ from, to });
  }
  const marked = (sign: string, line: string): string => `${sign}${line}${line.endsWith('\n') ? '' : '\n\\ No newline at end of file\n'}`;
  const texts = hunks.map(({ from, to }) => {
    const lines = old.slice(from, to).map((line, at) => {
      const changed = now[from + at] as string;
      return line === changed ? marked(' ', line) : marked('-', line) + marked('+', changed);
    });
    return `@@ -${from + 1},${to - from} +${from + 1},${to - from} @@\n${lines.join('')}`;
  });
  return hunks.length === 0 ? '' : `--- ${path}\n+++ ${path}\n${texts.join('')}`;
}

function linesOf(text: string): string[] {
  return text.split(/(?<=\n)/);
}
