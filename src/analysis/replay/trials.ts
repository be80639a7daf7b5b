import { uniqueBy } from '../../base/unique-by.ts';
import { isLoss, type OutcomeName } from '../../findings/outcomes.ts';
import { attackOf, type Replay, type ReplayFault, type Trial } from '../../findings/replay.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { Engine } from '../engine/index.ts';
import { Facts } from '../facts/facts.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { pauseBound } from '../facts/worst-pause.ts';
import { requirementEnvironment } from '../rules/evaluate.ts';
import { withBudget } from '../rules/fault-models.ts';
import { valueIfAny } from '../wording/expression-text.ts';
import { anyFaults } from './any-faults.ts';
import { withAttack } from './attacks.ts';
import { listForks } from './forks.ts';
import { briefFault, nodesHitBy, WitnessFaults } from './witness-faults.ts';

/*
 * A violated requirement says which faults are too many, but not when they do harm. These are the textbook schedules, and the
 * protocol's own properties judge them. A schedule adds faults only if the checks blame nothing else for the same kind of harm.
 */

const second = 1e9;
const longestDeadline = 6 * 3600 * second;
const longestPace = 120 * second;

/** A restart that is over before anybody notices. */
const instant = 1e6;
const maxCutLinks = 25;

/** Messages that a node has sent outlive its crash, so a cut of this length stands for the lag of its replicas. */
export const replicationLag: number = 0.2e9;

/** Throws OutOfWork. */
export function listTrials(engine: Engine, replay: Replay, deployment: Deployment): Replay[] {
  const { faultModels } = engine.system;
  const own = faultModels.find(({ name }) => name === replay.faultModel);
  // A setting that is wrong under every fault model may still take a fault to do its harm.
  const trials = (own ? [own] : [null, ...faultModels]).flatMap((model) => new Trials(engine, replay, deployment, model).list());
  return uniqueBy(trials, (each) => JSON.stringify(each));
}

function isStop(outcomes: readonly OutcomeName[]): boolean {
  return outcomes.every((outcome) => outcome === 'stops');
}

/** A protocol that risks stale reads or duplicates has no property against them. */
function canBreakProperty(outcome: OutcomeName): boolean {
  return isLoss(outcome) || outcome === 'stops' || outcome === 'split_brain' || outcome === 'unsafe';
}

export class Trials {
  private readonly system: System;
  private readonly protocol: ProtocolCode;
  private readonly isOfStop: boolean;
  /** The longest deadline of a property. */
  private readonly deadline: number;
  /** Enough time for a start or a failover. */
  readonly pace: number;

  constructor(
    private readonly engine: Engine,
    private readonly replay: Replay,
    private readonly deployment: Deployment,
    private readonly model: FaultModel | null,
  ) {
    this.system = engine.system;
    this.protocol = this.system.protocols[deployment.protocol] as ProtocolCode;
    this.isOfStop = replay.measure.kind === 'downtime';
    this.deadline = this.findDeadline();
    const pace = pauseBound(this.system, deployment) || this.deadline / 2;
    this.pace = Math.min(longestPace, Math.max(2, Math.ceil(pace / second)) * second);
  }

  list(): Replay[] {
    const { replay, model, pace } = this;
    const isSoleCause = this.countCauses(model, this.isOfStop) <= 1;
    if (replay.faultModel === null && model !== null && !isSoleCause) return [];
    const spendsBudgets = model !== null && isSoleCause && replay.faults.length === 0;
    const faults = spendsBudgets ? this.spendBriefly(model) : replay.faults;
    const timed = [this.build(faults, 0), ...(faults.length > 0 ? [this.build(this.isOfStop ? faults : hurry(faults), pace)] : [])];
    const attacks = this.listAttacks(faults).map((each) => this.build(each, 0));
    const random = model !== null && isSoleCause ? [this.build([], 0, { hasChaos: true })] : [];
    const lasting = spendsBudgets ? new WitnessFaults(this.system, model).of(anyFaults(this.system, model), 'late', 'lie') : faults;
    const hinted = this.isOfStop && isSoleCause ? this.listHintedStops() : [];
    return [...this.listForks(), ...hinted, ...attacks, ...timed, ...this.listSplits(faults), ...this.listLateStops(lasting), ...random];
  }

