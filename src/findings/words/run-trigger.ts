import { counted } from '../../base/units.ts';
import type { Fault, FaultKind, Trigger } from '../explanation/trigger.ts';
import { phraseFaults } from './faults.ts';
import { quote } from './grammar.ts';

/** Their verbs describe a state rather than an event. */
const states: readonly FaultKind[] = ['slow', 'byzantine', 'omission', 'messages'];

/** The ways to end the headline of a run, from the most to the least precise. */
export function listRunEndings({ faults, run }: Trigger): string[] {
  const when = faults.every(({ kind }) => states.includes(kind)) ? ' once' : ' after';
  const link = run?.isHarmless ? ', although' : when;
  const phrase = (some: readonly Fault[]): string[] =>
    some.length === 0 ? [] : [3, 1].map((most) => `${link} ${phraseFaults({ faults: joinAlike(some) }, { most, beyond: 'count' })}`);
  if (run?.isHarmless) return faults.length === 0 ? [] : [...phrase(faults), ` despite ${counted(faults.length, 'fault')}`];
  const counts = run?.needsNames && faults.length > 1 ? [`${when} ${counted(faults.length, 'fault')}`] : [];
  const last = phrase(run?.isLastDecisive ? faults.slice(-1) : []);
  return [...phrase(faults), ...counts, ...last, run?.scenario ? ` in ${quote(run.scenario)}` : ''];
}

function joinAlike(faults: readonly Fault[]): Fault[] {
  const groups = Map.groupBy(faults, ({ kind, noun, factor, areHubs }) => `${kind} ${noun} ${factor} ${areHubs}`);
  return [...groups.values()].map((alike) => ({ ...(alike[0] as Fault), names: [...new Set(alike.flatMap(({ names }) => names))] }));
}
