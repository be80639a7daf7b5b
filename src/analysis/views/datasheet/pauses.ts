import { formatDuration, formatNumber, formatSpacedTime, listed, roundTo } from '../../../base/units.ts';
import { joined } from '../../../findings/words/grammar.ts';
import { zoneNoun } from '../../../language/model/domains.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { unknownPauses, type YearlyPauses } from '../../facts/pause-times.ts';
import { type Pause, type PauseLength, pauseLength, pausesOf } from '../../facts/pauses.ts';
import { crashesOf, worstPause } from '../../facts/worst-pause.ts';
import { groupsAndNodes, shortName } from '../../wording/names.ts';
import { attemptRow, type CardRow, type CardSection, type CardSubject } from './section.ts';

/** How long calls stall after a failure that the deployment survives. Returns null if neither it nor a used one states a pause. */
export function pauses(subject: CardSubject): CardSection | null {
  const { system, deployment } = subject;
  const rows = [
    ...pausesOf(system, deployment).pauses.map((pause) => pauseRow(system, pause)),
    ...attemptRow('longest pause', () => worstRow(subject)),
  ];
  if (rows.length === 0) return null;
  const assumptions = [
    'A pause lasts from the failure until new calls succeed again. Timeouts and reconnection in clients add to it.',
    ...unknownPauses(system, [deployment]).map(({ reason }) => `Some pauses aren't counted, because ${reason}.`),
  ];
  return { id: 'pauses', title: 'Pauses', rows, assumptions, sources: [] };
}

function pauseRow(system: System, pause: Pause): CardRow {
  const { name, scope, nodes, chance, every, isBackground } = pause;
  const [killed, silent] = [pauseLength(pause, 'killed'), pauseLength(pause, 'silent')];
  const text = ({ mean, p99 }: PauseLength): string => `${formatDuration(mean)} on average, 99th percentile ${formatDuration(p99)}`;
  const among = groupsAndNodes(system, nodes);
  const cause = scope === 'one' && nodes.length > 1 ? `1 in ${nodes.length} failures` : 'Every failure';
  return {
    label: name,
    value: text(silent),
    notes: [
      `${cause} of ${among} causes this pause.${every === null ? '' : ` It recurs every ${formatDuration(every)} until the node is back.`}`,
      ...(text(killed) === text(silent) ? [] : [`If only the process dies (\`refuses: true\`): ${text(killed)}.`]),
      ...(pause.afterwards ? [`Afterwards, ${pause.afterwards}.`] : []),
      ...(isBackground ? ['Calls continue meanwhile, but other pauses last that much longer.'] : []),
    ],
    data: {
      nodes: nodeNames(system, nodes),
      chance,
      mean_ns: killed.mean,
      p99_ns: killed.p99,
      silent_mean_ns: silent.mean,
      silent_p99_ns: silent.p99,
      every_ns: every,
      background: isBackground,
    },
  };
}

function worstRow({ system, deployment, model, facts }: CardSubject): CardRow | null {
  if (model === null) return null;
  const { time, parts } = worstPause(system, [deployment], crashesOf(model), facts.work());
  if (time === 0) return null;
  const names = parts.map(({ pause }) =>
    pause.deployment === deployment ? pause.name : `${pause.name} in ${shortName(system, pause.deployment)}`,
  );
  return {
    label: 'longest pause',
    value: `${formatDuration(time)} (99th percentile): ${names.join(', then ')}`,
    data: {
      p99_ns: time,
      parts: parts.map(({ pause, time: own }) => ({ deployment: pause.deployment.called, name: pause.name, p99_ns: own })),
    },
  };
}

/** A row for each node group and zone whose failures cause pauses. */
export function yearlyPauseRows(system: System, { causes }: YearlyPauses): CardRow[] {
  return causes.map(({ kind, index, count, time }) => ({
    label: `pauses when ${kind === 'zone' ? zoneNoun(system.zones[index]) : 'a node of'} \`${nameOf(system, kind, index)}\` fails`,
    value: `${formatSpacedTime(time)} a year, from ${formatNumber(roundTo(count, 2))} ${count === 1 ? 'failure' : 'failures'}`,
    data: { kind, names: [nameOf(system, kind, index)], failures_per_year: count, pause_ns_per_year: time },
  }));
}

/** Why failovers are missing from an availability figure, as full sentences. It is empty if all of them are counted. */
export function uncountedPauseNotes(system: System, { unknown, withoutMtbf }: YearlyPauses): string[] {
  const names = withoutMtbf.filter(({ canFail }) => canFail).map(({ kind, index }) => nameOf(system, kind, index));
  return [
    ...(unknown.length === 0 ? [] : [`To count them, dsys needs their length, but ${joined(unknown.map(({ reason }) => reason))}.`]),
    ...(names.length === 0 ? [] : [`To count them, give ${listed(names)} an \`mtbf\`.`]),
  ];
}

function nameOf({ zones, groups }: System, kind: 'group' | 'zone', index: number): string {
  return (kind === 'zone' ? zones : groups)[index]?.name ?? '';
}
