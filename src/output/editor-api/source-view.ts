// What the panel knows about the text of a system: what each declaration creates, and what edits would do.

import type { Span } from '../../base/source.ts';
import type { DiffLine } from '../../findings/fix-diff.ts';
import { isDomain } from '../../language/model/domains.ts';
import type { System } from '../../language/model/system.ts';
import { maxLinks } from './topology-view.ts';
import type { Declaration, SourceRange } from './view-model.ts';

export interface SourceView {
  readonly declarations: readonly Declaration[];
  /** By the title of a fix. */
  readonly diffs: Readonly<Record<string, readonly DiffLine[]>>;
  /** The text around the ends of a new link, and where it goes. Absent if all nodes are linked without a `link` line. */
  readonly newLink?: { readonly span: SourceRange; readonly before: string; readonly after: string };
  /** The text to delete for each link that has a line of its own, by its index. */
  readonly linkLines?: Readonly<Record<number, SourceRange>>;
}

export function listDeclarations(system: System, rangeOf: (span: Span) => SourceRange): Declaration[] {
  const { groups, zones, services, deployments, faultModels, network } = system;
  const declare = (kind: Declaration['kind'], name: string, span: Span): Declaration => ({ kind, name, span: rangeOf(span) });
  const links = groupLinksByLine(system);
  return [
    ...groups.map(({ name, span }) => declare('group', name, span)),
    ...zones.map((zone) => ({ ...declare(isDomain(zone) ? 'domain' : 'zone', zone.name, zone.span), nodes: zone.nodes })),
    ...services.map(({ name, span }) => declare('component', name, span)),
    ...deployments.map(({ called, span, members }) => ({ ...declare('component', called, span), nodes: members })),
    ...faultModels.map(({ name, span }) => declare('faults', name, span)),
    ...(network.lines ?? []).map(({ name = '', span }, line) => ({ ...declare('link', name, span), links: links.get(line) ?? [] })),
  ];
}

/** The indices of the links of a `TopologyView`, by that of their `link` line. */
export function groupLinksByLine({ network: { line, complete } }: System): Map<number | undefined, number[]> {
  const drawn = complete || !line ? [] : [...line.subarray(0, maxLinks).keys()];
  return Map.groupBy(drawn, (link) => line?.[link]);
}
