import { Attributes, allRead } from '../attributes.ts';
import { domainAttributes } from '../builtins/attributes.ts';
import type { Expression } from '../code.ts';
import { withoutVirtual } from '../virtual-nodes.ts';
import type { ExpandContext } from './context.ts';

/** Appends the domains to the context's zones. Call it once all nodes exist. */
export function expandDomains(context: ExpandContext): void {
  for (const { name, noun, span, ...code } of context.code.domains) {
    const nodes = context.nodeSet(code.nodes);
    // Without its nodes, a domain could fail without harm, and the checks would pass for the wrong reason.
    if (nodes === undefined) context.broken = true;
    const { availability, mtbf, mttr, ...unread } = new Attributes(context, domainAttributes, code.attributes).values();
    allRead(unread);
    const covers = zonesIn(context, code.nodes);
    context.putZone({
      index: context.zones.length,
      name,
      domainKind: noun,
      ...(code.isImplicit && { isImplicit: true }),
      ...(covers.length > 0 && { covers }),
      ...(code.fault && { fault: code.fault }),
      parent: -1,
      nodes: withoutVirtual(context, nodes ?? []),
      availability,
      mtbf,
      mttr,
      span,
    });
  }
}

/** The zones and domains that a set of nodes includes by name. They fail with a domain even if they have no nodes. */
function zonesIn(context: ExpandContext, code: Expression): number[] {
  if (code.kind === 'zone') return withInnerZones(context, context.zone(code.name)?.index ?? -1);
  if (code.kind === 'convert') return zonesIn(context, code.value);
  if (code.kind === 'conditional') return zonesIn(context, context.evaluate(code.condition) === true ? code.then : code.otherwise);
  if (code.kind === 'set' || code.kind === 'list') return [...new Set(code.items.flatMap((item) => zonesIn(context, item)))];
  if (code.kind === 'all-nodes') return context.zones.flatMap(({ index, domainKind }) => (domainKind === undefined ? index : []));
  if (code.kind !== 'binary') return [];
  const [left, right] = [zonesIn(context, code.left), zonesIn(context, code.right)];
  if (code.operator === '|') return [...new Set([...left, ...right])];
  if (code.operator === '&') return left.filter((zone) => right.includes(zone));
  return left.filter((zone) => !withInnerZones(context, zone).some((inner) => right.includes(inner)));
}

function withInnerZones(context: ExpandContext, zone: number): number[] {
  const nested = context.zones.filter(({ parent }) => parent === zone && zone >= 0).flatMap(({ index }) => withInnerZones(context, index));
  return [zone, ...nested, ...(context.zones[zone]?.covers ?? [])];
}
