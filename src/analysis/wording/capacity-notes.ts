import { formatNumber, formatRatio } from '../../base/units.ts';
import type { GivenName } from '../../language/model/code.ts';
import type { Facts } from '../facts/facts.ts';
import { peak, scalingOf } from '../facts/scaling.ts';
import { arithmetic, nodeName } from './capacity-words.ts';

/** Notes that explain `utilisation`, `handling_time`, `slow_…` and `peak_members` when a requirement that uses them is violated. */
export function loadNotes(used: ReadonlySet<GivenName>, facts: Facts): string[] {
  const notes: string[] = [];
  if (used.has('utilisation')) {
    const load = facts.load();
    const [busiest] = load === null ? [] : facts.membersByLoad(load);
    if (load !== null && busiest !== undefined)
      notes.push(`${nodeName(facts.system, busiest.node)} is the busiest: ${arithmetic(busiest, load)}.`);
  }
  if (used.has('handling_time') && Number(facts.given('handling_time')) > 0)
    notes.push('`handling_time` is the `cpu` of the slowest member, plus the mean time in its queue.');
  const slow = (facts.family.model?.budgets ?? []).find((budget) => budget.kind === 'timing' && budget.factor > 1);
  if (slow?.kind === 'timing' && [...used].some((name) => name.startsWith('slow_'))) {
    const isMeant = slow.pause === undefined && slow.skew === undefined;
    const [meant, verb] = slow.skew === undefined ? ['pauses', 'pause'] : ['clocks that are wrong', 'skew'];
    const hint = isMeant ? '' : ` If you only mean ${meant}, write a \`${verb}\` budget instead.`;
    notes.push(`A slow member takes ${formatNumber(slow.factor)} times as long for everything (\`factor\`).${hint}`);
  }
  const scaling = used.has('peak_members') ? scalingOf(facts.system, facts.deployment) : null;
  if (scaling !== null) {
    notes.push(
      `\`peak_members\` is about √((1 − σ)/κ) = ${formatNumber(peak(scaling))}. The protocol declares σ = ${formatRatio(scaling.serial)} and κ = ${formatRatio(scaling.crosstalk)} (Gunther 1993).`,
    );
  }
  return notes;
}
