import { spanAfter } from '../../../base/source.ts';
import { counted, formatBandwidth, listed } from '../../../base/units.ts';
import type { TextEdit } from '../../../findings/finding.ts';
import type { Expression } from '../../../language/model/code.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import { distinctLinks, endsOf, filterLinks } from '../../../language/model/network/link-id.ts';
import { nameLink } from '../../../language/model/network/link-names.ts';
import type { System } from '../../../language/model/system.ts';
import type { AttributeCode, LinkCode, SystemCode } from '../../../language/model/system-code.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { arcsOf } from '../../../theory/paths/arcs.ts';
import type { FixCandidate } from '../../fixes/candidates.ts';
import { toAttribute } from '../../fixes/new-links.ts';

/** One direction of a link that is too busy. */
export interface LinkNeed {
  readonly arc: number;
  isEnough(bandwidth: number): boolean;
}

const usualBandwidths = [1e6, 10e6, 100e6, 1e9, 10e9, 25e9, 40e9, 100e9, 400e9, 800e9];

/** If only a few links of a line are too busy, up to this many get a `channel` each. */
const maxChannels = 3;

const maxAddedCopies = 7;

/** Gives each of the links the lowest usual bandwidth that is enough. Empty if there is none. */
export function raiseBandwidths(code: SystemCode, system: System, needs: readonly LinkNeed[]): FixCandidate[] {
  if (chooseBandwidth(needs, 0) === undefined) return [];
  const { network } = system;
  const arcs = arcsOf(network, system.nodes.length);
  const [links, channelLines] = [[...code.links], [...code.channels]];
  const edits: TextEdit[] = [];
  const raised: { readonly link: LinkId; readonly bandwidth: number }[] = [];
  const single: LinkNeed[] = [];
  const hasChannels = code.channels.some((channel) => findAttribute(channel, 'bandwidth'));
  for (const [line, own] of groupByLine(system, needs)) {
    const written = links[line] && findAttribute(links[line], 'bandwidth');
    const all = filterLinks(network, (row) => network.line?.[row] === line);
    const busy = distinctLinks(own.map(({ arc }) => arcs.linkOf(arc))).length;
    if (!written || hasChannels || (busy < all.length && busy <= maxChannels)) {
      single.push(...own);
      continue;
    }
    const bandwidth = chooseBandwidth(own, 0)!;
    edits.push({ span: written.value.span, text: formatBandwidth(bandwidth) });
    links[line] = setAttribute(links[line]!, toAttribute('bandwidth', bandwidth, written.span));
    raised.push(...all.map((link) => ({ link, bandwidth })));
  }
  const span = spanAfter((code.channels.at(-1) ?? code.links.at(-1) ?? code.groups.at(-1)!).span);
  const nodeAt = (value: number): Expression => ({ kind: 'literal', value, type: { kind: 'Node' }, span });
  let text = '';
  for (const own of Map.groupBy(single, ({ arc }) => `${endsOf(arcs.linkOf(arc))}`).values()) {
    const [a, b] = arcs.linkOf(own[0]!.arc);
    // A channel sets all links between two nodes, and must lower none of them.
    const all = [...arcs.listBetween(a, b), ...arcs.listBetween(b, a)];
    const bandwidth = chooseBandwidth(own, Math.max(...all.map((arc) => network.classes[arcs.linkClass[arc]!]!.bandwidth ?? Infinity)));
    if (bandwidth === undefined) return [];
    text += `\n  channel ${nodeNames(system, [a, b]).join(' -- ')} with (bandwidth: ${formatBandwidth(bandwidth)})`;
    channelLines.push({ from: nodeAt(a), to: nodeAt(b), directed: false, attributes: [toAttribute('bandwidth', bandwidth, span)], span });
    raised.push(...distinctLinks(all.map((arc) => arcs.linkOf(arc))).map((link) => ({ link, bandwidth })));
  }
  if (text) edits.push({ span, text });
  const sizes = new Set(raised.map(({ bandwidth }) => bandwidth));
  const title = `Raise ${nameLinks(
    system,
    raised.map(({ link }) => link),
  )} to ${sizes.size > 1 ? 'at most ' : ''}${formatBandwidth(Math.max(...sizes))}`;
  return [{ title, edits, cost: 1, key: 'bandwidths', overrides: { links, channelLines } }];
}

/** Raises the `count` of the lines of these links, by one more each time. A map has no such line. */
export function* listMoreCopies(code: SystemCode, system: System, needs: readonly LinkNeed[]): Generator<FixCandidate> {
  const { network } = system;
  const lines = [...groupByLine(system, needs).keys()];
  const counts = lines.map((line) => code.links[line] && readCount(code.links[line]));
  if (counts.includes(undefined)) return;
  const pairs = distinctLinks(filterLinks(network, (row) => lines.includes(network.line![row]!)).map(endsOf));
  const where = pairs.length > 1 ? `each of ${counted(pairs.length, 'pair')} of nodes` : listed(nodeNames(system, endsOf(pairs[0]!)));
  for (let added = 1; added <= maxAddedCopies; added++) {
    const links = [...code.links];
    const edits = lines.map((line, at) => {
      const [link, count] = [links[line]!, counts[at]! + added];
      links[line] = setAttribute(link, toAttribute('count', count, link.span));
      return writeCount(link, count);
    });
    yield {
      title: `Add ${counted(added, 'parallel link')} between ${where}`,
      action: `Add ${counted(added, 'parallel link')} beside the busy ones`,
      edits,
      cost: added,
      key: `copies ${added}`,
      overrides: { links },
    };
  }
}

function chooseBandwidth(needs: readonly LinkNeed[], least: number): number | undefined {
  return usualBandwidths.find((bandwidth) => bandwidth >= least && needs.every(({ isEnough }) => isEnough(bandwidth)));
}

function groupByLine({ network, nodes }: System, needs: readonly LinkNeed[]): Map<number, LinkNeed[]> {
  const { row } = arcsOf(network, nodes.length);
  return Map.groupBy(needs, ({ arc }) => network.line?.[row[arc]!] ?? -1);
}

function nameLinks(system: System, links: readonly LinkId[]): string {
  return links.length > 2 ? counted(links.length, 'link') : listed(links.map((link) => nameLink(system, link)));
}

/** Undefined if it is computed. */
function readCount(link: LinkCode): number | undefined {
  const written = findAttribute(link, 'count')?.value;
  if (!written) return 1;
  return written.kind === 'literal' ? Number(written.value) : undefined;
}

function writeCount(link: LinkCode, count: number): TextEdit {
  const [written, last] = [findAttribute(link, 'count'), link.attributes.at(-1)];
  if (written) return { span: written.value.span, text: `${count}` };
  return last ? { span: spanAfter(last.span), text: `, count: ${count}` } : { span: spanAfter(link.span), text: ` with (count: ${count})` };
}

function findAttribute({ attributes }: Pick<LinkCode, 'attributes'>, wanted: string): AttributeCode | undefined {
  return attributes.find(({ name }) => name === wanted);
}

function setAttribute(link: LinkCode, attribute: AttributeCode): LinkCode {
  return { ...link, attributes: [...link.attributes.filter(({ name }) => name !== attribute.name), attribute] };
}
