import { type Tokens, withoutToken, withToken } from './lexer.ts';
import type { ParseError } from './parse-errors.ts';
import { kindOf } from './tokens.ts';

/* A forgotten or doubled `{` shifts the nesting of everything after it. The parser reads the tokens as they were meant instead. */

const OPEN_BRACE = kindOf('{');
const CLOSE_BRACE = kindOf('}');

/** `tokens` are those that were meant. */
export type BraceSlip = { readonly tokens: Tokens } & (
  | { readonly kind: 'forgotten'; readonly mistake: ParseError }
  | { readonly kind: 'doubled'; readonly at: number }
);

/** Finds the one change of a `{` that balances the braces and leaves fewer mistakes. It parses at most twice. */
export function findBraceSlip(tokens: Tokens, listMistakes: (tokens: Tokens) => readonly ParseError[]): BraceSlip | undefined {
  const surplus = countSurplus(tokens);
  if (surplus === 1) return findDoubled(tokens, listMistakes);
  if (surplus !== -1) return undefined;
  const mistakes = listMistakes(tokens);
  const mistake = mistakes.find(({ expected }) => expected.includes('{') || expected.includes('Block'));
  if (!mistake || mistake.token === 0) return undefined;
  const meant = withToken(tokens, mistake.token, OPEN_BRACE);
  const left = listMistakes(meant).length;
  return left === 0 || left < mistakes.length - 1 ? { kind: 'forgotten', mistake, tokens: meant } : undefined;
}

function findDoubled(tokens: Tokens, listMistakes: (tokens: Tokens) => readonly ParseError[]): BraceSlip | undefined {
  const at = tokens.kind.findIndex((kind, token) => kind === OPEN_BRACE && tokens.kind[token - 1] === OPEN_BRACE && token < tokens.count);
  if (at < 0) return undefined;
  const meant = withoutToken(tokens, at);
  return listMistakes(meant).length === 0 ? { kind: 'doubled', at, tokens: meant } : undefined;
}

/** How many more braces open than close. */
function countSurplus({ kind, count }: Tokens): number {
  let surplus = 0;
  for (let at = 0; at < count; at++) surplus += Number(kind[at] === OPEN_BRACE) - Number(kind[at] === CLOSE_BRACE);
  return surplus;
}
