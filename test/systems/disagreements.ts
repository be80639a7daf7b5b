/* Compares what `check` says about a design with the reference. */
import type { RecoveryFigure } from '../../src/findings/recovery-row.ts';
import { allEdges, type Design, type Model, named, reachable, type Service, targetsOf } from './design.ts';
import { keyOf, long } from './reference/disasters.ts';
import { doubtsOf, hasRestartWaits } from './reference/doubts.ts';
import { type Case, type Demand, eligibleCourses, figureOf, isSurelyMet, mayBeMet, Reference, surelyMeets } from './reference/reference.ts';
import { type Answers, answersOf, type Verdict } from './verdicts.ts';

export interface Comparison {
  /** Each starts with its kind and a colon. */
  readonly disagreements: string[];
  /** For each stated goal: `met`, `missed`, or why the reference can't tell. */
  readonly knowledge: string[];
}

export function compare(design: Design): Comparison {
  const comparer = new Comparer(design, answersOf(design), new Reference(design));
  return {
    disagreements: [
      ...design.models.flatMap((model) => [...comparer.underModel(model)]),
      ...design.services.flatMap((service) => [...comparer.ofOtherGoals(service)]),
      ...comparer.ofYear(),
    ],
    knowledge: design.models.flatMap((model) => comparer.knowledgeUnder(model)),
  };
}

/** Only the goals that no `survives` line states. */
export function compareOtherGoals(design: Design): string[] {
  const comparer = new Comparer(design, answersOf(design), new Reference(design));
  return design.services.flatMap((service) => [...comparer.ofOtherGoals(service)]);
}

const demandText = ({ service, model, figure }: Demand) => `the ${figure} of ${service} under ${model}`;

function caseText({ disaster, courses }: Case): string {
  const rangeText = ({ low, high }: { low: number; high: number }) => (low === high ? `${low}` : `${low}..${high}`);
  const plans = courses.map(({ plan, outcomes }) => {
    const figures = [...outcomes].map(([name, { time, loss }]) => `${name} down ${rangeText(time)}, loses ${rangeText(loss)}`);
    return `\n    ${plan}: ${figures.join('; ')}`;
  });
  return `${keyOf(disaster) || 'no fault'}${plans.join('')}`;
}

/** Overlapping failures, which the reference leaves out, add less than this to a share of the year. */
const overlaps = 1e-7;

/** In s. */
const minute = 60;

class Comparer {
  constructor(
    private readonly design: Design,
    private readonly answers: Answers,
    private readonly reference: Reference,
  ) {}

  private figure({ service, model, figure }: Demand): RecoveryFigure | undefined {
    return this.answers.row(service, model)?.[figure];
  }

  /** Null if `check` says nothing about it. */
  private verdict(demand: Demand): Verdict | null {
    if (demand.isStated) return this.figure(demand)?.meetsGoal ?? null;
    const { faultModels } = this.answers.service(demand.service);
    return demand.figure === 'downtime' ? faultModels.find(({ name }) => name === demand.model)!.survives : null;
  }

  *underModel(model: Model): Generator<string> {
    const cases = this.reference.casesUnder(model.name);
    const demands = this.reference.demandsUnder(model.name);
    const isSequence = hasRestartWaits(this.design) && this.answers.hasSequence(model.name);
    const isKnown = !isSequence && this.reference.doubtsUnder(model).length === 0;
    yield* this.wronglyMet(cases);
    for (const demand of demands) {
      if (demand.isStated && this.verdict(demand) === null) yield `no verdict: on ${demandText(demand)}`;
      if (!isSequence && this.reference.doubtsUnder(model, demand.service).length === 0) yield* this.wronglyUnmet(demand, cases, isKnown);
      yield* this.unreported(demand, cases, isKnown);
    }
    for (const { name: service, survives } of this.design.services)
      for (const figure of survives.length > 0 ? (['downtime', 'loss'] as const) : [])
        yield* this.wrongFigure({ service, model: model.name, figure, limit: null, isStated: true }, cases, isKnown);
  }

  /** In every disaster, one plan must meet everything that is said to be met. */
  private *wronglyMet(cases: readonly Case[]): Generator<string> {
    for (const each of cases) {
      const met = each.demands.filter((demand) => this.verdict(demand) === true);
      if (mayBeMet(each.courses, met)) continue;
      const alone = met.find((demand) => !mayBeMet(each.courses, [demand]));
      if (alone) yield `wrongly met: ${demandText(alone)}, after ${caseText(each)}`;
      else yield `met by different plans: ${met.map(demandText).join(', ')}, after ${caseText(each)}`;
      return;
    }
  }

