import { type Direction, type Steps, searchStep } from '../../analysis/fixes/search-step.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { Finding } from '../../findings/finding.ts';
import type { ReplayFault } from '../../findings/replay.ts';
import type { System } from '../../language/model/system.ts';
import { type Choice, type Decision, isSwitch, type Option } from './decision.ts';
import { countViolations, stillMisses, sumExcess, sumOverloads } from './misses.ts';
import { brokenNeeds, stillStops, suspectsOf } from './suspects.ts';
import type { Trial, Trials, Version } from './trials.ts';
import { goalOf, keyOf } from './trials.ts';

/*
 * A local search that is guided by counterexamples. Each step changes one decision that a witness points to, and the witnesses found so
 * far tell whether that is progress. If no step is, it goes on from the neighbors that trade a problem for another, since some changes
 * only work in pairs. The result is then trimmed, and each change that adds nodes is challenged by a search without it.
 * In a small system, all cheaper placements are tried too.
 */

/** The versions that all searches for one system may check. */
export interface Budget {
  left: number;
}

/** Whether an option uses a proposal, or may be needed before another one can. */
export type Openings = Record<'uses' | 'prepares', (decision: Decision, option: Option) => boolean>;

/** What counts against a version. */
const weights = { error: 10, brokenNeed: 4, risk: 3, violation: 5 };

/** A smaller gain is no progress. */
const leastGain = 0.05;

/** The options of this many rounds are all tried. A detour tries no others. */
const nearRounds = { step: 5, detour: 3 };

/** The search goes on from at most this many versions that are no progress. */
const mostDetours = 5;

/** If there are at most this many cheaper placements, all are tried. */
const mostEnumerated = 100;

/** Trimming tries this many nearer distances of an option. */
const nearerDistances = 2;

/** Fewer groups that help by growing are likely to be alternatives. */
const leastJoined = 3;

export class Search {
  private readonly witnesses = new Map<string, readonly ReplayFault[]>();
  private readonly broken = new Map<System, Map<string, number>>();

  private readonly excesses = new Map<Trial, number>();

  /**
   * @param reach whether to try the options that can only be proposed.
   * @param openings the options to try as long as no choice has made use of a proposal. By default, all are tried.
   */
  constructor(
    private readonly trials: Trials,
    private readonly decisions: readonly Decision[],
    private readonly budget: Budget,
    private readonly reach: 'local' | 'any',
    private readonly openings?: Openings,
  ) {}

  /** The cheapest repair that it finds, or else the version that comes closest. */
  *run(): Steps<Trial> {
    const found = yield* this.solve(this.trials.start);
    return found.errors.length > 0 ? found : yield* this.cheapen(yield* this.closePromises(found));
  }

  /** A change can turn an error into an open promise. A repair without that change is better if it keeps the promise, even with more nodes. */
  private *closePromises(found: Trial): Steps<Trial> {
    const { start } = this.trials;
    const failing = start.errors.map((error) => goalOf(start.system, error).subject);
    const isOfFailing = found.openPromises.some(({ subjects }) => subjects.some((subject) => failing.includes(subject)));
    if (!isOfFailing && found.openPromises.length <= start.openPromises.length) return found;
    for (const banned of found.choice.keys()) {
      const rival = yield* this.descend(start, { banned });
      if (rival.openPromises.length < found.openPromises.length && isAsGood(rival, found)) return rival;
    }
    return found;
  }

  private *cheapen(found: Trial): Steps<Trial> {
    let best = yield* this.trim(found);
    for (const [decision] of best.choice) {
      const rest = yield* this.try(without(best.choice, decision));
      if (rest === null || rest.system.nodes.length >= best.system.nodes.length) continue;
      const rival = yield* this.descend(rest, { banned: decision, below: best });
      if (!isAsGood(rival, best)) continue;
      const trimmed = yield* this.trim(rival);
      if (compare(trimmed.choice, best.choice) < 0) best = trimmed;
    }
    // Copies that are placed with care can be fewer.
    for (const decision of this.listCheapSwitches(best)) {
      const ofNodes = [...best.choice].filter(([, { added }]) => added);
      const switched = yield* this.try(new Map([...ofNodes, [decision, decision.options()[0] as Option]]));
      const rival = switched && (yield* this.descend(switched, { below: best }));
      const trimmed = rival && isAsGood(rival, best) ? yield* this.trim(rival) : best;
      if (compare(trimmed.choice, best.choice) < 0) best = trimmed;
    }
    for (const choice of this.smallerChoices(best)) {
      const rival = yield* this.try(choice);
      if (rival && isAsGood(rival, best)) return rival;
    }
    return best;
  }

