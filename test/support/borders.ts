import { takenRisks } from '../../src/analysis/engine/risks.ts';
import { Facts } from '../../src/analysis/facts/facts.ts';
import { mentioned } from '../../src/analysis/facts/mentions.ts';
import { evaluateRequirement } from '../../src/analysis/rules/evaluate.ts';
import { asWritten } from '../../src/analysis/wording/expression-text.ts';
import { Random } from '../../src/base/random.ts';
import type { Span } from '../../src/base/source.ts';
import { formatDuration } from '../../src/base/units.ts';
import { runWithSample } from '../../src/execution/simulator/run-once.ts';
import { EventKind } from '../../src/execution/simulator/trace/trace.ts';
import { safetyScenario } from '../../src/execution/simulator/verdicts/safety-only.ts';
import { specificationsFor } from '../../src/execution/simulator/verdicts/specifications.ts';
import { type GivenAction, withDefaultArguments } from '../../src/language/model/builtins/fault-actions.ts';
import type { Schedule } from '../../src/language/model/builtins/schedules.ts';
import type { ProtocolCode } from '../../src/language/model/code.ts';
import type { FaultAction, Scenario } from '../../src/language/model/scenario.ts';
import type { Budget, Deployment, FaultModel, NodeFault, System } from '../../src/language/model/system.ts';
import type { Target } from './called-safe.ts';

/*
 * Where requirements end: for each kind of fault, the most that the checks accept and the least that they refuse, and what runs
 * say of both.
 */

/** One kind of fault in growing amounts. */
export interface Ladder {
  readonly name: string;
  readonly steps: readonly { readonly text: string; readonly budget: Budget }[];
}

export type Side = 'safety' | 'liveness';

/** What the checks say against a system, or a run shows. */
export interface Complaint {
  readonly side: Side;
  readonly text: string;
}

type NodeBudget = Extract<Budget, { readonly kind: NodeFault }>;
type Split = Extract<Budget, { readonly kind: 'partition' }> & { readonly for: number };

const seconds = (...all: readonly number[]): number[] => all.map((each) => each * 1e9);
const pauses = seconds(0.1, 0.3, 1, 3, 10, 30, 100, 300);
const skews = seconds(0.01, 0.1, 1, 10, 100, 1000);
const heals = seconds(1, 10, 100, 1000);
const slowdowns = [3, 10, 30, 100, 300, 1000];
const losses = [0.001, 0.01, 0.05];

/** Splits of the network that end in time. */
function partitionsWithin(duration: number, span: Span): Split[] {
  return [...heals.filter((time) => time < duration / 5), duration / 5].map((time) => ({ kind: 'partition', for: time, span }));
}

/** Every kind of fault, for each group that runs a protocol. Those that last longer than a fifth of the run are left out. */
export function laddersOf({ system, scenario }: Pick<Target, 'system' | 'scenario'>): Ladder[] {
  const { span } = system;
  const ends = (time: number): boolean => time <= scenario.duration / 5;
  const members = new Set(system.deployments.flatMap((deployment) => deployment.members));
  const ofGroups = system.groups.flatMap(({ name, first, size }): Ladder[] => {
    if (!members.has(first)) return [];
    const nodes = Array.from({ length: size }, (_, at) => first + at);
    const written = faultOf(nodes, span);
    const counted = (title: string, budget: Pick<NodeBudget, 'kind'> & Partial<NodeBudget>): Ladder => ({
      name: `${title} of ${name}`,
      steps: nodes.map((_, at) => ({ text: String(at + 1), budget: { ...written, ...budget, count: at + 1 } as NodeBudget })),
    });
    const graded = (
      title: string,
      values: readonly number[],
      show: (value: number) => string,
      of: (value: number) => Partial<NodeBudget>,
    ): Ladder[] =>
      [...new Set([1, size])].map((count) => ({
        name: `${title} ${count} of ${name}`,
        steps: values.map((value) => ({ text: show(value), budget: { ...written, kind: 'timing', count, ...of(value) } as NodeBudget })),
      }));
    return [
      counted('crash for good', { kind: 'crash', recovers: false }),
      counted('crash', { kind: 'crash' }),
      counted('crash and lose all', { kind: 'crash', loses: 'all' }),
      counted('crash and lose unsynced', { kind: 'crash', loses: 'unsynced' }),
      counted('omission', { kind: 'omission' }),
      ...graded('pause', pauses.filter(ends), formatDuration, (pause) => ({ pause })),
      ...graded('slow', slowdowns, String, (factor) => ({ factor })),
      ...graded('skew', skews, formatDuration, (skew) => ({ skew })),
    ];
  });
  const partitions = partitionsWithin(scenario.duration, span).map((budget) => ({ text: formatDuration(budget.for), budget }));
  const lost = losses.map((probability) => ({
    text: String(probability),
    budget: { kind: 'loss', probability, nodes: null, span } as const,
  }));
  return [...ofGroups, { name: 'partition', steps: partitions }, { name: 'loss', steps: lost }];
}

