import { reliesOnCatchUp } from '../../src/analysis/checks/fault-spacing.ts';
import { Engine } from '../../src/analysis/engine/index.ts';
import { Facts } from '../../src/analysis/facts/facts.ts';
import { mentioned } from '../../src/analysis/facts/mentions.ts';
import { evaluateRequirement } from '../../src/analysis/rules/evaluate.ts';
import { hasUnknownLostDisks } from '../../src/analysis/rules/gaps/unknown-safety.ts';
import { risksOf } from '../../src/analysis/views/summary/risks.ts';
import { Random } from '../../src/base/random.ts';
import { formatDuration } from '../../src/base/units.ts';
import type { Program } from '../../src/compiler/program.ts';
import { runWithSample } from '../../src/execution/simulator/run-once.ts';
import { safetyScenario } from '../../src/execution/simulator/verdicts/safety-only.ts';
import { specificationsFor } from '../../src/execution/simulator/verdicts/specifications.ts';
import type { Outcomes } from '../../src/findings/outcomes.ts';
import { probabilityQuestions } from '../../src/language/model/builtins/probability-questions.ts';
import type { Schedule } from '../../src/language/model/builtins/schedules.ts';
import { expand } from '../../src/language/model/expand/expand.ts';
import type { FaultAction, Scenario } from '../../src/language/model/scenario.ts';
import type { Budget, FaultModel, System } from '../../src/language/model/system.ts';
import type { Distribution } from '../../src/language/model/values.ts';
import { PreparedSystem } from '../../src/pipeline/prepared-system.ts';
import { uncheckedSystems } from './library.ts';

/*
 * Wrong "holds": runs within the faults that the checks call safe, in which a safety property breaks all the same.
 */

/** A system with a scenario to strike. */
export interface Target {
  readonly name: string;
  readonly system: System;
  readonly programs: readonly Program[];
  readonly scenario: Scenario;
}

/** A safety property, or a history that the scenario expects, that broke although the requirements for safety hold. */
export interface WrongHold {
  /** How to see it again: file, system, seed. */
  readonly where: string;
  readonly faults: string;
  readonly broken: string;
}

/** The systems of a file that can be run, each with the scenario that has the most random faults, or else its first. */
export function targetsOf(path: string): Target[] {
  return uncheckedSystems(path).flatMap((code) => {
    // The goals of a network have no program; test/systems/networks.test.ts runs them.
    const { networkGoals: _, ...running } = code;
    const { system, findings } = expand(running);
    const scenario = system?.scenarios.find(({ actions }) => actions.some(({ action }) => action.kind === 'chaos')) ?? system?.scenarios[0];
    if (!system || !scenario || findings.some(({ severity }) => severity === 'error')) return [];
    const { programs } = new PreparedSystem({ code }, {});
    return 'code' in programs ? [] : [{ name: `${path} ${system.name}`, system, programs, scenario }];
  });
}

/** Longer runs are broken off: others find the same sooner. */
const mostEvents = 50_000;

const schedules: readonly Schedule[] = [{ kind: 'latency' }, { kind: 'random' }, { kind: 'pct', depth: 3 }, { kind: 'targeted' }];

/**
 * Runs a system under random faults that the checks call safe: those of one of its fault models, or as many others as they
 * let pass. All follows from the seed.
 */
export function wrongHold({ name, system: written, programs, scenario }: Target, seed: number): WrongHold | null {
  const random = new Random(seed, name);
  // Pauses and late messages leave many calls open. Their histories would take too long, so only properties are judged.
  const more = new Random(seed, `${name} more`);
  const isLong = more.chance(0.4);
  const given = isLong && more.chance(0.5) ? withLateMessages(written, more) : written;
  const model = faultsCalledSafe(given, random, isLong);
  const safe = given.deployments.map((_, index) => index).filter((index) => isSafe(given, index, model));
  if (safe.length === 0) return null;
  const system = { ...given, faultModels: [model] };
  const schedule = schedules[random.nextInt(schedules.length)] as Schedule;
  const rate = (10 ** (1 + 2 * random.nextFloat()) * 1e9) / scenario.duration;
  const chaos: FaultAction = { at: 0, span: scenario.span, action: { kind: 'chaos', rate, until: null } };
  const run = { ...safetyScenario(scenario), faults: 0, vary: [], actions: [chaos], schedule, ...(isLong && { expectations: [] }) };
  const options = { trace: false, limits: { events: mostEvents }, specifications: specificationsFor(system, run) };
  const { result, applied, undecided } = runWithSample(system, programs, run, seed, options);
  const property = result.violations.find(
    ({ kind, deployment }) => (kind === 'invariant' || kind === 'assert') && safe.includes(deployment),
  );
  // A history may be expected of a calm run only, or of a protocol that promises nothing.
  const promises = ({ protocol }: System['deployments'][number]): boolean =>
    given.protocols[protocol]?.requirements.some(({ kind }) => kind === 'safety') ?? false;
  const isHardened =
    scenario.actions.some(({ action }) => action.kind === 'chaos') &&
    safe.length === given.deployments.length &&
    given.deployments.every(promises);
  const broken = isHardened ? result.expectations.findIndex(({ held }, at) => !held && !undecided[at]) : -1;
  // The checks call no history safe if they warn that the added faults lose writes, as wrong clocks do if the last writer wins.
  const isWarned = broken >= 0 && safe.some((index) => addsRisk(given, index, 'lost_writes', model, [...given.faultModels]));
  const history = isWarned ? -1 : broken;
  // What an adversary does to its own node is no fault of the protocol.
  const liars = applied.flatMap(({ action }) => (action.kind === 'byzantine' ? action.nodes : []));
  const isOwn = liars.some((node) => system.nodes[node]?.name === result.error?.node);
  const error = result.error?.kind === 'error' && !isOwn && safe.includes(result.error.deployment) ? result.error : null;
  if (!property && !error && history < 0) return null;
  return {
    where: `${name}, seed ${seed}, ${schedule.kind}, ${rate.toFixed(1)}/s`,
    faults: given === written ? textOf(model) : `${textOf(model)}, delay ${formatDuration(given.timing.delay ?? 0)}`,
    broken: property
      ? `${property.property} at ${property.time / 1e9}s: ${property.detail}`
      : error
        ? `${error.message} at ${error.node}, ${error.time / 1e9}s`
        : `${run.expectations[history]?.text}: ${result.expectations[history]?.detail}`,
  };
}

