/* The reference's answers about a whole design. It follows the manual, and imports nothing from src/. */
import { type Budget, type Design, type Goal, type Model, named, namesOf, type Service } from '../design.ts';
import { isProduct } from '../protocols.ts';
import { allNodes, type Disaster, disastersOf, type Fault, keyOf, nodesIn, repairTimeOf, targetsKeyOf } from './disasters.ts';
import { doubtsOf, partOf } from './doubts.ts';
import { Layout } from './layout.ts';
import { type Course, coursesOf, type Outcome, type Range } from './outcomes.ts';

/** One half of a `survives` line, or the duty of a service without one to stay up. */
export interface Demand {
  readonly service: string;
  readonly model: string;
  readonly figure: 'downtime' | 'loss';
  /** Null allows only automatic failovers. */
  readonly limit: number | null;
  readonly isStated: boolean;
}

export interface Case {
  readonly disaster: Disaster;
  readonly courses: readonly Course[];
  /** The demands of the fault models that allow this disaster. */
  readonly demands: readonly Demand[];
  /** Those, and the demands of the fault models that let the same things fail in another way. */
  readonly relatedDemands: readonly Demand[];
}

export const figureOf = (outcome: Outcome, figure: Demand['figure']): Range => (figure === 'loss' ? outcome.loss : outcome.time);

export function mayMeet({ outcomes }: Course, { service, figure, limit }: Demand): boolean {
  const outcome = outcomes.get(service)!;
  return limit === null ? outcome.mayBeAutomatic() : figureOf(outcome, figure).low <= limit;
}

export function surelyMeets({ outcomes }: Course, { service, figure, limit }: Demand): boolean {
  const outcome = outcomes.get(service)!;
  return limit === null ? outcome.isAutomatic() : figureOf(outcome, figure).high <= limit;
}

export const isSurelyMet = ({ courses, relatedDemands }: Case) =>
  courses.some((course) => relatedDemands.every((demand) => surelyMeets(course, demand)));

export const mayBeMet = (courses: readonly Course[], demands: readonly Demand[]) =>
  courses.some((course) => demands.every((demand) => mayMeet(course, demand)));

/** The courses of which the engine must choose one. */
export function eligibleCourses(each: Case): readonly Course[] {
  const stated = each.demands.filter(({ isStated }) => isStated);
  return isSurelyMet(each) ? each.courses.filter((course) => mayBeMet([course], stated)) : each.courses;
}

function demandsOf({ name: service, survives, downtime }: Service, model: string): Demand[] {
  const goal: Goal | undefined = survives.length === 0 ? { model, rto: null, rpo: null } : survives.find((each) => each.model === model);
  if (goal === undefined) return [];
  const isStated = survives.length > 0;
  const rto = isStated && downtime !== null ? Math.min(goal.rto ?? Infinity, downtime) : goal.rto;
  return [
    { service, model, isStated, figure: 'downtime', limit: rto },
    { service, model, isStated, figure: 'loss', limit: goal.rpo ?? 0 },
  ];
}

export class Reference {
  readonly layout: Layout;
  private readonly allowed: ReadonlyMap<string, { disasters: Disaster[]; isSample: boolean; keys: Set<string>; targets: Set<string> }>;
  private readonly known = new Map<string, Case>();

  constructor(readonly design: Design) {
    this.layout = new Layout(design);
    this.allowed = new Map(
      design.models.map((model) => {
        const { disasters, isSample } = disastersOf(design, model);
        return [model.name, { disasters, isSample, keys: new Set(disasters.map(keyOf)), targets: new Set(disasters.map(targetsKeyOf)) }];
      }),
    );
  }

  demandsUnder(model: string): Demand[] {
    return this.design.services.flatMap((service) => demandsOf(service, model));
  }

  casesUnder(model: string): Case[] {
    return this.allowed.get(model)!.disasters.map((disaster) => {
      const key = keyOf(disaster);
      if (!this.known.has(key)) this.known.set(key, this.caseOf(disaster, coursesOf(this.layout, disaster)));
      return this.known.get(key)!;
    });
  }

  /** Why things may be worse under this fault model than the upper bounds say, for one service or for any. */
  doubtsUnder(model: Model, service?: string): string[] {
    const { design } = this;
    const part = service ? partOf(design, service) : design;
    const nodes = allNodes(part);
    const reaches = ({ kind, targets }: Budget) =>
      !['timing', 'omission', 'crash'].includes(kind) ||
      targets.length === 0 ||
      targets.some((target) => nodesIn(design, target).some((node) => nodes.includes(node)));
    const doubts = doubtsOf(part, { budgets: service ? model.budgets.filter(reaches) : model.budgets });
    return [...doubts, ...(this.allowed.get(model.name)!.isSample ? ['too many disasters'] : [])];
  }

