/** Bytes that tell UTF-16 without a mark from other encodings. */
const sampled = 1_000;

/**
 * The text of a file, however it was saved: UTF-8, UTF-16, or what old Windows editors write (Windows-1252, which includes Latin-1). Its
 * byte order mark is left out, for it would shift the first line's columns. Throws an error that says why it is no text.
 */
export function decodeText(bytes: Uint8Array): string {
  const wide = wideEncoding(bytes);
  if (wide) return new TextDecoder(wide).decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    if (bytes.includes(0)) throw new Error("it isn't text");
    // All at once, Node 20 takes it for Latin-1, which has control characters in place of quotes.
    return new TextDecoder('windows-1252').decode(bytes, { stream: true });
  }
}

/** UTF-16 has a mark, or every other byte of its ASCII characters is 0. */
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
