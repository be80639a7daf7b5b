/* What each plan makes of a disaster, in both readings. */
import { namesOf } from '../design.ts';
import { isProduct, protocols } from '../protocols.ts';
import type { Disaster, Fault } from './disasters.ts';
import type { Layout } from './layout.ts';
import { type Plan, Play, type Reading } from './play.ts';

export interface Range {
  readonly low: number;
  readonly high: number;
}

export interface Outcome {
  readonly time: Range;
  readonly loss: Range;
  /** Whether the service comes back through automatic failovers and brief waits alone. */
  readonly isAutomatic: () => boolean;
  readonly mayBeAutomatic: () => boolean;
}

/** One plan, with the outcome for each service. */
export interface Course {
  readonly plan: string;
  readonly outcomes: ReadonlyMap<string, Outcome>;
}

/** A freeze or partition of up to this many seconds counts like a failover. */
const brief = 60;

const rangeOf = (...values: number[]): Range => ({ low: Math.min(...values), high: Math.max(...values) });

/** A hopeful and a wary play of the same faults and plan. */
class Plays {
  private first: Play | undefined;
  private second: Play | undefined;

  constructor(
    private readonly layout: Layout,
    private readonly faults: readonly Fault[],
    private readonly plan: Plan,
    private readonly best: Reading,
  ) {}

  private get hopeful(): Play {
    this.first ??= new Play(this.layout, this.faults, this.plan, this.best);
    return this.first;
  }

  private get other(): Play {
    if (!this.hopeful.isAmbiguous) return this.hopeful;
    this.second ??= new Play(this.layout, this.faults, this.plan, 'wary');
    return this.second;
  }

  get wanted(): string[] {
    return [...this.hopeful.wanted, ...this.other.wanted];
  }

  get hasTakeover(): boolean {
    return this.hopeful.takeovers.size + this.other.takeovers.size > 0;
  }

  time(service: string): Range {
    return rangeOf(this.hopeful.downtime.get(service)!, this.other.downtime.get(service)!);
  }

  loss(service: string): Range {
    const worst = (play: Play, stores: string[]) => Math.max(0, ...stores.map((store) => play.lossOf(store)));
    const { sure, possible } = this.layout.storesOf.get(service)!;
    // Asking for a loss can make the hopeful play ambiguous, so it comes first.
    const hopeful = [worst(this.hopeful, sure), worst(this.hopeful, possible)];
    return rangeOf(...hopeful, worst(this.other, sure), worst(this.other, possible));
  }
}

const cutOff = (nodes: readonly string[], end: number): Fault[] =>
  nodes.map((target) => ({ target, effect: 'unreachable', end, origin: 'partition' }));

/** The faults as each side of the partition sees them, or as the whole system does. */
function viewsOf({ faults, partition }: Disaster): (readonly Fault[])[] {
  return partition ? partition.sides.map((other) => [...faults, ...cutOff(other, partition.heals)]) : [faults];
}

const withoutRepairs = (faults: readonly Fault[]): Fault[] =>
  faults.map((fault) => (fault.effect === 'unreachable' && fault.end <= brief ? fault : { ...fault, end: Infinity }));

function planText(plan: Plan): string {
  const steps = [...plan].flatMap(([store, route]) => (route ? `${route.kind} ${store} in ${route.takes}s` : []));
  return steps.join(', ') || 'wait';
}

/** Tries every route of every store that could use one. */
export function coursesOf(layout: Layout, disaster: Disaster, best: Reading = 'hopeful'): Course[] {
  const services = namesOf(layout.design.services);
  const playAll = (views: (readonly Fault[])[], plan: Plan = new Map()) => views.map((faults) => new Plays(layout, faults, plan, best));
  const views = viewsOf(disaster);
  const waiting = playAll(views);
  const isRepaired = views[0]!.some((fault, at) => fault.end !== withoutRepairs(views[0]!)[at]!.end);
  const automatic = isRepaired ? playAll(views.map(withoutRepairs)) : waiting;
  const unhealed = disaster.partition ? playAll(views.map((faults) => faults.map((fault) => ({ ...fault, end: Infinity })))) : [];

  /** @param chosen the side on which takeovers happen. */
  const outcomeOf = (service: string, sides: Plays[], chosen: Plays): Outcome => {
    const sidesWith = (bound: keyof Range) => sides.filter((_, at) => (unhealed[at]?.time(service)[bound] ?? Infinity) < Infinity);
    const slowest = (bound: keyof Range, met: Plays[]) =>
      Math.max(...(met.length > 0 ? met : [chosen]).map((side) => side.time(service)[bound]));
    const [sure, possible] = [sidesWith('high'), sidesWith('low')];
    const times = [sure, possible].flatMap((met) => [slowest('low', met), slowest('high', met)]);
    // A product or a load can stop it for reasons that the reference doesn't know, and then its side no longer counts.
    if (layout.design.deployments.some(isProduct) || layout.design.traffic.length > 0)
      times.push(Math.min(...sides.map((side) => side.time(service).low)));
    // After a takeover, the service may have to follow the store to the other side.
    const time = rangeOf(...times, ...(chosen.hasTakeover ? [Math.max(...times, chosen.time(service).high)] : []));
    const losses = (possible.length > 0 ? sides : [chosen]).map((side) => side.loss(service));
    const alone = (bound: keyof Range) => automatic.map((side) => side.time(service)[bound]);
    const tolerates = layout.design.deployments.some(({ protocol }) => protocols[protocol].tolerates);
    const ridesOut = tolerates || layout.timed.some(({ kind }) => kind === 'grace');
    return {
      time,
      loss: rangeOf(...losses.flatMap(({ low, high }) => [low, high])),
      mayBeAutomatic: () => time.low < Infinity && (ridesOut || Math.min(...alone('low')) < Infinity),
      isAutomatic: () => alone('high').some((each) => time.high <= each && each < Infinity),
    };
  };

  const explore = (plan: Plan, sides: Plays[]): Course[] => {
    const store = sides.flatMap(({ wanted }) => wanted).find((each) => !plan.has(each));
    if (store === undefined)
      return sides.map((chosen) => ({
        plan: planText(plan),
        outcomes: new Map(services.map((service) => [service, outcomeOf(service, sides, chosen)])),
      }));
    return [null, ...layout.routes.get(store)!].flatMap((route) => {
      const next = new Map([...plan, [store, route]]);
      return explore(next, route ? playAll(views, next) : sides);
    });
  };
  return explore(new Map(), waiting);
}
