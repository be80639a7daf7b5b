import { getOrInsert } from '../../../base/get-or-insert.ts';
import { grown } from '../../../base/grown.ts';
import type { Span } from '../../../base/source.ts';
import { counted, formatNumber, formatRatio } from '../../../base/units.ts';
import { Attributes, allRead } from '../attributes.ts';
import { linkAttributes } from '../builtins/attributes.ts';
import type { LossPattern } from '../builtins/value-word.ts';
import { type EdgeList, PairTable } from '../network/edges.ts';
import type { LinkAttributes, Network, NodeGroup } from '../system.ts';
import type { AttributeCode, LinkCode, ZoneLatency } from '../system-code.ts';
import type { ExpandContext } from './context.ts';
import { withMapLatencies } from './map-latencies.ts';
import { type PlannedLinks, planPairs, planShape } from './shapes.ts';
import { ZoneLatencies } from './zone-latencies.ts';

/*
 * Builds the network graph from `link` and `channel` declarations. Links create edges, and a later link replaces an
 * earlier one between the same nodes. Channels only override the attributes of existing edges. Regions and `latencies`
 * files act like channels that come before the written ones.
 *
 * To keep large systems small in memory, edges are stored in typed arrays, and edges with the same attributes share a
 * link class. The default full mesh, and any very large one, lists no edges: its link classes are looked up by the
 * kinds of the two nodes.
 */

/** This many edges take a few hundred megabytes. */
export const maxLinks = 10_000_000;

/** The attributes of a link that declares none: a one-way latency of 1 ms and no loss. */
export const defaultLink: LinkAttributes = {
  latency: { kind: 'constant', value: 1_000_000 },
  loss: 0,
  burst: null,
  duplicate: 0,
  reorder: 0,
  bandwidth: null,
  fifo: false,
  span: null,
};

/** The attributes of a single link or channel declaration, with the span of its `reorder`. */
type WrittenLink = Partial<LinkAttributes> & { readonly reorderSpan?: Span };

/** The pairs of nodes to which a link or channel applies. */
interface Layer {
  readonly from: ReadonlySet<number>;
  readonly to: ReadonlySet<number>;
  readonly directed: boolean;
}

interface Channel extends Layer {
  readonly attributes: WrittenLink;
  readonly span: Span;
  used: boolean;
}

/** Builds all links, with their own attributes and those of the channels that cover them. */
export function expandNetwork(context: ExpandContext): Network {
  const channels = expandChannels(context);
  const layers = context.code.links.map((link) => layerOf(context, link));
  const measured = new ZoneLatencies(context);
  const maps = context.code.groups.flatMap(({ map }, index) => (map ? [{ map, group: context.groups[index] as NodeGroup }] : []));
  const mesh = maps.length === 0 && fullMesh(context, layers, channels, measured);
  if (mesh) return mesh;
  const kinds = nodeKinds(context.nodes.length, channels, measured);
  if (layers.length + maps.length === 0) {
    const classes = new LinkClasses(context, [{}], channels, measured, kinds);
    const pairClass = new Int32Array(kinds.count * kinds.count);
    for (let a = 0; a < kinds.count; a++) for (let b = 0; b < kinds.count; b++) pairClass[a * kinds.count + b] = classes.of(0, a, b);
    reportUnusedChannels(context, channels);
    return { ...columns(0), complete: true, classes: classes.list, kind: kinds.of, kinds: kinds.count, pairClass };
  }

  const links: WrittenLink[] = [];
  const edges = new LinkColumns();
  // A single declaration never yields an edge twice, so duplicates only need to be tracked if there are several.
  const pairs = layers.reduce((sum, layer) => sum + (layer ? layer.from.size * layer.to.size : 0), 0);
  const expected = maps.reduce((sum, { map }) => sum + 2 * map.from.length, pairs);
  const seen = layers.length + maps.length > 1 ? new PairTable(context.nodes.length, Math.min(expected, maxLinks)) : null;
  // The links of maps come first, so that written ones replace them. Their declarations are numbered after the written ones.
  for (const [at, { map, group }] of maps.entries()) {
    map.from.forEach((from, link) => {
      addEdge(edges, seen, group.first + from, group.first + (map.to[link] as number), map.isOneWay, layers.length + at);
    });
  }
  const lines: { span: Span; first: number }[] = [];
  context.code.links.forEach((link, declaration) => {
    lines.push({ span: link.span, first: edges.length });
    links.push(writtenLink(context, link.attributes, link.span));
    const layer = layers[declaration];
    const planned = layer ? pairsOf(context, layer, link.span) : shapeOf(context, declaration);
    const list = planned && listWithin(context, planned, maxLinks - edges.length, link.span);
    // Whatever the checks said about the network without these links would be false.
    context.broken ||= list === null;
    if (list === null) return;
    if (!layer && list.length === 0) reportEmpty(context, link.span);
    edges.reserve(edges.length + list.length);
    for (let at = 0; at < list.length; at++) addEdge(edges, seen, list.from(at), list.to(at), layer?.directed ?? false, declaration);
  });

  const classes = new LinkClasses(context, [...links, ...maps.map(() => ({}))], channels, measured, kinds);
  const network: Network = { ...withClasses(edges, classes, kinds), lines };
  reportUnusedChannels(context, channels);
  return maps.reduce((timed, { map, group }) => withMapLatencies(context, timed, group, map), network);
}

