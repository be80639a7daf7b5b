/*
 * Lets a user step through the runs of an exploration in the panel. No state is kept between requests: each one names the path so far,
 * which is replayed from an initial state.
 */
import { counted, formatDuration } from '../../../base/units.ts';
import type { Instance, Program } from '../../../compiler/program.ts';
import { nameFor } from '../../../execution/simulator/shrink/shrink.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { System } from '../../../language/model/system.ts';
import { scenarioText } from '../../../language/model/text/scenario-text.ts';
import type { DescribedStep, StepThroughView } from '../../../pipeline/step-view.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import { NodeStatus } from '../environment/node-status.ts';
import { withAllTimeouts } from '../explore.ts';
import type { Prefix } from '../hunt/middle.ts';
import { setUp } from '../search/setup.ts';
import { dueIn, timeIn } from '../transitions/time-steps.ts';
import { startStep, stepOf, type TransitionSystem } from '../transitions/transition-system.ts';
import { scenarioOf } from './counterexample.ts';
import { Stepper, type Successor } from './stepper.ts';
import { stepTexts, timedTexts } from './steps-text.ts';

interface Taken {
  readonly successor: Successor;
  readonly step: DescribedStep;
}

/** The limit on the states that are tried to resolve the ambiguous steps of a path. */
const maxTries = 2_000;
/** In characters. */
const maxValueLength = 60;

/**
 * The view after a path, which lists the keys of its steps. An impossible step ends the path, so after an edit it is followed as far as
 * possible. If the exploration has no `step`, the path may come from the second search, so its finer steps are tried too.
 */
export function stepViewAfter(
  system: System,
  programs: readonly Program[],
  exploration: Exploration,
  path: readonly string[],
  stopsBefore: boolean,
): StepThroughView {
  const modelOf = (step: number | null): TransitionSystem => setUp(system, programs, withAllTimeouts(exploration), step);
  const walk = new Walk(modelOf(null), exploration, stopsBefore);
  const view = walk.along(path);
  const step = exploration.step === null && walk.reached < path.length ? walk.finerStep : null;
  if (step === null) return view;
  const finer = new Walk(modelOf(step), exploration, stopsBefore);
  const other = finer.along(path);
  return finer.reached > walk.reached ? other : view;
}

/** The exploration and the option of `explore` with which all runs begin with the steps of a path. */
export function startingAfter(
  system: System,
  programs: readonly Program[],
  written: Exploration,
  path: readonly string[],
): { readonly exploration: Exploration; readonly prefixIn: (model: TransitionSystem) => Prefix } {
  const whole = { ...withAllTimeouts(written), waypoints: false };
  const coarse = new Walk(setUp(system, programs, whole), whole, false);
  const exploration = coarse.prefixAlong(path) ? whole : { ...whole, step: whole.step ?? coarse.finerStep };
  const prefixIn = (model: TransitionSystem): Prefix => {
    const prefix = new Walk(model, exploration, false).prefixAlong(path);
    if (!prefix) throw new CannotExplore('the chosen steps are no longer possible');
    return prefix;
  };
  return { exploration, prefixIn };
}

class Walk {
  /** The number of the path's steps that were possible. */
  reached = 0;
  private readonly system: System;
  private readonly programs: readonly Program[];
  /** The last state that was reached. */
  private end: Successor | null = null;
  private readonly stepper: Stepper;
  private readonly lanes: readonly number[];
  private readonly taken: Taken[] = [];
  /** The messages in flight, each with the step that sent it. */
  private readonly inFlight: { readonly content: number; readonly step: number }[] = [];
  private readonly into: (Instance | undefined)[][];

  constructor(
    private readonly model: TransitionSystem,
    private readonly exploration: Exploration,
    /** Whether to stop before the last step of the path. */
    private readonly stopsBefore: boolean,
  ) {
    ({ system: this.system, programs: this.programs } = model.cache);
    this.stepper = new Stepper(this.model);
    const { calls, cache } = this.model;
    const clients = [...new Set(calls.map(({ handle }) => handle.client))].filter((client) => !cache.nodes.includes(client));
    this.lanes = [...clients, ...cache.nodes];
    this.into = this.programs.map(() => []);
  }

