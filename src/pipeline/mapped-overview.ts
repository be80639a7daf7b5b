import type { WhatIfMap } from '../analysis/services/what-if-map.ts';
import { mapLoads, outlineLoads } from '../analysis/views/overview/busiest-links.ts';
import { headlinesOf, plainHeadline, type ToldFinding } from '../analysis/views/overview/headlines.ts';
import { outlineRows } from '../analysis/views/overview/index.ts';
import type { Headline, NetworkPlots } from '../analysis/views/overview/system-overview.ts';
import { plotRobustness } from '../analysis/views/overview/topology.ts';
import { outlineMap, whatIfMapOf } from '../analysis/views/overview/what-if-map.ts';
import { fixedSpan } from '../base/source.ts';
import { ifDecided } from '../base/work.ts';
import type { System } from '../language/model/system.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import type { CheckedSystem, CheckReport } from './api.ts';
import { type CheckOptions, checkSystem, reportOf } from './check.ts';
import {
  advisedOverview,
  type OverviewOptions,
  type SystemOverview,
  systemOverview,
  withAcceptedMarked,
  withBestSaving,
} from './overview.ts';

export type { ToldFinding };

/** What the system view shows of one system. */
export interface MappedOverview extends NetworkPlots {
  readonly overview: SystemOverview;
  /** Null if the system has errors, or nothing runs on it. */
  readonly map: WhatIfMap | null;
}

export function mappedOverview(report: CheckReport, checked: CheckedSystem, options: OverviewOptions = {}): MappedOverview {
  const { code, system, services, runnable } = checked;
  const overview = systemOverview(report, checked, options);
  const findings = withAcceptedMarked(report, checked);
  const rows = overview.rows.filter(({ isGoal }) => !isGoal).flatMap((row) => row.folded ?? row);
  const hasRows = system !== null && runnable && rows.length > 0;
  return {
    overview,
    map: hasRows ? ifDecided(() => whatIfMapOf({ code, system, findings, services, effort: options.effort ?? 1 }, rows)) : null,
    ...plotNetwork(checked, options),
  };
}

function plotNetwork({ system, runnable }: CheckedSystem, { effort = 1, skipsTopology }: OverviewOptions): NetworkPlots {
  if (!system || !runnable) return {};
  return { loads: mapLoads(system, effort, !skipsTopology), robustness: plotRobustness(system, skipsTopology ? null : effort) };
}

/**
 * Checks a system without language errors, and searches for the best fix, which can take seconds.
 * @param file the report on its file, or else the text of the file.
 * @param onVerdict gets the view without fixes and the figures of the network, if it will have any.
 */
export function mappedOverviewOfCode(
  code: SystemCode,
  file: Omit<CheckReport, 'systems'> | string,
  options: CheckOptions,
  onVerdict?: (view: MappedOverview) => void,
): MappedOverview {
  const reportOn = (checked: CheckedSystem): CheckReport =>
    typeof file === 'string' ? reportOf(code.span.uri, file, [], [checked], options.severities) : { ...file, systems: [checked] };
  const first = checkSystem(code, onVerdict ? { ...options, fixes: false } : options);
  if (!onVerdict || (!first.lacksFixes && first.system?.network.complete)) return advisedMappedOverview(reportOn(first), first, options);
  const verdict = mappedOverview(reportOn(first), first, { ...options, skipsTopology: true });
  onVerdict(verdict);
  const checked = checkSystem(code, options);
  return { ...verdict, ...plotNetwork(checked, options), overview: advisedOverview(reportOn(checked), checked, options) };
}

/** What can be drawn before anything is checked. What is `known` only decides the order of its parts. */
export function outlineOverview(system: System, known: Pick<CheckedSystem, 'findings' | 'services'>): MappedOverview {
  const span = fixedSpan(system.nameSpan);
  const headline: Headline = { ...plainHeadline, verdict: 'not-checked', text: 'Checking…', span };
  const empty = { others: [], columns: [], downtime: [], accepted: [], assumed: [], notChecked: [] };
  const rows = ifDecided(() => outlineRows(system, known).filter(({ isGoal }) => !isGoal)) ?? [];
  return {
    overview: { system: system.name, span, headline, rows, ...empty },
    map: rows.length > 0 ? ifDecided(() => outlineMap(system, rows)) : null,
    loads: outlineLoads(system),
    robustness: plotRobustness(system, null),
  };
}

/** Like `mappedOverview`, with the advice of `advisedOverview`. */
export function advisedMappedOverview(report: CheckReport, checked: CheckedSystem, options: CheckOptions): MappedOverview {
  const { overview, ...drawn } = mappedOverview(report, checked, options);
  return { overview: withBestSaving(overview, checked.code, options), ...drawn };
}

/** The overview with further findings, such as those of runs. If any is an error, nothing is said to hold. */
export function withFindings(overview: SystemOverview, findings: readonly ToldFinding[]): SystemOverview {
  const { rows, columns } = overview;
  const errors = headlinesOf({ findings: findings.filter(({ severity }) => severity === 'error'), statements: [], rows, columns });
  if (errors.length === 0) return overview;
  const known = [overview.headline, ...overview.others];
  const withVerdict = (wanted: string): Headline[] => known.filter(({ verdict }) => verdict === wanted);
  const [headline = overview.headline, ...others] = [
    ...withVerdict('breaks'),
    ...errors,
    ...withVerdict('at-risk'),
    ...withVerdict('accepted'),
  ];
  return { ...overview, headline, others };
}
