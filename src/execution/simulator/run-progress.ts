// How far a run has come, and what it has measured so far. Looking at a run never changes it. Times are in ns.

import type { FaultAction, Scenario } from '../../language/model/scenario.ts';
import type { System } from '../../language/model/system.ts';
import type { Kernel } from './kernel.ts';
import { faultPeriods } from './summary/fault-periods.ts';
import type { FaultPeriod } from './summary/summary.ts';
import type { RequestLog } from './traffic/request-log.ts';

/** The requests to services are sent after the protocols have run, by a clock of their own. */
export interface SentRequests {
  readonly now: number;
  readonly log: RequestLog;
}

export interface RunMoment {
  readonly now: number;
  readonly duration: number;
  /** Set while the requests to services are sent. */
  readonly sendsRequests?: true;
  /** Those that have happened, and those that are planned. */
  readonly faults: readonly FaultPeriod[];
}

/** Called every few thousand events. A moment costs time, so it is only computed if the watcher asks for it. */
export type RunWatcher = (seed: number, look: () => RunMoment) => void;

const maxFaults = 24;
const maxLabel = 80;

export function lookAtRun(kernel: Kernel, applied: readonly FaultAction[], requests: SentRequests | undefined): RunMoment {
  const { system, scenario, end, now } = kernel;
  const planned = requests ? [] : scenario.actions.filter(({ at }) => at > now);
  return {
    now: Math.min(end, requests?.now ?? now),
    duration: end,
    ...(requests && { sendsRequests: true }),
    faults: listFaults(system, [...applied, ...planned], end),
  };
}

/** The moment before a run. */
export function lookAtPlan(system: System, { actions, duration }: Scenario): RunMoment {
  return { now: 0, duration, faults: listFaults(system, actions, duration) };
}

/** The first few faults. Chaos injects thousands. */
function listFaults(system: System, actions: readonly FaultAction[], end: number): FaultPeriod[] {
  const inOrder = actions.filter(({ at }) => at < end).sort((a, b) => a.at - b.at);
  const periods = faultPeriods(system, inOrder, end).slice(0, maxFaults);
  return periods.map(({ from, to, label }) => ({ from, to, label: label.length > maxLabel ? `${label.slice(0, maxLabel - 1)}…` : label }));
}
