import { lastWhere } from './bisect.ts';

/** A text file that is damaged or has an older encoding. */
export class EncodingError extends Error {}

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * Decodes a file as UTF-8, or as UTF-16 if it has that byte order mark. The mark is removed, because it would shift the columns of the
 * first line. Throws an error whose message is the reason, to follow "can't read FILE:".
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    if (encoding === 'utf-8' && bytes.includes(0)) throw new Error("it isn't text");
    const problem = `line ${findBadLine(bytes, encoding)} isn't valid ${encoding.toUpperCase()}, so the file is damaged or has another encoding`;
    throw new EncodingError(`${problem}; save it as UTF-8, in your editor or with \`iconv -f ENCODING -t UTF-8\``);
  }
}

/** A text, or the reason why there is none, as the host of a workspace reports it. */
export type Decoded = string | { readonly error: string };

export function decodeOrExplain(bytes: Uint8Array): Decoded {
  try {
    return decodeText(bytes);
  } catch (error) {
    return { error: (error as Error).message };
  }
}

export function encodingOf([first, second]: Uint8Array): Encoding {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** From 1. The decoder doesn't say where it failed, so this looks for the longest start that it accepts. */
function findBadLine(bytes: Uint8Array, encoding: Encoding): number {
  const decodeStart = (length: number): string | undefined => {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes.subarray(0, length), { stream: true });
    } catch {
      return undefined;
    }
  };
  const length = lastWhere(0, bytes.length + 1, (each) => decodeStart(each) !== undefined);
  return (decodeStart(length) as string).split(/\r\n?|\n/).length;
}
