import type { Type } from '../../../model/types.ts';
import type * as ast from '../../generated/ast.ts';
import { NODE, NODES, QUORUM } from '../../types/type.ts';
import type { ElaboratedProtocol } from '../protocol.ts';
import type { SourceFile } from './template.ts';

/** What a parameter of a part takes. */
export type ParameterKind =
  | { readonly kind: 'value' | 'zone' | 'zones' | 'faults' | 'service' }
  | { readonly kind: 'nodes'; readonly type: Type }
  | { readonly kind: 'deployment'; readonly protocol: ElaboratedProtocol };

export function classifyParameter({ type }: ast.Parameter, file: SourceFile): ParameterKind {
  if (!type || type.qualifier !== undefined || type.optional) return { kind: 'value' };
  const written = type.arguments.length === 0 ? type.name : `${type.name}<${type.arguments.map(({ name }) => name).join()}>`;
  const protocol = file.names.protocols.get(written);
  return kinds.get(written) ?? (protocol ? { kind: 'deployment', protocol } : { kind: 'value' });
}

const kinds: ReadonlyMap<string, ParameterKind> = new Map<string, ParameterKind>([
  ['Zone', { kind: 'zone' }],
  ['List<Zone>', { kind: 'zones' }],
  ['Faults', { kind: 'faults' }],
  ['Service', { kind: 'service' }],
  ['Node', { kind: 'nodes', type: NODE }],
  ['Set<Node>', { kind: 'nodes', type: NODES }],
  ['Quorum', { kind: 'nodes', type: QUORUM }],
]);
