import { uniqueBy } from '../../base/unique-by.ts';
import type { Drill, Replay, ReplayFault, Trial } from '../../findings/replay.ts';
import type { Sentence } from '../../language/model/code.ts';
import type { Deployment, FaultModel } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import type { Engine, Violation } from '../engine/index.ts';
import { longestPartition } from '../facts/longest-partition.ts';
import { firstNumber, hintsOf } from '../rules/hints.ts';
import { anyFaults } from './any-faults.ts';
import { hasPromise, writeHint } from './attacks.ts';
import { requirementReplay } from './replays.ts';
import { hurry, replicationLag, Trials } from './trials.ts';
import { nodesHitBy, WitnessFaults } from './witness-faults.ts';

/*
 * A drill tests what a requirement promises, with a few calls. The requirement's comment in the library names the promise and
 * the calls, and CONTRIBUTING.md lists the labels.
 */

const manyMembers = 12;

/** No drill lasts longer than so many failovers. */
const maxFailovers = 2000;

/** Throws OutOfWork. */
export function listDrills(engine: Engine, replay: Replay, deployment: Deployment): Replay[] {
  const { faultModels } = engine.system;
  const own = faultModels.find(({ name }) => name === replay.faultModel) ?? null;
  const drills = engine
    .rulesOf(deployment, own)
    .violations.filter((violation) => hasPromise(violation.requirement) && isWitnessOf(violation, replay))
    .flatMap((violation) =>
      (own ? [own] : [null, ...faultModels]).flatMap((model) =>
        new Drills(engine, replay, { ...violation, facts: model ? violation.facts.under(model) : violation.facts }, model).list(),
      ),
    );
  return uniqueBy(drills, (each) => JSON.stringify(each));
}

/** The same drill without the faults of the finding. Nodes that would lose their disks only restart. Null if there are none. */
export function buildDrillControl(own: readonly ReplayFault[], variant: Replay, trial: Trial, drill: Drill): Replay | null {
  if (own.length + drill.faults.length === 0) return null;
  const blamed = own.some(({ kind }) => kind !== 'partition') ? own.filter(({ kind }) => kind !== 'partition') : own;
  const faults = variant.faults.flatMap((fault): ReplayFault[] => {
    if ('loses' in fault && fault.loses !== null) return [{ ...fault, loses: null }];
    return blamed.some(({ kind }) => kind === fault.kind) ? [] : [fault];
  });
  return { ...variant, faults, trial: { ...trial, drill: { ...drill, faults: [] } } };
}

function losesDisk(fault: ReplayFault): boolean {
  return 'loses' in fault && fault.loses !== null;
}

function isWitnessOf({ requirement, failure, facts }: Violation, replay: Replay): boolean {
  const own = requirementReplay(requirement, failure, facts);
  return (
    own.requirement === replay.requirement &&
    own.measure.kind === replay.measure.kind &&
    JSON.stringify(own.faults) === JSON.stringify(replay.faults)
  );
}

function cutOff(side: readonly string[], at: number, lasts: number): ReplayFault[] {
  return side.length > 0 && lasts > 0 ? [{ kind: 'partition', sides: [side], at, lasts }] : [];
}

function postpone(faults: readonly ReplayFault[], time: number): ReplayFault[] {
  return faults.map((fault) => ({ ...fault, at: fault.at + time }));
}

class Drills {
  private readonly trials: Trials;
  private readonly pace: number;
  private readonly members: readonly string[];
  private readonly isOfStop: boolean;

  constructor(
    private readonly engine: Engine,
    private readonly replay: Replay,
    private readonly violation: Violation,
    private readonly model: FaultModel | null,
  ) {
    const { facts } = violation;
    this.trials = new Trials(engine, replay, facts.deployment, model);
    this.pace = Math.ceil(firstNumber(this.findShared('Pace'), facts) || this.trials.pace);
    this.members = nodeNames(engine.system, facts.deployment.members);
    this.isOfStop = replay.measure.kind === 'downtime';
  }

  list(): Replay[] {
    return this.listAll().filter(({ wait = 0 }) => wait <= maxFailovers * this.trials.pace);
  }

  private listAll(): Replay[] {
    const { replay, model, trials, pace, isOfStop } = this;
    const { faults } = replay;
    const isBorrowed = replay.faultModel === null && model !== null;
    if (this.has('Fault')) return model !== null || this.engine.system.faultModels.length === 0 ? [this.build([], 0)] : [];
    if (isBorrowed && trials.countCauses(model, isOfStop) > trials.countCauses(null, isOfStop)) return [];
    const start = firstNumber(hintsOf(this.violation.requirement, 'Start')[0], this.violation.facts);
    const attacks = trials.listAttacks(faults);
    if (attacks.length > 0) return [faults, ...attacks].map((each) => this.build(each, start ?? 0));
    const isScripted = this.has('Step') || this.has('Until');
    if (isScripted && isBorrowed) return [];
    if (start !== null || isScripted) return [this.build(faults.some(losesDisk) ? hurry(faults) : faults, start ?? pace)];
    return (isOfStop ? this.listStops() : this.listUnsafe()).map((each) => this.build(each, pace));
  }

