import type { LineIndex } from '../base/source.ts';
import type { Fix, TextEdit } from './finding.ts';

export interface DiffLine {
  readonly sign: '-' | '+';
  /** From 1, in the old text for `-` and in the new one for `+`. */
  readonly line: number;
  readonly text: string;
}

interface Hunk {
  readonly first: number;
  last: number;
  readonly edits: TextEdit[];
}

/** The lines of one file that a fix removes and adds. */
export function diffFix({ edits }: Fix, uri: string, lines: LineIndex): DiffLine[] {
  const diff: DiffLine[] = [];
  let shift = 0;
  for (const hunk of groupEdits(
    edits.filter(({ span }) => span.uri === uri),
    lines,
  )) {
    const old = Array.from({ length: hunk.last - hunk.first + 1 }, (_, at) => lines.line(hunk.first + at));
    const now = applyHunk(hunk, lines).split(/\r\n?|\n/);
    let same = 0;
    while (same < old.length && old[same] === now[same]) same++;
    while (old.length > same && now.length > same && old.at(-1) === now.at(-1)) {
      old.pop();
      now.pop();
    }
    const start = hunk.first + same + 1;
    for (const [at, text] of old.slice(same).entries()) diff.push({ sign: '-', line: start + at, text });
    for (const [at, text] of now.slice(same).entries()) diff.push({ sign: '+', line: start + shift + at, text });
    shift += now.length - old.length;
  }
  return diff;
}

/** Edits that share a line are one hunk. */
function groupEdits(edits: readonly TextEdit[], lines: LineIndex): Hunk[] {
  const hunks: Hunk[] = [];
  for (const edit of edits.toSorted((a, b) => a.span.start - b.span.start)) {
    const first = lines.position(edit.span.start).line;
    if (first > (hunks.at(-1)?.last ?? -1)) hunks.push({ first, last: first, edits: [] });
    const hunk = hunks.at(-1) as Hunk;
    hunk.last = lines.position(edit.span.end).line;
    hunk.edits.push(edit);
  }
  return hunks;
}

function applyHunk({ last, edits }: Hunk, lines: LineIndex): string {
  let text = '';
  let column = 0;
  for (const edit of edits) {
    const start = lines.position(edit.span.start);
    text += lines.line(start.line).slice(column, start.column) + edit.text;
    column = lines.position(edit.span.end).column;
  }
  return text + lines.line(last).slice(column);
}
