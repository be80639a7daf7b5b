import { isLibraryUri } from '../../../base/source.ts';
import { counted, formatDuration, formatRatio } from '../../../base/units.ts';
import { countAmount } from '../../../language/model/amounts.ts';
import type { PlainAction } from '../../../language/model/builtins/fault-actions.ts';
import { faultActionWords } from '../../../language/model/builtins/fault-actions.ts';
import { budgetOf, targetedLinks, targetedNodes } from '../../../language/model/fault-targets.ts';
import { asksForOneRun, type FaultAction, type Scenario } from '../../../language/model/scenario.ts';
import type { Budget, Deployment, System } from '../../../language/model/system.ts';
import { pauseLength, pausesOf } from '../../facts/pauses.ts';
import { effectsOf } from '../../facts/timer-code.ts';
import { durationRange } from '../../facts/timer-durations.ts';
import { deploymentsBehind, faultNouns, protocolsBehind, targetsOf } from './fault-coverage.ts';

/** One kind of fault that a budget allows, as a run has to inject it. A `timing` budget can allow three kinds. */
export interface Fault {
  readonly noun: string;
  readonly budget: Budget;
  /** Whether an action or another budget has this kind of fault. If so, its strength, and otherwise null. */
  readonly inAction: (action: PlainAction) => number | null;
  readonly inBudget: (budget: Budget) => number | null;
  readonly format: (strength: number) => string;
}

/** A run counts if it reaches this share of the strength and length that the budget allows. */
const nearly = 0.9;

/** Timers above ten minutes are for housekeeping, and no run is expected to outlast them. In ns. */
const maxTimer = 600e9;

/** `chaos` ends a fault after at most this many mean times between faults. */
const chaosLength = 3;

/** The faults of a budget that `faultNouns` names. */
export function faultsOf(budget: Budget): Fault[] {
  return faultNouns(budget).map((noun): Fault => {
    const inBudget = (strength: (other: Budget) => number | null) => (other: Budget) =>
      other.kind === budget.kind ? strength(other) : null;
    if (noun === 'pauses') {
      const inAction = (action: PlainAction): number | null => (action.kind === 'pause' ? action.for : null);
      return { noun, budget, inAction, inBudget: inBudget((other) => ('pause' in other && other.pause) || null), format: formatDuration };
    }
    return {
      noun,
      budget,
      inAction: (action) => (budgetOf(action) === budget.kind ? strengthOf(action) : null),
      inBudget: inBudget((other) => ('probability' in other ? other.probability : other.kind === 'timing' ? other.factor : 1)),
      format: budget.kind === 'timing' ? (factor) => `${factor}×` : formatRatio,
    };
  });
}

function strengthOf(action: PlainAction): number | null {
  if (action.kind === 'omission') return action.share;
  if (action.kind === 'slow') return action.factor;
  if (action.kind === 'loss' || action.kind === 'duplicate') return action.message === null ? action.probability : null;
  return action.kind === 'pause' || action.kind === 'skew' ? null : 1;
}

export function clockSkew(budget: Budget): Fault {
  return {
    noun: 'clock skew',
    budget,
    inAction: (action) => (action.kind === 'skew' ? Math.abs(action.offset) : null),
    inBudget: (other) => ('skew' in other && other.skew) || null,
    format: formatDuration,
  };
}

/** A member that sends but doesn't receive. `chaos` drops messages on the side of its budget, and an exploration drops any of them. */
export function deafness(budget: Budget): Fault {
  return {
    noun: 'deafness',
    budget,
    inAction: (action) => (action.kind === 'omission' && action.side === 'receive' ? action.share : null),
    inBudget: (other) => (other.kind === 'omission' && other.side !== 'send' ? 1 : null),
    format: formatRatio,
  };
}

/** Whether runs put a fault to the test. If not, `shortfall` says why the first scenario that injects it doesn't count. */
export interface RunCoverage {
  readonly isCovered: boolean;
  readonly shortfall: string | null;
}

/** A run covers a fault if it injects it about as strongly and for about as long as the budget allows, and checks something. */
export function runCoverage(system: System, deployment: Deployment, fault: Fault): RunCoverage {
  const shortfalls = system.scenarios.flatMap((scenario) => {
    const all = [scriptedShortfall(system, deployment, fault, scenario), chaosShortfall(system, deployment, fault, scenario)];
    const found = all.includes(null) ? null : all.find((each) => each !== undefined);
    if (found === undefined) return [];
    const reason = found ?? (checksSomething(system, deployment, scenario) ? null : 'has no `expect` line about all of its runs');
    return [reason === null ? null : `\`${scenario.name}\` ${reason}`];
  });
  const isCovered = shortfalls.includes(null) || isExplored(system, fault);
  return { isCovered, shortfall: isCovered ? null : (shortfalls[0] ?? null) };
}

