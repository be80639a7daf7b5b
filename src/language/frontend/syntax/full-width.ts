import type { Finding } from '../../../findings/finding.ts';
import { DsysTerminals } from '../generated/ast.ts';

/*
 * Chinese and Japanese keyboards type digits, punctuation and spaces that look like ours. The lexer takes them for letters, as it does every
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

const wideDigit = /[\uff10-\uff19]/;
/** A word that starts with a digit. It can also be a name, such as `１号机`. */
const numeral = String.raw`(?<![\p{L}\p{N}_])[\d\uff10-\uff19][\p{L}\p{N}_]*`;
const number = new RegExp(`^(?:${DsysTerminals.QUANTITY.source}|${DsysTerminals.NUMBER.source})$`);

/** Comments and strings can contain any character. The first group has the strings whose quotes are full-width. */
const parts = new RegExp(String.raw`//.*|/\*[^]*?(?:\*/|$)|"(?:\\.|[^"\\\n])*"?|(${wideString})|(${numeral})|${wide.source}`, 'gu');

/** The offsets of the characters to replace in one of the `parts`. */
function findOffsets({ 0: part, 1: string, 2: digits, index }: RegExpExecArray): number[] {
  if (digits) return number.test(narrowed(digits)) ? Array.from(digits.matchAll(/[\uff10-\uff5a]/g), (match) => index + match.index) : [];
  if (!string && part.length > 1) return [];
  return [...new Set([0, part.length - 1])].filter((at) => wide.test(part.charAt(at))).map((at) => index + at);
}

function narrowed(character: string): string {
  const plain = character.normalize('NFKC');
  return replacements[plain] ?? plain;
}

/** The text as it was meant, and one finding for all its full-width characters. Undefined if it has none. */
export function withoutFullWidth(uri: string, text: string): { readonly text: string; readonly finding: Finding } | undefined {
  if (!wide.test(text) && !wideDigit.test(text)) return undefined;
  const offsets = [...text.matchAll(parts)].flatMap(findOffsets);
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
    fixes: [{ title: 'Use ASCII characters', edits, preferred: true }],
  };
  return { text: characters.join(''), finding };
}
