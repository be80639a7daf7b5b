import type { ForbiddingFigure } from '../../../findings/repair.ts';
import { goalUnder, type Service } from '../../../language/model/service.ts';
import { findDowntimeLimit } from '../../../language/model/service-goal.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { type Course, type Engine, exceeds, type LostData, type Recovery } from '../../engine/index.ts';
import { withUsedDeployments } from '../../facts/pauses.ts';
import { listFailoverSettings } from '../../fixes/goals.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { allConditions, type Condition, type Copy, componentAt, leavesOf, type ServiceGraph } from '../../services/graph.ts';
import {
  copiesAlong,
  copiesOf,
  findIndispensable,
  nodesOfGroup,
  primaryOf,
  type Route,
  routesOf,
  storeNeeds,
  storeOf,
} from '../../services/stores.ts';
import { chainOf, criticalPath, type RecoveryStep } from '../../services/timeline/steps.ts';
import { isPool } from '../../services/traffic/pools.ts';
import type { Outage } from '../../services/what-if.ts';

/* The causes of a missed recovery goal that no placement, count or setting removes. They are read from the timeline, without a search. */

export type Obstacle = ({ readonly kind: 'figure' } & ForbiddingFigure) | MissingCopy;

export interface MissingCopy {
  /** `disposable`: the service only prefers the store. */
  readonly kind: 'standby' | 'backup' | 'rebuild' | 'disposable';
  /** A deployment or a node group. */
  readonly store: string;
  readonly rto: number;
  readonly rpo: number;
  /** The names of the zones that fail. */
  readonly failed: readonly string[];
}

/** A stricter goal than this takes a standby instead of a new backup, in ns. */
const strictestBackupGoal = 3600e9;

const shortestInterval = 300e9;

/** Only a backup that is restored within five minutes is small enough to be taken more often than that. */
export function isOrdinaryInterval(interval: number, restore: number): boolean {
  return interval >= shortestInterval || (interval > 0 && restore < shortestInterval);
}

/** The nodes of a disaster that count as lost whatever a repair does. */
export type TrappedNodes = (course: Course) => readonly number[];

/** @param isOnlyData whether to leave out the causes of a long downtime, which is another finding and may be accepted. */
export function findRecoveryObstacles(
  engine: Engine,
  service: Service,
  model: FaultModel,
  listTrapped: TrappedNodes,
  isOnlyData: boolean,
): Obstacle[] {
  const goal = goalUnder(service, model.name);
  const rto = goal?.rto ?? findDowntimeLimit(service, model.name);
  if (rto === null || !engine.outageOf({}).isUp(service.index)) return [];
  const recovery = engine.assess(service.index, model).recovery as Recovery;
  const finder = new ObstacleFinder(engine, service, model, { rto, rpo: goal?.rpo ?? 0 }, listTrapped);
  const delays = isOnlyData ? [] : recovery.delays();
  const late = delays.flatMap(({ time, course }) => (time > rto && (!goal || recovery.missesTime) ? course() : []));
  const ofSteps = late.flatMap((course) => finder.explainSteps(course));
  // Copies only count for a `survives` line.
  if (goal === null) return ofSteps;
  const losses = recovery.losses.filter((loss) => exceeds(loss, goal));
  return [
    ...late.flatMap((course) => finder.explainStop(course)),
    ...ofSteps,
    ...losses.flatMap((loss) => finder.explainLoss(loss, recovery.courseOf(loss))),
  ];
}

const figuresOfCopies = { standby: 'promotion', backup: 'restore', rebuild: 'rebuild' } as const;

class ObstacleFinder {
  private readonly graph: ServiceGraph;

  constructor(
    private readonly engine: Engine,
    private readonly service: Service,
    private readonly model: FaultModel,
    private readonly goal: Pick<MissingCopy, 'rto' | 'rpo'>,
    private readonly listTrapped: TrappedNodes,
  ) {
    this.graph = engine.graph;
  }

