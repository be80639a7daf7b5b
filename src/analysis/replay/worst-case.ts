import { uniqueBy } from '../../base/group-by.ts';
import { type DurationMeasure, predictsHarm, type Replay, type ReplayFault } from '../../base/replay.ts';
import { slowsRequests } from '../../language/model/budget.ts';
import { canCutBetween, type NodePair } from '../../language/model/cut-links.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import { goalUnder } from '../../language/model/service.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import { type FaultSet, hasFaults, noFaults } from '../../theory/quorums/fault-sets.ts';
import { isAboutCuts } from '../checks/cut-links.ts';
import {
  type Assessment,
  type Course,
  type Engine,
  exceeds,
  type FaultWitness,
  type Harm,
  isRisk,
  sizeOfLoss,
  witnessOf,
} from '../engine/index.ts';
import { DowntimeGoals } from '../goals/downtime/verdict.ts';
import { listWorstNetworks } from '../goals/network/replays.ts';
import { isExcused } from '../needs/judged-by-goals.ts';
import { componentOf } from '../needs/service-graph.ts';
import { acceptanceOf } from '../rules/accept.ts';
import { componentAt, deploymentsNeededBy } from '../services/graph.ts';
import { openEnded } from '../services/timeline/incident.ts';
import { describeJams, harmReplay, lossMeasure, subjectAt } from './replays.ts';
import { WitnessFaults } from './witness-faults.ts';
import { linksToCut } from './worst-cuts.ts';

/** The longest outage that a fault model allows, its largest loss of data, and its attacks. Throws OutOfWork. */
export function worstCasesOf(engine: Engine, model: FaultModel): Replay[] {
  const { system } = engine;
  const services = system.services.filter(({ external }) => external === null).map(({ index }) => index);
  const deployments = listRunning(system).map((deployment) => componentOf(system, deployment));
  const goals = new DowntimeGoals(engine);
  const outages = (services.length > 0 ? services : deployments).map((component) => caseOf(engine, goals, component, model));
  const losses = services.flatMap((service) => lossOf(engine, service, model) ?? []);
  const attacks = deployments.flatMap((each) => unsafeCaseOf(engine, each, model) ?? []);
  const networks = listWorstNetworks(engine, model, () => ({ ...anyFaults(system, model), cut: linksToCut(system, model, []) }));
  const linkFaults = linkFaultsOf(model);
  return [...worstAmong(outages), ...worstAmong(losses), ...attacks, ...networks].map((replay) => ({
    ...replay,
    ...(linkFaults.length > 0 && { linkFaults }),
  }));
}

function linkFaultsOf({ budgets }: FaultModel): ReplayFault[] {
  return budgets.flatMap((budget): ReplayFault[] => {
    if (!('probability' in budget) || budget.probability === 0) return [];
    return [{ kind: budget.kind === 'loss' ? 'lose' : 'duplicate', probability: budget.probability, at: 0, lasts: null }];
  });
}

/** A missed goal is worse than a longer time that meets its own. The checks can't rank the cases that depend on cut links, so all of them run. */
function worstAmong(cases: readonly Case[]): Replay[] {
  const harmful = cases.filter(({ replay }) => predictsHarm(replay.measure));
  const unranked = cases.flatMap((each) => each.unranked ?? []);
  if (harmful.length === 0 && unranked.length > 0) return unranked;
  const [first, ...others] = harmful.length > 0 ? harmful : cases;
  return first ? [others.reduce((worst, each) => (worst.time >= each.time ? worst : each), first).replay] : [];
}

/** Null unless the service has a goal, and can lose writes that no line accepts. */
function lossOf(engine: Engine, service: number, model: FaultModel): Case | null {
  const { system } = engine;
  const { goal, lossiest, loss: verdict } = engine.assess(service, model).recovery ?? {};
  const loss = lossiest?.losses.find(({ isAccepted }) => !isAccepted);
  if (!goal || !lossiest || !loss || (typeof loss.amount !== 'number' && !exceeds(loss, goal))) return null;
  const measure = { ...lossMeasure(system, subjectAt(system, service), loss, goal.rpo, lossiest.time), isHarm: exceeds(loss, goal) };
  return {
    time: sizeOfLoss(loss),
    replay: {
      faults: new WitnessFaults(system, model).ofCourse(lossiest),
      measure,
      faultModel: model.name,
      ...(!measure.isHarm && verdict?.kind !== 'holds' && { isOpen: true }),
    },
  };
}

/** The open problem of a deployment that isn't only a stop. Without one, its Byzantine members attack it all the same. */
function unsafeCaseOf(engine: Engine, component: number, model: FaultModel): Replay | null {
  const { system } = engine;
  const subject = subjectAt(system, component);
  const isOpen = ({ outcomes }: Harm): boolean =>
    !isExcused(system, subject.name, outcomes, model.name) &&
    !acceptanceOf(system.acceptances ?? [], subject.name, outcomes, [model.name]).isAccepted;
  const unsafe = engine.assess(component, model).problems.filter((harm) => !isRisk(harm) && harm.outcomes.some((each) => each !== 'stops'));
  const harm = unsafe.find(isOpen);
  if (harm) return harmReplay(engine, component, model, harm);
  const { members } = componentAt(engine.graph, component);
  const witness = anyFaults(system, model);
  if (unsafe.length > 0 || !witness.faults.byzantine.some((node) => members.includes(node))) return null;
  const faults = new WitnessFaults(system, model).of(witness, 'late', 'lie');
  const isUndecided = engine.assess(component, model).gaps.length > 0;
  return { faults, measure: { kind: 'invariants', subject, isHarm: false }, faultModel: model.name, ...(isUndecided && { isOpen: true }) };
}