  get finerStep(): number | null {
    return this.model.clock?.finerStep ?? null;
  }

  /** Null unless all steps of the path are possible. */
  prefixAlong(path: readonly string[]): Prefix | null {
    const { taken } = this.along(path);
    const wanted = path.length - (taken[0]?.kind === 'start' && taken[0].key === path[0] ? 1 : 0);
    return this.end && this.reached === wanted ? this.prefixTo(this.end) : null;
  }

  along(path: readonly string[]): StepThroughView {
    const starts = this.stepper.initialStates();
    const [first] = starts;
    if (!first) throw new Error('no node can start');
    if (starts.length === 1) return this.walk(first, null, this.runAlong(path, first).states);
    const ways = this.waysToStart(starts);
    // A counterexample lists its Byzantine nodes one by one, and doesn't mention the starts of honest nodes.
    const named = ways.find(
      ({ step, faultTexts }) => path[0] === step.key || (faultTexts.length > 0 && faultTexts.every((text, i) => path[i] === text)),
    );
    if (named) {
      const rest = path.slice(path[0] === named.step.key ? 1 : named.faultTexts.length);
      return this.walk(named.successor, named, this.runAlong(rest, named.successor).states);
    }
    const honest = path.length > 0 ? ways.filter(({ faultTexts }) => faultTexts.length === 0) : [];
    // It doesn't mention their random choices either, so each honest startup is tried.
    const runs = honest.map((way) => ({ way, run: this.runAlong(path, way.successor) }));
    if (runs.length === 0) return this.view(null, ways);
    const { way, run } = runs.reduce((best, each) => (each.run.reached > best.run.reached ? each : best));
    return this.walk(way.successor, way, run.states);
  }

  /** Takes the steps to `states` from an initial state. `start` is given if the choice of that state counts as a step. */
  private walk(from: Successor, start: Taken | null, states: readonly Successor[]): StepThroughView {
    if (start) this.taken.push(start);
    this.markSent(from.starts, -1);
    let at = from;
    let next = this.stepsFrom(at);
    for (const { label } of states) {
      const chosen = next.find(({ successor }) => successor.label === label) as Taken;
      this.taken.push(chosen);
      this.follow(chosen.successor);
      at = chosen.successor;
      next = this.stepsFrom(at);
    }
    this.end = at;
    return this.view(at, next);
  }

  /**
   * The states along a path, including those in which time passes, and the number of its steps that were possible. A step with several
   * outcomes is ambiguous, so they are tried by backtracking until one leads to the end of the path.
   */
  private runAlong(path: readonly string[], from: Successor): { readonly states: readonly Successor[]; readonly reached: number } {
    let best: { readonly states: readonly Successor[]; readonly reached: number } = { states: [], reached: 0 };
    let left = maxTries;
    const isThrough = (states: readonly Successor[], reached: number): boolean => {
      if (reached > best.reached) best = { states, reached };
      const wanted = path[reached];
      if (wanted === undefined || left-- === 0) return true;
      const steps = this.keyed(states.at(-1) ?? from, states);
      const chosen = steps.filter(({ key, text }) => key === wanted || text === wanted);
      if (chosen.length > 0) return chosen.some(({ successor }) => isThrough([...states, successor], reached + 1));
      const time = steps.find(({ successor }) => successor.label === 0);
      return time !== undefined && isThrough([...states, time.successor], reached);
    };
    isThrough([], 0);
    this.reached = Math.max(this.reached, best.reached);
    return this.stopsBefore && best.reached === path.length ? { ...best, states: best.states.slice(0, -1) } : best;
  }

