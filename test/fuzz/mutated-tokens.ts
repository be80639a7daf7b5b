import * as fc from 'fast-check';
import { tokenize } from '../../src/language/frontend/syntax/lexer.ts';
import { place } from '../support/mutations.ts';

interface Token {
  readonly start: number;
  readonly end: number;
  readonly word: string;
}

export function tokensOf(text: string): Token[] {
  const { count, start, end } = tokenize('file:///a.dsys', text, 1000);
  return Array.from({ length: count }, (_, at) => ({ start: start[at]!, end: end[at]!, word: text.slice(start[at], end[at]) }));
}

const numbers = ['0', '-1', '1', '0.5', '1e308', '9007199254740993', '0s', '100%', '9999999d', 'none', '{}', '[]', '""', 'constructor'];
/** These usually keep the unit of the number that they replace, and so its type. */
const magnitudes = ['0', '1', '2', '7', '0.001', '0.000000001', '100', '99999', '1e15', '1e308'];

/** Samples in which a few names, numbers or lines have changed. */
export function mutatedTokens(samples: readonly string[]): fc.Arbitrary<string> {
  const edit = fc.tuple(fc.constantFrom('name', 'number', 'magnitude', 'remove line', 'copy line'), place, place);
  return fc.tuple(fc.constantFrom(...samples), fc.array(edit, { minLength: 1, maxLength: 3 })).map(([sample, edits]) =>
    edits.reduce((text, [how, at, other]) => {
      const lines = text.split('\n');
      if (how === 'remove line') return lines.toSpliced(at % lines.length, 1).join('\n');
      if (how === 'copy line') return lines.toSpliced(at % lines.length, 0, lines[other % lines.length]!).join('\n');
      const tokens = tokensOf(text).filter(({ word }) => (how === 'name' ? /^[a-z]/i : /^\d/).test(word));
      if (tokens.length === 0) return text;
      const { start, end, word } = tokens[at % tokens.length]!;
      const replacements = {
        name: tokens[other % tokens.length]!.word,
        number: numbers[other % numbers.length]!,
        magnitude: word.replace(/^[\d.]+/, magnitudes[other % magnitudes.length]!),
      };
      return text.slice(0, start) + replacements[how] + text.slice(end);
    }, sample),
  );
}
