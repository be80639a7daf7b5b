import { isSpan } from '../../base/source.ts';
import type { Expression } from './code.ts';
import type { SystemCode } from './system-code.ts';
import type { Value } from './values.ts';

/**
 * Applies overrides to the places where the constants of a file are inlined: protocols, products, specifications, adversaries and
 * conditions on node state. Unchanged parts keep their identity, and with it their cached analyses.
 */
export function withInlinedValues<Code extends Pick<SystemCode, 'constants'>>(
  code: Code,
  overrides: Readonly<Record<string, Value>> = {},
): Code {
  const values = new Map<string, Value>();
  // A name stands for the system's own constant if that hides one of the file.
  for (const { name, inlinedAs } of new Map(code.constants.map((constant) => [constant.name, constant])).values()) {
    if (inlinedAs !== undefined && Object.hasOwn(overrides, name)) values.set(inlinedAs, overrides[name] as Value);
  }
  return values.size > 0 ? replaced(code, values) : code;
}

function replaced<Code>(code: Code, values: ReadonlyMap<string, Value>): Code {
  if (typeof code !== 'object' || code === null || isSpan(code)) return code;
  const { kind, type, span, inlines } = code as Partial<Expression>;
  const constant = kind && inlines?.find((each) => values.has(each));
  if (constant) return { kind: 'literal', value: values.get(constant), type, span } as Code;
  if (kind === 'literal') return code;
  let copy: Code | undefined;
  for (const key in code) {
    const part = key === 'type' ? code[key] : replaced(code[key], values);
    if (part === code[key]) continue;
    copy ??= (Array.isArray(code) ? [...code] : { ...code }) as Code;
    copy[key] = part;
  }
  return copy ?? code;
}