/**
 * How many of a budget's nodes or zones may fail at once, and the most that the actions of one of these scenarios affect at once.
 * If the budget includes members of the deployment, only they count. A fault of the whole network counts as one.
 */
export function injectedAtOnce(
  system: System,
  deployment: Deployment,
  budget: Budget,
  scenarios: readonly Scenario[],
): { readonly most: number; readonly allowed: number } {
  // An outage crashes the nodes of its zone.
  const injects = ({ action }: FaultAction): boolean =>
    budgetOf(action) === budget.kind || (action.kind === 'outage' && budget.kind === 'crash');
  if (!('count' in budget))
    return { most: Number(scenarios.some(({ actions }) => actions.some(injects))), allowed: Number(budget.kind === 'partition') };
  const { count, zones } = budget.kind === 'outage' ? budget : (budget.whole ?? { count: budget.count, zones: null });
  const targets = new Set(targetsOf(system, budget));
  const members = new Set(deploymentsBehind(system, deployment).flatMap((each) => each.members.filter((node) => targets.has(node))));
  const relevant = members.size > 0 ? members : targets;
  const units = (zones?.map((zone) => system.zones[zone]?.nodes ?? []) ?? [...targets].map((node) => [node]))
    .map((nodes) => nodes.filter((node) => relevant.has(node)))
    .filter(({ length }) => length > 0);
  const affected = (actions: readonly FaultAction[]): number => {
    const hit = new Set(actions.flatMap(({ action }) => targetedNodes(action, system)));
    return units.filter((nodes) => nodes.every((node) => hit.has(node))).length;
  };
  let most = 0;
  for (const scenario of scenarios) {
    const own = scenario.actions.filter((each) => injects(each) || (each.action.kind === 'crash' && 'coversCrashes' in budget));
    for (const { at } of own) {
      const active = own.filter((each) => each.at <= at && at < each.at + lengthOf(scenario, each));
      // An action that selects its nodes during the run may select only one.
      const picked = active.filter((each) => each.choices?.length && affected([each]) > 0);
      most = Math.max(most, Math.min(affected(active), countPicked(picked) + affected(active.filter(({ choices }) => !choices?.length))));
    }
  }
  return { most, allowed: Math.min(count, units.length) };
}

/** Whether a scenario runs long enough for the timers of a deployment to fire. */
export function outlastsTimers(system: System, deployment: Deployment, { duration }: Scenario): boolean {
  return duration >= reactionTime(system, deployment);
}

/** The properties of library protocols have been tested already, so a scenario for them must say what it expects. */
function checksSomething(system: System, deployment: Deployment, { expectations }: Scenario): boolean {
  return (
    expectations.some((each) => !asksForOneRun(each)) ||
    protocolsBehind(system, deployment).some(({ invariants, eventualities, responses, persistences }) =>
      [...invariants, ...eventualities, ...responses, ...persistences].some(({ span }) => !isLibraryUri(span.uri)),
    )
  );
}

function isExplored(system: System, fault: Fault): boolean {
  const { kind } = fault.budget;
  return system.explorations.some(({ faults, duplicates, partitions, duration }) => {
    const isLeftOut =
      (kind === 'duplicate' && duplicates === 0) || (kind === 'partition' && partitions === 0) || (kind === 'timing' && duration === null);
    // The explorer tries every loss and every duplicate, however small their probability is.
    const isEnough = (other: Budget): boolean =>
      'probability' in other ? other.kind === kind && other.probability > 0 : allows(other, fault);
    return !isLeftOut && fault.noun !== 'clock skew' && system.faultModels[faults ?? -1]?.budgets.some(isEnough);
  });
}

function allows(other: Budget, { budget, inBudget }: Fault): boolean {
  const count = (of: Budget): number => ('count' in of ? of.count : 1);
  return (inBudget(other) ?? -1) >= nearly * (inBudget(budget) ?? 0) && count(other) >= count(budget);
}