  /** Late messages need no fault. If Byzantine nodes are to blame, the control shows that those messages alone do no harm. */
  private listForks(): Replay[] {
    const { system, replay, deployment, pace } = this;
    if (!replay.quorums || this.isOfStop) return [];
    const lateness = replay.faults.length > 0 ? 3 * pace : this.findSplitLength();
    const members = deployment.members.flatMap((node) => system.nodes[node] ?? []);
    return listForks(replay.quorums, members, lateness).map(({ faults, proposals }) =>
      this.build(faults, 0, { properties: 'safety', proposals }),
    );
  }

  /** The library describes the stops that neither probes nor properties show. */
  private listHintedStops(): Replay[] {
    const { engine, replay, deployment, model } = this;
    return engine
      .rulesOf(deployment, model)
      .violations.filter(({ requirement }) => isStop(requirement.outcomes))
      .map((violation) => withAttack({ ...replay, faultModel: model?.name ?? null }, violation))
      .filter(({ measure }) => attackOf(measure));
  }

  /** These faults only set the harm off. If they lasted, they could do one of their own. */
  private spendBriefly(model: FaultModel): ReplayFault[] {
    const faults = new WitnessFaults(this.system, model).of(anyFaults(this.system, model), 'soon', 'lie');
    return faults.map((fault) => (fault.lasts === null && fault.kind !== 'skew' ? { ...fault, lasts: briefFault } : fault));
  }

  private build(faults: readonly ReplayFault[], start: number, more: Partial<Trial> = {}): Replay {
    const { replay, model, deployment, pace, deadline } = this;
    const ends = faults.map(({ at, lasts }) => at + (typeof lasts === 'number' ? Math.min(lasts, longestDeadline) : 0));
    const calm = Math.max(this.system.timing.gst ?? 0, start + Math.max(more.hasChaos ? 6 * pace : 0, ...ends));
    const trial: Trial = { deployment: deployment.called, properties: this.chooseProperties(), start, calm, pace, ...more };
    const wait = 2 * pace + (trial.properties === 'safety' ? Math.min(deadline, 4 * pace) : deadline);
    return { ...replay, faults, faultModel: model?.name ?? null, wait, trial };
  }

  /** A value that never arrives shows a loss, unless the deployment may just have stopped. */
  private chooseProperties(): Trial['properties'] {
    if (this.isOfStop) return 'liveness';
    // Without faults there is no control, and a call that stays unanswered doesn't show two leaders.
    const { violations } = this.engine.rulesOf(this.deployment, this.model);
    const isSplit = violations.length > 0 && violations.every(({ requirement }) => requirement.outcomes.includes('split_brain'));
    if (isSplit && this.replay.faults.length === 0) return 'safety';
    return this.countCauses(this.model, true) === 0 ? 'all' : 'safety';
  }

  /** How many lines of the protocol announce a stop, or another harm. */
  countCauses(model: FaultModel | null, isOfStop: boolean): number {
    const { violations, risks } = this.engine.rulesOf(this.deployment, model);
    const shown = risks.filter(({ outcomes }) => outcomes.some(canBreakProperty));
    return [...violations.map(({ requirement }) => requirement), ...shown].filter(({ outcomes }) => isStop(outcomes) === isOfStop).length;
  }

  listAttacks(faults: readonly ReplayFault[]): ReplayFault[][] {
    if (!faults.some(({ kind }) => kind === 'byzantine')) return [];
    const written = this.system.adversaries.filter(({ protocol }) => protocol === this.protocol.name).map(({ name }) => name);
    return ['corrupt', ...written].map((adversary) =>
      faults.map((fault) => (fault.kind === 'byzantine' ? { ...fault, attack: 'lie', adversary } : fault)),
    );
  }