  /** @param isKnown whether the reference also knows the other services, whose goals choose the plan. */
  private *wronglyUnmet(demand: Demand, cases: readonly Case[], isKnown: boolean): Generator<string> {
    const verdict = this.verdict(demand);
    if (verdict === true || verdict === null) return;
    if (verdict === 'undecided' && hasRestartWaits(this.design)) return;
    const isSafe = (each: Case) => (isKnown && isSurelyMet(each)) || each.courses.every((course) => surelyMeets(course, demand));
    if (cases.every(isSafe)) yield `${verdict === false ? 'wrongly missed' : 'needlessly open'}: ${demandText(demand)}`;
    else if (verdict === 'undecided' && demand.isStated && !this.answers.hasCondition(demand.model)) {
      const isUnknownTime = ({ courses }: Case) => {
        const { low, high } = figureOf(courses[0]!.outcomes.get(demand.service)!, demand.figure);
        return courses.length === 1 && low < (demand.limit ?? long / 2) && high > long / 2 && high < Infinity;
      };
      if (cases.every((each) => isSafe(each) || isUnknownTime(each))) yield `no condition: for ${demandText(demand)}`;
    }
  }

  /** A missed goal is an error unless a line accepts it, and so is the stop of a service that nothing needs. */
  private *unreported(demand: Demand, cases: readonly Case[], isKnown: boolean): Generator<string> {
    const { design, answers } = this;
    const { service, model, figure, isStated } = demand;
    const stated = (each: Case) => each.demands.filter((other) => other.isStated);
    const hopeless = cases.find((each) => !mayBeMet(each.courses, stated(each)));
    if (isKnown && hopeless && stated(hopeless)[0] === demand && !stated(hopeless).some((other) => this.verdict(other) === false))
      yield `nothing missed: although no plan meets all goals after ${caseText(hopeless)}`;
    if (design.accepts.length > 0 || this.verdict(demand) !== false) return;
    if (isStated && !answers.errorsOf(service).some(({ faultModel = model }) => faultModel === model))
      yield `no error: for ${demandText(demand)}`;
    const edges = allEdges.filter((edge) => edge !== 'prefers');
    const isNeeded = [...design.services, ...design.dependencies].some(
      ({ name }) => name !== service && reachable([name], (each) => targetsOf(design, each, edges)).has(service),
    );
    const lasting = cases.find(({ disaster, courses }) => {
      const isCrash = disaster.partition === null && disaster.faults.every(({ effect }) => effect === 'destroyed');
      return isCrash && !mayBeMet(courses, [demand]);
    });
    if (!isStated && figure === 'downtime' && !isNeeded && lasting && answers.errorsOf(service).length === 0)
      yield `hidden stop: of ${service}, after ${caseText(lasting)}`;
  }

  private *wrongFigure(demand: Demand, cases: readonly Case[], isKnown: boolean): Generator<string> {
    const { value, meetsGoal } = this.figure(demand) ?? {};
    if (value === undefined || value === 'unknown') return;
    const said = value === 'unbounded' ? Infinity : value / 1e9;
    const rangesOf = (each: Case) => {
      const courses = isKnown ? eligibleCourses(each) : each.courses;
      return courses.map(({ outcomes }) => figureOf(outcomes.get(demand.service)!, demand.figure));
    };
    const worse = cases.find((each) => rangesOf(each).every(({ low }) => low > said));
    // Without an `rto`, the row shows a short stop rather than a longer failover.
    const showsStop = meetsGoal === false && this.answers.row(demand.service, demand.model)?.goal?.rto === null;
    if (worse && !showsStop) yield `figure too low: ${demandText(demand)} is said to be ${said}, but after ${caseText(worse)}`;
    const most = Math.max(...cases.flatMap((each) => rangesOf(each).map(({ high }) => high)));
    if (isKnown && said > most && most < long / 2)
      yield `figure too high: ${demandText(demand)} is said to be ${said}, but is at most ${most}`;
  }