/** Null if there is no room for the links, which is reported. */
function listWithin(context: ExpandContext, planned: PlannedLinks, room: number, span: Span): EdgeList | null {
  const list = planned.count <= room ? planned.list() : null;
  if (list && list.length <= room) return list;
  context.report('DS2008', 'error', span, `The system has more than ${maxLinks.toLocaleString('en')} links.`, {
    help: 'Remove every `link`: then all nodes are linked without listing the pairs. Or choose a sparser shape.',
  });
  return null;
}

/** Listing a larger mesh could take gigabytes. Smaller meshes are still listed, so that their seeds keep giving the same runs. */
const maxListedPairs = 1_000_000;

/** Represents a large network without listing its edges if its links connect every pair of nodes. Returns null otherwise. */
function fullMesh(
  context: ExpandContext,
  written: readonly (Layer | null)[],
  channels: readonly Channel[],
  measured: ZoneLatencies,
): Network | null {
  const { nodes, code } = context;
  const layers = written.filter((layer) => layer !== null);
  if (nodes.length ** 2 <= maxListedPairs || layers.length === 0 || layers.length < written.length) return null;
  const kinds = nodeKinds(nodes.length, [...layers, ...channels], measured);
  if (kinds.count ** 2 * layers.length > 10 * maxListedPairs) return null;
  const sizes = new Int32Array(kinds.count);
  for (const kind of kinds.of) sizes[kind] = (sizes[kind] as number) + 1;
  const declarations = new Int32Array(kinds.count ** 2);
  for (const [a, one] of kinds.examples.entries()) {
    for (const [b, other] of kinds.examples.entries()) {
      const last = layers.findLastIndex(
        ({ from, to, directed }) => (from.has(one) && to.has(other)) || (!directed && to.has(one) && from.has(other)),
      );
      if (last < 0 && (a !== b || (sizes[a] as number) > 1)) return null;
      declarations[a * kinds.count + b] = Math.max(0, last);
    }
  }
  const links = code.links.map(({ attributes, span }) => writtenLink(context, attributes, span));
  const classes = new LinkClasses(context, links, channels, measured, kinds);
  const pairClass = declarations.map((declaration, pair) => classes.of(declaration, Math.floor(pair / kinds.count), pair % kinds.count));
  reportUnusedChannels(context, channels);
  return { ...columns(0), complete: true, classes: classes.list, kind: kinds.of, kinds: kinds.count, pairClass };
}

/** A growable edge table in columnar form. `from` is -1 for an edge that a later link replaced. */
class LinkColumns {
  from = new Int32Array(256);
  to = new Int32Array(256);
  directed = new Uint8Array(256);
  declaration = new Int32Array(256);
  length = 0;

  reserve(count: number): void {
    if (count <= this.from.length) return;
    const capacity = Math.max(count, 2 * this.from.length);
    this.from = grown(this.from, capacity);
    this.to = grown(this.to, capacity);
    this.declaration = grown(this.declaration, capacity);
    this.directed = grown(this.directed, capacity);
  }

