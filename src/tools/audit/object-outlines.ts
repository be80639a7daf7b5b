/* Recognizes objects by their keys, in any order, within text that may hold other output or be cut off. */

export interface ObjectOutline {
  /** The offset of the opening brace. */
  readonly start: number;
  /** Each key with the first character of its value. */
  readonly keys: Map<string, string>;
}

/** No reader accepts deeper objects. */
const maxDepth = 1000;

/** The ascending offsets of the wanted objects at any depth, including those that are never closed. */
export function findObjects(text: string, isWanted: (outline: ObjectOutline) => boolean): number[] {
  const starts: number[] = [];
  for (const outline of outlinesOf(text)) if (isWanted(outline)) starts.push(outline.start);
  return starts.sort((a, b) => a - b);
}

function* outlinesOf(text: string): Generator<ObjectOutline> {
  const open: ObjectOutline[] = [];
  const token = /[{}"']|[\w$]+/g;
  const value = /\s*:\s*(\S?)/y;
  for (let found = token.exec(text); found && open.length <= maxDepth; found = token.exec(text)) {
    const { 0: mark, index } = found;
    const innermost = open.at(-1);
    if (mark === '{') open.push({ start: index, keys: new Map() });
    else if (mark === '}') yield* open.splice(-1);
    else if (innermost) {
      const isQuoted = mark === '"' || mark === "'";
      if (isQuoted) token.lastIndex = stringEnd(text, index) + 1;
      const key = isQuoted ? text.slice(index + 1, token.lastIndex - 1) : mark;
      value.lastIndex = token.lastIndex;
      const first = value.exec(text)?.[1];
      if (first !== undefined) innermost.keys.set(key, first);
    }
  }
  yield* open;
}

/** The offset of the closing quote, or of the end of the line if there is none. */
function stringEnd(text: string, start: number): number {
  let end = start + 1;
  while (end < text.length && text[end] !== text[start] && text[end] !== '\n') end += text[end] === '\\' ? 2 : 1;
  return end;
}
