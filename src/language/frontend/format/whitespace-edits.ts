import type { TextEdit } from '../../../findings/finding.ts';

/** Computes minimal edits between two texts that differ only in white space, so that the editor keeps its cursors and marks. */
export function whitespaceEdits(uri: string, before: string, after: string): TextEdit[] {
  const edits: TextEdit[] = [];
  let from = 0;
  let to = 0;
  while (from < before.length || to < after.length) {
    const [old, now] = [spaceAt(before, from), spaceAt(after, to)];
    if (old !== now) edits.push({ span: { uri, start: from, end: from + old.length }, text: now });
    from += old.length + 1;
    to += now.length + 1;
  }
  return edits;
}

const space = /\s*/y;

function spaceAt(text: string, at: number): string {
  space.lastIndex = at;
  return space.exec(text)?.[0] ?? '';
}