  private listCheapSwitches({ choice }: Trial): Decision[] {
    const suspects = suspectsOf(this.trials.start, problemsOf(this.trials.start));
    return this.decisions.filter(
      (each) => !choice.has(each) && each.delayFor(suspects) !== null && isSwitch(each) && (each.options()[0] as Option).cost < 1,
    );
  }

  /** All cheaper ways to place and size the suspected groups, the cheapest first. Empty if there are too many. */
  private smallerChoices({ choice: best }: Trial): Choice[] {
    const suspects = suspectsOf(this.trials.start, problemsOf(this.trials.start));
    const groups = this.decisions.filter((each) => each.delayFor(suspects) !== null && each.options().some(({ added }) => added));
    let choices: Choice[] = [groups.reduce(without, best)];
    for (const decision of groups) {
      const options = decision
        .options()
        .filter(({ added, isProposal }) => added && added.nodes >= 0 && (!isProposal || best.get(decision)?.isProposal));
      const changed = choices.flatMap((choice) => options.map((option) => new Map([...choice, [decision, option]])));
      choices = [...choices, ...changed.filter((choice) => compareNodes(choice, best) < 0)];
      if (choices.length > mostEnumerated) return [];
    }
    return choices.filter((choice) => compareNodes(choice, best) < 0).sort(compare);
  }

  /** The version without one of its changes. */
  *undone({ choice }: Trial, decision: Decision): Steps<Trial | null> {
    return yield* this.try(without(choice, decision));
  }

  private *solve(start: Trial): Steps<Trial> {
    let best = yield* this.descend(start, {});
    if (best.errors.length > 0) best = yield* this.descend((yield* this.pairSettings(best)) ?? best, {});
    // The first step may have led into a dead end.
    const [first] = best.choice.keys();
    const other = first && best.errors.length > 0 ? yield* this.descend(start, { banned: first }) : best;
    if (this.scoreOf(other) < this.scoreOf(best)) best = other;
    const seen = new Set([problemsKey(start), problemsKey(best)]);
    const switched = new Set(switchesOf(best));
    // A switch can do nothing until another change uses it.
    const hasNewSwitch = (trial: Trial): boolean =>
      [start, best].some((each) => problemsKey(each) === problemsKey(trial)) && switchesOf(trial).some((each) => !switched.has(each));
    for (let left = mostDetours; left > 0 && best.errors.length > 0 && this.budget.left > 0; left--) {
      const near = this.trials.all.filter((trial) => changesBeyond(best, trial) <= 1);
      const isTrade = (trial: Trial): boolean => !seen.has(problemsKey(trial)) && !hasAllProblemsOf(best, trial);
      const detour = this.ranked(near.filter(isTrade))[0] ?? this.ranked(near.filter(hasNewSwitch)).find((each) => each.isHarmless());
      if (detour === undefined) break;
      if (seen.has(problemsKey(detour))) for (const each of switchesOf(detour)) switched.add(each);
      const end = yield* this.descend(detour, { deadEnd: best });
      seen.add(problemsKey(detour)).add(problemsKey(end));
      if (this.scoreOf(end) < this.scoreOf(best) && end.isHarmless()) best = yield* this.descend(end, {});
    }
    return best;
  }

  /** A setting that removes errors but does harm may need a second one, as smaller write quorums need larger ones for reads. */
  private *pairSettings(stuck: Trial): Steps<Trial | null> {
    const suspects = suspectsOf(stuck, stuck.errors);
    const halves = this.trials.all.filter((trial) => changesBeyond(stuck, trial) === 1 && trial.errors.length < stuck.errors.length);
    const partners = this.decisions.filter((each) => each.mayLowerQuorum && each.delayFor(suspects) === 0);
    const pairs: Trial[] = [];
    for (const half of halves.slice(0, mostDetours)) {
      for (const decision of partners.filter((each) => !half.choice.has(each))) {
        for (const option of decision.options().filter(({ cost, isProposal }) => cost <= 1 && !isProposal)) {
          const pair = this.budget.left > 0 ? yield* this.try(new Map([...half.choice, [decision, option]])) : null;
          if (pair && pair.errors.length <= half.errors.length) pairs.push(pair);
        }
      }
    }
    return this.ranked(pairs).find((pair) => pair.isHarmless()) ?? null;
  }

  private *descend(start: Trial, limits: Limits): Steps<Trial> {
    let current = start;
    while (problemsOf(current).length > 0) {
      const mayConcede = current.countConcessions() < (limits.below?.countConcessions() ?? Infinity);
      const next = (yield* this.step(current, limits)) ?? (mayConcede ? yield* this.step(current, { ...limits, mayConcede }) : null);
      if (next === null) break;
      if (limits.deadEnd && this.isBackAt(limits.deadEnd, next)) return next;
      current = next;
    }
    return current;
  }

  private isBackAt(deadEnd: Trial, trial: Trial): boolean {
    return problemsKey(trial) === problemsKey(deadEnd) && this.scoreOf(trial) >= this.scoreOf(deadEnd) - leastGain;
  }

