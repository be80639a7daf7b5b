import { uniqueBy } from '../../../base/unique-by.ts';
import type { Finding } from '../../../findings/finding.ts';
import { withAsides } from '../../../findings/finding.ts';
import type { RecoveryGoal } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Course, type Engine, exceeds, type Harm, type Recovery } from '../../engine/index.ts';
import { traceBreach } from '../../harms/breach.ts';
import { explainHarm } from '../../harms/harm.ts';
import { componentAt } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { explainStep } from '../../services/timeline/step-facts.ts';
import { chainOf, criticalPath } from '../../services/timeline/steps.ts';
import type { Link } from '../../services/what-if.ts';
import { adviseOnMiss, type GoalHarm } from './advice.ts';

/** Further causes are only counted. */
const maxCauses = 8;

/**
 * A harm for each other need that is out for too long, or each store that loses too much.
 * @param shown the harm that the message describes.
 * @param miss the harm whose causes are listed, if the finding stands for that one too.
 */
export function listOtherCauses(engine: Engine, service: number, model: FaultModel, shown: Harm, miss: Harm = shown): GoalHarm[] {
  const recovery = engine.assess(service, model).recovery as Recovery;
  const causes = miss.cause.kind === 'rpo' ? listLosses(recovery, miss) : listLateNeeds(recovery, miss);
  return uniqueBy([...new Set([shown, miss]), ...causes], (harm) => identifyCause(engine, service, harm)).slice(1) as GoalHarm[];
}

export function addCauses(engine: Engine, service: number, model: FaultModel, finding: Finding, causes: readonly GoalHarm[]): Finding {
  if (causes.length === 0) return finding;
  const further = causes
    .slice(0, maxCauses)
    .map((harm) => ({ explanation: explainHarm(engine, service, model, harm), help: adviseOnMiss(engine, service, harm) }));
  const count = causes.length - further.length;
  return withAsides({ ...finding, further }, count > 0 ? [{ kind: 'more-causes', count }] : []);
}

function listLosses(recovery: Recovery, miss: Harm): GoalHarm[] {
  const goal = recovery.goal as RecoveryGoal;
  const losses = recovery.losses.filter((loss) => exceeds(loss, goal));
  return losses.map((loss) => ({ ...miss, cause: { kind: 'rpo', goal, course: { ...recovery.courseOf(loss), losses: [loss] } } }));
}

function listLateNeeds(recovery: Recovery, miss: Harm): GoalHarm[] {
  const goal = recovery.goal as RecoveryGoal;
  const late = recovery.delays().filter(({ time }) => time > (goal.rto ?? 0));
  // Without an `rto`, only automatic failovers are allowed.
  const isManual = ({ time, steps }: Course): boolean =>
    time >= openEnded || steps.some(({ kind }) => kind === 'copy' || kind === 'repair');
  const courses = late.map(({ course }) => course()).filter((course) => goal.rto !== null || isManual(course));
  return courses.map((course) => ({ ...miss, cause: { kind: 'rto', goal, course } }));
}

/** Equal for the harms that lead back to the same store, nodes or step. */
function identifyCause(engine: Engine, service: number, { cause, origin }: Harm): string {
  const identifyEnd = (chain: readonly Link[]): string | undefined => {
    const last = chain.at(-1);
    if (last === undefined) return undefined;
    const isOfService = componentAt(engine.graph, last.component).kind === 'service';
    return isOfService && last.reason.kind === 'nodes' ? `nodes ${last.reason.nodes}` : `part ${last.component}`;
  };
  if (cause.kind === 'rpo') return `loss ${cause.course.losses.find((loss) => exceeds(loss, cause.goal))?.store}`;
  if (cause.kind === 'needs') return identifyEnd(traceBreach(engine, service, cause.breach)) ?? '';
  if (!('course' in cause)) return `part ${origin}`;
  const { details, line } = cause.course;
  return (
    identifyEnd(details ? chainOf(details().timeline, service, line) : []) ??
    JSON.stringify(criticalPath(cause.course).map((step) => explainStep(engine.graph, step)))
  );
}
