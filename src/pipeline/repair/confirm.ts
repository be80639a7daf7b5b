import { mayPauseLonger, prolong } from '../../analysis/replay/variants.ts';
import { buildCutFault } from '../../analysis/replay/witness-faults.ts';
import { sameSpan } from '../../base/source.ts';
import { isOpen, type Verdict } from '../../execution/simulator/result.ts';
import type { RepairReplay } from '../../findings/repair.ts';
import { attackOf, type Replay, type ReplayFault } from '../../findings/replay.ts';
import type { CheckedFile } from '../../language/frontend/check-file.ts';
import { fingerprintOf } from '../../language/model/fingerprint.ts';
import { identifyLink } from '../../language/model/network/link-id.ts';
import type { System } from '../../language/model/system.ts';
import type { ScenarioCode, SystemCode } from '../../language/model/system-code.ts';
import { defaultLimits, type RunReport, type RunRequest } from '../api.ts';
import { expansionOf } from '../check.ts';
import type { SystemSource } from '../replay/choose-scenario.ts';
import { judgeReplay, scenarioOfReplay } from '../replay/replays.ts';
import type { WrittenScenario } from '../replay/scenario-text.ts';
import { goalOf, type Subject, type Version } from './trials.ts';

/* Replays the original findings on a repaired system. Runs share no formulas with the checks, so they catch a repair that has only found a hole. */

/** A run that the caller makes before it takes the next step. */
export interface PendingRun {
  readonly request: RunRequest;
  receive(report: RunReport): void;
}

/** As `Steps`, but some ask for a run. */
// biome-ignore lint/suspicious/noConfusingVoidType: it passes on the steps of searches, which yield void.
export type RepairSteps<Result> = Generator<void | PendingRun, Result, undefined>;

/** A replay takes at most so many seeds, and so many events for each. */
const most = { seeds: 2, events: 1_000_000 };

export function* replayFindings(subject: Subject, original: Version, text: string): RepairSteps<RepairReplay[]> {
  const { workspace, uri, name } = subject;
  const check = (scratch: string, content: string): CheckedFile => {
    workspace.setText(scratch, content);
    return workspace.check(scratch);
  };
  const code = check(`${uri}~repaired`, text).systems.find((each) => each.name === name) as SystemCode;
  const system = expansionOf(code).system as System;
  const findings = original.errors.length > 0 ? original.errors : original.risks;
  // The spans of a scenario stay valid as long as its file keeps its text.
  const planAt = (at: number, replay: Replay | undefined): PlannedReplay | Unplanned =>
    planReplay({ text, code, fileAs: (other) => check(`${uri}~replayed${at}`, other) }, system, replay);
  const plans = findings.map(({ replay }, at) => planAt(at, replay));
  const alike = Map.groupBy(
    plans.filter((plan) => typeof plan !== 'string'),
    identifyRun,
  );
  const verdicts = new Map<unknown, readonly Verdict[]>();
  const replays: RepairReplay[] = [];
  for (const [at, plan] of plans.entries()) {
    const goal = goalOf(original.system, findings[at]!);
    if (typeof plan === 'string') {
      replays.push({ goal, outcome: plan });
      continue;
    }
    const key = identifyRun(plan);
    if (!verdicts.has(key)) verdicts.set(key, yield* runTogether(system, alike.get(key)!));
    const ofOthers = alike.get(key)!.flatMap((other) => (other === plan ? [] : other.checked.expectations));
    const own = verdicts.get(key)!.filter(({ span }) => !ofOthers.some((each) => sameSpan(each.span, span)));
    const first = judge(system, plan, own);
    const isTooShort = first === 'too-short' || (first === 'harm' && mayPauseLonger(system, adaptReplay(system, plan.original)));
    const outcome = isTooShort ? yield* runLonger(system, planAt(plans.length + at, prolong(plan.original))) : first;
    replays.push({ goal, outcome });
    if (outcome === 'harm') break;
  }
  return replays;
}

interface PlannedReplay {
  readonly original: Replay;
  readonly scenario: WrittenScenario;
  /** The system with that scenario, which is `checked`. */
  readonly code: SystemCode;
  readonly checked: ScenarioCode;
}

type Unplanned = 'no-scenario' | 'rare-harm';

