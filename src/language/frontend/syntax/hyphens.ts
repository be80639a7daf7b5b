import { listed } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { firstTokenFrom, type Tokens } from './lexer.ts';

const hyphenated = /\b[a-zA-Z_]\w*(?:-\w+)+/g;

/** Matches the part of a line that comes before a newly declared name. */
const declaring =
  /(?:\b(?:system|node|service|external|backup|faults|scenario|workload|change|domain(?: +\w+)?|run .* as) +|\b(?:zone|region) +(?:[\w-]+ *, *)*)$/;

/** The number of characters that are searched before a name. */
const maxSearchDistance = 200;

/**
 * Finds declared names such as `eu-west-1`, which would cause an error at every use. Returns one finding for all of them, and the text
 * with underscores instead, in which everything has the same offset.
 */
export function withoutHyphens(uri: string, tokens: Tokens): { readonly text: string; readonly finding: Finding } | null {
  const { text } = tokens;
  if (!tokens.end.some((end) => text[end] === '-')) return null;
  const words = [...text.matchAll(hyphenated)].filter(({ index }) => tokens.start[firstTokenFrom(tokens, index)] === index);
  const declared = words.filter(({ index }) => declaring.test(text.slice(Math.max(0, index - maxSearchDistance), index)));
  const names = new Set(declared.map(([name]) => name));
  const edits = words
    .filter(([name]) => names.has(name))
    .map(({ 0: name, index }) => ({ span: { uri, start: index, end: index + name.length }, text: name.replaceAll('-', '_') }));
  const [first] = edits;
  if (first === undefined) return null;
  const replacements = new Map(edits.map((edit) => [edit.span.start, edit.text]));
  return {
    text: text.replace(hyphenated, (name, index: number) => replacements.get(index) ?? name),
    finding: {
      code: 'DS0002',
      severity: 'error',
      span: first.span,
      message: `a name can't contain \`-\`, so write \`${first.text}\``,
      fixes: [{ title: `Use underscores in ${listed([...names])}`, edits, preferred: true }],
    },
  };
}
