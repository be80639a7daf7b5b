import { counted } from '../../base/units.ts';
import { maxMapSize } from '../limits.ts';

/** The message is a clause that follows the file's name. It quotes only names and figures, because dumps contain people's addresses. */
export class MapError extends Error {
  constructor(
    message: string,
    readonly help?: string,
  ) {
    super(message);
  }
}

export function failAtLine(line: number, problem: string, help?: string): never {
  throw new MapError(`line ${line} ${problem}`, help);
}

/** From 1. */
export function lineAt(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line++;
  return line;
}

export function limitCount(what: keyof typeof maxMapSize, count: number): void {
  if (count > maxMapSize[what]) throw new MapError(`it has more than ${counted(maxMapSize[what], what)}, which is the limit`);
}

/** Counts the matches of a global pattern, to refuse a large map before the time is spent to parse it. */
export function limitMatches(what: keyof typeof maxMapSize, text: string, pattern: RegExp, spare = 0): void {
  for (let count = 1; pattern.test(text); count++) limitCount(what, count - spare);
}
