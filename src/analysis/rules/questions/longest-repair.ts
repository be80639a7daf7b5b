import { formatDuration } from '../../../base/units.ts';
import { outlasting } from '../fault-lengths.ts';
import { type Answer, type AskedQuestion, quorumAt } from './answer.ts';

/** `longest_repair(Q)`: a quorum is missing for longer than some time exactly if the faults that each outlast it are enough. */
export function longestRepair(asked: AskedQuestion): Answer {
  const { facts } = asked;
  const { system, model } = facts;
  const quorum = quorumAt(asked, 0);
  if (quorum === undefined || model === null) return { value: 0 };
  const failures = { ...model, budgets: model.budgets.filter(({ kind }) => kind !== 'partition' && kind !== 'timing') };
  const outlasts = (time: number): boolean => facts.under(outlasting(system, failures, time)).available(quorum).verdict !== 'holds';
  if (!outlasts(0)) return { value: 0 };
  const repairs = [...system.groups.map(({ attributes }) => attributes.mttr), ...system.zones.map(({ mttr }) => mttr)];
  const stated = failures.budgets.flatMap((budget) => ('lasts' in budget && budget.lasts) || []);
  const ascending = [...new Set([...repairs, ...stated])].filter((time) => time !== null).sort((a, b) => a - b);
  const value = ascending.find((time) => !outlasts(time)) ?? Infinity;
  const length = value === Infinity ? 'any time, because no `mttr` limits the faults' : formatDuration(value);
  return { value, remarks: [`Under \`${model.name}\`, \`${asked.texts[0]}\` can be unavailable for ${length}.`] };
}
