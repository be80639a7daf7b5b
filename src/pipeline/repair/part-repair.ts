import { isUndecided } from '../../analysis/checks/undecided.ts';
import type { Steps } from '../../analysis/fixes/search-step.ts';
import type { Obstacle } from '../../analysis/goals/recovery/obstacles.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { Finding, TextEdit } from '../../findings/finding.ts';
import type { ForbiddingFigure, Proposal, RepairChange, RepairGoal, SystemRepair } from '../../findings/repair.ts';
import type { System } from '../../language/model/system.ts';
import { describePrice, outgrows } from './concessions.ts';
import { type RepairSteps, replayFindings } from './confirm.ts';
import { type Decision, isSwitch, type Option } from './decision.ts';
import { decisionsOf } from './decisions.ts';
import { addMargins, removeRisks } from './margins.ts';
import { findObstacles, locateFigure, removeObstacles } from './obstacles.ts';
import { createRepair, growthOf } from './outcomes.ts';
import { type Addition, acceptLostWrites, fixAdditions, loosenNeeds, retireRoles, zoneAdditions } from './proposals.ts';
import { type Budget, type Openings, problemsOf, Search } from './search.ts';
import { explainSize } from './sizes.ts';
import { followSuggestions, limitWaits } from './suggestions.ts';
import { suspectsOf } from './suspects.ts';
import { goalOf, hasProblem, type Subject, type Trial, Trials, tolerate, type Version, versionOf } from './trials.ts';
import { listEdits } from './write-edits.ts';

/* The order in which one part of a system is repaired: facts, suggestions, local changes, copies, other regions, further zones. */

/** The versions of a part that are checked for its own decisions, and half as many for each proposal. Large parts get fewer. */
const mostTrials = { versions: 400, nodes: 100_000, least: 40 };

/** How often a search is repeated after a run has refuted its result, and how often new obstacles are removed. */
const mostRounds = 3;

export interface PartRepair {
  /** Two if some of the errors can be repaired without the others. */
  readonly repairs: readonly SystemRepair[];
  readonly edits: readonly TextEdit[];
}

/** The end of one search. */
interface Found {
  readonly trials: Trials;
  readonly decisions: readonly Decision[];
  readonly search: Search;
  readonly best: Trial;
  /** Before its margins were added. */
  readonly least: Trial;
}

export class PartRepairer {
  private readonly allTrials = new Set<Trials>();
  private readonly subject: Subject;
  private readonly start: Version;

  /** @param shared the constants that have to stay as they are. */
  constructor(
    subject: Subject,
    version: Version,
    private readonly shared: ReadonlySet<string>,
  ) {
    // An old warning is no reason for a larger repair of an error, unless it is about load.
    const isOld = ({ replay }: Finding): boolean =>
      !replay || (version.errors.length > 0 && !['load', 'backlog'].includes(replay.measure.kind));
    [this.subject, this.start] = tolerate(
      subject,
      version,
      version.warnings.filter((each) => !isUndecided(each) && isOld(each)),
    );
  }

  *run(): RepairSteps<PartRepair> {
    const { start, subject } = this;
    const obstacles = findObstacles(start);
    const figures = obstacles.filter((each) => each.kind === 'figure');
    const fixed = figures.filter((figure) => locateFigure(start.checked.code, figure).length === 0);
    if (fixed.length > 0) return yield* this.giveUp(listForbidden(start, fixed), { obstacles: fixed });
    const early =
      !obstacles.some(isRare) && (yield* this.propose(removeObstacles(subject.text, start, obstacles) ?? limitWaits(subject, start)));
    if (early) return early;
    if (figures.length > 0 && !obstacles.some(isRare)) return yield* this.giveUp(listForbidden(start, figures), { obstacles: figures });
    const suggested = yield* this.propose(yield* followSuggestions(subject, start));
    if (suggested) return suggested;
    const budget = budgetFor(start.system);
    const found = yield* this.search(new Trials(subject, start), budget, 'local');
    if (found.best.errors.length === 0) return (yield* this.proposeSmaller(found)) ?? (yield* this.confirm(found));
    return (yield* this.lookFurther(found)) ?? (yield* this.explainFailure(found, budget));
  }

