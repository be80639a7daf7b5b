import { formatDuration } from '../../../base/units.ts';
import { Attributes, checked } from '../attributes.ts';
import { bounds } from '../bounds.ts';
import { isBehavior } from '../builtins/behaviors.ts';
import { type Behavior, faultActionWords, type PlainAction, type ReferenceWord } from '../builtins/fault-actions.ts';
import type { ValueWord } from '../builtins/value-word.ts';
import { targetedCopy, targetedLinks } from '../fault-targets.ts';
import type { LinkEnds } from '../network/link-ends.ts';
import { groupLinks } from '../network/link-ends.ts';
import type { LinkFinder } from '../network/link-finder.ts';
import { type FaultAction, listSelections, type NodeChoice } from '../scenario.ts';
import type { Deployment, Network } from '../system.ts';
import type { ActionCode, LinkSelector } from '../system-code.ts';
import type { ExpandContext } from './context.ts';
import { type ActionTarget, expandActionTarget, expandWhen } from './fault-states.ts';
import { checkSlowExternal } from './faults.ts';
import { reportIdleOptions } from './idle-crashes.ts';
import { selectLinks } from './link-selectors.ts';

/** Limits the links of one `churn`, because each of them always has a pending event. */
const maxChurnedPairs = 100_000;

/** Expands a line of a scenario. Named links can take several actions. If there is none, a finding has been reported. */
export function expandActions(
  context: ExpandContext,
  code: ActionCode,
  links: LinkFinder,
  deployments: readonly Deployment[],
): FaultAction[] {
  const [first, ...others] = code.links ? listEnds(context, links.network, code.links).flatMap((ends) => nameEnds(code, ends)) : [];
  const timed = code.links && !first ? null : expandAction(context, code, links, deployments, first);
  return timed ? [timed, ...others.map((ends) => ({ ...timed, action: { ...timed.action, ...ends } }))] : [];
}

type NamedEnds = LinkEnds | (Omit<LinkEnds, 'from'> & { readonly nodes: readonly number[] });

/** The arguments for some links. An action that only affects one direction is needed twice. */
function nameEnds({ action }: ActionCode, { from, to, copy }: LinkEnds): NamedEnds[] {
  const words = faultActionWords[action].arguments;
  if ('nodes' in words) return [{ nodes: from, to, copy }];
  const isBothWays = 'one_way' in words || sameNodes(from, to);
  return [{ from, to, copy }, ...(isBothWays ? [] : [{ from: to, to: from, copy }])];
}

/** A system without `link` lines lists no links, but its `links(a, b)` still have these ends. */
function listEnds(context: ExpandContext, network: Network, selectors: readonly LinkSelector[]): LinkEnds[] {
  const pairs = selectors.filter((selector) => selector.kind === 'between');
  if (!network.complete || pairs.length < selectors.length) return groupLinks(network, selectLinks(context, network, selectors));
  return pairs.map(({ from, to }) => ({ from: context.nodeSet(from) ?? [], to: context.nodeSet(to) ?? [], copy: null }));
}

function expandAction(
  context: ExpandContext,
  code: ActionCode,
  links: LinkFinder,
  deployments: readonly Deployment[],
  ends: NamedEnds | undefined,
): FaultAction | null {
  const at = code.at ? context.number(code.at) : 0;
  if (at === undefined || (code.at && !checked(context, 'at', at, bounds.nonNegative, code.at.span, { kind: 'Duration' }))) return null;
  const sets = code.sets.map((set) => expandActionTarget(context, set, deployments)).filter((set) => set !== null);
  const action = sets.length < code.sets.length ? null : plainAction(context, code, sets, ends);
  if (!action || (action.kind === 'churn' && !isChurnable(context, code, action))) return null;
  if (code.external && !checkSlowExternal(context, code.external, code.span)) return null;
  reportIdle(context, code, action, links);
  reportUntil(context, code, action, at);
  const choices = choicesOf(sets);
  const when = code.when ? expandWhen(context, code.when, deployments) : listSelections(choices).find(({ awaits }) => awaits)?.awaits;
  if (when === null) return null;
  reportIdleOptions(context, code, action, deployments);
  return { at, span: code.span, action, ...(when ? { when } : {}), ...(choices.length > 0 ? { choices } : {}) };
}