function planReplay(source: SystemSource, system: System, original: Replay | undefined): PlannedReplay | Unplanned {
  if (!original) return 'no-scenario';
  if (attackOf(original.measure)?.chance) return 'rare-harm';
  const chosen = scenarioOfReplay(source, system, adaptReplay(system, original), false);
  if (chosen.kind === 'none') return 'no-scenario';
  const { code, scenario } = chosen;
  return { original, scenario, code, checked: code.scenarios.find(({ name }) => name === scenario.name)! };
}

/** Equal for the downtimes of services whose scenarios differ only in their length and their expectations. */
function identifyRun(plan: PlannedReplay): unknown {
  const { measure } = plan.original;
  if (measure.kind !== 'downtime' || measure.subject?.kind !== 'service' || !plan.scenario.plan) return plan;
  const { faults, actions, calls, attributes } = plan.checked;
  const { groups, workloads, serviceCalls } = plan.code;
  return fingerprintOf([faults, actions, calls, attributes.filter(({ name }) => name !== 'duration'), groups, workloads, serviceCalls]);
}

/** Runs the longest scenario with the expectations of all. */
function* runTogether(system: System, plans: readonly PlannedReplay[]): RepairSteps<readonly Verdict[]> {
  const longest = plans.reduce((a, b) => (b.scenario.plan!.duration > a.scenario.plan!.duration ? b : a));
  const joined = { ...longest.checked, expectations: plans.flatMap(({ checked }) => checked.expectations) };
  const protocols = listProtocols(longest);
  const code = { ...longest.code, protocols, scenarios: [joined], explorations: [] };
  const limits = { ...defaultLimits, events: most.events * plans.length };
  const runs = system.deployments.length > 0 ? most.seeds : 1;
  let verdicts: readonly Verdict[] = [];
  yield {
    request: { code, scenarios: [joined.name], seed: null, runs, trace: false, constants: {}, limits },
    receive({ results }) {
      verdicts = results[0]?.verdicts ?? [];
    },
  };
  return verdicts;
}

/** An invariant may read every write so far after each step, which the limit on events doesn't bound. A measurement doesn't need any. */
function listProtocols({ original: { measure, trial }, code }: PlannedReplay): SystemCode['protocols'] {
  if (trial || attackOf(measure) || !['downtime', 'lost_data', 'load', 'backlog'].includes(measure.kind)) return code.protocols;
  return code.protocols.map((protocol) => ({ ...protocol, invariants: [] }));
}

function* runLonger(system: System, plan: PlannedReplay | Unplanned): RepairSteps<RepairReplay['outcome']> {
  if (typeof plan === 'string') return plan;
  const outcome = judge(system, plan, yield* runTogether(system, [plan]));
  return outcome === 'too-short' ? 'not-measured' : outcome;
}

/** A run is too short if it ends during an outage that is still within the limit. */
function judge(system: System, { original, scenario }: PlannedReplay, verdicts: readonly Verdict[]): RepairReplay['outcome'] | 'too-short' {
  const { outcome, verdict } = judgeReplay(system, original, { ...scenario, hasUncountedCopies: false }, verdicts, isOpen);
  if (verdict?.kind === 'run') return 'unfinished';
  if (outcome !== 'not-checked') return outcome;
  return original.measure.kind === 'downtime' && verdict?.endsInOutage ? 'too-short' : 'not-measured';
}

/** The same faults and goal, without the old prediction. A single node or link that has become several is the first of them. */
function adaptReplay(system: System, replay: Replay): Replay {
  const { groups, nodes: all } = system;
  const grown = new Set(groups.flatMap(({ name, size }) => (size > 1 ? name : [])));
  const rename = (nodes: readonly string[]): string[] => nodes.map((name) => (grown.has(name) ? `${name}[0]` : name));
  const faults = replay.faults.map((fault): ReplayFault => {
    if (fault.kind === 'partition') return { ...fault, sides: fault.sides.map(rename) };
    if (fault.kind === 'cut' && fault.copy === undefined && system.network.copy) {
      const [a = -1, b = -1] = rename(fault.nodes).map((end) => all.findIndex(({ name }) => name === end));
      if (a >= 0 && b >= 0) return { ...fault, ...buildCutFault(system, identifyLink(a, b)) };
    }
    return 'nodes' in fault ? { ...fault, nodes: rename(fault.nodes) } : fault;
  });
  const { measure, replicas: _, ...rest } = replay;
  return { ...rest, faults, measure: measure.kind === 'downtime' ? { ...measure, predicted: null, isHarm: false } : measure };
}
