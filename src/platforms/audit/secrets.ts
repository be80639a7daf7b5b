import type { InputFile } from './input.ts';
import { objectsOf } from './kubernetes/objects.ts';
import { entriesOf } from './kubernetes/values.ts';

/* Hides credentials before a report quotes a line. Every character keeps its offset. */

const name = '(?:password|passwd|pwd|secret|token|(?:secret|api|access)[_-]?key)';
const value = String.raw`("(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s;"'{[][^\s;"']*)`;
/** Each has the text in front of a credential, and the credential. */
const patterns = [
  /(:\/\/[^\s:/"']{0,200}:)((?:(?!:\/\/)[^\s"]){1,2000})(?=@)/g,
  /(:\/\/)([^\s:/"'@]{1,2000})(?=@)/g,
  /(\w:)([^\s"]{1,200})(?=@tcp\()/g,
  new RegExp(String.raw`(${name}["']?,\s*"?value"?: *)${value}`, 'gi'),
  new RegExp(`(${name}(?:=|": *|: +))${value}`, 'gi'),
];

function masked(text: string): string {
  return text.replace(/[^\n]/g, '*');
}

export function withoutPasswords(text: string): string {
  return patterns.reduce((rest, pattern) => rest.replace(pattern, (_, lead: string, secret: string) => lead + masked(secret)), text);
}

/** Also hides the values of Secrets, which share their line with other objects in compact JSON. */
export function withoutSecrets({ uri, text }: InputFile): string {
  const secrets = /kind["']?\s*:\s*["']?Secret/.test(text)
    ? objectsOf([{ uri, text }]).resources.filter(({ kind }) => kind === 'Secret')
    : [];
  const spans = secrets.flatMap(({ get, at }) =>
    [['data'], ['stringData'], ['metadata', 'annotations']].flatMap((path) => entriesOf(get(...path)).map(([key]) => at(...path, key))),
  );
  let result = '';
  for (const { start, end } of spans.sort((a, b) => a.start - b.start)) {
    if (start >= result.length) result += text.slice(result.length, start) + masked(text.slice(start, end));
  }
  return withoutPasswords(result + text.slice(result.length));
}
