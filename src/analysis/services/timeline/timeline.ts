import { getOrInsert } from '../../../base/get-or-insert.ts';
import { type Condition, componentAt } from '../graph.ts';
import { Congestion, jamsOf } from '../traffic/congestion.ts';
import type { Jam, Moment } from '../traffic/queues.ts';
import type { Incident, PauseTimes, Plan } from './incident.ts';
import type { Scope } from './scope.ts';
import type { State, View } from './state.ts';
import { type Log, Stepper } from './stepper.ts';

/*
 * What happens to a system under one disaster and one plan: who is down, when and why, and how each store recovers. It sees no goals
 * and no `accept` lines. Times are in ns since the disaster, and infinite for never.
 */

/** A component by its index, or a watched condition. */
export type Subject = number | Condition;

/**
 * `stopped`: it has to start again. `blocked`: a need is out of reach, or its leader can't work. `paused`: it waits for a failover.
 * `congested`: its requests get through, but their answers come too late.
 */
export type Outage = 'stopped' | 'blocked' | 'paused' | 'congested';

export interface Interval {
  readonly from: number;
  readonly to: number;
  readonly outage: Outage;
}

export interface Timeline {
  readonly scope: Scope;
  readonly incident: Incident;
  /** Only for the subjects that are ever down, in the order of time. */
  readonly intervals: ReadonlyMap<Subject, readonly Interval[]>;
  readonly log: Log;
  /** Where requests go, and where they pile up. Both are empty without traffic. */
  readonly moments: readonly Moment[];
  readonly jams: readonly Jam[];
  /** The state after the last event, and what serves in it. */
  readonly state: State;
  readonly end: View;
}

export function timelineOf(scope: Scope, incident: Incident, plan: Plan, times: PauseTimes): Timeline {
  const tolerated = new Map(scope.components.flatMap((user) => toleratedBy(scope, user)).map((use) => [`${use.user} ${use.used}`, use]));
  // An outage that is too long to tolerate counts from its start, so the timeline is played again once one is known.
  for (;;) {
    const load = new Congestion(scope, times);
    const timeline = play(new Stepper(scope, incident, plan, times, (user, used) => tolerated.has(`${user} ${used}`), load.judge), load);
    const exceeded = [...tolerated].filter(([, { used, limit }]) => waitsOf(timeline, used) > limit);
    if (exceeded.length === 0) return timeline;
    for (const [key] of exceeded) tolerated.delete(key);
  }
}

function toleratedBy({ graph }: Scope, user: number): { readonly user: number; readonly used: number; readonly limit: number }[] {
  return Object.entries(componentAt(graph, user).tolerates ?? {}).map(([used, limit]) => ({ user, used: Number(used), limit }));
}

/** The downtime of a used deployment, or 0 if it only fails over. The pause of its user already includes that. */
function waitsOf(timeline: Timeline, used: number): number {
  const time = downtimeOf(timeline, used);
  const own = timeline.log.pauses.get(used);
  return own?.kind === 'failover' && own.end - own.start >= time ? 0 : time;
}

function play(stepper: Stepper, load: Congestion): Timeline {
  const { state, log } = stepper;
  const { scope, incident } = state;
  const intervals = new Map<Subject, Interval[]>();
  const record = (subject: Subject, outage: Outage | null): void => {
    const all = outage === null ? intervals.get(subject) : getOrInsert(intervals, subject, () => []);
    const last = all?.at(-1);
    const isOpen = last?.to === Infinity;
    if (all === undefined || (isOpen && last.outage === outage)) return;
    if (isOpen) all[all.length - 1] = { ...last, to: state.now };
    if (outage !== null) all.push({ from: state.now, to: Infinity, outage });
  };
  const outageOf = (isUp: (view: View) => boolean): Outage | null => {
    if (isUp(stepper.view('serving'))) return null;
    if (!isUp(stepper.view('running'))) return 'stopped';
    if (!isUp(stepper.view('reachable'))) return 'blocked';
    return isUp(stepper.view('flowing')) ? 'congested' : 'paused';
  };
  do {
    stepper.settle();
    for (const component of scope.components)
      record(
        component,
        outageOf((view) => view.isUp(component)),
      );
    for (const condition of scope.watched)
      record(
        condition,
        outageOf((view) => view.holds(condition)),
      );
  } while (stepper.advance(load.runUntil(state, stepper.nextEvent())));
  log.hasAbsentCalls = load.hasDoubt;
  return { scope, incident, intervals, log, moments: load.moments, jams: load.jams, state, end: stepper.view('serving') };
}

/** The total time for which a subject is down, or is down in one of these ways. */
export function downtimeOf({ intervals }: Timeline, subject: Subject, outages?: readonly Outage[]): number {
  let [total, start, end] = [0, 0, 0];
  // Adjacent intervals are joined first, so that an outage without a stated end keeps that length.
  for (const { from, to, outage } of intervals.get(subject) ?? []) {
    if (outages && !outages.includes(outage)) continue;
    if (from !== end) [total, start] = [total + end - start, from];
    end = to;
  }
  return total + end - start;
}

/** When a subject is back for good. It is 0 if it is never down. */
export function returnOf({ intervals }: Timeline, subject: Subject): number {
  return intervals.get(subject)?.at(-1)?.to ?? 0;
}

/** Whether a run needs real requests to show a component's outage. The needs themselves show a plain overload of its own nodes. */
export function takesRequests({ jams, moments, scope }: Timeline, component: number): boolean {
  if (jams.some(({ station }) => station.loads)) return true;
  if (jams.some(({ cause }) => cause.kind !== 'overload') || moments.some(({ late }) => late.length > 0)) return true;
  return jams.length > jamsOf(scope.graph, moments, jams, component).length;
}
