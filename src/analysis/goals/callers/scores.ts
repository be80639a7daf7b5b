import type { Span } from '../../../base/source.ts';
import { OutOfWork, orOutOfWork } from '../../../base/work.ts';
import { leaveOpen, type Verdict, verdictOn } from '../../../findings/verdict.ts';
import { withOwnGoals } from '../../../language/model/service.ts';
import { covers, findDowntimeGoal, listGoals } from '../../../language/model/service-goal.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { Engine } from '../../engine/index.ts';
import { boundReroute } from '../../facts/links.ts';
import { dropLimitedCalls } from '../../needs/caller-goals.ts';
import { type Caller, type CallerOutage, listCallers } from '../../needs/callers.ts';
import { ownerAt } from '../../needs/goal-owners.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { maxBriefStop } from '../../rules/disruptions.ts';
import type { Score, Scorecard } from '../../scorecard/scorecard.ts';
import { findDemand } from '../staying-up/cases.ts';

/** The longest outage that a caller may have, in ns. */
export interface OutageLimit {
  readonly time: number;
  /** Null if no goal states it. `name` is the subject of the goal. */
  readonly goal: { readonly kind: 'rto' | 'downtime'; readonly name: string; readonly span: Span } | null;
}

export interface CallerScore extends Score {
  readonly caller: Caller;
  readonly limit: OutageLimit;
  /** Without faults, it has a harm for each calling node. */
  readonly verdict: Verdict<CallerOutage, OutOfWork | 'reroute'>;
}

type OutageVerdict = Verdict<CallerOutage, OutOfWork>;

const withoutGoal: OutageLimit = { time: maxBriefStop, goal: null };

export function scoreCallers({ engine }: Scorecard, system: System): CallerScore[] {
  const lines = new Map<string | null, number>();
  return listCallers(system).flatMap((caller) => {
    lines.set(caller.workload, (lines.get(caller.workload) ?? 0) + 1);
    const part = `${caller.workload} ${lines.get(caller.workload)}`;
    const calm = { caller, part, faults: null, limit: withoutGoal, verdict: judge(caller, () => engine.listUnserved(caller)) };
    const underModels = system.faultModels.flatMap((faults): CallerScore | [] => {
      const limit = findLimit(system, caller, faults);
      if (limit === null || !engine.judgesCaller(caller, faults)) return [];
      const judged = limit.goal ? caller : dropLimitedCalls(system, caller, faults.name);
      if (judged !== caller && judged.calls.length === 0) return [];
      const verdict = judgeCaller(engine, judged, faults, limit);
      const isOpen = verdict.kind === 'holds' && mayRerouteLate(engine, caller, faults);
      return { caller, part, faults, limit, verdict: isOpen ? leaveOpen('reroute') : verdict };
    });
    return [calm, ...underModels];
  });
}

export function judgeCaller(engine: Engine, caller: Caller, faults: FaultModel, { time, goal }: OutageLimit): OutageVerdict {
  return judge(caller, () => {
    const outage = engine.outageFor(caller, faults, { beyond: time, replacesMachines: goal?.kind === 'downtime' });
    return outage ? [outage] : [];
  });
}

function judge(caller: Caller, listOutages: () => readonly CallerOutage[]): OutageVerdict {
  const outages = orOutOfWork(listOutages);
  if (outages instanceof OutOfWork) return leaveOpen(outages);
  return verdictOn(caller, outages, []);
}

/** Whether the routes of a called deployment can be dead for over a minute, and no goal judges that. A service has a goal for it. */
function mayRerouteLate(engine: Engine, { callee }: Caller, faults: FaultModel): boolean {
  const { system } = engine;
  if (callee === null || !deploymentAt(system, callee) || boundReroute(system) <= maxBriefStop) return false;
  const hasGoal = listGoals(ownerAt(system, callee), 'downtime').some((goal) => covers(goal, faults.name) && !goal.calls);
  return !hasGoal && engine.rerouteOf(callee, faults) > maxBriefStop;
}

/** Null if the `survives` lines of the callee leave out the fault model. */
function findLimit(system: System, { callee }: Caller, { name: model }: FaultModel): OutageLimit | null {
  const service = system.services[callee ?? -1];
  if (!service) return withoutGoal;
  const { stated, limit, isExempt } = findDemand(system, service.index, model);
  if (isExempt) return null;
  if (limit === null) return withoutGoal;
  const span = (stated ? (stated.limitedBy ?? stated.rtoSpan) : findDowntimeGoal(withOwnGoals(service), model)?.span) ?? service.nameSpan;
  return { time: limit, goal: { kind: stated && !stated.limitedBy ? 'rto' : 'downtime', name: service.name, span } };
}
