import type { ValueTree } from '../base/value-tree.ts';
import type { ProtocolCode } from '../language/model/code.ts';
import type { Deployment } from '../language/model/system.ts';
import type { Type } from '../language/model/types.ts';
import type { GeneratedShow } from './generate.ts';
import type { CompiledShow } from './program.ts';
import { withoutMarks } from './runtime/list.ts';
import type { TypeTable } from './runtime/type-operations.ts';

/** A decision that is no list counts as a list of one, or as an empty list while it is `none`. */
export function compileShow(made: GeneratedShow, { events }: ProtocolCode, { roles }: Deployment, types: TypeTable): CompiledShow {
  const { code, value, length, reads } = made;
  const { kind, name, role } = code;
  const nodes = role === null ? null : new Set(roles.find((each) => each.name === role)?.nodes);
  const readTree: CompiledShow['read'] = (instances, members, node, first): ValueTree =>
    withoutMarks(() => (value && code.value ? types.treeOf(value(instances, members, members, node, first), code.value.type) : ''));
  const isSingle = kind === 'decided' && length === undefined;
  return {
    kind,
    name,
    reads,
    event: kind === 'spread' ? events.findIndex((event) => event.name === name) : -1,
    points: kind === 'label' && code.value ? findNode(code.value.type) : null,
    isShownBy: (node) => nodes === null || nodes.has(node),
    read: isSingle ? (...observed) => ({ kind: 'list', name: '', keys: [], items: [readTree(...observed)] }) : readTree,
    count(instances, members, node) {
      const measured = withoutMarks(() => (length ?? value)?.(instances, members, members, node, 0));
      return isSingle ? Number(measured !== null) : Math.max(0, measured as number);
    },
  };
}

function findNode(type: Type): CompiledShow['points'] {
  if (type.kind === 'Optional') return findNode(type.of);
  if (type.kind === 'List') return type.of.kind === 'Node' ? 'first' : null;
  return type.kind === 'Node' ? 'value' : null;
}