  *ofOtherGoals(service: Service): Generator<string> {
    const { name, downtime, survives } = service;
    const said = this.answers.service(name);
    if (said.servesCutOff === true && !this.reference.mayServeCutOff(service)) yield `wrongly serves: ${name} when cut off`;
    if (survives.length > 0) return;
    if (downtime === null) return yield* this.ofPauses(name);
    const verdict = said.downtime?.holds;
    const outages = [this.reference.worstOutage(name), this.reference.worstExternalOutage(name)];
    const low = Math.max(...outages.map((each) => each.low));
    const high = Math.max(...outages.map((each) => each.high));
    if (verdict === true && low > downtime) yield `wrongly met downtime goal: ${name} is down for at least ${low}`;
    const isKnown = !hasRestartWaits(this.design) && this.design.models.every((model) => this.reference.doubtsUnder(model).length === 0);
    if (verdict === false && isKnown && high <= downtime) yield `wrongly missed downtime goal: ${name} is down for at most ${high}`;
  }

  /** Without a goal, no failover takes over a minute. */
  private *ofPauses(name: string): Generator<string> {
    const { design, answers, reference } = this;
    const isKnown = !hasRestartWaits(design) && design.models.every((model) => reference.doubtsUnder(model).length === 0);
    const isReported = answers.errorsOf(name).some(({ code }) => code === 'DS3902');
    if (isReported && isKnown && reference.worstOutage(name).high <= minute) yield `wrongly too slow: ${name} is down for at most a minute`;
    const hasGoals = design.services.some(({ downtime, survives }) => downtime !== null || survives.length > 0);
    if (hasGoals || answers.service(name).holds !== true) return;
    // A partition or a pause of up to a minute is tolerated together with the failover after it.
    const crashes = design.models.filter(({ budgets }) => budgets.every(({ kind }) => kind === 'crash' || kind === 'outage'));
    // A `grace` can last until a copy has taken over.
    const hasGrace = reference.layout.timed.some(({ kind }) => kind === 'grace');
    const { low } = reference.worstOutage(name, crashes, hasGrace);
    if (low > minute) yield `wrongly brief: ${name} is down for at least ${low}`;
  }

  *ofYear(): Generator<string> {
    const { design } = this;
    const judged = design.services.flatMap(({ name }) => {
      const { availability } = this.answers.service(name);
      return availability ? { name, ...availability } : [];
    });
    const shares = judged.length > 0 ? this.reference.yearlyShares() : new Map();
    const hasAllRates = [...design.zones, ...design.domains, ...design.groups, ...design.externals].every(({ rates }) => rates);
    const isKnown = hasAllRates && doubtsOf(design, { budgets: [] }).length === 0;
    for (const { name, goal, holds, down, isComplete } of judged) {
      const { low, high } = shares.get(name);
      const figures = `${name} is said to be down for ${down.low}..${down.high} of the time, but is for ${low}..${high}`;
      if (holds === true && low * 0.99 > 1 - goal) yield `wrongly met availability: ${figures}`;
      else if (isComplete && holds !== 'undecided' && low < Infinity && down.high < low * 0.99) yield `year too low: ${figures}`;
      if (isKnown && down.low > high * 1.01 + overlaps) yield `year too high: ${figures}`;
    }
  }

  knowledgeUnder(model: Model): string[] {
    const cases = this.reference.casesUnder(model.name);
    const [doubt] = this.reference.doubtsUnder(model);
    const stated = this.reference.demandsUnder(model.name).filter(({ isStated }) => isStated);
    return [...new Set(stated.map(({ service }) => named(this.design.services, service)!))].map(({ name }) => {
      const own = stated.filter(({ service }) => service === name);
      if (cases.some(({ courses }) => !mayBeMet(courses, own))) return 'missed';
      const isSafe = (each: Case) =>
        isSurelyMet(each) || each.courses.every((course) => own.every((demand) => surelyMeets(course, demand)));
      const isMetByAnyPlan = cases.every(({ courses }) => courses.every((course) => own.every((demand) => surelyMeets(course, demand))));
      if (isMetByAnyPlan) return this.reference.doubtsUnder(model, name)[0] ?? 'met';
      if (cases.every(isSafe)) return doubt ?? 'met';
      const isForced = (each: Case) => isSafe(each) || !mayBeMet(each.courses, each.relatedDemands);
      return cases.every(isForced) ? 'depends on the plan' : (doubt ?? 'two readings');
    });
  }
}