/** Lists the action's node sets that are selected at the time of injection. */
function choicesOf(sets: readonly ActionTarget[]): NodeChoice[] {
  return sets.flatMap(({ name, choice }, at) => {
    const index = sets.slice(0, at).filter((before) => before.name === name).length;
    return choice ? [{ argument: name, index, ...choice }] : [];
  });
}

/** Evaluates the arguments of an action. Returns null if a required one has no value. */
function plainAction(context: ExpandContext, code: ActionCode, sets: readonly ActionTarget[], ends?: NamedEnds): PlainAction | null {
  const plain: Record<string, unknown> = { kind: code.action, ...(code.external && { external: code.external }), ...ends };
  for (const [name, word] of Object.entries(faultActionWords[code.action].arguments)) {
    const named = sets.flatMap((set) => (set.name === name ? [set.nodes] : []));
    plain[name] ??= 'example' in word ? plainValue(context, code, name, word) : referenceValue(context, code, word, named);
    if (plain[name] === null && (word.required || word.default !== undefined)) return null;
  }
  return plain as PlainAction;
}

function plainValue(context: ExpandContext, code: ActionCode, name: string, word: ValueWord): unknown {
  if (word.takes === 'Message') return code.message;
  if (word.takes === 'Timer') return code.timer;
  return new Attributes(context, { [name]: word }, code.options).values()[name];
}

/** Resolves an argument that refers to nodes, a zone or a behavior; null if it has no value. `named` holds its node sets. */
function referenceValue(
  context: ExpandContext,
  code: ActionCode,
  { takes, default: otherwise }: ReferenceWord,
  named: readonly (readonly number[])[],
): readonly number[] | readonly (readonly number[])[] | number | Behavior | null {
  switch (takes) {
    case 'sides':
      return named;
    case 'nodes':
    case 'ends':
      return named[0] ?? (otherwise === 'all nodes' ? context.nodes.map(({ index }) => index) : null);
    case 'zone':
      return (code.zone === null ? undefined : context.zone(code.zone)?.index) ?? null;
    case 'behavior':
      return behaviorOf(context, code.behavior ?? otherwise ?? null);
  }
}

/** A built-in behavior or an adversary by name. */
function behaviorOf(context: ExpandContext, name: string | null): Behavior | null {
  const adversary = context.code.adversaries.findIndex((candidate) => candidate.name === name);
  if (adversary >= 0) return { kind: 'adversary', adversary };
  return name !== null && isBehavior(name) ? { kind: 'built-in', name } : null;
}

function isChurnable(context: ExpandContext, { span }: ActionCode, action: PlainAction): boolean {
  const links = targetedLinks(action);
  const most = {
    allowed: `at most ${maxChurnedPairs.toLocaleString('en')} pairs of nodes`,
    holds: (pairs: number) => pairs <= maxChurnedPairs,
  };
  return links === null || checked(context, 'churn', links.from.length * links.to.length, most, span);
}

/** Warns about actions without effect: empty or unlinked sets of nodes (DS2014), and `reorder` on FIFO links (DS2015). */
function reportIdle(context: ExpandContext, code: ActionCode, action: PlainAction, links: LinkFinder): void {
  const idle = (message: string, help: string, span = code.span): void => context.report('DS2014', 'warning', span, message, { help });
  const sets = setsOf(action);
  const empty = action.kind === 'partition' ? sets.every(isEmpty) : sets.some(isEmpty);
  if (empty) {
    idle('This action affects no nodes.', 'Name the nodes that it should affect, or remove the action.');
    return;
  }
  const ends = targetedLinks(action);
  if (!ends) {
    reportLinkOptions(context, code);
    return;
  }
  const { from, to } = ends;
  const bothWays = 'one_way' in action || action.kind === 'churn';
  const classes = [...links.classes(from, to), ...(bothWays ? links.classes(to, from) : [])];
  if (classes.length === 0) {
    const [first, second] = [from[0] as number, to[0] as number];
    if (from.length === 1 && to.length === 1 && first === second) {
      // A node's messages to itself need no link, but a scripted run still has to deliver them.
      if (action.kind === 'deliver') return;
      idle(`This action has no effect: \`${context.nodes[first]?.name ?? ''}\` has no link to itself.`, 'Name two different nodes.');
    } else {
      idle(
        'This action has no effect: no link leads from the first set to the second.',
        'Name the two ends of a link. A path over several links needs an action for each.',
      );
    }
    return;
  }
  const copy = targetedCopy(action);
  if (copy !== null && links.classes(from, to, copy).size + links.classes(to, from, copy).size === 0) {
    idle(`This action has no effect: these nodes have no parallel link with the number ${copy}.`, '`copy` counts from 0.');
  }
  const isKnown = code.sets.every(({ choice }) => choice === null);
  if ('one_way' in action && action.one_way && isKnown && sameNodes(from, to)) {
    idle(
      '`one_way` has no effect: both sets are the same, so every link is affected in both directions.',
      'Name two different sets, or remove `one_way`.',
    );
  }
  if (action.kind === 'reorder' && action.probability === 1 && action.message === null) {
    idle('This action reorders nothing: it delays every message, so none overtakes another.', 'Choose a `probability` below 100%.');
  }
  if (action.kind === 'reorder' && classes.every((linkClass) => links.attributes(linkClass).fifo)) {
    context.report('DS2015', 'warning', code.span, 'This action reorders nothing: all these links are `fifo`.', {
      why: 'A link with `fifo: true` always delivers messages in the order sent.',
      help: 'Remove the action, or remove `fifo` from the links.',
    });
  }
}

