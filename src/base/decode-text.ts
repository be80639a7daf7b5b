/** The number of bytes that are sampled to detect UTF-16 without a byte order mark. */
const sampled = 1_000;

/** A damaged file needs this many intact characters outside ASCII. Fewer can be valid by chance in another encoding. */
const minIntact = 6;
/** The number of damaged places that a file may have for each of those characters. */
const maxDamage = 0.02;

/**
 * Decodes a file as UTF-8, UTF-16, GB18030 (which covers GBK) or Windows-1252 (which covers Latin-1). The byte order mark is removed,
 * because it would shift the columns of the first line. Throws an error if the file is binary.
 */
export function decodeText(bytes: Uint8Array): string {
  const wide = wideEncoding(bytes);
  if (wide) return new TextDecoder(wide).decode(bytes);
  const unicode = decodeStrictly('utf-8', bytes);
  if (unicode !== undefined) return unicode;
  if (bytes.includes(0)) throw new Error("it isn't text");
  const chinese = decodeStrictly('gb18030', bytes);
  if (chinese?.startsWith('\ufeff')) return chinese.slice(1);
  const western = decodeWindows1252(bytes);
  if (looksWestern(western)) return western;
  return decodeDamaged('utf-8', bytes) ?? chinese ?? decodeDamaged('gb18030', bytes) ?? western;
}

export function decodeWindows1252(bytes: Uint8Array): string {
  // Without `stream`, Node 20 decodes Windows-1252 as Latin-1, which has control characters in place of curly quotes.
  return new TextDecoder('windows-1252').decode(bytes, { stream: true });
}

/** Reads a file that was cut off or has a few stray bytes, so that only those places are marked with U+FFFD. */
function decodeDamaged(encoding: string, bytes: Uint8Array): string | undefined {
  const text = new TextDecoder(encoding).decode(bytes);
  const damaged = text.split('\ufffd').length - 1;
  const intact = countOutsideAscii(text) - damaged;
  return intact >= minIntact && damaged <= Math.max(1, intact * maxDamage) ? text : undefined;
}

function decodeStrictly(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** The bundle must be ASCII, and the bundler escapes only strings. */
const anyOf = (...patterns: string[]): RegExp => new RegExp(patterns.join('|'), 'gu');

/** The ways in which Western text uses characters outside ASCII. */
const westernUses: readonly RegExp[] = [
  // Alone, as in `Zürich`, or repeated to draw a line.
  /(?<!\P{ASCII})(\P{ASCII})(?:\1{2,200})?(?!\P{ASCII})/gu,
  // A few letters of a word, as in `Größe` or `AÇÃO`.
  anyOf('(?<=[a-zA-Z])[ß-ÿšžœ]{1,3}[»®²]?', '(?<!\\p{L})[«¿¡]?[À-Þ]?[ß-ÿšžœ]{0,2}(?=[a-z])', '(?<=[A-Z])[À-Þ]{2}(?=[A-Z])'),
  anyOf('[«§]?\u00a0»?', '§§', '[“”‘’„…–—•€]'),
];

/** Many short texts are valid in both encodings. Chinese that is read as Windows-1252 is mostly runs such as `±±¾©`. */
function looksWestern(text: string): boolean {
  const unexplained = westernUses.reduce((rest, use) => rest.replace(use, (found) => '-'.repeat(found.length)), text);
  return countOutsideAscii(unexplained) < countOutsideAscii(text) / 3;
}

function countOutsideAscii(text: string): number {
  return text.replace(/\p{ASCII}/gu, '').length;
}

/** Detects UTF-16 by its byte order mark, or by the zero in every other byte of ASCII text. */
function wideEncoding(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  const [first = 0, second = 0] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, sampled);
  if (!sample.includes(0)) return null;
  const zeros = [0, 0];
  for (const [at, byte] of sample.entries()) if (byte === 0) zeros[at % 2] = (zeros[at % 2] ?? 0) + 1;
  const [even = 0, odd = 0] = zeros;
  if (Math.max(even, odd) < sample.length / 4 || Math.min(even, odd) > 0) return null;
  return odd > even ? 'utf-16le' : 'utf-16be';
}
