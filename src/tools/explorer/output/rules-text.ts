/* The sentences that tell how the constraints, instant messages, timer budgets and fairness of an exploration limit its result. */
import { counted, enumerated } from '../../../base/units.ts';
import type { ExplorationResult } from '../explore.ts';
import { constraintsText } from '../properties/constraints.ts';

const namesOf = (named: readonly { readonly name: string | null }[]): string =>
  enumerated(
    named.map(({ name }) => (name === null ? 'all other messages and timers' : `\`${name}\``)),
    Number.POSITIVE_INFINITY,
  );

export function atMost(count: number, noun: string, plural?: string): string {
  return `at most ${counted(count, noun, plural)}`;
}

/** The limit of the `timeouts` option, which doesn't count the timers that have a budget of their own. */
export function sharedTimeouts({ limits, rules }: ExplorationResult): string {
  return `${counted(limits.timeouts ?? 0, 'timeout')} ${rules?.timeouts.length ? `of timers other than ${namesOf(rules.timeouts)}` : 'in total'}`;
}

/** The bounds of an exploration that concern timeouts and instant messages. */
export function ruleLimits({ limits, rules }: ExplorationResult): readonly string[] {
  const shared = limits.timeouts ? [`${atMost(limits.timeouts, 'timeout')}${rules?.timeouts.length ? ' of other timers' : ''}`] : [];
  if (!rules) return shared;
  const unlimited = rules.timeouts.filter(({ count }) => count === null);
  const codeList = (named: readonly { readonly name: string }[]): string => named.map(({ name }) => `\`${name}\``).join(', ');
  return [
    ...rules.timeouts.flatMap(({ name, count }) => (count === null ? [] : [`${atMost(count, 'timeout')} of \`${name}\``])),
    ...(unlimited.length > 0 ? [`unlimited timeouts (${codeList(unlimited)})`] : []),
    ...shared,
    ...(rules.instant.length > 0 ? [`instant messages (${codeList(rules.instant)})`] : []),
  ];
}

/** As in "No run within the constraint `Small`". It names only the constraints that cut off a run, because no result depends on the others. */
export function withinText({ cutBy }: ExplorationResult): string {
  return cutBy.length === 0 ? '' : ` within ${constraintsText(cutBy, 'and')}`;
}

export function idleConstraints({ cutBy, ending, rules }: ExplorationResult): readonly string[] {
  const idle = (ending === 'all' ? (rules?.constraints ?? []) : []).map(({ name }) => name).filter((name) => !cutBy.includes(name));
  return idle.length === 0
    ? []
    : [`No run violates ${constraintsText(idle, 'or')}, so the result doesn't depend on ${idle.length > 1 ? 'them' : 'it'}`];
}

/** For `ExplorationReport.assumed`. */
export function rulesAssumed({ calls, cutBy, properties, rules }: ExplorationResult): readonly string[] {
  const checksLiveness = properties.some(({ kind }) => kind === 'eventually' || kind === 'leads_to');
  const strong = rules?.fairness.filter(({ level }) => level === 'strong') ?? [];
  const isOnlyChoice = rules?.fairness.length === 1 && strong[0]?.name === null;
  return [
    ...(cutBy.length > 0 ? [`runs stay within ${constraintsText(cutBy, 'and')}`] : []),
    ...(rules?.instant.length ? [`instant delivery of ${namesOf(rules.instant)}`] : []),
    ...(rules?.timeouts ?? []).flatMap(({ name, count }) =>
      count === null ? [] : [count === 0 ? `\`${name}\` never fires` : `a run has at most ${counted(count, 'timeout')} of \`${name}\``],
    ),
    ...(checksLiveness && strong.length > 0 ? [`strong fairness for ${isOnlyChoice ? 'all messages and timers' : namesOf(strong)}`] : []),
    ...(checksLiveness && calls.some(({ after }) => after.length > 0) ? ['the answers that a `then call` waits for are never lost'] : []),
  ];
}
