/** The lines that an edit puts into a manifest, without their common indentation. Null for one line, and for a specification. */
export function insertedLines(uri: string, text: string): string | null {
  if (!text.includes('\n') || uri.endsWith('.dsys')) return null;
  return text.replaceAll(/\n *$/.exec(text)?.[0] ?? '\n', '\n').trimEnd();
}
