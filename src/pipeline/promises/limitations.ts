/* Which promises the findings and risks of a system are about. */

import { Engine } from '../../analysis/engine/index.ts';
import { listOwners } from '../../analysis/needs/goal-owners.ts';
import { isExcused } from '../../analysis/needs/judged-by-goals.ts';
import { acceptanceOf } from '../../analysis/rules/accept.ts';
import { risksOf } from '../../analysis/views/summary/risks.ts';
import { contains } from '../../base/source.ts';
import type { Finding } from '../../findings/finding.ts';
import { kindOfOutcome, kindsOfCodes, type Promised, type ScoredCell } from '../../findings/promise-table.ts';
import type { Goal } from '../../language/model/service-goal.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { CheckedSystem, CheckReport } from '../api.ts';
import { isOfOtherSystem } from '../copies/owners.ts';
import { keyOf } from '../summary.ts';
import { isWorkload } from './attribution.ts';

/** A reason why a promise has no ✓. */
export interface Limitation extends Promised {
  readonly mark: 'breaks' | 'at-risk' | 'withdrawn';
  /** Null if it takes no faults, or is about all of them. */
  readonly faultModel: string | null;
  /** Set if the scores of those that need its subject leave it out: it is a declared risk or a lack of links, or only a run has shown it. */
  readonly isUnscored: boolean;
}

export function listLimitations(report: CheckReport, checked: CheckedSystem, system: System): Limitation[] {
  const reported = new Map(
    report.findings.filter((each) => !isOfOtherSystem(checked.code, each)).map((finding) => [keyOf(finding), finding]),
  );
  const lowered = new Set(report.lowered.map(({ finding }) => keyOf(finding)));
  const ofFindings = checked.findings.flatMap((finding) => {
    const key = keyOf(finding);
    const mark = lowered.has(key) ? 'withdrawn' : markFinding(reported.get(key) ?? finding);
    if (mark === null) return [];
    const isUnscored = ['DS2102', 'DS3014', 'DS5040'].includes(finding.code);
    const faultModel = finding.faultModel ?? null;
    return listHarmed(checked, system, finding).map((promise): Limitation => ({ ...promise, mark, faultModel, isUnscored }));
  });
  return [...ofFindings, ...listRisked(system, checked.code)];
}

function markFinding({ severity, expected }: Finding): Limitation['mark'] | null {
  if (expected) return 'withdrawn';
  if (severity === 'error') return 'breaks';
  return severity === 'warning' ? 'at-risk' : null;
}

function listHarmed(checked: CheckedSystem, system: System, finding: Finding): Promised[] {
  const { code, severity, service, deployment, caller, outcomes, faultModel } = finding;
  if (caller !== undefined) return [{ subject: isWorkload(system, caller) ? caller : 'traffic', kind: 'served' }];
  if (code === 'DS2101' || code === 'DS2103') return listUnserved(checked);
  if (code === 'DS2102') return listSplitDeployments(system, finding);
  const subject = service ?? deployment;
  const rest: Promised[] = faultModel !== undefined || code === 'DS5040' ? [{ subject: system.name, kind: 'rest' }] : [];
  if (subject === undefined) return code === 'DS5040' ? (findMissedGoal(checked, system, finding) ?? rest) : rest;
  const own = (checked.cells ?? []).filter((cell) => cell.subject === subject);
  const goals = listMissedGoals(system, own, finding);
  if (goals.length > 0) return goals;
  // A restart cycle or an overload has no outcome of its own.
  const isStop = service !== undefined && (faultModel !== undefined || severity === 'error');
  if (!outcomes) return isStop ? [{ subject, kind: 'runs' }] : rest;
  const harmed = outcomes.map((outcome): Promised => ({ subject, kind: kindOfOutcome(outcome) }));
  // These outages are known to exceed any goal for downtime.
  const isTooLong = (code === 'DS3014' || code === 'DS5040') && outcomes.includes('stops');
  const hasGoal = own.some((cell) => cell.kind === 'downtime' && cell.faultModel === faultModel);
  return isTooLong && hasGoal ? [...harmed, { subject, kind: 'downtime' }] : harmed;
}

/** The callers that get no answer even without faults. */
function listUnserved({ cells = [] }: CheckedSystem): Promised[] {
  const unserved = cells.filter(({ kind, faultModel, verdict }) => kind === 'served' && faultModel === null && verdict === 'breaks');
  return unserved.map(({ subject, kind }) => ({ subject, kind }));
}

function listSplitDeployments({ deployments }: System, { span }: Finding): Promised[] {
  return deployments.filter(({ nameSpan }) => contains(nameSpan, span)).map(({ called }) => ({ subject: called, kind: 'runs' }));
}

/** @param cells those of the subject of the finding. */
function listMissedGoals(system: System, cells: readonly ScoredCell[], { code, span }: Finding): Promised[] {
  const ofKind = cells.filter(({ kind }) => kind === kindsOfCodes[code]);
  const stated = listOwners(system).flatMap(({ goals }) => goals.filter((goal) => contains(goal.span, span)));
  const isMeant = ({ detail, verdict }: ScoredCell): boolean =>
    detail === undefined || (stated.length > 0 ? stated.some(({ measure }) => measure === detail) : verdict === 'breaks');
  return ofKind.filter(isMeant).map(({ subject, kind, detail }) => ({ subject, kind, ...(detail !== undefined && { detail }) }));
}

/** The goal that a generated run has missed. Null if the finding isn't at a goal. */
function findMissedGoal({ code }: CheckedSystem, system: System, { span }: Finding): Promised[] | null {
  const measured = (code.measuredGoals ?? []).filter((goal) => contains(goal.span, span));
  const missed = [
    ...measured.map(({ text }): Promised => ({ subject: system.name, kind: 'measured', detail: text })),
    ...listOwners(system).flatMap(({ name, goals }) =>
      goals.filter((goal) => contains(goal.span, span)).map((goal) => promiseOf(name, goal)),
    ),
  ];
  return missed.length > 0 ? missed : null;
}

function promiseOf(subject: string, { measure }: Goal): Promised {
  return measure === 'availability' || measure === 'downtime' ? { subject, kind: measure } : { subject, kind: 'load', detail: measure };
}

/** The stop of a failover is a pause, and DS3014 reports one that is too long, unless the file accepts it. */
function listRisked(system: System, code: SystemCode): Limitation[] {
  const engine = Engine.of(system);
  return risksOf(system).flatMap(({ deployment, outcomes, isFailover }) =>
    system.faultModels.flatMap((model) => {
      const triggered = engine.rulesOf(deployment, model).risks.flatMap((harm) => harm.outcomes);
      const subject = deployment.called;
      return outcomes
        .filter((outcome) => triggered.includes(outcome))
        .flatMap((outcome): Limitation | [] => {
          const isAccepted = acceptanceOf(code.acceptances, subject, [outcome], [model.name]).isAccepted;
          if (isFailover && !isAccepted) return [];
          const mark = isAccepted || isExcused(system, subject, [outcome], model.name) ? 'withdrawn' : 'at-risk';
          return { subject, kind: kindOfOutcome(outcome), mark, faultModel: model.name, isUnscored: true };
        });
    }),
  );
}