  /** A need is out because a store is gone, and no copy is quick enough. */
  explainStop(course: Course): Obstacle[] {
    const { graph } = this;
    const outage = this.findCertainOutage(course);
    if (!course.line || outage.holds(course.line.need)) return [];
    const stores = storeNeeds(graph, [course.line.need]).flatMap((need) => (outage.holds(need) ? [] : storeOf(graph, need)));
    const chain = course.details ? chainOf(course.details().timeline, this.service.index, course.line) : [];
    const store = [...stores, ...chain.map(({ component }) => component)].find((each) => this.isGone(each, course));
    if (store === undefined) return this.explainPlainGroup(course);
    const [fastest] = this.listRoutes(store, course).sort((a, b) => a.time - b.time);
    if (fastest && fastest.time <= this.goal.rto) return [];
    if (!fastest || this.lacksStandby(store, course, fastest.time)) return this.describeMissingCopy(componentAt(graph, store).name, course);
    return copiesAlong(fastest).map((copy) => this.describeCopy(copy, this.goal.rto / fastest.time));
  }

  /** Steps of a declared length are too slow: a failover or a switch, or several copies one after another. */
  explainSteps(course: Course): Obstacle[] {
    const { rto } = this.goal;
    const path = criticalPath(course);
    const ofSingles = path.flatMap((step) => (step.end - step.start > rto ? this.explainStep(step, course) : []));
    const copies = path.flatMap((step) => (step.kind === 'copy' && this.isUnavoidable(step.copy, course) ? step.copy : []));
    const total = copies.reduce((sum, { time }) => sum + time, 0);
    const left = rto - (course.time - total);
    const areEachInTime = copies.every(({ time }) => time <= rto);
    return areEachInTime && left > 0 && ofSingles.length === 0 ? copies.map((copy) => this.describeCopy(copy, left / total)) : ofSingles;
  }

  explainLoss({ store, amount, cutOff }: LostData, course: Course): Obstacle[] {
    const { graph, goal } = this;
    const isAll = typeof amount === 'number' ? amount === Infinity : amount.outcomes.includes('data_loss');
    if (cutOff || (typeof amount !== 'number' && !isAll) || !this.isGone(store, course)) return [];
    const { name } = componentAt(graph, store);
    const routes = this.listRoutes(store, course);
    if (routes.length === 0 && !findIndispensable(graph, [this.service.index]).has(store))
      return [{ ...goal, kind: 'disposable', store: name, failed: [] }];
    const sumLags = ({ standbys }: Route): number => standbys.reduce((sum, { loss }) => sum + loss, 0);
    const inTime = routes.filter(({ time }) => time <= Math.max(goal.rto, Math.min(...routes.map((route) => route.time))));
    const usable = inTime.filter(({ restore }) => !restore || isOrdinaryInterval(goal.rpo, restore.time) || this.isCorruption(course));
    const [best] = usable.sort((a, b) => sumLags(a) - sumLags(b));
    if (best === undefined) return this.describeMissingCopy(name, course);
    if (sumLags(best) <= goal.rpo) return [];
    return best.standbys.map((copy) => this.describeFigure('lag', copy.name, copy.loss, (copy.loss * goal.rpo) / sumLags(best)));
  }

  private explainStep(step: RecoveryStep, course: Course): Obstacle[] {
    const { graph, engine, goal } = this;
    if (step.kind === 'switch') {
      const { failover, of } = step.among;
      const first = of[0] as Condition;
      // An alternative that fails without any fault may only lack nodes.
      const isCertain = engine.outageOf({}).holds(first) && (failover?.active === 'any' || !this.findCertainOutage(course).holds(first));
      const owner = graph.components.find(({ needs }) => allConditions(needs).includes(step.among));
      return isCertain && owner && failover && failover.after > goal.rto
        ? [this.describeFigure('switch', owner.name, failover.after, goal.rto)]
        : [];
    }
    if (step.kind !== 'failover') return [];
    const deployment = deploymentAt(engine.system, step.component);
    const involved = deployment?.assumed?.failover || !deployment ? [] : withUsedDeployments(engine.system, [deployment]);
    if (involved.some((each) => listFailoverSettings(engine.system, each).length > 0) && this.listTrapped(course).length === 0) return [];
    return [this.describeFigure('failover', componentAt(graph, step.component).name, step.end - step.start, goal.rto)];
  }