  /** A proposal has to save more than the node that it retires. */
  private *proposeSmaller({ best }: Found): Steps<PartRepair | null> {
    const { addedNodes } = growthOf(this.start.system, best.system);
    for (const addition of retireRoles(this.subject.text, this.start, best.system)) {
      const proposed = yield* this.propose(addition);
      if (proposed?.repairs.every((each) => each.addedNodes < addedNodes - 1)) return proposed;
    }
    return null;
  }

  private *confirm(first: Found): RepairSteps<PartRepair> {
    const { start, subject } = this;
    if (first.best.choice.size === 0) return { repairs: [this.describeUnchanged('sound', first.best.risks)], edits: [] };
    let found = first;
    for (let round = 1; ; round++) {
      const { best, decisions } = found;
      const repair = yield* this.describe(found, []);
      const isProposal = repair.outcome === 'proposed';
      // Once a run has refuted the checks, a proposal needs one too.
      if (isProposal && round === 1) return { repairs: [repair], edits: [] };
      const replays = yield* replayFindings(subject, { ...start, risks: start.risks.filter((risk) => !hasProblem(best, risk)) }, best.text);
      if (replays.every(({ outcome }) => outcome !== 'harm'))
        return { repairs: [{ ...repair, replays }], edits: isProposal ? [] : (listEdits(subject.text, best.choice) ?? []) };
      const rest = decisions.map((decision) => ruleOut(decision, best.choice.get(decision)));
      const next = round < mostRounds ? yield* this.search(new Trials(subject, start), budgetFor(start.system), 'local', rest) : null;
      if (next === null || next.best.errors.length > 0 || [subject.text, best.text].includes(next.best.text))
        return {
          repairs: [{ ...this.describeUnchanged(start.errors.length > 0 ? 'impossible' : 'sound', problemsOf(start)), replays }],
          edits: [],
        };
      found = next;
    }
  }

  private *lookFurther(failed: Found): Steps<PartRepair | null> {
    const {
      start,
      subject: { text },
    } = this;
    const obstacles = findObstacles(failed.best, true);
    const ofObstacles = removeObstacles(text, start, obstacles);
    const withCopies = !obstacles.some(isRare) && (yield* this.propose(ofObstacles));
    if (withCopies) return withCopies;
    const { groups } = suspectsOf(failed.best, failed.best.errors);
    const loosened = yield* this.propose(loosenNeeds(text, start, groups));
    if (loosened) return loosened;
    const far = yield* this.search(failed.trials, halve(budgetFor(start.system)), 'any', failed.decisions);
    if (far.best.errors.length === 0 && far.best.countConcessions() > 0) return { repairs: [yield* this.describe(far, [])], edits: [] };
    for (const addition of groups.size > 0 ? zoneAdditions(text, start, failed.best) : []) {
      const withZones = yield* this.propose(addition, far);
      if (withZones) return withZones;
    }
    const tried = new Set(failed.trials.all.map((trial) => trial.text));
    yield;
    const fixes = uniqueBy(fixAdditions(this.subject, start), (each) => each.text).filter((each) => !tried.has(each.text));
    for (const addition of [obstacles.some(isRare) ? ofObstacles : null, ...fixes, acceptLostWrites(failed.trials)]) {
      const proposed = yield* this.propose(addition);
      if (proposed) return proposed;
    }
    return null;
  }

