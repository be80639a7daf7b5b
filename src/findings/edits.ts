import type { TextEdit } from './finding.ts';

/** The text after edits that don't overlap. Insertions at one place keep their order. */
export function withEdits(text: string, edits: readonly TextEdit[]): string {
  let [result, from] = ['', 0];
  for (const edit of edits.toSorted((a, b) => a.span.start - b.span.start || a.span.end - b.span.end)) {
    result += text.slice(from, edit.span.start) + edit.text;
    from = edit.span.end;
  }
  return result + text.slice(from);
}

export function overlap({ span: a }: TextEdit, { span: b }: TextEdit): boolean {
  return a.start < b.end && b.start < a.end;
}