  /** Two halves of the healthy members decide without each other. The faulty ones help both, by lying or by forgetting. */
  private listSplits(given: readonly ReplayFault[]): Replay[] {
    const { system, pace } = this;
    const faults = given.filter(({ kind }) => kind !== 'partition');
    const lasts = this.findSplitLength();
    const hit = nodesHitBy(system, faults);
    const healthy = system.nodes.filter(({ index, name }) => this.deployment.members.includes(index) && !hit.includes(name));
    const groups = [...Map.groupBy(healthy, ({ group }) => group).values()];
    const halves = groups.flatMap((nodes) => nodes.slice(0, Math.floor(nodes.length / 2)));
    const first = (halves.length > 0 ? halves : healthy.slice(0, 1)).map(({ name }) => name);
    const others = healthy.map(({ name }) => name).filter((name) => !first.includes(name));
    if (lasts === 0 || first.length === 0) return [];
    const cutOff = (side: readonly string[], at: number): ReplayFault[] =>
      side.length > 0 ? [{ kind: 'partition', sides: [side], at, lasts }] : [];
    const bothStarts = (list: readonly ReplayFault[]): Replay[] =>
      [0, pace].map((start) => this.build(list, start, this.isOfStop ? {} : { properties: 'safety' }));
    if (faults.some((fault) => 'loses' in fault && fault.loses !== null))
      return bothStarts([...cutOff(first, 0), ...hurry(faults).map((fault) => ({ ...fault, at: lasts })), ...cutOff(others, lasts)]);
    const attacks = first.length * others.length > maxCutLinks ? [] : this.listAttacks(faults);
    if (attacks.length === 0) return bothStarts([...faults, ...cutOff(first, 0)]);
    const cuts = first.flatMap((one) => others.map((other): ReplayFault => ({ kind: 'cut', nodes: [one, other], at: 0, lasts })));
    return [faults, ...attacks.slice(1)].flatMap((attack) => bothStarts([...attack, ...cuts]).slice(0, 1));
  }

  /** Nodes go down after the start: at once, or when their peers have fallen behind. */
  private listLateStops(faults: readonly ReplayFault[]): Replay[] {
    const { system, deployment, pace, isOfStop } = this;
    const stops = faults.filter(({ kind }) => kind === 'crash' || kind === 'outage');
    if (stops.length === 0) return [];
    const hit = nodesHitBy(system, stops);
    const groups = new Set(system.nodes.flatMap(({ name, group }) => (hit.includes(name) ? group : [])));
    const peers = system.nodes.filter(
      ({ index, name, group }) => groups.has(group) && !hit.includes(name) && deployment.members.includes(index),
    );
    const names = peers.map(({ name }) => name);
    const longest = this.findSplitLength();
    const lags = [...(this.replay.measure.kind === 'lost_writes' ? [replicationLag] : []), ...(longest > 0 ? [longest] : [])];
    const lagging = (names.length > 0 ? [names, names.slice(-1)] : []).flatMap((side) =>
      lags.map((lasts): ReplayFault[] => [
        { kind: 'partition', sides: [side], at: 0, lasts },
        ...stops.map((fault) => ({ ...fault, at: fault.at + lasts })),
      ]),
    );
    return [stops, ...lagging].map((each) => this.build(each, pace, isOfStop ? {} : { properties: 'safety' }));
  }

  /** Beyond the fault model, a partition stands for late messages, which must make no difference to what the checks call safe. */
  private findSplitLength(): number {
    const { model, pace, deployment, isOfStop } = this;
    const allowed = longestPartition({ model }) ?? 3 * pace;
    if (this.countCauses(model, isOfStop) > 1) return 0;
    if (isOfStop || allowed >= 3 * pace) return Math.min(allowed, longestDeadline);
    const split = withBudget(model, deployment, { kind: 'partition', for: 3 * pace, span: deployment.span });
    return this.countCauses(split, false) <= 1 ? 3 * pace : allowed;
  }

  private findDeadline(): number {
    const { eventualities, responses, persistences } = this.protocol;
    const environment = requirementEnvironment(new Facts(this.system, this.deployment, this.model));
    const limits = [...[...eventualities, ...responses].map(({ within }) => within), ...persistences.map(({ after }) => after)];
    const times = limits.map((limit) => Number((limit && valueIfAny(limit, environment)) ?? 0));
    return Math.ceil(Math.max(5 * second, ...times.filter((time) => time <= longestDeadline)) / second) * second;
  }
}

/** The nodes that come back do so at once. */
export function hurry(faults: readonly ReplayFault[]): ReplayFault[] {
  return faults.map((fault) => ('loses' in fault && fault.lasts !== null ? { ...fault, lasts: instant } : fault));
}
