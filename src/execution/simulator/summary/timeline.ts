import type { Limit } from '../../../findings/explanation/run-facts.ts';
import { type Callers, callersKey, callersText } from '../../../language/model/callers.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Observations, ObservedOperation } from './observe.ts';
import type { Strip, Timeline } from './summary.ts';

/** A metric that an expectation names, with its bound if it has one, and whether the expectation fails in the run. */
export interface Watched {
  readonly metric: Metric;
  readonly limit: Limit | null;
  readonly fails: boolean;
}

const maxStrips = 12;
const maxFaults = 200;
const maxEvents = 60;

export function isAbout(metric: Metric, { deployment, operation, callers }: ObservedOperation): boolean {
  if (!('operation' in metric) || callersKey(metric.callers) !== callersKey(callers)) return false;
  return metric.deployment === deployment && metric.operation === operation;
}

export function isAboutService(metric: Metric, name: string, callers: Callers | undefined): boolean {
  return 'service' in metric && metric.name === name && callersKey(metric.callers) === callersKey(callers);
}

function nameStrip(name: string, callers: Callers | undefined): string {
  return callers ? `${name} for ${callersText(callers)}` : name;
}

/** `watched` is in order of importance. Null if the run has nothing to draw. */
export function timelineOf(observed: Observations, watched: readonly Watched[], duration: number): Timeline | null {
  const limitOf = (among: readonly Watched[], kind: Metric['kind']): number | null =>
    among.find(({ metric, limit }) => metric.kind === kind && limit?.operator.startsWith('<'))?.limit?.value ?? null;
  const services = observed.services.map(({ name, callers, outages }): Strip => {
    const own = watched.filter(({ metric }) => metric.kind === 'downtime' && isAboutService(metric, name, callers));
    const limits = { outageLimit: limitOf(own, 'downtime'), latencyLimit: null };
    return {
      name: nameStrip(name, callers),
      shows: 'service',
      answered: [],
      failed: [],
      slowest: [],
      outages,
      ...limits,
      fails: own.some(({ fails }) => fails),
    };
  });
  const operations = [...observed.operations, ...(observed.chosen?.operations ?? [])].flatMap((operation): Strip[] => {
    const own = watched.filter(({ metric }) => isAbout(metric, operation));
    const ofLatency = own.filter(({ metric }) => metric.kind === 'latency');
    const ofCalls = own.filter(({ metric }) => metric.kind !== 'latency');
    const outageLimit = limitOf(own, 'downtime');
    const { from, to } = operation.callerOutage ?? operation.longestWait;
    const outages = operation.hasOutage || (outageLimit !== null && to - from > outageLimit) ? [{ from, to }] : [];
    const strip = {
      name: nameStrip(operation.name, operation.callers),
      ...operation.record.countOverTime(duration, chooseBins(operation)),
      outageLimit: null,
      latencyLimit: null,
    };
    const calls: Strip = { ...strip, shows: 'calls', outages, outageLimit, fails: ofCalls.some(({ fails }) => fails) };
    if (ofLatency.length === 0) return [calls];
    const fails = ofLatency.some((each) => each.fails);
    return [calls, { ...strip, shows: 'latency', outages: [], latencyLimit: limitOf(own, 'latency'), fails }];
  });
  const strips = [...services, ...operations].sort((a, b) => Number(b.fails) - Number(a.fails));
  if (duration <= 0 || strips.length + observed.faults.length + observed.events.length === 0) return null;
  // The elections at startup would crowd out the failover.
  const later = observed.events.filter(({ time }) => time >= (observed.faults[0]?.from ?? 0));
  return {
    kind: 'timeline',
    duration,
    strips: strips.slice(0, maxStrips),
    faults: observed.faults.slice(0, maxFaults).map(({ from, to, label }) => ({ from, to, label })),
    events: (later.length > 0 ? later : observed.events)
      .slice(0, maxEvents)
      .map(({ time, node, name }) => ({ time, text: `${node}: ${name}` })),
    omitted: Math.max(0, strips.length - maxStrips),
  };
}

/** With fewer than a few calls in each bin, random gaps would look like outages. */
function chooseBins({ ended }: ObservedOperation): number {
  return Math.max(30, Math.min(120, Math.floor(ended.length / 5)));
}