/** For an action on nodes. */
function reportLinkOptions(context: ExpandContext, code: ActionCode): void {
  for (const { name, span } of code.options.filter((option) => option.name === 'one_way' || option.name === 'copy')) {
    const example = name === 'copy' ? `${code.action}(a, b, …)` : 'slow(a, b, one_way: true)';
    context.report('DS2014', 'warning', span, `\`${name}\` has no effect: this action affects nodes, not links.`, {
      help: `To affect links, name their other end too, as in \`${example}\`. Otherwise, remove \`${name}\`.`,
      labels: [{ span: code.span, message: 'one set of nodes' }],
    });
  }
}

/** Warns about each `recover` whose nodes no earlier action of the scenario can have taken down (DS2014). */
export function reportIdleRecoveries(context: ExpandContext, actions: readonly FaultAction[]): void {
  const takesDown = ({ action }: FaultAction, nodes: ReadonlySet<number>): boolean => {
    if (action.kind === 'outage') return context.zones[action.zone]?.nodes.some((node) => nodes.has(node)) === true;
    if (action.kind !== 'crash' && action.kind !== 'leave' && action.kind !== 'churn') return action.kind === 'chaos';
    return action.nodes.some((node) => nodes.has(node));
  };
  for (const { action, at, when, span } of actions) {
    if (action.kind !== 'recover' || action.nodes.length === 0) continue;
    const nodes = new Set(action.nodes);
    if (actions.some((other) => (when || other.at <= at) && takesDown(other, nodes))) continue;
    context.report('DS2014', 'warning', span, 'This `recover` has no effect: nothing crashes these nodes before it.', {
      help: 'To restart them, write `crash(…, for: 10s)` instead.',
    });
  }
}

/** Warns if `until` is not after the start, which usually means that it was mistaken for a duration (DS2017). */
function reportUntil(context: ExpandContext, code: ActionCode, action: PlainAction, at: number): void {
  const until = 'until' in action ? (action.until ?? null) : null;
  if (until === null || until > at) return;
  const span = code.options.find(({ name }) => name === 'until')?.span ?? code.span;
  const message = `This action starts at ${formatDuration(at)} and ends at ${formatDuration(until)}, so nothing happens.`;
  context.report('DS2017', 'warning', span, message, {
    why: '`until` is a time, counted from the start of the scenario. It is not a duration.',
    help: `Set \`until\` to more than ${formatDuration(at)}.`,
    numbers: { at, until },
  });
}

/** The node sets of an action. Zones are omitted, because an empty zone is reported at its declaration. */
function setsOf(action: PlainAction): readonly (readonly number[])[] {
  const links = targetedLinks(action);
  if (links) return [links.from, links.to];
  if ('sides' in action) return action.sides;
  return 'nodes' in action && !('external' in action) ? [action.nodes] : [];
}

const isEmpty = (nodes: readonly number[]): boolean => nodes.length === 0;

function sameNodes(first: readonly number[], second: readonly number[]): boolean {
  return first.length === second.length && first.every((node, index) => node === second[index]);
}
