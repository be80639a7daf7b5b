/* Reads the regular expressions of Python's `re` module, in which pre-commit's configuration selects files. */

const globalFlags = /^\s*\(\?([aimsux]+)\)/;
const tokens = /\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\(\?#[^)]*\)|\(\?P<|\{\d*,\d*\}|\{\d+\}|./gsu;
const wordCharacters = String.raw`\p{L}\p{N}_`;

/** The tokens that JavaScript spells differently, outside a character class. */
const spellings: Readonly<Record<string, string>> = {
  '\\A': '^',
  '\\Z': '$',
  '\\z': '$',
  '\\w': `[${wordCharacters}]`,
  '\\W': `[^${wordCharacters}]`,
  '(?P<': '(?<',
  '{': '\\{',
  '}': '\\}',
  ']': '\\]',
};

/** Throws a `SyntaxError` for what JavaScript can't express, such as an atomic group. */
export function compilePythonPattern(pattern: string): RegExp {
  const [prefix = '', flags = ''] = globalFlags.exec(pattern) ?? [];
  const written = pattern.slice(prefix.length);
  const body = flags.includes('x') ? removeLayout(written) : written;
  return new RegExp(body.replace(tokens, translateToken), flags.includes('i') ? 'iu' : 'u');
}

/** In a verbose pattern, blanks and comments count only if they are escaped or in a character class. */
function removeLayout(pattern: string): string {
  return pattern.replace(/(\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\(\?#[^)]*\))|#[^\n]*|\s/gsu, (_, kept?: string) => kept ?? '');
}

function translateToken(token: string): string {
  if (token.startsWith('(?#')) return '';
  if (token.startsWith('{,')) return `{0${token.slice(1)}`;
  if (token.startsWith('[')) return translateClass(token);
  return spellings[token] ?? translateEscape(token);
}

function translateClass(token: string): string {
  const escaped = token.replace(/^(\[\^?)\]/, '$1\\]');
  return escaped.replace(/\\./gsu, (sequence) => (sequence === '\\w' ? wordCharacters : translateEscape(sequence)));
}

/** Python lets any punctuation be escaped, but JavaScript only its own operators. */
function translateEscape(token: string): string {
  if (!/^\\[^a-zA-Z0-9]/u.test(token)) return token;
  return `\\u{${token.codePointAt(1)!.toString(16)}}`;
}
