import { type CopyName, familyOf } from '../../base/copy-names.ts';
import { contains, type Span } from '../../base/source.ts';
import { fingerprintOf } from './fingerprint.ts';
import type { Value } from './values.ts';

/* What remains of parts and variants once their lines are written out. No engine reads it. */

export interface PartCopy extends CopyName {
  readonly part: string;
  /** The declaration of the part. */
  readonly body: Span;
  /** The `part` line that creates it. */
  readonly span: Span;
  /** The name in that line. */
  readonly nameSpan: Span;
  /** Set in an array whose count is a number, or a constant of the system that is one. `span` is that number. */
  readonly count?: { readonly array: string; readonly value: number; readonly span: Span; readonly constant?: string };
}

export type Constants = Readonly<Record<string, Value>>;

/** The properties of a system's code that say where its lines come from. */
export interface Origins {
  /** Outer copies come before their inner ones. Absent if there are none. */
  readonly copies?: readonly PartCopy[];
  /** For a variant, the systems whose lines it has, the nearest first. */
  readonly bases?: readonly { readonly name: string; readonly span: Span }[];
  /** The constants that decided which copies exist, with the values for which this code was made. */
  readonly shape?: Constants;
}

/** A constant whose value could give other copies than the code has. */
export function findReshaped({ shape = {} }: Origins, read: (name: string) => Value | undefined): string | undefined {
  return Object.keys(shape).find((name) => {
    const value = read(name);
    return value !== undefined && fingerprintOf(value) !== fingerprintOf(shape[name] as Value);
  });
}

/** The constants of the copies that a path such as `pod.aggs` or `pod[0].rack.hosts` names. */
export function listConstantsAt(
  { copies, constants }: Origins & { readonly constants: readonly { name: string }[] },
  path: string,
): string[] {
  const steps = path.split('.');
  const isAt = (name: string): boolean => {
    const [own, family] = [name.split('.'), familyOf(copies, name).split('.')];
    return own.length === steps.length && steps.every((step, at) => [own[at], own[at]?.split('[')[0], family[at]].includes(step));
  };
  return constants.map(({ name }) => name).filter(isAt);
}

/** Whether a span is in the text of a system, of one of its bases, or of a part that it has a copy of. */
export function isWrittenFor(code: Origins & { readonly span: Span }, span: Span): boolean {
  if (contains(code.span, span) || code.bases?.some((base) => contains(base.span, span))) return true;
  return code.copies?.some(({ body }) => contains(body, span)) ?? false;
}

/** The code that was prepared for these values of `vary`, or else the given one. */
export function findShape<Code extends Shaped<Code>>(code: Code, constants: Constants = {}): Code {
  const fits = (each: Code): boolean =>
    findReshaped(each, (name) => (Object.hasOwn(constants, name) ? constants[name] : undefined)) === undefined;
  const other = fits(code) ? undefined : code.shapes?.find(fits);
  return other ? { ...other, ...(code.skipsGoals && { skipsGoals: true }) } : code;
}

type Shaped<Code> = Origins & { readonly shapes?: readonly Code[]; readonly skipsGoals?: true };
