/* The scenarios that dsys writes to judge the promises of a system. The engine chooses their faults, and the file their limits. */

import { Engine } from '../../analysis/engine/index.ts';
import { boundSingleFailover, pauseBound } from '../../analysis/facts/worst-pause.ts';
import { findDemand } from '../../analysis/goals/staying-up/cases.ts';
import { worstCasesOf } from '../../analysis/goals/worst-cases.ts';
import { listOwners } from '../../analysis/needs/goal-owners.ts';
import { FaultChoices } from '../../analysis/replay/fault-choices.ts';
import { listBootFaults, listEclipses } from '../../analysis/replay/layer-faults.ts';
import { listLibraryAttacks } from '../../analysis/replay/library-attacks.ts';
import { listOwnProperties } from '../../analysis/rules/gaps/own-properties.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { durationLiteral } from '../../base/units.ts';
import { ifDecided } from '../../base/work.ts';
import { metricsOf } from '../../execution/simulator/verdicts/expectations.ts';
import type { ReplayFault } from '../../findings/replay.ts';
import { median } from '../../language/model/distributions.ts';
import { hasLayers } from '../../language/model/layers.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { GoalOwner } from '../../language/model/service.ts';
import { isLatency, listLoadGoals } from '../../language/model/service-goal.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import { thorough } from '../api.ts';
import { limitToAlternative } from '../replay/choose-scenario.ts';
import { faultText } from '../replay/fault-text.ts';
import { linesOf, type WrittenScenario, wordsOf } from '../replay/scenario-text.ts';
import type { Case } from '../scenario-goals.ts';
import { listGrayFailures } from './gray-failures.ts';
import { canProbe, findPatience, hasProbedCalls, listCallerLines, listProbeLines, longestOutage, type ServedLine } from './served-lines.ts';
import { findTurnWindow, listTurnGoals, type TurnGoal, varyForTurns } from './turn-runs.ts';

const second = 1e9;

export const seedsPerRun: number = 5;

/** A goal that allows a longer outage isn't waited for. */
const longestWindow = 600 * second;

/** The calls that still wait for a failed node at the end must be too few to matter to a goal. */
const timeoutsPerWindow = 20;

const probesPerLimit = 60;

/** For members that more probes would overload. */
const leastProbesPerLimit = 15;

export interface GeneratedRun {
  /** Null without faults. */
  readonly model: FaultModel | null;
  readonly scenario: WrittenScenario;
  readonly faults: readonly ReplayFault[];
  /** When they begin, and when the run ends, in ns. */
  readonly start: number;
  readonly duration: number;
  readonly lines: readonly ServedLine[];
  readonly kind: keyof typeof judgedIn;
}

/** What counts in each kind of run besides its lines. Probes change a run, and faults from the start leave no time to measure. */
export const judgedIn = {
  calls: { goals: true, properties: true },
  'probed-calls': { goals: true, properties: false },
  probes: { goals: false, properties: false },
  properties: { goals: false, properties: true },
} as const;

type Unnamed = Omit<GeneratedRun, 'model' | 'scenario'> & { readonly actions?: readonly string[]; readonly measuredFrom?: number };

/** The name depends only on the file, so that `dsys run` finds the same scenario. */
export function planRuns(code: SystemCode, system: System, model: FaultModel | null): GeneratedRun[] {
  const planner = new RunPlanner({ code, system, model: model ?? undefined });
  const all = uniqueBy(planner.list(), (run) => JSON.stringify({ ...run, faults: run.faults.map((each) => [each.at, faultText(each)]) }));
  return all.map(({ actions = [], measuredFrom = 0, ...run }, at) => {
    const name = `${model ? wordsOf(model.name) : 'Calm'}Run${at + 1}`;
    const isMeasured =
      measuredFrom > 0 && run.kind !== 'properties' && system.workloads.every(({ calls }) => calls.every(({ limit }) => limit === null));
    const options = [...(isMeasured ? [`measure_from: ${durationLiteral(measuredFrom)}`] : []), ...planner.listProbeOptions(run)];
    const expectations = run.lines.map(({ text }) => text);
    const lines = linesOf({ ...run, name, under: model?.name ?? null, seeds: seedsPerRun, options, actions, expectations });
    return { ...run, model, scenario: limitToAlternative({ name, lines }, code) };
  });
}