function faultOf(nodes: readonly number[], span: Span): Omit<NodeBudget, 'kind' | 'count'> {
  return { nodes, recovers: true, factor: 1, side: 'both', span, countSpan: span, countIsLiteral: true, targetsSpan: span };
}

function modelOf({ span, nameSpan }: System, budgets: readonly Budget[]): FaultModel {
  return { name: 'drawn', span, nameSpan, budgets };
}

/** What the checks say against a system under these faults. */
export function refusals(system: System, budgets: readonly Budget[]): Complaint[] {
  return system.deployments.flatMap((deployment) => refusalsOf(system, deployment, budgets));
}

/** Whether the checks warn that this fault loses writes if chaos injects it several times in quick succession. */
export function risksForgetting(system: System, budget: Budget): boolean {
  const risks = system.deployments.flatMap((each) => takenRisks(new Facts(system, each, modelOf(system, [budget]))));
  return risks.some(({ cause }) => cause.kind === 'risk' && mentioned(cause.risk?.condition, 'intrinsic').has('can_forget'));
}

function refusalsOf(system: System, deployment: Deployment, budgets: readonly Budget[]): Complaint[] {
  const facts = new Facts(system, deployment, modelOf(system, budgets));
  const requirements = system.protocols[deployment.protocol]?.requirements ?? [];
  return requirements
    .filter((requirement) => evaluateRequirement(requirement, facts).holds !== true)
    .map(({ kind, condition }) => ({ side: kind, text: asWritten(condition) }));
}

/** Who may all crash by design: participants decide without their coordinator, which is all that is promised. */
const mayBeSilent = ['ThreePhaseCommit: coordinator'];

/** Those who answer calls but may all crash, as far as the checks are concerned. */
export function silentRoles(system: System): string[] {
  return system.deployments.flatMap((deployment) => {
    const { name, handlers } = system.protocols[deployment.protocol] as ProtocolCode;
    const answering = handlers.filter(({ trigger }) => trigger.kind === 'operation').map(({ role }) => role);
    const used = deployment.uses.flatMap(({ bound }) => bound.filter((at) => at >= 0));
    const asked = [deployment, ...used.map((at) => system.deployments[at] as Deployment)];
    return [...new Set(answering)].flatMap((role) => {
      const nodes = role === null ? deployment.members : (deployment.roles.find((each) => each.name === role)?.nodes ?? []);
      const all: Budget = { ...faultOf(nodes, system.span), kind: 'crash', count: nodes.length };
      const isSilent = nodes.length > 0 && asked.every((each) => refusalsOf(system, each, [all]).length === 0);
      const title = `${name}: ${role ?? 'members'}`;
      return isSilent && !mayBeSilent.includes(title) ? [title] : [];
    });
  });
}

const searches: readonly Schedule[] = [{ kind: 'random' }, { kind: 'pct', depth: 3 }, { kind: 'targeted' }];
const options = { trace: false, limits: { events: 100_000 } };

