import { uniqueBy } from '../../../base/unique-by.ts';
import type { DurationMeasure, Replay } from '../../../findings/replay.ts';
import { canCutBetween } from '../../../language/model/cut-links.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { hasFaults, noFaults } from '../../../theory/quorums/fault-sets.ts';
import { type Assessment, type Course, type Engine, type FaultWitness, witnessOf } from '../../engine/index.ts';
import { anyFaults } from '../../replay/any-faults.ts';
import { describeJams, subjectAt } from '../../replay/replays.ts';
import { WitnessFaults } from '../../replay/witness-faults.ts';
import { isAboutCuts, linksToCut } from '../../replay/worst-cuts.ts';
import type { WorstCase } from '../../scorecard/goal-kind.ts';
import type { Scorecard } from '../../scorecard/scorecard.ts';
import { componentAt, deploymentsNeededBy } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { DowntimeGoals } from '../downtime/verdict.ts';
import { type Demand, findDemand } from './cases.ts';

/** The longest outage of a service or deployment. */
export function findWorstOutage(card: Scorecard, component: number, model: FaultModel): WorstCase {
  const { system, engine } = card;
  const assessment = engine.assess(component, model);
  const { recovery, stop } = assessment;
  const demand = findDemand(system, component, model.name);
  const { stated, limit: goal, isExempt } = demand;
  const faults = new WitnessFaults(system, model);
  const course = chooseCourse(assessment, Boolean(stated));
  const witness = (stop ? witnessOf(stop) : assessment.pause.witness) ?? null;
  const time = course?.time ?? (stop ? Infinity : assessment.pause.least);
  const isKnown = recovery ? recovery.untimed.length === 0 : assessment.pause.time !== 'unknown';
  const { isHarm, isOpen } = judgeOutage(card, assessment, demand, course, time);
  const hasFigure = isKnown && !(isOpen && time === 0);
  const figure = hasFigure ? time : null;
  const measure: DurationMeasure = {
    kind: 'downtime',
    subject: subjectAt(system, component),
    predicted: time >= openEnded ? 'unbounded' : figure,
    goal,
    hasTakeovers: course !== null,
    isHarm,
    ...describeJams(system, assessment.component, course),
  };
  const found = course ? faults.ofCourse(course) : faults.of(witness ?? { faults: noFaults }, 'late', 'silence');
  const list = found.length > 0 ? found : faults.of(anyFaults(system, model), 'late', 'silence');
  const replayWith = (cut: readonly LinkId[]): Replay => ({
    faults: [...list, ...faults.of({ faults: noFaults, cut }, 'late', 'silence')],
    measure,
    faultModel: model.name,
    ...(isOpen && { isOpen }),
  });
  // The checks find the cuts that stop a quorum, but not what the others do to a protocol.
  const needsCuts = !isHarm && !list.some(({ kind }) => kind === 'cut') && (isOpen || found.length === 0);
  const [first, ...others] = needsCuts ? cutsBehind(engine, component, model).map(replayWith) : [];
  const rank = { topic: 'outage', size: time, isExempt };
  if (!first) return { ...rank, replay: replayWith([]) };
  return { ...rank, replay: first, ...(assessment.gaps.some(isAboutCuts) && { unranked: [first, ...others] }) };
}

/** For a miss that the longest outage doesn't show, such as one that takes faults in sequence. Any other harm is preferred. */
export function toMissedCase(replay: Replay): WorstCase {
  return { topic: 'outage', size: -1, replay };
}

/** A copy takes over for all users of a store, so it counts for those without a goal too. */
function chooseCourse({ recovery, stop }: Assessment, hasGoal: boolean): Course | null {
  if (!recovery || !isFaulty(recovery.slowest)) return null;
  return hasGoal || !stop || isReplaced(recovery.slowest) ? recovery.slowest : null;
}

function isReplaced(course: Course | null): boolean {
  return course !== null && course.time < openEnded && course.steps.some(({ kind }) => kind === 'copy');
}

function judgeOutage(
  card: Scorecard,
  assessment: Assessment,
  { limit: goal, isExempt }: Demand,
  course: Course | null,
  time: number,
): { isHarm: boolean; isOpen: boolean } {
  const { stop } = assessment;
  const mayWait = isReplaced(course) && isExempt;
  const isTooLong = goal === null ? !mayWait && (course?.stops ?? stop !== null) : time > goal;
  const isHarm = isTooLong && (isExempt || isMissed(card, assessment, goal));
  const isOpen = !isHarm && ((isTooLong && assessment.briefStop === null) || isLeftOpen(card.use(DowntimeGoals), assessment, time, goal));
  return { isHarm, isOpen };
}

/** A timeline can be too long although the checks aren't sure of it, or count its brief stop as survived. */
function isMissed(card: Scorecard, assessment: Assessment, goal: number | null): boolean {
  const { recovery, stop } = assessment;
  if (recovery?.goal) return recovery.missesTime;
  if (stop !== null) return true;
  return goal !== null && card.use(DowntimeGoals).under(assessment, goal).kind === 'breaks';
}

function isLeftOpen(goals: DowntimeGoals, assessment: Assessment, time: number, goal: number | null): boolean {
  const { component, gaps, recovery } = assessment;
  if (gaps.length > 0) return true;
  if (goal !== null && time === 0 && goals.needsSwitch(assessment, goal) && goals.instantSwitches(component).length > 0) return true;
  if (recovery === null) return false;
  if (goal === null) return recovery.goal !== null && recovery.downtime.kind === 'open';
  return (recovery.goal ? recovery : assessment.outagesWithin(goal)).downtime.kind !== 'holds';
}

/** A set of links to cut for each deployment that the component needs and whose links can be cut, or else any one set. */
function cutsBehind({ system, graph }: Engine, component: number, model: FaultModel): LinkId[][] {
  const needed = deploymentsNeededBy(graph, component).map((each) => componentAt(graph, each).members);
  const exposed = needed.filter((members) => canCutBetween(system, model, members));
  const sets = (exposed.length > 0 ? exposed : [[]]).map((members) => {
    // The members of a deployment include those of the ones that it uses, which get their own turn.
    const used = new Set(needed.filter(({ length }) => length < members.length).flat());
    return linksToCut(system, model, [members.filter((node) => !used.has(node)), members]);
  });
  return uniqueBy(sets, String).filter(({ length }) => length > 0);
}

function isFaulty({ faults, sides }: FaultWitness): boolean {
  return hasFaults(faults) || Boolean(sides?.length);
}