  private listStops(): (readonly ReplayFault[])[] {
    const { replay, model, engine } = this;
    if (replay.faults.length > 0 || model === null) return [replay.faults];
    return [new WitnessFaults(engine.system, model).of(anyFaults(engine.system, model), 'late', 'silence')];
  }

  private listUnsafe(): (readonly ReplayFault[])[] {
    const { replay, model, members, pace } = this;
    const allowed = Math.min(longestPartition({ model }) ?? Infinity, 4 * pace);
    const stops = replay.faults.filter(({ kind }) => kind === 'crash' || kind === 'outage');
    if (stops.length > 0) return this.listLosses(stops, allowed);
    const sides = [members.slice(0, 1), members.slice(1, 2), members.slice(-1), members.slice(0, Math.ceil(members.length / 2))];
    return [replay.faults, ...sides.map((side) => cutOff(side, 0, allowed))];
  }

  /** The failing members have a write that some of their peers lack, and then those peers answer. */
  private listLosses(stops: readonly ReplayFault[], allowed: number): ReplayFault[][] {
    const { engine, model, members, pace } = this;
    const isFinal = model?.budgets.some((budget) => (budget.kind === 'crash' || budget.kind === 'outage') && !budget.recovers);
    const ended = stops.map((fault) => (isFinal && 'loses' in fault && fault.loses === null ? { ...fault, lasts: null } : fault));
    const faults = hurry(ended);
    const hit = nodesHitBy(engine.system, stops);
    const nodes = engine.system.nodes.filter(({ name }) => members.includes(name));
    const groups = new Set(nodes.flatMap(({ name, group }) => (hit.includes(name) ? group : [])));
    const peers = nodes.flatMap(({ name, group }) => (groups.has(group) && !hit.includes(name) ? name : []));
    const lag = (side: readonly string[], lasts: number): ReplayFault[] => [...cutOff(side, 0, lasts), ...postpone(faults, lasts)];
    if (peers.length === 0) return [faults];
    const half = Math.floor(peers.length / 2);
    const outlast = (fault: ReplayFault): ReplayFault => ({ ...fault, lasts: fault.lasts && pace });
    const long = allowed || pace;
    return [
      faults,
      [...cutOff(peers, 0, replicationLag), ...postpone(ended.map(outlast), replicationLag)],
      lag(peers, replicationLag),
      [...lag(peers.slice(half), long), ...cutOff(peers.slice(0, half), long, 2 * pace)],
      lag(peers, long),
      lag(peers.slice(-Math.max(1, half)), replicationLag),
      [...faults, ...cutOff(peers, 0, 2 * pace)],
    ];
  }

  private build(faults: readonly ReplayFault[], start: number): Replay {
    const { replay, model, pace, isOfStop, violation } = this;
    const calm = start + Math.max(0, ...faults.map(({ at, lasts }) => at + (typeof lasts === 'number' ? Math.min(lasts, 8 * pace) : 0)));
    const properties = isOfStop ? 'liveness' : 'safety';
    const trial: Trial = { deployment: violation.facts.deployment.called, properties, start, calm, pace, drill: this.describe(faults) };
    const end = firstNumber(hintsOf(violation.requirement, 'Until')[0], violation.facts);
    return {
      ...replay,
      faults,
      faultModel: model?.name ?? null,
      wait: end === null ? 4 * pace : Math.max(0, Math.ceil(end - calm)),
      trial,
    };
  }

  private describe(faults: readonly ReplayFault[]): Drill {
    const { requirement, facts } = this.violation;
    const hit = nodesHitBy(facts.system, this.replay.faults);
    const gone = new Set(facts.system.nodes.flatMap(({ index, name }) => (hit.includes(name) ? index : [])));
    const writeAll = (label: string): string[] => hintsOf(requirement, label).map((line) => writeHint(line, facts, gone));
    const writeShared = (label: string): string | null => {
      const line = this.findShared(label);
      return line ? writeHint(line, facts, gone) : null;
    };
    const isScripted = this.has('Step') || this.has('Until');
    return {
      expectation: writeAll('Promise')[0] ?? null,
      property: writeAll('Keeps')[0] ?? null,
      imported: writeShared('Import'),
      write: isScripted ? null : writeShared('Write'),
      read: isScripted ? null : writeShared('Read'),
      steps: writeAll('Step'),
      faults: writeAll('Fault'),
      hit,
      seeds: firstNumber(hintsOf(requirement, 'Seeds')[0], facts) ?? (this.isOfStop || this.members.length > manyMembers ? 2 : 6),
      lag: Math.max(0, ...faults.map(({ at }) => at)),
    };
  }

  private has(label: string): boolean {
    return hintsOf(this.violation.requirement, label).length > 0;
  }

  /** The requirement's own hint, or else the first of its protocol. */
  private findShared(label: string): Sentence | undefined {
    const { requirement, facts } = this.violation;
    const all = facts.system.protocols[facts.deployment.protocol]?.requirements ?? [];
    return [requirement, ...all].flatMap((each) => hintsOf(each, label))[0];
  }
}