/**
 * What breaks in a run under these faults. Half of the time, they strike at random during the first half, in other runs they
 * strike at once and stay. An odd seed searches message orders, which only safety has to bear. Who stays slow, or is never
 * heard, may be late to know, but clients must be answered all the same. Where the faults are refused (`areRefused`), all counts.
 */
export function breaks(
  { system: written, programs, scenario }: Target,
  budgets: readonly Budget[],
  seed: number,
  areRefused = false,
): Complaint[] {
  const random = new Random(seed, 'borders');
  const system = { ...written, faultModels: [modelOf(written, budgets)] };
  const inTime = seed % 2 === 0;
  const rate = (10 ** (1 + 1.5 * random.nextFloat()) * 1e9) / scenario.duration;
  const until = Math.floor(scenario.duration / 2);
  const chaos: FaultAction = { at: 0, span: scenario.span, action: { kind: 'chaos', rate, until } };
  const lasts = inTime && random.chance(0.5);
  const run: Scenario = {
    ...withFaults(scenario, lasts ? lasting(system, budgets, scenario, random) : [chaos]),
    ...(inTime && seed % 4 === 0 ? { expectations: [] } : {}),
    schedule: inTime ? { kind: 'latency' } : (searches[random.nextInt(searches.length)] as Schedule),
  };
  const found = complaints(system, programs, run, seed, areRefused ? 300_000 : 100_000);
  if (!inTime) return found.filter(({ side }) => side === 'safety');
  const isLate = !areRefused && lasts && budgets.some(({ kind }) => kind === 'omission' || kind === 'timing');
  // A proxy promises an answer in time. While its server is gone or slow, or messages get lost, that may be an error.
  const stays = findGoneNodes(run).size > 0 || budgets.some((each) => each.kind === 'loss' || (isOfNodes(each) && each.factor > 1));
  const asked = stays && !areRefused ? programs.map(acceptErrors) : programs;
  return [...found.filter(({ side }) => !isLate || side === 'safety'), ...unanswered(system, asked, run, seed)];
}

function withFaults(scenario: Scenario, actions: readonly FaultAction[]): Scenario {
  return { ...safetyScenario(scenario), faults: 0, vary: [], actions, schedule: { kind: 'latency' } };
}

/** Properties, histories and code that break in one run. */
function complaints(system: System, programs: Target['programs'], run: Scenario, seed: number, events = 100_000): Complaint[] {
  const specifications = specificationsFor(system, run);
  const { result, undecided } = runWithSample(system, programs, run, seed, { ...options, limits: { events }, specifications });
  const broken = result.violations.map(({ kind, property, time, detail }): Complaint => {
    const side = kind === 'invariant' || kind === 'assert' ? 'safety' : 'liveness';
    return { side, text: `${property} at ${formatDuration(time)} ${detail}` };
  });
  const wrong = result.expectations.flatMap(({ held, detail }, at): Complaint[] =>
    held || undecided[at] ? [] : [{ side: 'safety', text: `${run.expectations[at]?.text}: ${detail}` }],
  );
  const error: Complaint[] = result.error?.kind === 'error' ? [{ side: 'safety', text: result.error.message }] : [];
  return [...broken, ...wrong, ...error];
}

/**
 * What breaks under faults that the checks refuse: in the runs above, also with many more calls; where they strike while the
 * network splits, which the checks accept, so that only those that are struck have been on both sides; and where they stay and
 * calls go unanswered.
 */
export function breaksBeyond(written: Target, budget: Budget, seed: number): Complaint[] {
  // Histories with many open calls take long to judge, and say nothing of who stops.
  const isUnsafe = refusals(written.system, [budget]).some(({ side }) => side === 'safety');
  const target = isUnsafe ? written : { ...written, scenario: { ...written.scenario, expectations: [] } };
  const [kind, at] = [seed % 4, Math.ceil(seed / 4)];
  if (kind === 1) return breaks(target, [budget], at, true);
  if (kind === 2) return betweenSplits(target, budget, at);
  return kind === 3 ? underLoad(target, budget, at) : breaks(withMoreCalls(target), [budget], at, true);
}

