import { type Span, spanNear } from '../../../base/source.ts';
import type { Fix } from '../../../findings/finding.ts';
import type { ProtocolCode, StateVariable } from '../../../language/model/code.ts';

/** Removes a declaration. The remaining blank line is left to the formatter. */
export function removal(title: string, span: Span): Fix {
  return { title, edits: [{ span, text: '' }] };
}

/** Adds an empty handler at the end of the protocol, or of the role that declares what it handles. */
export function emptyHandler(protocol: ProtocolCode, role: string | null, head: string): Fix[] {
  const owner = role === null ? protocol : protocol.roles.find(({ name }) => name === role);
  // Only the author knows which role should handle the message.
  if (!owner || (role === null && protocol.roles.length > 0)) return [];
  const closing = spanNear(owner.span, { start: owner.span.end - 1, end: owner.span.end - 1 });
  const indent = role === null ? '  ' : '    ';
  const outer = role === null ? '' : '  ';
  return [
    { title: `Add \`${head} { }\``, edits: [{ span: closing, text: `${indent.slice(outer.length)}${head} {\n${indent}}\n${outer}` }] },
  ];
}

export function makeDurable({ name, span }: StateVariable): Fix {
  return { title: `Make \`${name}\` durable`, edits: [{ span: spanNear(span, { end: span.start + 'var'.length }), text: 'durable' }] };
}