  push(from: number, to: number, directed: boolean, declaration: number): number {
    const at = this.length;
    if (at === this.from.length) this.reserve(at + 1);
    this.from[at] = from;
    this.to[at] = to;
    this.directed[at] = directed ? 1 : 0;
    this.declaration[at] = declaration;
    this.length++;
    return at;
  }
}

/** Adds an edge, and replaces any earlier edge in the same direction. */
function addEdge(edges: LinkColumns, seen: PairTable | null, from: number, to: number, directed: boolean, declaration: number): void {
  if (!seen) {
    edges.push(from, to, directed, declaration);
    return;
  }
  const forward = seen.get(from, to);
  const backward = seen.get(to, from);
  if (forward >= 0 && edges.from[forward] !== -1) {
    const twoWay = edges.directed[forward] === 0;
    const old = edges.declaration[forward] as number;
    edges.from[forward] = -1;
    // A one-way link replaces only one direction of a two-way link, so the other direction is added back.
    if (twoWay && directed) seen.set(to, from, edges.push(to, from, true, old));
  }
  if (!directed && backward >= 0) edges.from[backward] = -1;
  const at = edges.push(from, to, directed, declaration);
  seen.set(from, to, at);
  if (!directed) seen.set(to, from, at);
}

/** The two node sets of a `link`. Returns null for a shape, and if a set cannot be evaluated. */
function layerOf(context: ExpandContext, { edges, span }: LinkCode): Layer | null {
  if (edges.kind === 'shape') return null;
  const [from, to] = [context.nodeSet(edges.from), context.nodeSet(edges.to)];
  if (!from || !to) return null;
  if (from.length === 0 || to.length === 0 || (from.length === 1 && to.length === 1 && from[0] === to[0])) reportEmpty(context, span);
  return { from: new Set(from), to: new Set(to), directed: edges.directed };
}

function reportEmpty(context: ExpandContext, span: Span): void {
  context.report('DS2012', 'warning', span, 'This `link` connects nothing.', {
    why: 'It needs at least two different nodes: a node is never linked to itself.',
  });
}

/** The edges of a `link` with a shape; null if an error was reported. */
function shapeOf(context: ExpandContext, declaration: number): PlannedLinks | null {
  const link = context.code.links[declaration];
  return link?.edges.kind === 'shape' ? planShape(context, link.edges, link.span, `link ${declaration}`) : null;
}

/** The edges between two sets of nodes; null if an error was reported. */
function pairsOf(context: ExpandContext, { from, to, directed }: Layer, span: Span): PlannedLinks | null {
  const pairs = from.size * to.size;
  if (pairs > 2 * maxLinks) {
    context.report(
      'DS2008',
      'error',
      span,
      `This makes ${pairs.toLocaleString('en')} pairs, but a system can have at most ${maxLinks.toLocaleString('en')} links.`,
    );
    return null;
  }
  return planPairs(from, to, directed);
}

function writtenLink(context: ExpandContext, code: readonly AttributeCode[], span: Span): WrittenLink {
  const attributes = new Attributes(context, linkAttributes, code);
  const { latency, loss, duplicate, reorder, bandwidth, fifo, slow_start: slowStart, ...unread } = attributes.values();
  allRead(unread);
  const reorderSpan = attributes.span('reorder');
  return {
    ...(latency && { latency, span: attributes.span('latency') ?? span }),
    ...(loss && lossOf(context, loss, attributes.span('loss') ?? span)),
    ...(duplicate !== null && { duplicate }),
    ...(reorder !== null && reorderSpan && { reorder, reorderSpan }),
    ...(bandwidth !== null && { bandwidth }),
    ...(fifo !== null && { fifo }),
    ...(slowStart !== null && { slowStart }),
  };
}