  private *step(current: Trial, limits: Limits): Steps<Trial | null> {
    this.learnFrom(current);
    return yield* searchStep(this.directionsFrom(current, limits), (round) => this.bestOf(current, round, limits));
  }

  private *bestOf(current: Trial, round: readonly Move[], { mayConcede, below }: Limits): Steps<Trial | null> {
    const lowersQuorum = ({ choice }: Trial): boolean =>
      [...choice.keys()].some((each) => !current.choice.has(each) && each.mayLowerQuorum?.());
    const allows = (trial: Trial): boolean =>
      trial.isHarmless() && (mayConcede || trial.countConcessions() <= current.countConcessions() || lowersQuorum(trial));
    const isProgress = (trial: Trial): boolean =>
      this.scoreOf(trial) < this.scoreOf(current) - leastGain && (current.errors.length > 0 || trial.errors.length === 0);
    const tried: Trial[] = [];
    for (const { decision, option } of round.toSorted((a, b) => a.option.cost - b.option.cost)) {
      if (this.budget.left <= 0) return null;
      const choice = new Map([...current.choice, [decision, option]]);
      const trial = yield* this.try(choice, (system) => !isSwitch(decision) && this.isRefuted(current, system));
      if (trial === null) continue;
      const isDone = problemsOf(trial).length === 0 && trial.doubts <= current.doubts;
      if (isDone && trial.system.nodes.length <= current.system.nodes.length && allows(trial)) return trial;
      // A move may only shift the problem to another zone.
      if (trial.system.nodes.length === current.system.nodes.length) this.learnFrom(trial);
      tried.push(trial);
    }
    const better = this.ranked(tried.filter(isProgress));
    const best = better.find(allows) ?? null;
    const joined = best && !below && (yield* this.joinGrowth(current, best, better));
    return joined && allows(joined) ? joined : best;
  }

  /** If many groups are too small, they grow in one step. Otherwise each would be tried again after every other. */
  private *joinGrowth(current: Trial, best: Trial, better: readonly Trial[]): Steps<Trial | null> {
    const changes = [best, ...better].flatMap(({ choice }) => [...choice].filter(([each, option]) => current.choice.get(each) !== option));
    const growths = uniqueBy(changes, ([decision]) => decision).filter(([, { added, zones }]) => added && !zones);
    if (growths.length < leastJoined) return null;
    const joined = yield* this.try(new Map([...best.choice, ...growths]));
    return joined && joined.errors.length <= best.errors.length && this.scoreOf(joined) < this.scoreOf(best) - leastGain ? joined : null;
  }

  /** Whether the witnesses show that a change is no progress. One that breaks more without any fault may be half of a pair. */
  private isRefuted({ errors, system: before }: Trial, system: System): boolean {
    if (errors.length === 0 || !errors.every((error) => stillStops(system, error) || stillMisses(before, system, error))) return false;
    return this.brokenIn(system) >= this.brokenIn(before) && brokenNeeds(system, []) <= brokenNeeds(before, []);
  }

  private directionsFrom(current: Trial, { banned, below, deadEnd, mayConcede }: Limits): Direction<Move>[] {
    const suspects = suspectsOf(current, problemsOf(current));
    const { openings } = this;
    const isOpened = !openings || [...current.choice].some(([decision, option]) => openings.uses(decision, option));
    const isInReach = ({ isProposal, needsError }: Option): boolean =>
      isProposal ? this.reach === 'any' && mayConcede === true : !needsError || current.errors.length > 0;
    return this.decisions.flatMap((decision) => {
      const delay = decision === banned ? null : decision.delayFor(suspects);
      if (delay === null) return [];
      const isAllowed = (option: Option): boolean => isOpened || openings.uses(decision, option) || openings.prepares(decision, option);
      const isCheaper = (option: Option): boolean => !below || compare(new Map([...current.choice, [decision, option]]), below.choice) < 0;
      const rounds: Move[][] = [];
      for (const option of decision.options().filter(isInReach).filter(isCheaper).filter(isAllowed)) {
        if (option.round !== null) rounds[option.round + delay] = [...(rounds[option.round + delay] ?? []), { decision, option }];
      }
      const all = Array.from(rounds, (round) => round ?? []);
      return { rounds: deadEnd ? all.slice(0, nearRounds.detour) : all, near: nearRounds.step };
    });
  }

  /** Takes back every change that isn't needed, and moves the others as near to the written value as they can be. */
  private *trim(repair: Trial): Steps<Trial> {
    let best = repair;
    for (let before: Trial | null = null; before !== best;) {
      before = best;
      for (const decision of before.choice.keys()) best = yield* this.trimmed(best, decision);
    }
    return best;
  }

