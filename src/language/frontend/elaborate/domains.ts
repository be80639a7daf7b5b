import { domainAttributes } from '../../model/builtins/attributes.ts';
import type { DomainCode } from '../../model/system-code.ts';
import { nameSpanOf, spanOf, textOf } from '../syntax.ts';
import { NODES } from '../types/type.ts';
import { elaborateAttributes } from './attributes.ts';
import { elaborateNodesAndLinks } from './link-selectors.ts';
import type { MarkedDomain } from './parts/marks.ts';
import { valueSymbol } from './symbols.ts';
import type { SystemContext } from './system-context.ts';
import { declareValue } from './system-nodes.ts';

/** A domain shares the namespace of zones, because it can be named wherever a zone can, except in a placement. */
export function elaborateDomain(node: MarkedDomain, system: SystemContext): DomainCode | null {
  const { name, noun = 'domain' } = node;
  const own = elaborateNodesAndLinks(node.nodes, system);
  const mapped = { kind: 'duct', name, span: nameSpanOf(node) } as const;
  const contents = system.mapDucts.has(name) ? { ...own, links: [...(own.links ?? []), mapped] } : own;
  const attributes = elaborateAttributes(node.attributes, domainAttributes, 'a domain', nameSpanOf(node), system.scope, system.context);
  const detail = `domain ${node.noun ? `${node.noun} ` : ''}${name} = ${textOf(node.nodes)}`;
  const declaration = system.declare('domain', 'zone or domain', node, system.zones, detail, NODES);
  if (!declaration) return null;
  const line = system.links.get(name);
  if (line) system.twice(node, 'link', line);
  else if (contents.links) system.links.set(name, declaration);
  declareValue(node, 'domain', system, () => valueSymbol(declaration, (span) => ({ kind: 'zone', name, type: NODES, span })));
  return {
    name,
    noun,
    ...(node.isImplicit && { isImplicit: true }),
    ...contents,
    attributes,
    span: spanOf(node),
    nameSpan: nameSpanOf(node),
  };
}