  /**
   * Removes the obstacles that only show with an addition, and searches for the changes that it still needs.
   * @param failed the search without it, if it adds zones.
   */
  private *propose(addition: Addition | null, failed?: Found, round: number = 1): Steps<PartRepair | null> {
    if (addition === null) return null;
    const subject = { ...this.subject, uri: `${this.subject.uri}~proposed`, text: addition.text };
    const version = versionOf(subject);
    yield;
    if (version === null) return null;
    const more =
      round < mostRounds &&
      removeObstacles(
        addition.text,
        version,
        findObstacles(version).filter((each) => !isRare(each)),
      );
    if (more) return yield* this.propose({ ...more, proposals: [...addition.proposals, ...more.proposals] }, undefined, round + 1);
    const decisions = decisionsOf(version, this.shared);
    const openings = failed && zoneOpenings(failed, version, decisions);
    const found = yield* this.search(new Trials(subject, version), halve(budgetFor(version.system)), 'any', decisions, openings);
    return found.best.errors.length === 0 ? { repairs: [yield* this.describe(found, addition.proposals)], edits: [] } : null;
  }

  private *explainFailure(found: Found, budget: Budget): RepairSteps<PartRepair> {
    const left = remainingOf(this.start, found.best);
    const obstacles = findObstacles(found.best, true).filter((each) => each.kind === 'figure');
    if (budget.left <= 0 && obstacles.length === 0) return yield* this.giveUp(left, { outcome: 'unfinished' });
    return yield* this.giveUp(left, { conflict: conflictIn(found), obstacles });
  }

  /** Reports why some errors stay, and repairs the others. */
  private *giveUp(left: readonly Finding[], why: Partial<SystemRepair>): RepairSteps<PartRepair> {
    const failure = { ...this.describeUnchanged('impossible', left), advice: left.flatMap(({ help }) => help ?? []), ...why };
    const [subject, rest] = tolerate(this.subject, this.start, left);
    if (rest.errors.length === 0 || left.length === 0 || why.conflict?.length) return { repairs: [failure], edits: [] };
    const { repairs, edits } = yield* new PartRepairer(subject, rest, this.shared).run();
    return { repairs: [...repairs, failure], edits };
  }

  private *search(
    trials: Trials,
    budget: Budget,
    reach: 'local' | 'any',
    decisions: readonly Decision[] = decisionsOf(trials.start, this.shared),
    openings?: Openings,
  ): Steps<Found> {
    const search = new Search(trials, decisions, budget, reach, openings);
    this.allTrials.add(trials);
    const found = yield* search.run();
    const best = found.errors.length > 0 ? found : yield* removeRisks(search, trials.start, decisions, yield* addMargins(search, found));
    return { trials, decisions, search, best, least: found };
  }

  private *describe({ search, best, least }: Found, proposals: readonly Proposal[]): Steps<SystemRepair> {
    const changes: RepairChange[] = [];
    const inTextOrder = [...best.choice].sort(([, a], [, b]) => (a.edits[0]?.span.start ?? 0) - (b.edits[0]?.span.start ?? 0));
    for (const [decision, option] of inTextOrder) {
      const undone = yield* search.undone(best, decision);
      const problems = undone ? problemsOf(undone) : [];
      const reason = problems.find(({ service }) => service !== undefined) ?? problems[0];
      const price = undone && describePrice(undone.system, best.system, option);
      const sizes = undone ? yield* explainSize(search, decision, { best, least, undone }) : [];
      changes.push({ title: option.title, goal: reason ? goalOf(best.system, reason) : null, price, ...(sizes.length > 0 && { sizes }) });
    }
    const needsConsent = proposals.length > 0 || best.countConcessions() > 0 || outgrows(this.start.system, best.system);
    const outcome = needsConsent ? 'proposed' : 'repaired';
    return { ...this.describeUnchanged(outcome, best.risks), changes, proposals, ...growthOf(this.start.system, best.system) };
  }

  private describeUnchanged(outcome: SystemRepair['outcome'], problems: readonly Finding[]): SystemRepair {
    const trials = [...this.allTrials].reduce((sum, { count }) => sum + count, 0);
    return { ...createRepair(this.subject.name, outcome), unmet: problems.map(({ message }) => message), trials };
  }
}