interface Case {
  readonly time: number;
  readonly replay: Replay;
  /** The replay with each choice of links, if only runs show what cutting them does. */
  readonly unranked?: readonly Replay[];
}

function caseOf(engine: Engine, goals: DowntimeGoals, component: number, model: FaultModel): Case {
  const { system } = engine;
  const assessment = engine.assess(component, model);
  const { recovery, stop } = assessment;
  const service = system.services[component];
  const stated = service && goalUnder(service, model.name);
  const faults = new WitnessFaults(system, model);
  const course = chooseCourse(assessment, Boolean(stated));
  const witness = (stop ? witnessOf(stop) : assessment.pause.witness) ?? null;
  const time = course?.time ?? (stop ? Infinity : assessment.pause.least);
  const isKnown = recovery ? recovery.untimed.length === 0 : assessment.pause.time !== 'unknown';
  const goal = stated?.rto ?? service?.goals.downtime?.limit ?? null;
  const mayWait = isReplaced(course) && !stated && service?.survives !== undefined;
  const isHarm = goal === null ? !mayWait && (course?.stops ?? stop !== null) : time > goal;
  const isOpen = !isHarm && isLeftOpen(goals, assessment, time, goal);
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
  const replayWith = (cut: readonly NodePair[]): Replay => ({
    faults: [...list, ...faults.of({ faults: noFaults, cut }, 'late', 'silence')],
    measure,
    faultModel: model.name,
    ...(isOpen && { isOpen }),
  });
  // The checks find the cuts that stop a quorum, but not what the others do to a protocol.
  const needsCuts = !isHarm && !list.some(({ kind }) => kind === 'disconnect') && (isOpen || found.length === 0);
  const [first, ...others] = needsCuts ? cutsBehind(engine, component, model).map(replayWith) : [];
  if (!first) return { time, replay: replayWith([]) };
  return { time, replay: first, ...(assessment.gaps.some(isAboutCuts) && { unranked: [first, ...others] }) };
}

/** A copy takes over for all users of a store, so it counts for those without a goal too. */
function chooseCourse({ recovery, stop }: Assessment, hasGoal: boolean): Course | null {
  if (!recovery || !isFaulty(recovery.slowest)) return null;
  return hasGoal || !stop || isReplaced(recovery.slowest) ? recovery.slowest : null;
}

function isReplaced(course: Course | null): boolean {
  return course !== null && course.time < openEnded && course.steps.some(({ kind }) => kind === 'copy');
}

function isLeftOpen(goals: DowntimeGoals, assessment: Assessment, time: number, goal: number | null): boolean {
  const { component, gaps, recovery } = assessment;
  if (gaps.length > 0) return true;
  if (goal !== null && time === 0 && goals.instantSwitches(component).length > 0) return true;
  if (recovery === null) return false;
  if (goal === null) return recovery.goal !== null && recovery.downtime.kind === 'open';
  return (recovery.goal ? recovery : assessment.outagesWithin(goal)).downtime.kind !== 'holds';
}

/** A set of links to cut for each deployment that the component needs and whose links can be cut, or else any one set. */
function cutsBehind({ system, graph }: Engine, component: number, model: FaultModel): NodePair[][] {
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

/** If no faults are worse than others, each budget is spent on its first targets. */
export function anyFaults({ zones }: System, { budgets }: FaultModel): FaultWitness {
  const targetsOf = (budget: Budget): readonly number[] => {
    if (budget.kind === 'outage') return budget.zones.slice(0, budget.count);
    if (!('side' in budget)) return [];
    const inside = budget.whole?.zones.slice(0, budget.whole.count).flatMap((zone) => zones[zone]?.nodes ?? []);
    return budget.nodes.filter((node) => inside?.includes(node) ?? true).slice(0, budget.count);
  };
  const spent = (kind: Budget['kind']): number[] => [...new Set(budgets.filter((budget) => budget.kind === kind).flatMap(targetsOf))];
  const slowness = budgets
    .filter(slowsRequests)
    .flatMap(({ externals, slowdown: factor, heals = null }) =>
      externals ? { nodes: [], externals: externals.names.slice(0, externals.count), factor, heals } : [],
    );
  const faults: FaultSet = {
    ...noFaults,
    ...(slowness.length > 0 && { slowness }),
    outages: spent('outage'),
    crashed: spent('crash'),
    omitting: spent('omission'),
    byzantine: spent('byzantine'),
    slow: spent('timing'),
  };
  return { faults, sides: budgets.some(({ kind }) => kind === 'partition') ? [[0]] : [] };
}
