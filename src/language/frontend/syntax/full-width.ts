import type { Finding } from '../../../base/finding.ts';

/*
 * Chinese and Japanese keyboards type punctuation and spaces that look like ours. The lexer takes them for letters, as it does every
 * character above U+00A0, so `a，b` would be one name.
 */

const wide =
  /[\u2000-\u200a\u201c\u201d\u202f\u205f\u3000-\u3002\u3008-\u3011\uff01-\uff0f\uff1a-\uff20\uff3b-\uff3e\uff40\uff5b-\uff5e\uff61\uff64]/;

/** The characters whose compatibility form in Unicode isn't ASCII. Each replacement is one character, so that spans stay valid. */
const replacements: Readonly<Record<string, string>> = {
  ...{ '、': ',', '。': '.', '“': '"', '”': '"', '「': '"', '」': '"' },
  ...{ '【': '[', '】': ']', '『': '{', '』': '}', '《': '<', '》': '>', '〈': '<', '〉': '>' },
};

const wideString = '[“”「＂][^“”「」＂"\\n]*[“”」＂"]';

/** Comments and strings can contain any character. The group has the strings whose quotes are full-width. */
const parts = new RegExp(String.raw`//.*|/\*[^]*?(?:\*/|$)|"(?:\\.|[^"\\\n])*"?|(${wideString})|${wide.source}`, 'g');

function narrowed(character: string): string {
  const plain = character.normalize('NFKC');
  return replacements[plain] ?? plain;
}

/** The text as it was meant, and one finding for all its full-width characters. Undefined if it has none. */
export function withoutFullWidth(uri: string, text: string): { readonly text: string; readonly finding: Finding } | undefined {
  if (!wide.test(text)) return undefined;
  const offsets = [...text.matchAll(parts)]
    .flatMap(({ 0: part, 1: string, index }) => (string ? [index, index + part.length - 1] : part.length === 1 ? [index] : []))
    .filter((at) => wide.test(text.charAt(at)));
  const edits = offsets.map((start) => ({ span: { uri, start, end: start + 1 }, text: narrowed(text.charAt(start)) }));
  const [first] = edits;
  if (!first) return undefined;
  const characters = text.split('');
  for (const edit of edits) characters[edit.span.start] = edit.text;
  const found = text.charAt(first.span.start);
  const code = `U+${found.charCodeAt(0).toString(16).toUpperCase()}`;
  const message =
    first.text === ' '
      ? `write an ordinary space instead of ${code}`
      : `write \`${first.text}\` instead of the full-width \`${found}\` (${code})`;
  const finding: Finding = {
    code: 'DS0001',
    severity: 'error',
    span: first.span,
    message,
    ...(edits.length > 1 && { help: `This file has ${edits.length} such characters outside its comments and strings.` }),
    fixes: [{ title: 'Use ASCII punctuation and spaces', edits, preferred: true }],
  };
  return { text: characters.join(''), finding };
}