function betweenSplits({ system: written, programs, scenario }: Target, budget: Budget, seed: number): Complaint[] {
  const random = new Random(seed, 'splits');
  const longest = partitionsWithin(scenario.duration, written.span).findLast((each) => refusals(written, [each]).length === 0);
  if (!longest || !isOfNodes(budget)) return [];
  const system = { ...written, faultModels: [modelOf(written, [budget, longest])] };
  const struck = random.shuffle([...budget.nodes]).slice(0, budget.count);
  const members = new Set(system.deployments.flatMap((deployment) => deployment.members));
  const others = random.shuffle(system.nodes.map(({ index }) => index).filter((node) => !struck.includes(node)));
  const halves = [others.filter((node) => members.has(node)), others.filter((node) => !members.has(node))].map((some) => {
    const half = Math.floor(some.length / 2) + (some.length % 2 && random.nextInt(2));
    return [some.slice(0, half), some.slice(half)] as const;
  });
  const [first, second] = [halves.flatMap(([one]) => one), halves.flatMap(([, other]) => other)];
  const start = random.chance(0.5) ? 0 : Math.floor(scenario.duration * (0.1 + 0.3 * random.nextFloat()));
  const between = start + longest.for;
  const act = (at: number, action: GivenAction): FaultAction => ({ at, span: scenario.span, action: withDefaultArguments(action) });
  const split = (at: number, one: readonly number[], other: readonly number[]): FaultAction =>
    act(at, { kind: 'partition', sides: [one, other].map((side) => [...side].sort((a, b) => a - b)), for: longest.for - 1e6 });
  const splits = [split(start, [...first, ...struck], second)];
  if (random.chance(0.7)) splits.push(split(between, first, [...second, ...struck]));
  const moment = random.chance(0.5) ? between : start + Math.floor(longest.for * random.nextFloat());
  const strikes = struck.map((node) => {
    const fault = lastingFault(budget, node, random);
    return act(moment, fault.kind === 'crash' ? { ...fault, for: 1e6 } : fault);
  });
  const under = (actions: readonly FaultAction[]): Complaint[] => {
    const run = withFaults(scenario, actions);
    return [...complaints(system, programs, run, seed), ...unanswered(system, programs, run, seed)];
  };
  const found = under([...splits, ...strikes]);
  return found.length === 0 || under(splits).length > 0 ? [] : found;
}

/** Operations whose calls get no answer long after the faults. */
function unanswered(system: System, programs: Target['programs'], run: Scenario, seed: number): Complaint[] {
  const { result } = runWithSample(withPatientCalls(system, run), programs, { ...run, expectations: [] }, seed, options);
  const silent = result.metrics.operations.filter(({ calls, succeeded }) => succeeded < calls);
  return silent.map(({ operation }) => ({ side: 'liveness', text: `no answer to \`${operation}\`` }));
}

/** Operations most of whose calls get no answer, or that nothing was done, while the faults stay: half of the time, from the start. */
function underLoad({ system: written, programs, scenario }: Target, budget: Budget, seed: number): Complaint[] {
  const system = { ...written, faultModels: [modelOf(written, [budget])] };
  const atOnce = seed % 2 === 0;
  const actions = lasting(system, [budget], scenario, new Random(seed, 'load')).map((fault) => (atOnce ? { ...fault, at: 0 } : fault));
  const run = { ...withFaults(scenario, actions), expectations: [] };
  const { metrics, trace } = runWithSample(system, programs, run, seed, { ...options, trace: true }).result;
  const inVain = (operation: string): number =>
    trace?.kind.reduce((sum, kind, at) => {
      const isReply = kind === EventKind.reply && trace.names[trace.name[at] as number] === operation;
      return sum + Number(isReply && ['false', 'none'].includes(trace.details[trace.detail[at] as number] ?? ''));
    }, 0) ?? 0;
  const failed = metrics.operations.filter(({ operation, calls, succeeded }) => succeeded - inVain(operation) < calls / 2);
  return failed.map(({ operation }) => ({ side: 'liveness', text: `most calls of \`${operation}\` fail` }));
}