class RunPlanner {
  private readonly start: number;
  /** How long a run goes on after its faults have begun or ended. An outage that is too long has to fit in. */
  private readonly window: number;
  private readonly hasOwnProperties: boolean;
  private readonly turnGoals: readonly TurnGoal[];

  constructor(private readonly judged: Case) {
    const { system, model } = judged;
    const running = listRunning(system);
    const starts = [...system.workloads.flatMap(({ calls }) => calls), ...(system.traffic ?? [])].map(({ start }) => start);
    const warmUp = (system.protocols.some(({ product }) => product) || hasLayers(system) ? 30 : 5) * second;
    // The first election is no outage that the faults have caused.
    const election = Math.min(longestWindow, Math.max(0, ...running.map((deployment) => boundSingleFailover(system, deployment))));
    this.start = Math.max(warmUp, Math.ceil(election / second) * second) + Math.max(0, ...starts);
    // A long failover must not look as if most calls failed.
    const isSlow = running.some((deployment) => pauseBound(system, deployment) > longestOutage / 2);
    const limits = [
      ...listOwners(system).map(({ index }) => findDemand(system, index, model?.name).limit ?? 0),
      ...system.workloads.flatMap(({ calls }) => calls.map(({ timeout }) => findPatience(timeout))),
    ];
    const longest = Math.max(isSlow ? 2 * longestOutage : longestOutage, ...limits.filter((limit) => limit <= longestWindow));
    const timeouts = system.workloads.flatMap(({ calls }) => calls.map(({ timeout }) => timeout ?? 0));
    const forGoals = judged.code.measuredGoals ? Math.min(longestWindow, timeoutsPerWindow * Math.max(0, ...timeouts)) : 0;
    this.window = Math.ceil(Math.max(1.25 * longest, forGoals) / second) * second;
    this.hasOwnProperties = running.some((deployment) => listOwnProperties(system, deployment).length > 0);
    this.turnGoals = listTurnGoals(judged);
  }

  list(): Unnamed[] {
    const { system, model } = this.judged;
    if (!model) return this.withFaults([]);
    const chosen = new FaultChoices(
      system,
      this.turnGoals.map((goal) => goal.chosen),
    ).under(model);
    const worst = (ifDecided(() => worstCasesOf(Engine.of(system, { effort: thorough }), model)) ?? []).filter(
      ({ faults, faultModel, leader, trial }) => faults.length > 0 && faultModel === model.name && !leader && !trial,
    );
    const attacks = chosen.flatMap((faults) => listLibraryAttacks(system, faults, this.start));
    const gray = listGrayFailures(system, model, chosen);
    const all = [...worst.map(({ faults }) => faults), ...chosen, ...attacks, ...gray].flatMap((faults) =>
      this.turnGoals.length > 0 ? varyForTurns(faults) : [faults],
    );
    const ofLayers = hasLayers(system) ? this.forLayers(model) : [];
    return [...all.flatMap((faults) => this.withFaults(faults)), ...ofLayers, ...(this.hasOwnProperties ? this.forProperties(chosen) : [])];
  }

