import type { LinkId } from '../network/link-id.ts';
import { distinctLinks, filterLinks } from '../network/link-id.ts';
import type { Network } from '../system.ts';
import type { LinkSelector } from '../system-code.ts';
import type { ExpandContext } from './context.ts';

/** Reports each part that has no link, because its failure would pass for the wrong reason. */
export function selectLinks(context: ExpandContext, network: Network, selectors: readonly LinkSelector[]): LinkId[] {
  const parts = selectors.map((selector) => {
    const links = select(context, network, selector);
    if (links.length > 0 || selector.kind === 'domain' || selector.kind === 'duct') return links;
    const help = network.complete ? 'List the links first, as in `link nodes -- nodes`.' : 'Name nodes that have a direct link.';
    context.report('DS2001', 'error', selector.span, 'This names no link.', { help });
    return [];
  });
  return distinctLinks(parts.flat());
}

function select(context: ExpandContext, network: Network, selector: LinkSelector): readonly LinkId[] {
  const { from, to, line, lines } = network;
  if (selector.kind === 'domain') return context.zone(selector.name)?.links ?? [];
  if (selector.kind === 'duct') return context.mapDucts.get(selector.name) ?? [];
  if (selector.kind !== 'between') return filterLinks(network, (row) => lines?.[line?.[row] ?? -1]?.name === selector.name);
  const [one, other] = [new Set(context.nodeSet(selector.from)), new Set(context.nodeSet(selector.to))];
  return filterLinks(network, (row) => (one.has(from[row]!) && other.has(to[row]!)) || (one.has(to[row]!) && other.has(from[row]!)));
}

/** Links can name the nodes of domains, so domains get their links afterwards. */
export function addLinksToDomains(context: ExpandContext, network: Network): void {
  for (const { name, links } of context.code.domains) {
    if (links) context.putZone({ ...context.zone(name)!, links: selectLinks(context, network, links) });
  }
}