/** After a run has refuted a repair, its settings stay as they are written, and its groups grow by half as much again. */
function ruleOut(decision: Decision, refuted: Option | undefined): Decision {
  if (refuted === undefined) return decision;
  const least = 1.5 * (refuted.added?.nodes ?? Infinity);
  return { ...decision, options: () => decision.options().filter(({ distance }) => distance >= least) };
}

/** A standby without any lag is rarely to be had. */
function isRare(obstacle: Obstacle): boolean {
  return obstacle.kind === 'standby' && obstacle.rpo === 0;
}

function listForbidden({ errors }: Version, figures: readonly ForbiddingFigure[]): Finding[] {
  return errors.filter(({ service, faultModel = null }) =>
    figures.some((each) => each.service === service && each.faultModel === faultModel),
  );
}

function halve({ left }: Budget): Budget {
  return { left: left / 2 };
}

/** Empty zones change nothing, so until a group moves there, only what has helped without them is tried again, and idle switches. */
function zoneOpenings(failed: Found, { system }: Version, decisions: readonly Decision[]): Openings {
  const known = new Set(failed.best.system.zones.map(({ name }) => name));
  const { start, all } = failed.trials;
  const idle = all.filter(({ choice, errors }) => choice.size === 1 && errors.length <= start.errors.length);
  const switches = idle.flatMap(({ choice }) => [...choice.keys()].filter(isSwitch));
  const helpful = new Set([...failed.best.choice.keys(), ...switches].map((decision) => decisions[failed.decisions.indexOf(decision)]));
  return {
    uses: (_, { zones = [] }) => zones.some((zone) => !known.has(system.zones[zone]?.name ?? '')),
    prepares: (decision) => helpful.has(decision),
  };
}

/** The user's own errors about the goals that the closest version still misses. */
function remainingOf(start: Version, closest: Version): Version['errors'] {
  const keyOf = (error: Finding): string => JSON.stringify({ ...goalOf(start.system, error), code: null });
  const missed = new Set(closest.errors.map(keyOf));
  const same = start.errors.filter((error) => missed.has(keyOf(error)));
  return same.length > 0 ? same : start.errors;
}

function budgetFor({ nodes }: System): Budget {
  return { left: Math.max(mostTrials.least, Math.min(mostTrials.versions, Math.floor(mostTrials.nodes / nodes.length))) };
}

/** The goals that the closest version misses, with those that its best rival misses in their place. */
function conflictIn({ trials, best }: Found): RepairGoal[] {
  const goalsOf = ({ checked, system }: Version): Map<string, RepairGoal> => {
    const errors = checked.findings.filter(({ severity, expected }) => severity === 'error' && !expected);
    return new Map(errors.map((error) => goalOf(system, error)).map((goal) => [`${goal.subject} ${goal.faultModel}`, goal]));
  };
  const missed = goalsOf(best);
  // A version that is down without any fault hides its other misses.
  const isUp = (goals: Map<string, RepairGoal>): boolean => [...goals.values()].every(({ faultModel }) => faultModel !== null);
  const rivals = trials.all.filter((trial) => isUp(goalsOf(trial)) && ![...missed.keys()].some((key) => goalsOf(trial).has(key)));
  const fewestFirst = rivals.sort((a, b) => a.errors.length - b.errors.length);
  const isOpen = ({ checked }: Version, { subject, faultModel }: RepairGoal): boolean =>
    checked.services.some(
      ({ name, faultModels }) => name === subject && faultModels.some((each) => each.name === faultModel && each.survives !== true),
    );
  const rival = fewestFirst.find((trial) => trial.errors.length > 0 && ![...missed.values()].some((goal) => isOpen(trial, goal)));
  return rival ? [...missed.values(), ...goalsOf(rival).values()] : [];
}
