import type { Span } from '../../../base/source.ts';
import type { Cluster, Member } from '../cluster.ts';
import { InputError, type InputFile, type Reading } from '../reader.ts';
import { type AuditStatement, assumedAt, type Clause, clause } from '../statements.ts';

/* What the listings have in common: lines as a terminal shows them, and host names in place of machines. */

/** The output of one product's tool. A file can hold several kinds, such as the log of a terminal session. */
export interface Listing {
  readonly command: string;
  /** Whether a text without color codes holds this listing, or at least its beginning. */
  isIn(text: string): boolean;
  /** Whether all files describe one cluster. Otherwise each is read alone. */
  readonly isShared?: boolean;
  read(files: readonly [InputFile, ...InputFile[]]): Reading;
}

export interface Line {
  /** Without color codes and surrounding white space. */
  readonly text: string;
  /** One-based. */
  readonly number: number;
  readonly at: Span;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal escape sequences start with one.
export const colorCodes = /\u001b(?:\[[\d;?]*[A-Za-z]|\][^\u0007\n]{0,500}\u0007)/g;

export function linesOf({ uri, text }: InputFile): readonly Line[] {
  let offset = 0;
  return text.split('\n').map((raw, index) => {
    const start = offset + raw.length - raw.trimStart().length;
    offset += raw.length + 1;
    return { text: raw.replace(colorCodes, '').trim(), number: index + 1, at: { uri, start, end: start + raw.trim().length } };
  });
}

export function errorAt({ at, number }: Line, message: string): InputError {
  return new InputError(message, at.uri, number);
}

export function incomplete(line: Line, what: string): InputError {
  return errorAt(line, `${what} is incomplete; is the output cut off?`);
}

/** Refuses a file in which a member occurs twice, because it would be counted twice. */
export function requireDistinct(entries: readonly { readonly id: string; readonly line: Line }[]): void {
  const seen = new Set<string>();
  for (const { id, line } of entries) {
    if (seen.has(id)) throw errorAt(line, `\`${id}\` is listed twice; put each listing into a file of its own`);
    seen.add(id);
  }
}

/** The name of a cluster whose listing has none: that of its file. */
export function nameOf({ uri }: InputFile, otherwise: string): string {
  const name = /^file:.*\/([\w.-]+?)(\.\w+)?$/.exec(uri)?.[1];
  return name === undefined || /^(stdin|-|\d+)$/.test(name) ? otherwise : name;
}

/** The machine of an address or URL. It is unknown for a Kubernetes pod, which may share its machine with others. */
export function machineOf(address: string): string | undefined {
  const authority = address.replace(/^\w+:\/\//, '').replace(/\/.*/, '');
  const host = (/^\[(.*)\]/.exec(authority)?.[1] ?? authority.replace(/^([^:]*):\d+$/, '$1')).toLowerCase().replace(/\.$/, '');
  if (host === '' || /\.svc(\.|$)/.test(host)) return undefined;
  return host === '127.0.0.1' || host === '::1' ? 'localhost' : host;
}

/** A member with a loopback address is cut off from the members on other machines. */
export function loopbackDoubts({ members }: Cluster): readonly Clause[] {
  const local = members.filter(({ machine }) => machine === 'localhost' || machine === '0.0.0.0');
  if (local.length === members.length) return [];
  return local
    .slice(0, 1)
    .map(({ name }) =>
      clause('loopback-address', [name], `other machines can't reach \`${name}\`, whose address only works on its own machine`),
    );
}

/** What every verdict about machines rests on. */
export function hostAssumption({ name, at, members }: Cluster): readonly AuditStatement[] {
  const hosts = new Set(members.flatMap(({ machine }: Member) => machine ?? []));
  return hosts.size < 2 ? [] : [assumedAt(at, `members of \`${name}\` with different addresses run on different machines`)];
}