/** Ten times as many calls in a quarter of the time: some faults do harm only at a bad moment. */
function withMoreCalls({ system, scenario, ...target }: Target): Target {
  const more = <Call extends { readonly rate: number | null }>(call: Call): Call => ({ ...call, rate: call.rate && 10 * call.rate });
  const workloads = system.workloads.map((workload) => ({ ...workload, calls: workload.calls.map(more) }));
  return { ...target, system: { ...system, workloads }, scenario: { ...scenario, duration: scenario.duration / 4 } };
}

/** A few calls after the faults, each repeated for a fifth of the run, at nodes that aren't gone for good if there are any. */
function withPatientCalls(system: System, run: Scenario): System {
  const { duration } = run;
  const gone = findGoneNodes(run);
  const workloads = system.workloads.map((workload) => ({
    ...workload,
    calls: workload.calls.map((call) => {
      const timeout = Math.min(call.timeout ?? 1e9, Math.floor(duration / 50));
      const left = call.targets.filter((node) => !gone.has(node));
      const targets = left.length > 0 ? left : call.targets;
      return { ...call, targets, timeout, retries: Math.floor((0.2 * duration) / timeout), start: Math.floor(0.7 * duration), limit: 3 };
    }),
  }));
  return { ...system, workloads };
}

function findGoneNodes({ actions }: Scenario): Set<number> {
  return new Set(
    actions.flatMap(({ action }) => ((action.kind === 'crash' || action.kind === 'omission') && !action.for ? action.nodes : [])),
  );
}

function acceptErrors(program: Target['programs'][number]): Target['programs'][number] {
  const operations = program.operations.map(({ failure: _, ...operation }) => operation);
  return Object.create(program, { operations: { value: operations } });
}

function isOfNodes(budget: Budget): budget is NodeBudget {
  return 'nodes' in budget && 'countSpan' in budget;
}

/** Uses up the budgets after a quarter of the run. What can last stays until the end. */
function lasting(system: System, budgets: readonly Budget[], { duration, span }: Scenario, random: Random): FaultAction[] {
  return budgets.flatMap((budget): FaultAction[] => {
    const strike = (action: GivenAction): FaultAction => {
      const at = Math.floor(duration * (0.25 + 0.05 * random.nextFloat()));
      return { at, span, action: withDefaultArguments(action) };
    };
    if (budget.kind === 'partition') {
      const all = random.shuffle(system.nodes.map(({ index }) => index));
      const cut = 1 + random.nextInt(all.length - 1);
      const sides = [all.slice(0, cut), all.slice(cut)].map((side) => side.sort((a, b) => a - b));
      return [strike({ kind: 'partition', sides, for: budget.for })];
    }
    if (!isOfNodes(budget)) return [];
    return random
      .shuffle([...budget.nodes])
      .slice(0, budget.count)
      .map((node) => strike(lastingFault(budget, node, random)));
  });
}

function lastingFault({ kind, loses, side, pause, skew, factor }: NodeBudget, node: number, random: Random): GivenAction {
  const nodes = [node];
  // Half of the crashes come between two messages, so that some hear of what it did and others don't.
  const sends = random.chance(0.5) ? { after_sends: 1 + random.nextInt(2), within: 1e8 } : {};
  if (kind === 'crash') return { kind: 'crash', nodes, ...sends, ...(loses && { loses }) };
  if (kind === 'omission') return { kind: 'omission', nodes, side };
  if (pause !== undefined) return { kind: 'pause', nodes, for: pause };
  if (skew !== undefined) return { kind: 'skew', nodes, offset: random.chance(0.5) ? skew : -skew };
  return { kind: 'slow', nodes, factor };
}
