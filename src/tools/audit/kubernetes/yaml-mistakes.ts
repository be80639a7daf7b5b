import type { ErrorCode } from 'yaml';

/* The parser's own messages quote the text at which it stopped, and that is often a password without quotes. */

const indentation = 'the indentation is wrong, or a bracket is not closed';
const needsQuotes = 'a value with `: ` in it needs quotes, or the indentation is wrong';
const brokenKey = 'a key must fit on one line, and end with `:`';
const unexpected = 'a character is out of place; if it is part of a value, put the value in quotes';

const reasons: Readonly<Partial<Record<ErrorCode, string>>> = {
  BAD_DQ_ESCAPE: 'a value in double quotes has an invalid escape sequence',
  BAD_INDENT: indentation,
  BAD_SCALAR_START: 'a value that starts with a reserved character needs quotes',
  BLOCK_AS_IMPLICIT_KEY: needsQuotes,
  BLOCK_IN_FLOW: 'an indented block is inside brackets, or a comma is missing',
  KEY_OVER_1024_CHARS: brokenKey,
  MISSING_CHAR: 'a closing quote, a comma, a colon or a space is missing',
  MULTILINE_IMPLICIT_KEY: brokenKey,
  MULTIPLE_DOCS: 'a second one starts here',
  TAB_AS_INDENT: 'tabs are not allowed as indentation',
};

/** What is wrong, as a clause. */
export function yamlMistake(code: ErrorCode): string {
  return reasons[code] ?? unexpected;
}