  private *trimmed(repair: Trial, decision: Decision): Steps<Trial> {
    const { distance = 0 } = repair.choice.get(decision) ?? {};
    const nearer = Map.groupBy(
      decision.options().filter((option) => option.distance < distance),
      (option) => option.distance,
    );
    const options = [...nearer.values()].slice(-nearerDistances).flat();
    for (const choice of [without(repair.choice, decision), ...options.map((option) => new Map([...repair.choice, [decision, option]]))]) {
      const trial = yield* this.try(choice);
      if (trial && trial !== repair && isAsGood(trial, repair) && compare(trial.choice, repair.choice) <= 0) return trial;
    }
    return repair;
  }

  *try(choice: Choice, isRefuted?: (system: System) => boolean): Steps<Trial | null> {
    const before = this.trials.work;
    const trial = this.trials.of(choice, isRefuted);
    if (this.trials.work === before) return trial;
    this.budget.left--;
    yield;
    return trial;
  }

  private learnFrom({ errors }: Trial): void {
    for (const { replay } of errors) if (replay) this.witnesses.set(JSON.stringify(replay.faults), replay.faults);
  }

  private ranked(trials: readonly Trial[]): Trial[] {
    const compareScores = (a: Trial, b: Trial): number => Math.trunc((this.scoreOf(a) - this.scoreOf(b)) / leastGain);
    return trials.toSorted((a, b) => compareScores(a, b) || a.doubts - b.doubts || compare(a.choice, b.choice));
  }

  private scoreOf(trial: Trial): number {
    const { errors, risks, system } = trial;
    if (errors.length === 0) return weights.risk * risks.length + sumOverloads(trial);
    const hidden = weights.brokenNeed * this.brokenIn(system) + weights.violation * countViolations(trial);
    return weights.error * errors.length + weights.risk * risks.length + hidden + getOrInsert(this.excesses, trial, () => sumExcess(trial));
  }

  /** The needs that the witnesses so far break. */
  private brokenIn(system: System): number {
    const known = getOrInsert(this.broken, system, () => new Map());
    return [...this.witnesses].reduce((sum, [key, faults]) => sum + getOrInsert(known, key, () => brokenNeeds(system, faults)), 0);
  }
}

interface Move {
  readonly decision: Decision;
  readonly option: Option;
}

interface Limits {
  /** The decision that stays as it is written. */
  readonly banned?: Decision;
  /** The repair that it has to be cheaper than. */
  readonly below?: Trial;
  /** Set once no step is left that needs no consent. */
  readonly mayConcede?: true;
  /** The version that a detour tries to get around. A detour only tries the near rounds, and ends if it comes back there. */
  readonly deadEnd?: Trial;
}

function without(choice: Choice, decision: Decision): Choice {
  return new Map([...choice].filter(([each]) => each !== decision));
}

export function problemsOf({ errors, risks }: Version): Finding[] {
  return [...errors, ...risks];
}

export function isAsGood(trial: Trial, repair: Trial): boolean {
  const isSound = trial.errors.length === 0 && trial.risks.length <= repair.risks.length && trial.doubts <= repair.doubts;
  return isSound && trial.isHarmless() && trial.countConcessions() <= repair.countConcessions();
}

function problemKeysOf(version: Version): Set<string> {
  return new Set(problemsOf(version).map(keyOf));
}

/** Equal for versions with the same problems. */
function problemsKey(version: Version): string {
  return `${[...problemKeysOf(version)].sort()}`;
}

function hasAllProblemsOf(known: Version, version: Version): boolean {
  const own = problemKeysOf(version);
  return [...problemKeysOf(known)].every((key) => own.has(key));
}

function changesBeyond(known: Trial, { choice }: Trial): number {
  return [...choice].filter(([decision, option]) => known.choice.get(decision) !== option).length;
}

function switchesOf({ choice }: Trial): Decision[] {
  return [...choice.keys()].filter(isSwitch);
}

/** By the cost of the added nodes, then by their number, and then by the size and the number of the changes. */
function compare(a: Choice, b: Choice): number {
  const editsOf = (choice: Choice): number => [...choice.values()].flatMap(({ edits }) => edits).length;
  const costOf = (choice: Choice): number => [...choice.values()].reduce((sum, { cost }) => sum + cost, 0);
  return compareNodes(a, b) || costOf(a) - costOf(b) || a.size - b.size || editsOf(a) - editsOf(b);
}

function compareNodes(a: Choice, b: Choice): number {
  const sumOf = (choice: Choice, key: 'cost' | 'nodes'): number =>
    [...choice.values()].reduce((sum, { added }) => sum + (added?.[key] ?? 0), 0);
  return sumOf(a, 'cost') - sumOf(b, 'cost') || sumOf(a, 'nodes') - sumOf(b, 'nodes');
}
