// Builds the scene of a run from its trace.

import type { ServiceGraph } from '../../analysis/services/graph.ts';
import { EventKind, type EventKindValue, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { System } from '../../language/model/system.ts';
import { partsOf } from '../../pipeline/system-parts.ts';
import { countRequests } from './call-counts.ts';
import type { Scene, Tally, Votes } from './scene.ts';
import { collectFlights } from './trace-flights.ts';
import { measureInboxes } from './trace-inboxes.ts';

export function buildScene(system: System, trace: Trace, durationMs: number, maxMessages = 30_000): Scene {
  const isDeclared = trace.nodes.length === system.nodes.length;
  const graph = isDeclared ? partsOf(system)?.graph : undefined;
  return {
    knownMs: trace.truncated ? (trace.time[trace.length - 1] ?? 0) / 1e6 : durationMs,
    ...collectFlights(trace, durationMs, maxMessages),
    sent: tally(trace, EventKind.send, maxMessages),
    lost: tally(trace, EventKind.lose, maxMessages),
    inboxes: measureInboxes(trace, durationMs),
    requests: countRequests(trace.annex?.requests, durationMs * 1e6),
    shown: trace.annex?.shown ?? null,
    values: trace.annex?.values ?? null,
    members: isDeclared ? system.deployments.map(({ members }) => members) : [],
    quorum: graph ? findVotes(graph) : null,
  };
}

function tally({ kind: kinds, time, length }: Trace, kind: EventKindValue, maxTallied: number): Tally {
  let total = 0;
  for (let row = 0; row < length; row++) if (kinds[row] === kind) total++;
  const weight = Math.max(1, Math.ceil(total / maxTallied));
  const timesMs: number[] = [];
  let seen = 0;
  for (let row = 0; row < length; row++) {
    if (kinds[row] === kind && ++seen % weight === 0) timesMs.push((time[row] as number) / 1e6);
  }
  return { timesMs, weight };
}

function findVotes({ components }: ServiceGraph): Votes | null {
  const deployments = components.filter(({ kind }) => kind === 'deployment');
  // Several requirements may need the same quorum. One that no node can meet, such as a missing `timing`, isn't about votes.
  const needs = deployments.flatMap(({ needs }) => needs).filter((each) => each.kind !== 'atleast' || each.of.length > 0);
  const [need, ...others] = new Map(needs.map((each) => [JSON.stringify(each), each])).values();
  if (deployments.length !== 1 || others.length > 0 || need?.kind !== 'atleast') return null;
  const voters = need.of.flatMap((part) => (part.kind === 'node' ? part.node : []));
  const isPlain = voters.length === need.of.length && new Set(need.weights).size <= 1 && need.rate === undefined;
  const needed = Math.ceil(need.count / (need.weights?.[0] ?? 1));
  return isPlain && needed > 1 && needed < voters.length ? { voters, needed } : null;
}