  private caseOf(disaster: Disaster, courses: Course[]): Case {
    const models = [...this.allowed];
    const same = models.filter(([, { keys }]) => keys.has(keyOf(disaster)));
    const related = models.filter(([, { targets, isSample }]) => isSample || targets.has(targetsKeyOf(disaster)));
    const demandsIn = (some: typeof models) => some.flatMap(([name]) => this.demandsUnder(name));
    return { disaster, courses, demands: demandsIn(same), relatedDemands: demandsIn(related) };
  }

  /** The shortest time for which any plan leaves the service down. */
  leastDowntime(service: string, disaster: Disaster): number {
    return Math.min(...coursesOf(this.layout, disaster).map(({ outcomes }) => outcomes.get(service)!.time.low));
  }

  /** How long the worst outage lasts, if failures are repaired unless their budget forbids it, and no store is replaced. */
  worstOutage(service: string, models: readonly Model[] = this.design.models, usesCopies = false): Range {
    const repaired = (model: Model): Model => ({
      ...model,
      budgets: model.budgets.map((each) => ({ ...each, recovers: each.recovers ?? true })),
    });
    const disasters = models.flatMap((model) => disastersOf(this.design, repaired(model)).disasters);
    const timesAfter = (disaster: Disaster) =>
      coursesOf(this.layout, disaster).flatMap(({ plan, outcomes }) => (plan === 'wait' || usesCopies ? outcomes.get(service)!.time : []));
    const times = disasters.map(timesAfter);
    // The goal can hold "except from" outages of external services.
    const own = times.filter((_, at) => disasters[at]!.faults.every(({ target }) => !named(this.design.externals, target)));
    return {
      low: Math.max(0, ...own.map((sides) => Math.min(...sides.map(({ low }) => low)))),
      high: Math.max(0, ...times.flat().map(({ high }) => high)),
    };
  }

  /** The longest outage that an external service causes within its `mttr`, unless a line accepts that. */
  worstExternalOutage(service: string): Range {
    const { externals, accepts } = this.design;
    const counted = externals.filter(({ name, rates }) => rates && !accepts.some((line) => line.name === name && !line.under));
    const times = counted.flatMap(({ name }) => {
      const fault: Fault = { target: name, effect: 'stopped', end: repairTimeOf(this.design, name), origin: 'outage true null null' };
      const courses = coursesOf(this.layout, { faults: [fault], partition: null });
      return courses.flatMap(({ plan, outcomes }) => (plan === 'wait' ? outcomes.get(service)!.time : []));
    });
    return { low: Math.max(0, ...times.map(({ low }) => low)), high: Math.max(0, ...times.map(({ high }) => high)) };
  }

  /** Whether the service can come to serve on its side of `requires serves`. */
  mayServeCutOff({ name, serves }: Service): boolean {
    const side = nodesIn(this.design, serves!.side);
    const others = serves!.from ? nodesIn(this.design, serves!.from) : allNodes(this.design).filter((node) => !side.includes(node));
    const faults = others.map((target): Fault => ({ target, effect: 'unreachable', end: Infinity, origin: 'partition' }));
    return this.leastDowntime(name, { faults, partition: null }) < Infinity;
  }

  /** The share of time for which single failures keep each service down. */
  yearlyShares(): Map<string, Range> {
    const { design } = this;
    const nodes = design.groups.flatMap(({ name, rates }) => nodesIn(design, name).map((node) => ({ name: node, rates, kind: 'crash' })));
    const places = [...design.zones, ...design.domains, ...design.externals].map(({ name, rates }) => ({ name, rates, kind: 'outage' }));
    const shares = new Map(namesOf(design.services).map((name) => [name, { low: 0, high: 0 }]));
    // A product may stop with its settings, and a service with its load. Their goals then no longer decide the plan.
    const isKnown = !design.deployments.some(isProduct) && design.traffic.length === 0;
    const hasLeaders = design.deployments.length > 0 || this.layout.timed.some(({ kind }) => kind === 'active');
    for (const { name, rates, kind } of [...nodes, ...places]) {
      if (rates === null) continue;
      const fault: Fault = { target: name, effect: 'stopped', end: repairTimeOf(design, name), origin: `${kind} true null null` };
      const disaster = { faults: [fault], partition: null };
      const planned = this.caseOf(disaster, coursesOf(this.layout, disaster));
      const chosen = isKnown ? eligibleCourses(planned) : planned.courses;
      const plans = chosen.map(({ plan }) => plan);
      const courses = hasLeaders ? coursesOf(this.layout, disaster, 'lucky').filter(({ plan }) => plans.includes(plan)) : [];
      for (const [service, share] of shares) {
        const times = [...courses, ...chosen].map(({ outcomes }) => outcomes.get(service)!.time);
        share.low += Math.min(...times.map(({ low }) => low)) / rates.mtbf;
        share.high += Math.max(...times.map(({ high }) => high)) / rates.mtbf;
      }
    }
    return shares;
  }
}