/** Validates bursty loss. At least one message gets through between bursts of mean length L, so the loss is at most L / (L + 1). */
function lossOf(context: ExpandContext, { share, length }: LossPattern, span: Span): Pick<LinkAttributes, 'loss' | 'burst'> | null {
  const most = length === null ? 1 : length / (length + 1);
  if (length === null || share <= most) return { loss: share, burst: length };
  context.report(
    'DS2016',
    'error',
    span,
    `Bursts of ${formatNumber(length)} messages on average can lose at most ${formatRatio(floored(most))}, not ${formatRatio(share)}.`,
    {
      why: 'At least one message gets through between two bursts. So at most `length` of `length` + 1 messages are lost.',
      help:
        share < 1
          ? `Use a smaller share, or a length of at least ${formatNumber(Math.ceil(share / (1 - share)))}.`
          : 'Use a share below 100%.',
      numbers: { loss: share, length, most },
    },
  );
  return null;
}

/** Rounds down to four digits, so that the maximum shown in the message is itself valid. */
const floored = (share: number): number => Math.floor(share * 10_000) / 10_000;

function expandChannels(context: ExpandContext): Channel[] {
  const channels: Channel[] = [];
  for (const code of context.code.channels) {
    const from = context.nodeSet(code.from);
    const to = context.nodeSet(code.to);
    const attributes = writtenLink(context, code.attributes, code.span);
    if (!from || !to) continue;
    channels.push({ from: new Set(from), to: new Set(to), directed: code.directed, attributes, span: code.span, used: false });
  }
  const { span } = context.code;
  const nodesIn = (zone: string): Set<number> => new Set(context.zone(zone)?.nodes);
  for (const { from, to, latency } of context.overrides.channels ?? []) {
    channels.push({ from: nodesIn(from), to: nodesIn(to), directed: false, attributes: { latency, span }, span, used: true });
  }
  return channels;
}

function reportUnusedChannels(context: ExpandContext, channels: readonly Channel[]): void {
  for (const channel of channels) {
    if (channel.used) continue;
    context.report('DS2013', 'warning', channel.span, 'No link uses this channel, so its attributes have no effect.', {
      why: `A channel adds no links. It only sets the attributes of links between its ${counted(channel.from.size, 'node')} on one side and ${counted(channel.to.size, 'node')} on the other.`,
      help: 'Add a `link` between the two sides, or remove the channel.',
    });
  }
}

/** Equivalence classes of nodes. Two nodes are of the same kind if they are on the same sides of every layer. */
interface NodeKinds {
  readonly of: Int32Array;
  readonly count: number;
  readonly examples: readonly number[];
}

function nodeKinds(nodes: number, layers: readonly Layer[], { sides }: ZoneLatencies): NodeKinds {
  const of = new Int32Array(nodes);
  if (layers.length + sides.length === 0) return { of, count: 1, examples: nodes > 0 ? [0] : [] };
  const numbers = new Map<string, number>();
  const examples: number[] = [];
  for (let node = 0; node < nodes; node++) {
    const signature = layers.map(({ from, to }) => (from.has(node) ? 1 : 0) + (to.has(node) ? 2 : 0)).join('');
    of[node] = getOrInsert(numbers, signature + sides.map((side) => Number(side.has(node))).join(''), () => examples.push(node) - 1);
  }
  return { of, count: Math.max(1, numbers.size), examples };
}

/** Interns link attributes by declaration, sender kind and receiver kind, so that each combination is computed once. */
class LinkClasses {
  readonly list: LinkAttributes[] = [];
  /** It has gaps. Most systems have few kinds, and an array is then faster than a map. */
  private readonly known: (number | undefined)[] = [];
  private readonly byContent = new Map<string, number>();
  private readonly reported = new Set<Span>();

  constructor(
    private readonly context: ExpandContext,
    private readonly links: readonly WrittenLink[],
    private readonly channels: readonly Channel[],
    private readonly measured: ZoneLatencies,
    private readonly kinds: NodeKinds,
  ) {}

  of(declaration: number, fromKind: number, toKind: number): number {
    const key = (declaration * this.kinds.count + fromKind) * this.kinds.count + toKind;
    this.known[key] ??= this.intern(declaration, fromKind, toKind);
    return this.known[key];
  }