/** The same system with messages that take up to 10 ms, or up to a minute: shorter ones as often as not. */
function withLateMessages(system: System, random: Random): System {
  const delay = Math.floor(10 ** (7 + 3.8 * random.nextFloat()));
  const latency: Distribution = { kind: 'exponential', mean: delay / 4 };
  const classes = system.network.classes.map((each) => ({ ...each, latency }));
  return { ...system, timing: { model: 'partially_synchronous', delay, gst: 0, span: null }, network: { ...system.network, classes } };
}

/** One of the system's fault models, to which are added, one after the other, faults with which it is still called safe. */
function faultsCalledSafe(system: System, random: Random, pauses: boolean): FaultModel {
  const own = system.faultModels[random.nextInt(system.faultModels.length + 1)];
  let model: FaultModel = own ?? { name: 'drawn', span: system.span, nameSpan: system.nameSpan, budgets: [] };
  if (own && random.chance(0.5)) return own;
  const safe = (faults: FaultModel): number => system.deployments.filter((_, index) => isSafe(system, index, faults)).length;
  const before = safe(model);
  for (const budget of random.shuffle(drawnBudgets(system, random, pauses))) {
    const more = { ...model, budgets: [...model.budgets, budget] };
    if (random.chance(0.7) && safe(more) === before) model = more;
  }
  return model;
}

function drawnBudgets(system: System, random: Random, pauses: boolean): Budget[] {
  const { span } = system;
  const members = [...new Set(system.deployments.flatMap((deployment) => deployment.members))].sort((a, b) => a - b);
  const some = (): number => 1 + random.nextInt(members.length);
  const written = { nodes: members, side: 'both', span, countSpan: span, countIsLiteral: true, targetsSpan: span } as const;
  const still = (): Budget => ({
    kind: 'timing',
    count: some(),
    recovers: true,
    factor: 1,
    pause: 10 ** (8 + random.nextInt(4)),
    ...written,
  });
  return [
    ...(pauses ? [still()] : []),
    { kind: 'crash', count: some(), recovers: true, factor: 1, ...written },
    { kind: 'crash', count: 1, recovers: true, loses: 'all', factor: 1, ...written },
    { kind: 'omission', count: some(), recovers: true, factor: 1, ...written },
    { kind: 'timing', count: some(), recovers: true, factor: 20, ...written },
    { kind: 'timing', count: 1, recovers: true, factor: 1, skew: 10 ** (7 + random.nextInt(4)), ...written },
    { kind: 'byzantine', count: 1, recovers: false, factor: 1, ...written },
    { kind: 'partition', for: 1e9, span },
    { kind: 'loss', probability: 0.05, nodes: null, span },
    { kind: 'duplicate', probability: 0.05, nodes: null, span },
  ];
}

function textOf({ name, budgets }: FaultModel): string {
  const parts = budgets.map((budget) => {
    if (!('countSpan' in budget)) return budget.kind;
    const loses = budget.kind === 'crash' && budget.loses === 'all' ? ', loses all' : '';
    const pause = budget.kind === 'timing' && budget.pause ? `, pause ${budget.pause / 1e9}s` : '';
    return `${budget.kind} ${budget.count}${budget.recovers ? ', recovers' : ''}${loses}${pause}`;
  });
  return `${name} { ${parts.join('; ')} }`;
}

/** Whether all safety requirements hold, also those of the protocols that it uses, and none says how likely it is only. */
function isSafe(system: System, index: number, model: FaultModel): boolean {
  const deployment = system.deployments[index];
  const protocol = deployment && system.protocols[deployment.protocol];
  if (!deployment || !protocol) return false;
  const facts = new Facts(system, deployment, model);
  const safety = protocol.requirements.filter(({ kind }) => kind === 'safety');
  if ([...mentioned(safety, 'intrinsic')].some((name) => name in probabilityQuestions)) return false;
  // Chaos doesn't wait for a member to catch up, so it is outside this stated assumption.
  if (reliesOnCatchUp(new Engine(system).rulesOf(deployment, model), 'safety')) return false;
  const used = new Set(deployment.uses.flatMap(({ bound }) => bound.filter((at) => at >= 0)));
  const holds = safety.every((requirement) => evaluateRequirement(requirement, facts).holds === true);
  return (
    holds &&
    !hasUnknownLostDisks(facts) &&
    !addsRisk(system, index, 'split_brain', model) &&
    [...used].every((at) => isSafe(system, at, model))
  );
}

/** Whether the summary warns of a harm that only these faults make possible, and not those `before`. */
function addsRisk(system: System, index: number, outcome: Outcomes[number], model: FaultModel, before: FaultModel[] = []): boolean {
  const deployment = system.deployments[index];
  if (!deployment || !system.protocols[deployment.protocol]?.risks.some(({ outcomes }) => outcomes.includes(outcome))) return false;
  const count = (faultModels: FaultModel[]): number =>
    risksOf({ ...system, faultModels }).filter((risk) => risk.deployment === deployment && risk.outcomes.includes(outcome)).length;
  return count([model]) > count(before);
}