  /** A single node that is needed by its name stands for a store. Any other group is rebuilt if there is time, or else spread. */
  private explainPlainGroup(course: Course): Obstacle[] {
    const { line } = course;
    const [node = -1, ...others] = leavesOf(line ? [line.need] : []).nodes;
    const isCounted =
      line?.need.kind === 'atleast' &&
      ((line.need.count < line.need.of.length && line.need.rule !== 'majority') ||
        line.need.rule === 'atleast' ||
        line.need.rate !== undefined ||
        isPool(line.need));
    const { group, component = -1 } = this.graph.nodes[node] ?? {};
    if (group === undefined || copiesOf(this.graph, component).length > 0) return [];
    const [copy] = this.describeMissingCopy(group, course);
    if (others.length === 0 && !isCounted) return copy ? [copy] : [];
    const trapped = new Set(this.listTrapped(course));
    const isLost = [node, ...others].every((each) => trapped.has(each) && this.graph.nodes[each]?.group === group);
    return copy && isCounted && isLost && this.goal.rto >= strictestBackupGoal ? [{ ...copy, kind: 'rebuild' }] : [];
  }

  private findCertainOutage(course: Course): Outage {
    const { engine, graph } = this;
    const { outages } = course.faults;
    const actual = engine.outageOf({ domains: outages });
    return engine.outageOf({
      nodes: this.listTrapped(course),
      domains: outages.filter((domain) => graph.domains[domain]?.fault),
      components: graph.components.flatMap(({ kind }, component) => (kind === 'external' && !actual.isUp(component) ? component : [])),
    });
  }

  /** Whether a store is itself out, and not only something that it needs. */
  private isGone(store: number, course: Course): boolean {
    const { graph } = this;
    const { kind, name, members } = componentAt(graph, store);
    if (kind === 'service' || primaryOf(graph, store) !== store) return false;
    if (course.faults.outages.some((domain) => this.engine.system.zones[domain]?.fault?.name === name)) return true;
    if (kind === 'external') return !this.findCertainOutage(course).isUp(store);
    const trapped = new Set(this.listTrapped(course));
    if (kind === 'group') return copiesOf(graph, store).length > 0 && nodesOfGroup(graph, store).every((node) => trapped.has(node));
    return members.some((node) => trapped.has(node)) && !this.findCertainOutage(course).isUp(store);
  }

  private isUnavoidable({ original, time }: Copy, course: Course): boolean {
    return this.isGone(original, course) && this.listRoutes(original, course).every((route) => route.time >= time);
  }

  private isCorruption({ faults }: Course): boolean {
    return faults.outages.some((domain) => this.graph.domains[domain]?.fault?.kind === 'corruption');
  }

  /** A standby copies the damage of a corruption, and a provider only replaces single nodes. */
  private listRoutes(store: number, course: Course): Route[] {
    const isOwn = ({ restore }: Route): boolean => restore?.kind !== 'rebuild' || componentAt(this.graph, store).kind === 'group';
    return routesOf(this.graph, store).filter((route) => isOwn(route) && (route.restore || !this.isCorruption(course)));
  }

  /** Nobody can make a restore several times as fast. */
  private lacksStandby(store: number, course: Course, restore: number): boolean {
    const hasOnlyBackups = this.listRoutes(store, course).every((route) => route.restore?.kind === 'backup');
    return hasOnlyBackups && !this.isCorruption(course) && restore > 2 * this.goal.rto;
  }

  private describeMissingCopy(store: string, course: Course): MissingCopy[] {
    const { graph, goal, engine } = this;
    const hasBackup = graph.copies?.some(({ kind, original }) => kind === 'backup' && componentAt(graph, original).name === store);
    const isBackup = this.isCorruption(course) || (Math.min(goal.rto, goal.rpo) >= strictestBackupGoal && !hasBackup);
    const failed = course.faults.outages.map((zone) => engine.system.zones[zone]?.name ?? '');
    return isBackup && goal.rpo === 0 ? [] : [{ ...goal, kind: isBackup ? 'backup' : 'standby', store, failed }];
  }

  private describeCopy({ kind, name, time }: Copy, factor: number): Obstacle {
    return this.describeFigure(figuresOfCopies[kind], name, time, time * factor);
  }

  private describeFigure(figure: ForbiddingFigure['figure'], owner: string, value: number, most: number): Obstacle {
    const unit = [60e9, 1e9, 1e6].find((each) => most >= 10 * each) ?? 1;
    const allowed = Math.floor(Math.round(most) / unit) * unit;
    return { kind: 'figure', figure, owner, value, allowed, service: this.service.name, faultModel: this.model.name };
  }
}
