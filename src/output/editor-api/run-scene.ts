// Builds the scene of a run from its trace.

import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { EventKind, type Trace } from '../../execution/simulator/trace/trace.ts';
import type { System } from '../../language/model/system.ts';
import { countRequests } from './call-counts.ts';
import type { Scene } from './scene.ts';
import { findBackers } from './trace-backers.ts';
import { countEvents } from './trace-events.ts';
import { collectFlights, tally } from './trace-flights.ts';
import { measureInboxes } from './trace-inboxes.ts';

export function buildScene(system: System, result: ScenarioResult, trace: Trace, durationMs: number, maxMessages = 30_000): Scene {
  const isDeclared = trace.nodes.length === system.nodes.length;
  return {
    knownMs: trace.truncated ? (trace.time[trace.length - 1] ?? 0) / 1e6 : durationMs,
    ...collectFlights(trace, durationMs, maxMessages),
    sent: tally(trace, EventKind.send, maxMessages),
    inboxes: measureInboxes(trace, durationMs),
    events: countEvents(system, result, trace),
    requests: countRequests(trace.annex?.requests, durationMs * 1e6),
    shown: trace.annex?.shown ?? null,
    values: trace.annex?.values ?? null,
    pools: trace.annex?.pools,
    disputed: findBackers(trace),
    members: isDeclared ? system.deployments.map(({ members }) => members) : [],
  };
}
