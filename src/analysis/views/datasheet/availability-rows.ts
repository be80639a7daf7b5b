import { formatRatio, formatUptime, listed } from '../../../base/units.ts';
import { ifDecided, type Work } from '../../../base/work.ts';
import { zonesPhrase } from '../../../language/model/domains.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames, zoneNames } from '../../../language/model/text/node-names.ts';
import { withoutVirtual } from '../../../language/model/virtual-nodes.ts';
import { hasFailingDomains } from '../../../theory/probability/domains.ts';
import { availabilityText, downtimeNs, downtimeText, failoversNotCounted, withPauses } from '../../../theory/probability/downtime.ts';
import { type Importance, importances } from '../../../theory/probability/importance.ts';
import { reliability } from '../../../theory/probability/reliability.ts';
import {
  allUp,
  type Chance,
  certain,
  commonCauses,
  declaredChance,
  saysUptime,
  type Uptimes,
  uptimesOf,
} from '../../../theory/probability/uptimes.ts';
import { countsAllPauses, type YearlyPauses } from '../../facts/pause-times.ts';
import type { DeploymentStructure } from '../../facts/structure.ts';
import { uncountedPauseNotes, yearlyPauseRows } from './pauses.ts';
import type { CardData, CardRow } from './section.ts';

/** The maximum number of downtime causes to show, in order of improvement potential. */
const maxCauses = 5;
/** A cause is omitted if removing it would save less than this share of the downtime. */
const minGain = 1e-3;

/**
 * The rows for a structure's availability, the downtime due to zone outages, and the most important causes of downtime.
 * @param pauses null for a quorum system without a protocol, which says nothing about failovers.
 */
export function availabilityRows(
  system: System,
  needed: DeploymentStructure,
  work: () => Work,
  clauses: readonly CardRow[] = [],
  pauses: YearlyPauses | null = null,
): CardRow[] {
  const uptimes = uptimesOf(system);
  const chance = reliability(needed.structure, uptimes, work);
  const paused = pauses?.time ?? 0;
  const overall = withPauses(chance, paused);
  const isComplete = pauses !== null && countsAllPauses(pauses);
  const missing = paused > 0 ? "Some failovers aren't counted." : failoversNotCounted;
  const quorumRow = { label: 'too few nodes up', value: `${downtimeText(chance)} a year`, data: chanceData(chance) };
  return [
    {
      label: 'available',
      value: availabilityText(overall),
      notes: [
        ...zoneNotes(system, needed),
        ...wholeNotes(needed, chance, uptimes),
        ...(isComplete ? [] : [missing, ...(pauses ? uncountedPauseNotes(system, pauses) : [])]),
      ],
      data: {
        ...chanceData(overall),
        counts_failovers: isComplete,
        quorum_availability: chance.up,
        quorum_downtime_ns_per_year: downtimeNs(chance),
        pause_ns_per_year: isComplete || paused > 0 ? paused * overall.up : null,
      },
    },
    ...(pauses !== null && paused > 0 ? [quorumRow, ...yearlyPauseRows(system, pauses)] : []),
    ...clauses,
    ...attempt(() => zoneRows(needed, overall, pauses, uptimes, work)),
    ...attempt(() => causeRows(system, needed, chance, pauses, uptimes, work)),
  ];
}

/** Omits optional rows that exceed the work limit. The availability itself is still reported. */
export function attempt(make: () => readonly CardRow[]): readonly CardRow[] {
  return ifDecided(make) ?? [];
}

export function chanceData(chance: Chance): { readonly [name: string]: CardData } {
  return { availability: chance.up, unavailability: chance.down, downtime_ns_per_year: downtimeNs(chance), year_days: 365 };
}

/** A phrase like "99.96% available", followed by the kinds of downtime that it doesn't count. */
export function availableWords(system: System, needed: DeploymentStructure, chance: Chance, pauses?: YearlyPauses): string {
  const missing = pauses && countsAllPauses(pauses) ? '' : ` (${pauses?.time ? 'some ' : ''}failovers not counted)`;
  return `${formatUptime(chance)} available${leavesOutZones(system, needed) ? ' while no zone fails' : ''}${missing}`;
}

/** Whether some nodes are in zones without a declared availability, which are assumed to be always up. */
function leavesOutZones({ zones, nodes }: System, needed: DeploymentStructure): boolean {
  const saysSomething = (zone: number): boolean =>
    zone >= 0 && (declaredChance(zones[zone]) !== null || saysSomething(zones[zone]?.parent ?? -1));
  return needed.nodes.some((node) => (nodes[node]?.zone ?? -1) >= 0 && !saysSomething(nodes[node]?.zone ?? -1));
}

function zoneNotes(system: System, needed: DeploymentStructure): string[] {
  return leavesOutZones(system, needed) ? ['Zone outages are not included. To include them, give the zones an `availability`.'] : [];
}