  private intern(declaration: number, fromKind: number, toKind: number): number {
    const a = this.kinds.examples[fromKind] ?? 0;
    const b = this.kinds.examples[toKind] ?? 0;
    const applied: Channel[] = [];
    const ofZones = this.measured.between(a, b);
    // Both directions share a class if their latencies are equal, so that a two-way link stays one.
    let content = ofZones ? `${declaration}/${[ofZones.from, ofZones.to].sort()}/${ofZones.latency}/${ofZones.text}` : `${declaration}`;
    this.channels.forEach((channel, index) => {
      const along = channel.from.has(a) && channel.to.has(b);
      const against = !channel.directed && channel.from.has(b) && channel.to.has(a);
      if (!along && !against) return;
      applied.push(channel);
      content += ` ${index}`;
    });
    return getOrInsert(
      this.byContent,
      content,
      () => this.list.push(this.attributesOf(this.links[declaration] as WrittenLink, ofZones, applied)) - 1,
    );
  }

  private attributesOf(link: WrittenLink, ofZones: ZoneLatency | undefined, channels: readonly Channel[]): LinkAttributes {
    const written: LinkAttributes & WrittenLink = Object.assign(
      {},
      defaultLink,
      link,
      ofZones && { latency: { kind: 'constant', value: ofZones.latency }, span: ofZones.span },
    );
    for (const channel of channels) {
      channel.used = true;
      Object.assign(written, channel.attributes);
    }
    const { latency, loss, burst, duplicate, reorder, bandwidth, fifo, slowStart, span, reorderSpan } = written;
    if (fifo && reorder > 0 && reorderSpan) this.reportOrder(reorderSpan);
    const origin = ofZones &&
      !channels.some(({ attributes }) => attributes.latency) && { origin: { from: ofZones.from, to: ofZones.to, text: ofZones.text } };
    return {
      latency,
      loss,
      burst,
      duplicate,
      reorder: fifo ? 0 : reorder,
      bandwidth,
      fifo,
      span,
      ...origin,
      ...(slowStart && { slowStart }),
    };
  }

  private reportOrder(span: Span): void {
    if (this.reported.has(span)) return;
    this.reported.add(span);
    this.context.report('DS2015', 'warning', span, '`reorder` has no effect here: the link keeps its messages in order (`fifo`).', {
      why: 'A link with `fifo: true` always delivers messages in the order sent.',
      help: 'Remove `reorder` or `fifo`.',
    });
  }
}

/** Builds the final columns. Drops replaced edges, and splits a two-way edge whose directions have different attributes. */
function withClasses(edges: LinkColumns, classes: LinkClasses, kinds: NodeKinds): Network {
  // The first pass counts the edges, so that the columns are allocated only once.
  let count = 0;
  const forward = new Int32Array(edges.length);
  const backward = new Int32Array(edges.length);
  for (let i = 0; i < edges.length; i++) {
    const from = edges.from[i] as number;
    if (from === -1) continue;
    const to = edges.to[i] as number;
    const declaration = edges.declaration[i] as number;
    const a = kinds.of[from] as number;
    const b = kinds.of[to] as number;
    forward[i] = classes.of(declaration, a, b);
    backward[i] = edges.directed[i] === 1 || a === b ? (forward[i] as number) : classes.of(declaration, b, a);
    count += forward[i] === backward[i] ? 1 : 2;
  }
  const out = columns(count);
  let at = 0;
  const put = (from: number, to: number, directed: number, linkClass: number): void => {
    out.from[at] = from;
    out.to[at] = to;
    out.directed[at] = directed;
    out.linkClass[at] = linkClass;
    at++;
  };
  for (let i = 0; i < edges.length; i++) {
    const from = edges.from[i] as number;
    if (from === -1) continue;
    const to = edges.to[i] as number;
    if (forward[i] === backward[i]) put(from, to, edges.directed[i] as number, forward[i] as number);
    else {
      put(from, to, 1, forward[i] as number);
      put(to, from, 1, backward[i] as number);
    }
  }
  return { ...out, complete: false, classes: classes.list, kind: kinds.of, kinds: kinds.count, pairClass: new Int32Array(0) };
}

function columns(length: number): { from: Int32Array; to: Int32Array; directed: Uint8Array; linkClass: Int32Array } {
  return {
    from: new Int32Array(length),
    to: new Int32Array(length),
    directed: new Uint8Array(length),
    linkClass: new Int32Array(length),
  };
}
