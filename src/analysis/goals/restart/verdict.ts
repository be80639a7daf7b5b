import { addGaps, allOf, breaksWith, holdsOn, leaveOpen, type Verdict, verdictOn } from '../../../findings/verdict.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Assessment, Engine, Gap, Harm } from '../../engine/index.ts';
import { failuresIn } from '../../needs/what-if.ts';
import type { Failures } from '../../services/graph.ts';
import { RestartRules } from '../../services/restarts.ts';
import { stoppedAfter } from '../../services/sequences.ts';
import { coldStartOf } from '../../services/what-if.ts';
import { isAboutSequences } from '../staying-up/cases.ts';

/** Allowed faults that close a restart cycle. */
export interface Stranded {
  readonly model: FaultModel;
  readonly cause: Extract<Harm['cause'], { readonly kind: 'needs' | 'sequence' }>;
  readonly failures: Failures;
}

/** Failures beyond the fault models that close a restart cycle. */
export interface ColdStart {
  readonly failures: Required<Failures>;
  readonly isEverything: boolean;
}

type RestartGap =
  /** It may stop, or it may not come back. */
  | { readonly kind: 'stop' | 'restart'; readonly model: FaultModel | null; readonly gap: Gap }
  /** A `starts_after` line can never be met. */
  | { readonly kind: 'never-starts' };

export interface Restart {
  readonly verdict: Verdict<Stranded, RestartGap>;
  readonly coldStart: ColdStart | null;
}

/** Whether a service comes back by itself once every fault has been repaired. */
export function judgeRestart(engine: Engine, service: number, assessments: readonly Assessment[]): Restart {
  const { graph, outageOf } = engine;
  const mayAddUp = assessments.flatMap(({ faults: model, gaps }) =>
    gaps.filter(isAboutSequences).map((gap): RestartGap => ({ kind: 'stop', model, gap })),
  );
  const fromCold = coldStartOf(graph);
  const inTurn = verdictOn<never, RestartGap>(fromCold, [], mayAddUp);
  if (fromCold.comesBack(service) || !outageOf({}).isUp(service)) return { verdict: inTurn, coldStart: null };
  const verdict = allOf([inTurn, ...assessments.map((each) => judgeStranding(engine, each))]);
  if (verdict.kind === 'breaks') return { verdict, coldStart: null };
  const coldStart = findColdStart(engine, service);
  if (closesCycle(engine, service, coldStart.failures)) return { verdict, coldStart };
  return { verdict: addGaps(verdict, [{ kind: 'never-starts' }]), coldStart: null };
}

function judgeStranding(engine: Engine, assessment: Assessment): Verdict<Stranded, RestartGap> {
  const { component, faults: model, stranding: cause } = assessment;
  if (model === null || cause === null) return holdsOn(assessment);
  if (cause.kind === 'undecided') return leaveOpen({ kind: 'restart', model, gap: cause.gap });
  const failures = listStopped(engine, cause);
  return closesCycle(engine, component, failures) ? breaksWith({ model, cause, failures }) : holdsOn(failures);
}

function listStopped({ system, graph }: Engine, cause: Stranded['cause']): Failures {
  if (cause.kind === 'needs') return failuresIn(system, cause.breach.faults);
  const rules = new RestartRules(graph);
  const stopped = stoppedAfter(rules, cause.sequence);
  return {
    nodes: rules.nodes.filter((node) => stopped[node] === 1),
    components: rules.components.filter((component) => !rules.isUp(stopped, component)),
  };
}

function findColdStart(engine: Engine, service: number): ColdStart {
  const failures = engine.findStrandingFailures(service);
  if (failures !== null) return { failures, isEverything: false };
  const { nodes, components } = engine.graph;
  return { failures: { nodes: [...nodes.keys()], components: [...components.keys()], domains: [] }, isEverything: true };
}

/** Without a cycle, a service stays down only because a need can never be met. */
function closesCycle({ outageOf }: Engine, service: number, failures: Failures): boolean {
  return outageOf(failures).cycleOf(service).length > 0;
}
