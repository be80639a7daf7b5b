import { readFileSync } from 'node:fs';
import { parseText } from '../../src/language/frontend/parser.ts';
import { spanOf, spanOfProperty } from '../../src/language/frontend/syntax.ts';

const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');

/** By protocol, the arguments that the changelog's table tells users of c14a328 to add, such as `beat: 50ms`. */
export const formerDefaults: ReadonlyMap<string, readonly string[]> = new Map(
  [...changelog.matchAll(/^\| `(\w+)` \| `(\w+: [^`]+)` \|/gm)].map(([, protocol, list]) => [protocol!, list!.split(/, (?=\w+:)/)]),
);

/** Follows the changelog's advice: adds these arguments to each `run` that doesn't give them. */
export function withFormerDefaults(text: string): string {
  const runs = parseText('', text).ast.declarations.flatMap((declaration) =>
    declaration.$type === 'System' ? declaration.members.filter((member) => member.$type === 'Run') : [],
  );
  return runs.reduceRight((result, run) => {
    const given = run.arguments?.items ?? [];
    const missing = formerDefaults.get(run.protocol)?.filter((argument) => !given.some(({ name }) => argument.startsWith(`${name}:`)));
    if (!missing?.length) return result;
    const last = given.at(-1);
    const { end } = last ? spanOf(last) : spanOfProperty(run, 'protocol');
    return result.slice(0, end) + (last ? `, ${missing.join(', ')}` : `(${missing.join(', ')})`) + result.slice(end);
  }, text);
}