/** Warns if nodes are up less than half the time, when a majority is worse than a single node (Barbara & Garcia-Molina 1987). */
function wholeNotes({ nodes }: DeploymentStructure, chance: Chance, uptimes: Uptimes): string[] {
  const alone = nodes.map((node) => wholeNode(uptimes, node).up);
  const best = Math.max(...alone);
  if (best >= 0.5 || best <= chance.up) return [];
  return [
    `Its best node alone would be more available (${formatRatio(best)}). If nodes are up less than half of the time, no majority is more available than one node (Barbara & Garcia-Molina 1987).`,
  ];
}

/** The probability that a node and all its enclosing zones are up. */
function wholeNode(uptimes: Uptimes, node: number): Chance {
  return allUp([uptimes.nodes[node] ?? certain, ...commonCauses(uptimes, node).map((zone) => uptimes.zones[zone] ?? certain)]);
}

/** The availability if only zones failed. Zone outages are common-cause failures, so more nodes in the same zones can't exceed it. */
function zoneRows(
  { structure, nodes }: DeploymentStructure,
  chance: Chance,
  pauses: YearlyPauses | null,
  uptimes: Uptimes,
  work: () => Work,
): CardRow[] {
  const isZoned = nodes.some((node) => wholeNode({ ...uptimes, nodes: [] }, node).down > 0);
  if (!isZoned || chance.down === 0) return [];
  const paused = (pauses?.causes ?? []).reduce((sum, { kind, time }) => (kind === 'zone' ? sum + time : sum), 0);
  const limit = withPauses(reliability(structure, { ...uptimes, nodes: uptimes.nodes.map(() => certain) }, work), paused);
  if (limit.down === 0) return [];
  const share = limit.down / chance.down;
  return [
    {
      label: `if only zones ${hasFailingDomains(uptimes) ? 'and domains ' : ''}failed`,
      value: availabilityText(limit),
      notes:
        share < 0.5
          ? []
          : [`Zone outages cause ${formatRatio(share)} of the downtime. More or better nodes in the same zones won't reduce that part.`],
      data: { ...chanceData(limit), share_of_downtime: share },
    },
  ];
}

/** The nodes and zones with the highest improvement potential. */
function causeRows(
  system: System,
  { structure, nodes }: DeploymentStructure,
  chance: Chance,
  pauses: YearlyPauses | null,
  uptimes: Uptimes,
  work: () => Work,
): CardRow[] {
  const paused = pauses?.time ?? 0;
  const overall = withPauses(chance, paused);
  const causes = importances(structure, nodes, uptimes, work)
    .map((cause) => {
      const quorum: Chance = { up: Math.min(1, chance.up + cause.potential), down: Math.max(0, chance.down - cause.potential) };
      const better = withPauses(quorum, Math.max(0, paused - pausesDueTo(cause, pauses)));
      return { ...cause, better, potential: paused > 0 ? overall.down - better.down : cause.potential };
    })
    .filter(({ potential }) => potential > overall.down * minGain)
    .sort((a, b) => b.potential - a.potential);
  return causes.slice(0, maxCauses).map(({ better, ...cause }) => {
    const names = cause.kind === 'zone' ? zoneNames(system, cause.indices) : nodeNames(system, cause.indices);
    return {
      label: `if ${nameOf(system, cause, names)} never failed`,
      value: availabilityText(better),
      data: { kind: cause.kind, names, birnbaum: cause.birnbaum, improvement_potential: cause.potential },
    };
  });
}

function pausesDueTo({ kind, indices: [first = -1] }: Importance, pauses: YearlyPauses | null): number {
  const time = kind === 'node' ? pauses?.byNode.get(first) : pauses?.causes.find((of) => of.kind === 'zone' && of.index === first)?.time;
  return time ?? 0;
}

function nameOf(system: System, { kind, indices }: Importance, names: readonly string[]): string {
  if (kind === 'zone') return zonesPhrase(system, indices);
  return indices.length === 1 ? listed(names) : `one of ${listed(names, 3)}`;
}

export function availabilityAssumptions(system: System, { nodes, links }: DeploymentStructure): string[] {
  const silent = withoutVirtual(system, nodes).filter((node) => !saysUptime({ ...system, zones: [] }, [node]));
  return [
    'Nodes and zones fail independently of each other. A zone takes down all nodes in it. Members fail only by crashing, and they count again as soon as they are back.',
    "A year has 365 days. An availability in the file is taken as the real probability, not as a provider's SLA, which only says when you get a refund.",
    ...(silent.length > 0 && silent.length < nodes.length
      ? [
          `${listed(nodeNames(system, silent))} ${silent.length === 1 ? 'has no availability of its own and is' : 'have no availability of their own and are'} assumed never to fail by ${silent.length === 1 ? 'itself' : 'themselves'}.`,
        ]
      : []),
    ...(silent.length === nodes.length ? ['No node has an availability of its own: nodes fail only with their zones.'] : []),
    ...(links === 'perfect'
      ? ['With this many nodes, routes are ignored: every node is assumed to reach every other, and links never fail.']
      : []),
    ...(links === 'exact' ? ['The members of a quorum must reach each other through nodes that are up. Links themselves never fail.'] : []),
  ];
}

export const availabilitySources: readonly string[] = [
  'Barlow & Proschan 1975, coherent systems',
  'Birnbaum 1969, importance',
  'Howard 2015, adding machines can decrease availability',
];