  /** Probes at the usual rate would be most of the load, and most of the cost. Only goals for latency and data need their precision. */
  listProbeOptions({ kind }: Unnamed): string[] {
    const { code, system, model } = this.judged;
    const owners = listOwners(system);
    const hasLatencyGoal = (owner: GoalOwner): boolean => listLoadGoals(owner).some(({ measure }) => isLatency(measure));
    const measured = (code.measuredGoals ?? []).flatMap(({ expect }) => (expect.kind === 'metric' ? metricsOf(expect.condition) : []));
    const isPrecise = measured.some((metric) => 'service' in metric) || owners.some((each) => each.survives || hasLatencyGoal(each));
    const limits = owners.flatMap(({ index }) => findDemand(system, index, model?.name).limit ?? []);
    const hasProbes = listRunning(system).length > 0 && (!judgedIn[kind].properties || limits.length > 0);
    const strictest = Math.min(longestOutage, ...limits);
    const wanted = isPrecise ? 0 : strictest / probesPerLimit;
    const bearable = Math.max(0, ...listRunning(system).map((deployment) => estimateProbeWork(system, deployment)));
    const interval = Math.max(wanted, Math.min(bearable, second, strictest / leastProbesPerLimit));
    return hasProbes && interval > second / 10 ? [`probe_interval: ${durationLiteral(Math.round(interval))}`] : [];
  }

  private forLayers(model: FaultModel): Unnamed[] {
    const { system } = this.judged;
    const watched = this.turnGoals.map(({ chosen }) => chosen);
    const early = listBootFaults(system, model).filter(({ length }) => length > 0);
    return [
      ...early.flatMap((faults) => this.withFaults(faults, 0)),
      ...listEclipses(system, model, watched).flatMap((faults) => this.withFaults(faults)),
    ];
  }

  private withFaults(faults: readonly ReplayFault[], start: number = this.start): Unnamed[] {
    const { judged, start: measuredFrom } = this;
    const { code, system } = judged;
    const timed = { faults, start, measuredFrom, duration: measuredFrom + this.lengthOf(faults) };
    const callers = listCallerLines(judged, faults, timed.duration - measuredFrom);
    const probes = listProbeLines(judged);
    if (callers.length > 0 && hasProbedCalls(judged)) {
      const needsProperties = this.hasOwnProperties || !listRunning(system).every((each) => canProbe(system, each));
      return [
        { ...timed, lines: [...callers, ...probes], kind: 'probed-calls' },
        ...(needsProperties ? [{ ...timed, lines: [], kind: 'properties' } as const] : []),
      ];
    }
    const hasGoals = code.measuredGoals !== undefined || listOwners(system).some(({ goals, survives }) => goals.length > 0 || survives);
    // Without calls or probes, only the properties of a protocol show whether it works.
    const needsPlainRun =
      callers.length > 0 || hasGoals || this.hasOwnProperties || (probes.length === 0 && listRunning(system).length > 0);
    return [
      ...(needsPlainRun ? [{ ...timed, lines: callers, kind: 'calls' } as const] : []),
      ...(probes.length > 0 ? [{ ...timed, lines: probes, kind: 'probes' } as const] : []),
    ];
  }

  /** A protocol that acts once is done before the usual faults begin. */
  private forProperties(chosen: readonly (readonly ReplayFault[])[]): Unnamed[] {
    const common = { start: 0, lines: [], kind: 'properties' } as const;
    const faulty = chosen.filter(({ length }) => length > 0);
    const chaos = `chaos(rate: 1/s, until: ${durationLiteral(this.start + 10 * second)})`;
    return [
      ...faulty.map((faults) => ({ ...common, faults, duration: this.lengthOf(faults) })),
      ...(faulty.length > 0 ? [{ ...common, faults: [], actions: [chaos], duration: this.start + this.window }] : []),
    ];
  }

  private lengthOf(faults: readonly ReplayFault[]): number {
    const ends = faults.map(({ at, lasts }) => at + (typeof lasts === 'number' && lasts <= this.window ? lasts : 0));
    const forTurns = Math.ceil(findTurnWindow(this.judged, this.turnGoals, faults) / second) * second;
    return Math.max(forTurns, Math.ceil(Math.max(0, ...ends) / second) * second + this.window);
  }
}

/** The CPU time of a member (ns) if each member sends one probe, and each probe makes it handle four messages per member. */
function estimateProbeWork({ groups, nodes }: System, { members }: Deployment): number {
  const times = members.flatMap((member) => groups[nodes[member]!.group]!.attributes.cpu ?? []).map(median);
  return 4 * members.length ** 2 * times.reduce((most, time) => Math.max(most, time), 0);
}
