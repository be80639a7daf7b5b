// Takes the moments of a run that goes on. Looking at a run never changes it. Times are in ns.

import { createSteps, type Served, type ServedRow } from '../../findings/served-rows.ts';
import type { FaultAction, Scenario } from '../../language/model/scenario.ts';
import type { System } from '../../language/model/system.ts';
import type { Kernel } from './kernel.ts';
import type { RunMoment } from './run-moment.ts';
import { countServedSoFar } from './summary/called.ts';
import { faultPeriods } from './summary/fault-periods.ts';
import type { FaultPeriod } from './summary/summary.ts';
import type { RequestLog } from './traffic/request-log.ts';

/** The requests to services are sent after the protocols have run, by a clock of their own. */
export interface SentRequests {
  readonly now: number;
  readonly log: RequestLog;
}

/** Called every few thousand events. A moment costs time, so it is only computed if the watcher asks for it. */
export type RunWatcher = (seed: number, look: (isBrief?: boolean) => RunMoment) => void;

/** These keep a moment under 20 KB of JSON. */
const maxFaults = 16;
const maxLabel = 80;
const maxRows = 16;

export function lookAtClock({ now, end }: Kernel, requests: SentRequests | undefined): RunMoment {
  return { now: Math.min(end, requests?.now ?? now), duration: end, requests: requests && 'sending', faults: [] };
}

export function lookAtRun(kernel: Kernel, applied: readonly FaultAction[], requests: SentRequests | undefined): RunMoment {
  const { system, scenario, end, now, calls } = kernel;
  const planned = requests ? [] : scenario.actions.filter(({ at }) => at > now);
  const counted = calls ? countServedSoFar(calls, requests) : undefined;
  const rows = counted?.rows.map((row): ServedRow => ({ ...row, callers: [] })) ?? [];
  const awaited = listPlannedRows(system, scenario).filter(({ name }) => !rows.some((row) => row.name === name || row.name === ''));
  return {
    now: Math.min(end, requests?.now ?? now),
    duration: end,
    requests: requests ? 'sending' : planRequests(system, scenario),
    isForGoals: scenario.goalsApart?.length === 0,
    faults: listFaults(system, [...applied, ...planned], end),
    served: toServed([...rows, ...awaited], end, kernel.measureFrom),
  };
}

/** The moment before a run. */
export function lookAtPlan(system: System, scenario: Scenario): RunMoment {
  const { actions, duration, measure_from: from } = scenario;
  const served = toServed(listPlannedRows(system, scenario), duration, from ?? 0);
  return { now: 0, duration, requests: planRequests(system, scenario), faults: listFaults(system, actions, duration), served };
}

function planRequests({ traffic = [] }: System, { workloads }: Scenario): RunMoment['requests'] {
  return workloads === 'all' && traffic.some(({ callee }) => callee.kind === 'service') ? 'later' : undefined;
}

function toServed(rows: readonly ServedRow[], duration: number, from: number): Served | undefined {
  return rows.length > 0 ? { duration, from, rows: rows.slice(0, maxRows) } : undefined;
}

/** An empty row for each operation or service that workloads call, and each zone of its callers. */
function listPlannedRows({ workloads, traffic = [], deployments, services, nodes, zones }: System, scenario: Scenario): ServedRow[] {
  if (scenario.workloads !== 'all') return [];
  const ofOperations = workloads.flatMap(({ clients, calls }) =>
    calls.map(({ deployment, operation }) => ({
      name: deployments.length > 1 ? `${deployments[deployment]?.called}.${operation}` : operation,
      clients,
    })),
  );
  const ofServices = traffic.flatMap(({ callee, clients }) =>
    callee.kind === 'service' ? { name: services[callee.service]?.name ?? '', clients } : [],
  );
  return [...Map.groupBy([...ofOperations, ...ofServices], ({ name }) => name)].flatMap(([name, lines]) => {
    const places = new Set(lines.flatMap(({ clients }) => (clients.length > 0 ? clients.map((node) => nodes[node]?.zone ?? -1) : -1)));
    const first = [...places].sort((a, b) => a - b).slice(0, maxRows);
    return first.map(
      (zone): ServedRow => ({ name, zone: zones[zone]?.name, callers: [], callerCount: 0, steps: createSteps(), open: 0, p99: null }),
    );
  });
}

/** The first few faults. Chaos injects thousands. */
function listFaults(system: System, actions: readonly FaultAction[], end: number): FaultPeriod[] {
  const inOrder = actions.filter(({ at }) => at < end).sort((a, b) => a.at - b.at);
  const periods = faultPeriods(system, inOrder, end).slice(0, maxFaults);
  return periods.map(({ from, to, label }) => ({ from, to, label: label.length > maxLabel ? `${label.slice(0, maxLabel - 1)}…` : label }));
}