  /** The successors of a state that was reached through `before`. Steps with the same `text` get different keys. */
  private keyed(
    at: Successor,
    before: readonly Successor[],
  ): readonly { readonly successor: Successor; readonly text: string; readonly key: string }[] {
    // A run ends with an error.
    if (at.failure && at.failure.kind !== 'assert') return [];
    // The earlier steps are needed to describe a repeated call as "again".
    const path = before.flatMap(({ label }) => (label === 0 ? [] : [stepOf(label)]));
    const counts = new Map<string, number>();
    return this.stepper.successorsOf(at).map((successor) => {
      const { label, vector } = successor;
      const text = label === 0 ? this.timeText(vector) : (timedTexts(this.model, [...path, stepOf(label)]).at(-1) ?? '');
      const count = (counts.get(text) ?? 0) + 1;
      counts.set(text, count);
      return { successor, text, key: count === 1 ? text : `${text} #${count}` };
    });
  }

  private timeText(vector: Int32Array): string {
    return `time passes until ${formatDuration(timeIn(this.model, vector))}`;
  }

  private waysToStart(starts: readonly Successor[]): readonly (Taken & { readonly faultTexts: readonly string[] })[] {
    const steps = starts.map((successor) => ({
      successor,
      faultTexts: stepTexts(this.model, successor.starts.map(startStep)),
    }));
    const usual = this.model.faults.maxByzantine > 0 ? 'no node is Byzantine' : 'the nodes start';
    const texts = steps.map(({ faultTexts }) => faultTexts.join('; ') || usual);
    return steps.map(({ successor, faultTexts }, i) => {
      const text = texts[i] as string;
      const isOne = texts.indexOf(text) === texts.lastIndexOf(text);
      const number = texts.slice(0, i + 1).filter((other) => other === text).length;
      const key = isOne ? text : `${text}, random choices ${number}`;
      return { successor, faultTexts, step: systemStep(key, 'start', key, 'start', []) };
    });
  }

  private stepsFrom(at: Successor): readonly Taken[] {
    const broken = this.brokenIn(at.vector);
    const before = this.taken.map(({ successor }) => successor);
    return this.keyed(at, before).map(({ successor, key }) => ({ successor, step: this.describe(at, successor, key, broken) }));
  }

  private describe(before: Successor, successor: Successor, key: string, broken: readonly string[]): DescribedStep {
    const { cache, calls } = this.model;
    const { actions, messages, outcomes } = cache;
    const { label, vector, failure } = successor;
    if (label === 0) {
      const text = this.timeText(vector);
      return systemStep(key, 'time', text, text.slice(text.lastIndexOf(' ') + 1), this.newlyBroken(vector, broken));
    }
    const { outcome, leavesCopy } = stepOf(label);
    const [text = ''] = stepTexts(this.model, [{ outcome, leavesCopy }]);
    const event = outcomes.faultEvents.get(outcome);
    if (event) return systemStep(key, 'fault', text, event.kind, this.newlyBroken(vector, broken));
    const action = outcomes.action[outcome] as number;
    const node = cache.nodeOf(outcome);
    const nodeIndex = cache.nodes.indexOf(node);
    const lane = this.lanes.indexOf(node);
    const common = {
      key,
      text,
      title: withoutNode(text, this.nameOf(node)),
      lane,
      effects: this.effectsOf(outcome),
      changes: this.changesOf(before.vector[nodeIndex] as number, outcomes.nextOf(outcome)),
      breaks: failure
        ? [failure.kind === 'assert' ? `assert ${failure.message}` : `a handler (${failure.message})`]
        : this.newlyBroken(vector, broken),
    };
    if (action === actions.local) return { ...common, kind: 'timer', label: text, from: null };
    if (action >= actions.firstMessage) {
      const message = action - actions.firstMessage;
      const sent = this.inFlight.find(({ content }) => content === messages.contentOf(message));
      const from = { lane: this.lanes.indexOf(messages.sender[message] as number), step: sent?.step ?? -1 };
      return { ...common, kind: 'message', label: messages.typeOf(message).name, from };
    }
    if (action >= actions.firstCall) {
      const handle = calls[action - actions.firstCall]?.handle;
      const name = this.programs[handle?.deployment ?? 0]?.operations[handle?.operation ?? 0]?.name ?? '';
      return {
        ...common,
        kind: 'call',
        label: name,
        from: { lane: this.lanes.indexOf(handle?.client ?? -1), step: this.taken.length - 1 },
      };
    }
    if (action < actions.crash) {
      const { deployment, timer } = actions.timer(action);
      return { ...common, kind: 'timer', label: this.programs[deployment]?.timers[timer] ?? '', from: null };
    }
    const name =
      action < actions.recover ? 'crash' : action === actions.recover ? 'restart' : action === actions.start ? 'start' : 'byzantine';
    return { ...common, kind: 'fault', label: name, from: null };
  }

