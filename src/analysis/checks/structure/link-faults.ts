import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { formatDuration } from '../../../base/units.ts';
import { type PlainAction, withDefaultArguments } from '../../../language/model/builtins/fault-actions.ts';
import { isWithinCuts } from '../../../language/model/cut-links.ts';
import { median } from '../../../language/model/distributions.ts';
import { excessOf, missingBudget } from '../../../language/model/fault-budget.ts';
import { budgetOf, targetedLinks } from '../../../language/model/fault-targets.ts';
import type { FaultAction, Scenario } from '../../../language/model/scenario.ts';
import type { Budget, FaultModel, LinkAttributes, System } from '../../../language/model/system.ts';
import { nameBudget } from '../../../language/model/text/fault-verbs.ts';
import { activeBefore, endOf, type UncoveredFault } from './beyond-limits.ts';
import { listedNodes } from './names.ts';

/*
 * Whenever an action begins, every link that loses, duplicates or delays messages needs an explanation: either a budget of the
 * network, or a faulty node at one of its ends. These nodes must fit into the budgets together with all other faulty nodes.
 */

/** One direction of a link. Links of the same `group` have the same class, faults and budgets. */
type Link = readonly [from: number, to: number, linkClass: number, group?: string];

const nodeActions = { omission: 'omission', timing: 'slow', byzantine: 'byzantine' } as const;

interface FaultyNode {
  readonly kind: keyof typeof nodeActions;
  readonly node: number;
  /** The word of the budget that allows it. */
  readonly verb: string;
}

/** A fault of a link that no budget of the network covers. Any one of the `causes` would explain it. */
interface FaultyLink {
  readonly link: Link;
  readonly causes: readonly FaultyNode[];
  readonly effect: 'lost' | 'duplicated' | 'late';
  /** How long a late message takes, and how long the model lets it take, in ns. */
  readonly wait: number;
  readonly longest: number;
}

/** These limits keep the check fast in large systems. Reaching one can hide a warning, but never causes one. */
const sampledNodes = 48;
const maxSteps = 200;

/** Why the faults of links exceed the model once this action begins. Null if they don't, or if only earlier actions are to blame. */
export function uncoveredLinks(system: System, scenario: Scenario, model: FaultModel, timed: FaultAction): UncoveredFault | null {
  if (!targetedLinks(timed.action) && budgetOf(timed.action) === null) return null;
  // A condition may become true after GST.
  const own = timed.when ? { ...timed, at: Math.max(timed.at, Math.min(scenario.duration, system.timing.gst ?? 0)) } : timed;
  const unexplained = (active: readonly FaultAction[]): FaultyLink | undefined => {
    const faulty = active.flatMap((each) => faultyLinks(system, scenario, model, active, each, own.at));
    return faulty.find(({ causes }) => causes.length === 0) ?? (fits(system, model, active, faulty, own) ? undefined : faulty.at(-1));
  };
  const before = activeBefore(scenario, timed);
  const together = unexplained([...before, own]);
  const found = together && unexplained(before) ? unexplained([own]) : together;
  if (!found) return null;
  const { link, causes, effect, wait, longest } = found;
  const messages = `messages from ${listedNodes(system, [link[0]])} to ${listedNodes(system, [link[1]])}`;
  if (causes.length > 0) {
    return {
      reason: `${messages} can only be ${effect} if one more node is faulty than its budgets allow`,
      change: `Inject fewer faults at once, raise the \`${causes[0]?.verb}\` budget of \`${model.name}\``,
    };
  }
  if (effect === 'late') {
    return {
      reason: `${messages} take at most ${formatDuration(longest)} under it, but about ${formatDuration(wait)} here`,
      change: `Raise the \`delay\` of \`timing\`, add \`partition with (for: ${formatDuration(wait)})\` to \`${model.name}\``,
    };
  }
  return {
    reason: `none of its budgets allows ${messages} to be ${effect}`,
    change: `Add a \`${nameBudget({ kind: budgetOf(timed.action) ?? 'timing' })}\` budget for these nodes to \`${model.name}\``,
  };
}

function faultyLinks(
  system: System,
  scenario: Scenario,
  model: FaultModel,
  active: readonly FaultAction[],
  timed: FaultAction,
  now: number,
): FaultyLink[] {
  const { action } = timed;
  const isLate = ['delay', 'hold', 'slow'].includes(action.kind) && system.timing.delay !== null;
  const effect = isLate ? 'late' : action.kind === 'loss' ? 'lost' : action.kind === 'duplicate' ? 'duplicated' : null;
  if (!effect || endOf(timed) <= now || missingBudget(timed, model) || isWithinCuts(system, model, scenario.actions, timed)) return [];
  const bound = system.timing.delay ?? 0;
  const budgets = model.budgets.filter((budget) => !missingBudget(timed, { ...model, budgets: [budget] }));
  const links = linksOf(system, model, active, action);
  const waits = new Map<string | Link, number>();
  const faulty = links.flatMap((link): FaultyLink[] => {
    const wait = isLate ? getOrInsert(waits, link[3] ?? link, () => transitTime(system, scenario, active, link, now)) : 0;
    if (isLate && wait <= bound) return [];
    const causes: FaultyNode[] = [];
    let longest = bound;
    for (const budget of budgets) {
      for (const node of [link[0], link[1]]) {
        if ('nodes' in budget && budget.nodes && !has(budget.nodes, node)) continue;
        const limit = longestWait(budget, bound, node === link[0]);
        longest = Math.max(longest, limit);
        if (wait > limit || (budget.kind === 'omission' && budget.side === (node === link[0] ? 'receive' : 'send'))) continue;
        if (!('count' in budget)) return [];
        causes.push({ kind: budget.kind as FaultyNode['kind'], node, verb: nameBudget(budget) });
      }
    }
    return [{ link, causes, effect, wait, longest }];
  });
  // If a run chooses among the links, one allowed choice is enough.
  return timed.choices && faulty.filter(({ causes }) => causes.length === 0).length < links.length ? [] : faulty;
}

