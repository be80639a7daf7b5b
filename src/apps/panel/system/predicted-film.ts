// A system with some failure, in the form in which the stage plays a run.

import type { WhatIfMap } from '../../../analysis/services/what-if-map.ts';
import type { ConcreteFailure, TopologyOverview } from '../../../analysis/views/overview/system-overview.ts';
import type { Scene } from '../../../output/editor-api/scene.ts';
import { dropRanges, type SystemView } from '../../../output/editor-api/system-view.ts';
import type { BandKind, BandView, DomainView, PlaybackView, TopologyView } from '../../../output/editor-api/view-model.ts';
import { Film } from '../stage/film.ts';

const silence: Scene = {
  knownMs: Infinity,
  flights: { type: [], from: [], to: [], startMs: [], endMs: [], rank: [] },
  keptShares: [],
  sent: { timesMs: [], weight: 1 },
  inboxes: [],
  requests: [],
  shown: null,
  values: null,
  members: [],
};

export interface Case {
  readonly failure: ConcreteFailure;
  /** False once the user has chosen a failure. */
  readonly isOfHeadline: boolean;
}

/** The length of a story in which nothing changes after the fault. */
const stillMs = 60_000;

/** The timeline begins a little before the failure, and ends a little after the last change. */
export function predictFilm(system: SystemView, topology: TopologyView, { failure, isOfHeadline }: Case, playback?: PlaybackView): Film {
  const map = playback ? system.map : null;
  const told = system.overview.headline.explanation;
  const explanation = told && isOfHeadline ? dropRanges(told) : undefined;
  const lengthMs = Math.ceil((1.2 * (playback?.story.end ?? 0)) / 1e6) || stillMs;
  const zeroMs = Math.ceil(lengthMs / 12);
  const durationMs = zeroMs + lengthMs;
  const period = { label: '', fromMs: zeroMs, toMs: durationMs };
  const before: BandView[] = map?.alreadyDown.length ? [{ ...period, kind: 'crash', fromMs: 0, nodes: map.alreadyDown }] : [];
  const paused = explanation?.trigger.faults.flatMap(({ kind, names }) => (kind === 'pause' ? names : [])) ?? [];
  const bands = [...before, ...listFaults(failure, paused, topology, map).map((fault) => ({ ...period, ...fault }))];
  return new Film({ topology, durationMs, bands, playback, messageTypes: [], verdicts: [], scene: silence }, zeroMs, {
    system,
    explanation,
  });
}

/** An audit knows where its members are, but no links. */
export function deriveTopology(system: string, { graph, columns }: WhatIfMap): TopologyView {
  const domains = columns.flatMap((domain) => graph.domains[domain] ?? []);
  const zoneOf = new Map(domains.flatMap(({ nodes }, zone) => nodes.map((node) => [node, zone])));
  return {
    system,
    nodes: graph.nodes.map(({ name, group }, node) => ({ name, group, zone: zoneOf.get(node) ?? -1 })),
    zones: domains.map(({ name, kind }) => ({ name, kind, parent: -1 })),
    links: [],
    complete: false,
    omitsLinks: true,
  };
}

/** If the overview leaves nodes out, the picture may have ways around its single points. */
export function markSinglePoints(topology: TopologyView, overview: TopologyOverview | undefined): TopologyView {
  if (!overview || overview.behindHosts) return topology;
  const cutNodes = new Set(overview.cutNodes);
  const bridges = new Set(overview.bridges?.flatMap((ends) => [ends.join(), ends.toReversed().join()]));
  const { nodes, links } = topology;
  return {
    ...topology,
    nodes: nodes.map((node) => (cutNodes.has(node.name) ? { ...node, isSinglePoint: true } : node)),
    links: links.map((link) =>
      bridges.has(`${nodes[link.from]?.name},${nodes[link.to]?.name}`) ? { ...link, isSinglePoint: true } : link,
    ),
  };
}

function listDomains({ nodes, zones, domains }: TopologyView, names: readonly string[]): DomainView[] {
  const isWithin = (zone: number, name: string): boolean =>
    zone >= 0 && (zones[zone]?.name === name || isWithin(zones[zone]?.parent ?? -1, name));
  const listNodes = (name: string): number[] => nodes.flatMap(({ zone }, node) => (isWithin(zone, name) ? node : []));
  return names.map((name) => domains?.find((domain) => domain.name === name) ?? { name, nodes: listNodes(name) });
}

type Fault = Omit<BandView, 'label' | 'fromMs' | 'toMs'>;

/** @param paused the nodes that pause, which a failure counts among the omitting ones. */
function listFaults(failure: ConcreteFailure, paused: readonly string[], topology: TopologyView, map: WhatIfMap | null): Fault[] {
  const { nodes } = topology;
  const indices = new Map(nodes.map(({ name }, node) => [name, node]));
  const find = (names: readonly string[]): number[] => names.flatMap((name) => indices.get(name) ?? []);
  const ofNodes = (kind: BandKind, names: readonly string[]): Fault[] => (find(names).length > 0 ? [{ kind, nodes: find(names) }] : []);
  const domains = map?.graph.domains.filter(({ name }) => failure.zones.includes(name)) ?? listDomains(topology, failure.zones);
  const omitting = failure.omitting.filter((name) => !paused.includes(name));
  const sides = failure.sides.map(find);
  const split: Fault[] = sides.length > 0 ? [{ kind: 'partition', nodes: sides.flat(), reach: { id: -1, kind: 'sides', sides } }] : [];
  const cuts = failure.cut.map(
    ([a = '', b = '', copy], id): Fault => ({
      kind: 'partition',
      action: 'cut',
      nodes: find([a, b]),
      reach: { id, kind: 'links', from: find([a]), to: find([b]), isOneWay: false, ...(copy && { copy: Number(copy) }) },
    }),
  );
  return [
    ...domains.map((domain): Fault => ({ kind: 'outage', domain: domain.name, nodes: domain.nodes })),
    ...ofNodes('crash', failure.crashed),
    ...ofNodes('byzantine', failure.byzantine),
    ...ofNodes('omission', omitting),
    ...ofNodes('pause', paused),
    ...ofNodes('slow', failure.slow),
    ...split,
    ...cuts,
  ];
}