  private follow({ label }: Successor): void {
    if (label === 0) return;
    const { cache } = this.model;
    const { outcome, leavesCopy } = stepOf(label);
    const action = cache.outcomes.action[outcome] as number;
    if (action >= cache.actions.firstMessage && !leavesCopy) {
      const content = cache.messages.contentOf(action - cache.actions.firstMessage);
      const at = this.inFlight.findIndex((each) => each.content === content);
      if (at >= 0) this.inFlight.splice(at, 1);
    }
    this.markSent([outcome], this.taken.length - 1);
  }

  /** Adds the messages of these outcomes to `inFlight`. */
  private markSent(outcomes: readonly number[], step: number): void {
    const { cache } = this.model;
    for (const outcome of outcomes) {
      for (const message of cache.outcomes.emitted[outcome] as Int32Array) {
        this.inFlight.push({ content: cache.messages.contentOf(message), step });
      }
    }
  }

  private changesOf(before: number, after: number): readonly string[] {
    const old = this.valuesOf(before);
    return [...this.valuesOf(after)].flatMap(([name, value]) => (old.get(name) === value ? [] : [name]));
  }

  /** Describes the messages and answers of an outcome. */
  private effectsOf(outcome: number): readonly string[] {
    const { cache, calls } = this.model;
    const effects: string[] = [];
    for (const [name, sent] of Map.groupBy(
      cache.outcomes.emitted[outcome] as Int32Array,
      (message) => cache.messages.typeOf(message).name,
    )) {
      const nodes = sent.map((message) => cache.messages.receiverNode(message));
      effects.push(
        `sends ${name} to ${nodes.length > 2 ? counted(nodes.length, 'node') : nodes.map((node) => this.nameOf(node)).join(' and ')}`,
      );
    }
    for (const { call, value } of cache.outcomes.answers[outcome] as readonly { readonly call: number; readonly value: unknown }[]) {
      const handle = calls[call]?.handle;
      const program = this.programs[handle?.deployment ?? 0];
      const result = program?.operations[handle?.operation ?? 0]?.result;
      const text = program && result && value != null ? `: ${program.format(value, result, maxValueLength)}` : '';
      effects.push(`answers ${this.nameOf(handle?.client ?? -1)}${text}`);
    }
    return effects;
  }

  /** The state variables of a node in a state. */
  private valuesOf(state: number): ReadonlyMap<string, string> {
    const { cache } = this.model;
    cache.nodeStates.loadInto(state, this.into);
    const node = cache.nodeStates.nodeOf(state);
    return new Map(
      this.programs.flatMap((program, deployment) => {
        const instance = this.into[deployment]?.[node];
        if (!instance || !this.system.deployments[deployment]?.members.includes(node)) return [];
        const owner = this.programs.length > 1 ? `${program.protocol}.` : '';
        return program.state.map(
          ({ name, type }, at) => [`${owner}${name}`, program.format(instance.read(at), type, maxValueLength)] as const,
        );
      }),
    );
  }