/** How long a message can take under a budget, in ns. A slow node delays only the messages that it sends. */
function longestWait(budget: Budget, bound: number, isSender: boolean): number {
  if (budget.kind === 'partition') return bound + (budget.for ?? Number.POSITIVE_INFINITY);
  if (budget.kind === 'timing') return bound * (isSender ? budget.factor : 1) + (budget.pause ?? 0);
  return budget.kind === 'byzantine' ? Number.POSITIVE_INFINITY : bound;
}

const sets = new WeakMemo<readonly number[], ReadonlySet<number>>();
const has = (nodes: readonly number[], node: number): boolean => sets.get(nodes, () => new Set(nodes)).has(node);

function affects(action: PlainAction, [from, to]: Link): boolean {
  const ends = targetedLinks(action);
  if (!ends) return action.kind === 'slow' && has(action.nodes, from);
  const leads = (a: number, b: number): boolean => has(ends.from, a) && has(ends.to, b);
  return leads(from, to) || (action.kind === 'slow' && !action.one_way && leads(to, from));
}

/** The links that an action affects. In a complete network, a few nodes stand for all that no budget or action tells apart. */
function linksOf({ network }: System, { budgets }: FaultModel, active: readonly FaultAction[], action: PlainAction): Link[] {
  const ends = targetedLinks(action);
  if (!ends) return [];
  const links: Link[] = [];
  if (network.complete) {
    const lists = [...budgets, ...active.map((each) => each.action)].flatMap((each) => Object.values(each).filter(Array.isArray));
    const kindOf = (node: number): number => network.kind[node] as number;
    const similar = Map.groupBy(
      [...new Set([...ends.from, ...ends.to])],
      (node) => `${kindOf(node)} ${lists.map((list) => has(list, node))}`,
    );
    const groups = [...similar.values()].map((group) => group.slice(0, Math.max(2, sampledNodes / similar.size)));
    for (const from of groups) {
      for (const to of groups) {
        const group = `${from[0]} ${to[0]}`;
        for (const a of from)
          for (const b of to) links.push([a, b, network.pairClass[kindOf(a) * network.kinds + kindOf(b)] as number, group]);
      }
    }
  } else {
    network.from.forEach((a, at) => {
      const [b, linkClass] = [network.to[at] as number, network.linkClass[at] as number];
      links.push([a, b, linkClass]);
      if (!network.directed[at]) links.push([b, a, linkClass]);
    });
  }
  return links.filter((link) => link[0] !== link[1] && affects(action, link));
}

/**
 * The longest time after GST that a message of median latency spends on a link, in ns. As in the simulator, it waits until no `hold`
 * is left, and then meets the slowdowns and delays of that moment.
 */
function transitTime({ network, timing }: System, { duration }: Scenario, active: readonly FaultAction[], link: Link, now: number): number {
  const gst = timing.gst ?? 0;
  const latency = Math.min(timing.delay ?? 0, median((network.classes[link[2]] as LinkAttributes).latency));
  const faults = active.filter(({ action }) => affects(action, link));
  const typeOf = ({ action }: FaultAction): string | null => ('message' in action ? action.message : null);
  // The worst time to send is at the start of a `hold`, or as close to GST as a fault lasts.
  const times = faults.map((each) => (each.action.kind === 'hold' ? each.at : Math.max(now, Math.min(gst, duration, endOf(each) - 1))));
  let longest = 0;
  for (const type of new Set(faults.map(typeOf))) {
    const met = faults.filter((each) => (typeOf(each) ?? type) === type);
    for (const sent of new Set(times)) {
      let [released, factor, delay] = [sent, 1, 0];
      const applies = (each: FaultAction): boolean => each.at <= released && released < endOf(each);
      for (const each of met) if (each.action.kind === 'hold' && applies(each)) released = endOf(each);
      for (const { action } of met.filter(applies)) {
        if (action.kind === 'slow') factor *= action.factor;
        if (action.kind === 'delay') delay += action.by;
      }
      if (released >= now) longest = Math.max(longest, released + latency * factor + delay - Math.max(sent, gst));
    }
  }
  return longest;
}

/** Searches for a cause of each faulty link such that the budgets cover all of them, in addition to the active faults of nodes. */
function fits(
  system: System,
  model: FaultModel,
  active: readonly FaultAction[],
  links: readonly FaultyLink[],
  { at, span }: FaultAction,
): boolean {
  const ofNodes = active.filter(({ action }) => !targetedLinks(action));
  let steps = 0;
  const search = (open: readonly FaultyLink[], chosen: readonly FaultyNode[]): boolean =>
    open[0]?.causes.some((cause) => {
      if (++steps > maxSteps) return true;
      const faulty = [...chosen, cause];
      const added = [...Map.groupBy(faulty, ({ kind }) => nodeActions[kind])].map(
        ([kind, group]): FaultAction => ({
          at,
          span,
          action: withDefaultArguments({ kind, nodes: group.map(({ node }) => node), behavior: { kind: 'built-in', name: 'silent' } }),
        }),
      );
      if (excessOf(system, model, [...ofNodes, ...added]).some(({ action }) => added.includes(action))) return false;
      const rest = open.filter(({ causes }) => !causes.some(({ kind, node }) => kind === cause.kind && node === cause.node));
      return search(rest, faulty);
    }) ?? true;
  return search(links, []);
}
