import type { Expression } from '../code.ts';
import type { Dependencies } from '../service.ts';
import type { NodeAttributes } from '../system.ts';
import type { GroupCode } from '../system-code.ts';
import { withoutVirtual } from '../virtual-nodes.ts';
import type { ExpandContext } from './context.ts';

/** The attributes that give a node faults of its own, or let others depend on it as a relay. */
const ofMachines: readonly string[] = ['availability', 'mtbf', 'mttr', 'compromise', 'stake', 'forwards'];

const why = 'A virtual node fails or lies only through its `dependencies`.';

/** The attributes that `virtual: true` implies. Reports whatever describes such nodes as machines. */
export function expandVirtual(
  context: ExpandContext,
  { name, placement, attributes }: GroupCode,
  isVirtual: boolean | null,
): Pick<NodeAttributes, 'virtual' | 'forwards'> {
  if (!isVirtual) return {};
  const help = 'Remove this, or `virtual: true`.';
  if (placement) context.report('DS2001', 'error', placement.span, `\`${name}\` is virtual, so it can't be in a zone.`, { why, help });
  for (const attribute of attributes.filter((each) => ofMachines.includes(each.name))) {
    context.report('DS2001', 'error', attribute.span, `\`${name}\` is virtual, so it has no \`${attribute.name}\`.`, { why, help });
  }
  return { virtual: true, forwards: false };
}

/** Reports the virtual nodes that need nothing, and so could never fail. */
export function checkVirtualNeeds(context: ExpandContext, dependencies: readonly Dependencies[]): void {
  // A need that can't be evaluated has its own error.
  if (context.broken) return;
  for (const { name, nameSpan, attributes } of context.groups) {
    if (!attributes.virtual) continue;
    if (dependencies.some(({ of, needs }) => of.kind === 'group' && of.group === name && needs.length > 0)) continue;
    context.report('DS2001', 'error', nameSpan, `\`${name}\` is virtual and needs nothing, so it could never fail.`, {
      why,
      help: `Name what it stands for, as in \`dependencies of ${name} { needs chain }\`.`,
    });
  }
}

/** The targets of a budget that aren't virtual. Null after reporting that it has no others, or that they can't be evaluated. */
export function listFallible(context: ExpandContext, targets: Expression): readonly number[] | null {
  const named = context.nodeSet(targets);
  if (!named) return null;
  const fallible = withoutVirtual(context, named);
  if (fallible.length > 0 || named.length === 0) return fallible;
  context.report('DS2001', 'error', targets.span, 'This budget allows no fault, because it names only virtual nodes.', {
    why,
    help: 'Name the nodes that they depend on.',
  });
  return null;
}