  private newlyBroken(vector: Int32Array, before: readonly string[]): readonly string[] {
    return this.brokenIn(vector).filter((name) => !before.includes(name));
  }

  private brokenIn(vector: Int32Array): readonly string[] {
    const { cache, layout, histories, properties, networkFaults } = this.model;
    // Properties are not checked in the intermediate states of an outage.
    if (networkFaults && networkFaults.failingZoneIn(vector[layout.faultState] as number) >= 0) return [];
    const due = dueIn(this.model, vector);
    const broken = [...properties.checkNodes(cache, vector, due), ...properties.checkHistory(histories, vector[layout.history] as number)];
    const missed = this.stepper.unfulfilledIn(vector);
    const violated = [...broken.map(({ property }) => property), ...new Set(missed)].flatMap((property) => properties.all[property] ?? []);
    return violated.filter(({ kind }) => kind !== 'reachable').map(({ text }) => text);
  }

  private nameOf(node: number): string {
    return this.system.nodes[node]?.name ?? '';
  }

  private view(at: Successor | null, next: readonly { readonly step: DescribedStep }[]): StepThroughView {
    const { cache } = this.model;
    const states = cache.nodes.map((_, nodeIndex) => (at ? (at.vector[nodeIndex] as number) : -1));
    const values = states.map((state) => (state < 0 ? new Map<string, string>() : this.valuesOf(state)));
    const names = [...new Set(values.flatMap((each) => [...each.keys()]))];
    const indexOf = (lane: number): number => cache.nodes.indexOf(lane);
    return {
      lanes: this.lanes.map((lane) => this.nameOf(lane)),
      nodes: this.lanes,
      taken: this.taken.map(({ step }) => step),
      next: next.map(({ step }) => step),
      variables: names.map((name) => ({ name, values: this.lanes.map((lane) => values[indexOf(lane)]?.get(name) ?? null) })),
      down: this.lanes.flatMap((node, lane) => {
        const state = states[indexOf(node)];
        return state !== undefined && state >= 0 && cache.nodeStates.status[state] !== NodeStatus.up ? [lane] : [];
      }),
      scenario: this.scenario(at),
    };
  }

  private prefixTo({ vector }: Successor): Prefix {
    const { taken } = this;
    const steps = taken.flatMap(({ successor }) => (successor.label === 0 ? [] : [stepOf(successor.label)]));
    const starts = (taken[0]?.successor.starts.length ? taken[0].successor : this.stepper.initialStates()[0])?.starts ?? [];
    return { path: [...starts.map(startStep), ...steps], time: timeIn(this.model, vector) };
  }

  private scenario(at: Successor | null): StepThroughView['scenario'] {
    const { system, exploration, taken, model } = this;
    if (!at || taken.length === 0) return null;
    const name = nameFor(
      [...system.scenarios, ...system.explorations].map((each) => each.name),
      `${exploration.name}_Path`,
    );
    const found = { property: -1, failure: null, detail: '', ...this.prefixTo(at) };
    const scenario = scenarioOf(exploration, { ...model, properties: [] }, found, name, [], {
      splits: true,
      waits: this.inFlight.length > 0,
      retries: null,
      shifts: false,
    });
    return scenario && { name, text: scenarioText(scenario, system) };
  }
}

/** Removes the receiver from a text such as `Prepare(ballot: 3) from replica[0] arrives at replica[2]`. */
function withoutNode(text: string, node: string): string {
  const suffix = ` at ${node}`;
  const at = text.lastIndexOf(suffix);
  return at < 0 ? text : `${text.slice(0, at).replace(/ arrives$/, '')}${text.slice(at + suffix.length)}`;
}

/** A step that belongs to no node. */
function systemStep(key: string, kind: DescribedStep['kind'], text: string, label: string, breaks: readonly string[]): DescribedStep {
  return { key, kind, text, title: text, label, lane: -1, from: null, effects: [], changes: [], breaks };
}