/** What the scenario's own actions lack; null if nothing, and undefined if none of them injects the fault. */
function scriptedShortfall(system: System, deployment: Deployment, fault: Fault, scenario: Scenario): string | null | undefined {
  const { budget, inAction, inBudget, format } = fault;
  const targets = new Set(targetsOf(system, budget) ?? deployment.members);
  const members = new Set(deployment.members.filter((node) => targets.has(node)));
  const touched = ({ action }: FaultAction): readonly number[] => {
    const links = targetedLinks(action);
    const nodes = links ? [...links.from, ...links.to] : action.kind === 'partition' ? deployment.members : targetedNodes(action, system);
    return nodes.filter((node) => members.has(node));
  };
  const injecting = scenario.actions.filter((each) => inAction(each.action) !== null && touched(each).length > 0);
  if (injecting.length === 0) return undefined;
  const allowed = inBudget(budget) ?? 0;
  const strong = injecting.filter(({ action }) => (inAction(action) ?? 0) >= nearly * allowed);
  if (strong.length === 0) {
    const most = Math.max(...injecting.map(({ action }) => inAction(action) ?? 0));
    return `injects only ${format(most)} of the allowed ${format(allowed)}`;
  }
  const needed = neededLength(system, deployment, fault);
  const long = strong.filter((each) => lengthOf(scenario, each) >= nearly * needed);
  if (long.length === 0) {
    const most = Math.max(...strong.map((each) => lengthOf(scenario, each)));
    return `injects the fault for only ${formatDuration(most)}, and it must last ${formatDuration(needed)}`;
  }
  if (!('count' in budget) || budget.kind === 'outage' || budget.whole) return null;
  const wanted = Math.min(budget.count, members.size);
  const picked = long.filter(({ choices }) => choices?.some(({ one }) => one));
  const hit = countPicked(picked) + new Set(long.filter((each) => !picked.includes(each)).flatMap(touched)).size;
  return hit >= wanted ? null : `injects the fault into only ${counted(hit, 'member')} of the allowed ${wanted}`;
}

/** Like `scriptedShortfall`, for the faults that come from the scenario's fault model. */
function chaosShortfall(system: System, deployment: Deployment, fault: Fault, scenario: Scenario): string | null | undefined {
  const draws = (other: Budget): boolean =>
    allows(other, fault) && !(fault.noun === 'deafness' && 'side' in other && other.side === 'both');
  const drawn = system.faultModels[scenario.faults ?? -1]?.budgets.find(draws);
  if (drawn === undefined) return undefined;
  // The loss and duplication of a scenario's fault model apply to the whole run, with or without `chaos`.
  if (drawn === fault.budget && 'probability' in drawn && scenario.duration >= nearly * neededLength(system, deployment, fault))
    return null;
  const shortfalls = scenario.actions.flatMap(({ at, action }) => {
    if (action.kind !== 'chaos') return [];
    const needed = neededLength(system, deployment, fault);
    const length = Math.max(0, Math.min(action.until ?? scenario.duration, scenario.duration) - at);
    const gap = 1e9 / action.rate;
    if (length < nearly * needed) return [`runs \`chaos\` for only ${formatDuration(length)}, and it must last ${formatDuration(needed)}`];
    if (length * scenario.seeds < gap) return ['has a `chaos` rate at which its runs may have no fault at all'];
    const isBrief =
      'recovers' in drawn && drawn.recovers && drawn.kind !== 'timing' && chaosLength * gap < reactionTime(system, deployment);
    return [isBrief ? 'has a `chaos` rate at which faults end before the timers of the protocol fire' : null];
  });
  return shortfalls.includes(null) ? null : shortfalls[0];
}

/** The time until an action ends by itself, is undone, or the run ends. */
function lengthOf({ actions, duration }: Scenario, { at, action }: FaultAction): number {
  const own = 'for' in action ? action.for : 'until' in action && action.until !== null ? action.until - at : null;
  const undoes = (later: FaultAction): boolean =>
    later.at >= at &&
    faultActionWords[later.action.kind].ends === budgetOf(action) &&
    !('nodes' in later.action && 'nodes' in action && !later.action.nodes.some((node) => action.nodes.includes(node)));
  return Math.max(0, Math.min(own ?? Infinity, duration - at, ...actions.filter(undoes).map((later) => later.at - at)));
}

/** The limit of the budget, or else long enough for the protocol to notice the fault and to react to it. */
function neededLength(system: System, deployment: Deployment, { noun, budget }: Fault): number {
  if (budget.kind === 'partition' && budget.for !== null) return budget.for;
  return (noun === 'pauses' && 'pause' in budget && budget.pause) || 2 * reactionTime(system, deployment);
}

/** The longest timer or stated pause of a deployment and of those that it uses, and at least a few round trips. */
export function reactionTime(system: System, deployment: Deployment): number {
  const times = deploymentsBehind(system, deployment).flatMap((each) => {
    const protocol = system.protocols[each.protocol];
    const delays = new Set(protocol ? effectsOf(protocol).flatMap(({ sets }) => sets.map(({ delay }) => delay)) : []);
    return [
      ...[...delays].map((delay) => durationRange(system, each, delay)?.longest ?? 0),
      ...pausesOf(system, each).pauses.map((pause) => pauseLength(pause, 'silent').p99),
    ];
  });
  return Math.max(10 * (system.timing.delay ?? 1e6), ...times.filter((time) => time <= maxTimer));
}

/** How many nodes these actions select at least. */
function countPicked(actions: readonly FaultAction[]): number {
  return actions.reduce((sum, { action, choices: [choice] = [] }) => {
    if (!choice?.amount || choice.state || !('nodes' in action) || !action.nodes) return sum + 1;
    return sum + Math.min(action.nodes.length, countAmount(choice.amount, action.nodes.length));
  }, 0);
}
