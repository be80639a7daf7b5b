// The diagram of a run, and what happens on it.

import { componentAt, hasWorkingSite, type ServiceGraph } from '../../analysis/services/graph.ts';
import { down } from '../../analysis/services/status-words.ts';
import { Outage } from '../../analysis/services/what-if.ts';
import { listGoalLimits } from '../../analysis/views/overview/goal-limits.ts';
import type { Span } from '../../base/source.ts';
import { sameStart } from '../../base/source.ts';
import { counted, formatQuantity, formatShare, formatSpacedHours, formatTime } from '../../base/units.ts';
import type { RunResult, ScenarioResult, Violation } from '../../execution/simulator/result.ts';
import { leftOutDeployments } from '../../execution/simulator/services/simulated-deployments.ts';
import { limitOf } from '../../execution/simulator/summary/limit.ts';
import type { Period, Strip } from '../../execution/simulator/summary/summary.ts';
import { limitText } from '../../findings/words/run-figures.ts';
import type { System } from '../../language/model/system.ts';
import { partsOf } from '../../pipeline/system-parts.ts';
import { diagramOf } from '../diagram/boxes.ts';
import type { Box, Diagram } from '../diagram/diagram.ts';
import { type Ending, type Fault, frameAt, isOut, type Reading, type Status, type Step, type Story, up } from '../diagram/story.ts';
import {
  actionStep,
  boxOfCopy,
  chosenEndings,
  clauseOf,
  copyStatus,
  figureEnding,
  joinedSteps,
  nodesStatus,
  trackOf,
} from '../diagram/story-words.ts';
import { describeBands, groupBands } from './band-words.ts';
import { type CallCounts, countRequests, findFailures, sumCalls } from './call-counts.ts';
import { nameUnserved } from './partial-outage.ts';
import { RunReadings } from './run-readings.ts';
import { type Failed, findDegraded, findReason } from './run-reasons.ts';
import { topologyView } from './topology-view.ts';
import type { BandKind, BandView, PlaybackView, SourcePlace } from './view-model.ts';

/** A run with more changes than this, times its boxes, has no diagram, because its data would be larger than its messages. */
const maxStatuses = 100_000;

/** A smaller share of failed calls doesn't change a status. */
const leastFailing = 0.02;

const faultKinds: Readonly<Record<BandKind, Fault['kind'] | null>> = {
  crash: 'down',
  outage: 'down',
  byzantine: 'byzantine',
  slow: 'impaired',
  omission: 'impaired',
  pause: 'impaired',
  clock: 'impaired',
  partition: null,
};

export function playbackOf(
  system: System,
  result: ScenarioResult,
  bands: readonly BandView[],
  placeOf: (span: Span) => SourcePlace | null,
): PlaybackView | undefined {
  const { shown } = result;
  const parts = shown?.trace?.nodes.length === system.nodes.length && !result.explored ? partsOf(system) : null;
  if (!shown || !parts || parts.rows.length === 0) return undefined;
  const whole = diagramOf(parts);
  const run = new RunStory(system, parts.graph, result, shown, bands);
  const story = run.storyOn(whole);
  if (story === null) return undefined;
  const kindsOf = ({ id }: Box): Box['readings'] => [...new Set(story.readings?.[id]?.map(({ kind }) => kind))];
  const diagram = { ...whole, boxes: whole.boxes.map((box) => ({ ...box, readings: kindsOf(box) })) };
  const declared = [...system.services, ...system.deployments];
  return { diagram, story, subject: run.subject(), places: declared.map(({ nameSpan }) => placeOf(nameSpan)) };
}

class RunStory {
  private readonly faults: readonly Fault[];
  /** Empty if the summary describes another seed. */
  private readonly strips: readonly Strip[];
  private readonly requests: readonly CallCounts[];
  /** When the first fault begins. */
  private readonly first: number;
  /** What the graph counts as down without any fault, because a requirement isn't met. */
  private readonly usual: Outage;

  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
    private readonly result: ScenarioResult,
    private readonly shown: RunResult,
    private readonly bands: readonly BandView[],
  ) {
    const { picture, seed } = result.summary ?? {};
    this.first = Math.min(...bands.map(({ fromMs }) => toNs(fromMs)));
    // A wait begins with the last answer, which comes just before the fault.
    const fromFault = ({ from, to }: Period): Period => ({ from: from < this.first && this.first < to ? this.first : from, to });
    this.strips = (picture?.kind === 'timeline' && seed === undefined ? picture.strips : []).map((strip) =>
      strip.shows === 'calls' ? { ...strip, outages: strip.outages.map(fromFault) } : strip,
    );
    this.requests = countRequests(shown.trace?.annex?.requests, shown.end);
    this.usual = new Outage(graph, {});
    this.faults = bands.flatMap((band): Fault | [] => {
      const kind = faultKinds[band.kind];
      const domains = graph.domains.flatMap(({ name }, domain) => (name === band.domain ? domain : []));
      const to = toNs(band.toMs) < shown.end ? toNs(band.toMs) : null;
      return kind === null ? [] : { kind, from: toNs(band.fromMs), to, nodes: band.nodes, domains, components: [] };
    });
  }

  /** The first service that misses a limit, or that has one, or else the first component. */
  subject(): number {
    const holds = ({ at }: { readonly at: number }): number => Number(this.shown.expectations[at]?.held !== false);
    const missedFirst = this.limits().sort((a, b) => holds(a) - holds(b));
    const [service = 0] = missedFirst.flatMap(({ metric }) => ('service' in metric ? metric.service : []));
    return service;
  }

  storyOn({ boxes }: Diagram): Story | null {
    const { shown, graph, faults } = this;
    const { actions = [], phases = [] } = shown.course ?? {};
    const changes = [
      ...this.bands.flatMap(({ fromMs, toMs }) => [toNs(fromMs), toNs(toMs)]),
      ...actions.flatMap(({ start, end }) => [start, end]),
      ...phases.map(({ from }) => from),
      ...this.strips.flatMap(({ outages }) => outages.flatMap(({ from, to }) => [from, to])),
      ...[...this.strips, ...this.requests].flatMap((calls) => findFailures(calls, shown.end) ?? []).flatMap(({ from, to }) => [from, to]),
      ...shown.violations.map(({ time }) => time),
    ];
    const times = [...new Set([0, ...changes])].filter((time) => time <= shown.end).sort((a, b) => a - b);
    if (times.length * (boxes.length + graph.nodes.length) > maxStatuses) return null;
    const moments = new Map(
      times.map((time) => this.momentAt(time)).map((each) => [each.time, { ...each, degraded: findDegraded(graph, each) }]),
    );
    // The end of the run has no calls of its own.
    const periodAt = (time: number, at: number): Period => ({
      from: time < shown.end ? time : (times[at - 1] ?? 0),
      to: times[at + 1] ?? shown.end,
    });
    const periods = new Map(times.map((time, at) => [time, periodAt(time, at)]));
    const statusOf = (box: Box, time: number): Status =>
      this.compareWithCalls(box, this.statusOf(box, moments.get(time) as Moment), periods.get(time) as Period);
    const tracks = Object.fromEntries(boxes.map((box) => [box.id, trackOf(times, (time) => statusOf(box, time))]));
    const scenario = this.system.scenarios.find(({ name }) => name === this.result.scenario);
    const leftOut = scenario ? leftOutDeployments(this.system, scenario) : new Set<number>();
    const measured = new RunReadings(graph, shown, this.result.cause, leftOut, faults);
    const readings = Object.fromEntries(boxes.map((box) => [box.id, measured.of(box)]));
    const recovery = actions.filter(({ end }) => end <= shown.end).map((action) => actionStep(graph, action));
    const violations = shown.violations.map(
      (each): Step => ({ time: each.time, tone: isOfSafety(each) ? 'unsafe' : 'stops', text: `\`${each.property}\` is violated` }),
    );
    // The cold start is no part of the story.
    const effects = [...recovery, ...this.outageSteps(boxes, tracks), ...this.leaderSteps(boxes, readings)].filter(
      ({ time }) => time >= this.first || this.bands.length === 0,
    );
    const steps = joinedSteps([...this.faultSteps(), ...effects, ...violations.slice(0, 1)]);
    return { start: 0, steps, endings: chosenEndings(this.endings()), tracks, readings, faults, end: shown.end };
  }

  /** Without a record of the services, the nodes that are down tell which quorums are left. */
  private momentAt(time: number): Omit<Moment, 'degraded'> {
    const frame = frameAt({ tracks: {}, faults: this.faults }, time);
    const phase = this.shown.course?.phases.findLast(({ from }) => from <= time);
    if (phase)
      return { time, frame, isDown: (each) => phase.down.includes(each), paused: phase.paused, late: phase.late ?? [], isOpen: false };
    const nodes = [...frame.nodes].flatMap(([node, kind]) => (kind === 'down' ? node : []));
    const outage = new Outage(this.graph, { nodes, domains: [...frame.domains] });
    const isActive = ({ fromMs, toMs }: BandView): boolean => toNs(fromMs) <= time && (time < toNs(toMs) || toNs(toMs) >= this.shown.end);
    const isOpen = this.bands.some((band) => band.kind === 'partition' && isActive(band));
    return { time, frame, isDown: (each) => !outage.isUp(each), paused: [], late: [], isOpen };
  }

  private statusOf(
    { id, name, component, nodes, isService }: Box,
    { time, frame, isDown, paused, late, degraded, isOpen }: Moment,
  ): Status {
    const { graph, shown } = this;
    const ofCopy = copyStatus(id, shown.course?.actions ?? [], time);
    // A later fault can take a standby away after it has taken over.
    const begun = (shown.course?.actions ?? []).flatMap((action) => (action.kind === 'copy' && action.start <= time ? action.copy : []));
    const used = begun.findLast((copy) => copy.original === component || boxOfCopy(copy) === id);
    const isLost = isDown(component) && used?.kind === 'standby' && isDown(used.component);
    if (ofCopy && !isLost) return ofCopy;
    const backup = graph.copies?.find((copy) => copy.kind === 'backup' && boxOfCopy(copy) === id);
    if (backup?.kind === 'backup') return hasWorkingSite(backup.sites, [...frame.domains]) ? up : { tone: 'stops', text: 'down' };
    if (component < 0) return nodesStatus(nodes, frame.nodes);
    const { kind, index } = componentAt(graph, component);
    const violated = shown.violations.filter((each) => kind === 'deployment' && each.deployment === index && each.time <= time);
    const broken = violated.find(isOfSafety) ?? violated[0];
    if (broken && isOfSafety(broken)) return { tone: 'unsafe', text: `violates \`${broken.property}\`` };
    const wait = kind === 'deployment' && this.waitsOf(name).find(({ from, to }) => from <= time && (time < to || to >= shown.end));
    const isAtRisk = kind === 'deployment' && !this.usual.isUp(component) && this.waitsOf(name).length > 0;
    if (isAtRisk && !wait) return { tone: 'risk', text: 'answers, but can stop' };
    if (isDown(component)) return { tone: 'stops', text: down(findReason(graph, component, nodes, { frame, isDown })) };
    if (paused.includes(component)) return { tone: 'pause', text: time === 0 ? 'starts' : 'pauses' };
    const strip = this.strips.find((each) => isService && each.shows === 'service' && each.name === name);
    if (late.includes(component) || strip?.outages.some(({ from, to }) => from <= time && (time < to || to >= shown.end)))
      return { tone: 'stops', text: shown.course ? 'down (requests pile up)' : 'down' };
    if (wait) return { tone: wait.to >= shown.end ? 'stops' : 'pause', text: 'calls get no answer' };
    if (kind === 'deployment' && this.isToldAsDown(name, time)) return { tone: 'stops', text: down() };
    if (broken) return { tone: 'risk', text: `violates \`${broken.property}\`` };
    if (this.isToldAs('loses-writes', name, time)) return { tone: 'unsafe', text: 'loses writes' };
    if (isOpen) return { tone: 'unknown', text: 'not measured' };
    const impairment = degraded.get(component) ?? this.describeSlowdown(name, time);
    if (impairment) return { tone: 'degraded', text: impairment };
    if (this.isToldAs('latency', name, time)) return { tone: 'degraded', text: 'misses its latency goal' };
    if (kind === 'group') return nodesStatus(nodes, frame.nodes);
    const left = nodes.filter((node) => frame.nodes.get(node) !== 'down').length;
    const isAffected = nodes.some((node) => frame.nodes.has(node));
    if (left < nodes.length) return { tone: 'ok', text: `up (${left} of ${nodes.length} left)` };
    return isAffected ? { tone: 'degraded', text: 'has faulty nodes' } : up;
  }

  /** The summary also counts the members that are silent or out of reach. */
  private isToldAsDown(name: string, time: number): boolean {
    const outages = this.strips.flatMap((strip) => (strip.shows === 'service' && strip.name === name ? strip.outages : []));
    return outages.some(({ from, to }) => from <= time && (time < to || to >= this.shown.end));
  }

  /** Whether the headline has this harm for a component, and its faults have begun. */
  private isToldAs(harm: 'latency' | 'loses-writes', name: string, time: number): boolean {
    const { result, explanation, seed } = this.result.summary ?? {};
    if (result !== 'breaks' || seed !== undefined || explanation?.outcome.kind !== harm) return false;
    const { subject, trigger } = explanation;
    return subject.name === name && time >= (trigger.faults[0]?.at ?? 0);
  }

  private describeSlowdown(external: string, time: number): string | undefined {
    const slowdown = this.shown.course?.slowExternals?.find(({ nodes, from, to }) => nodes.includes(external) && from <= time && time < to);
    return slowdown && `${slowdown.factor} times slower`;
  }

  /** What its callers saw overrules what its needs suggest. */
  private compareWithCalls(box: Box, status: Status, period: Period): Status {
    const { answered, failed } = sumCalls(this.callsOf(box), period, this.shown.end);
    const share = failed / (answered + failed);
    const failing = `${formatShare(Number(share.toFixed(2)))} of calls fail`;
    if (isOut(status) && answered > 0) return { ...status, text: share >= leastFailing ? failing : 'stalls, but answers some calls' };
    // A call counts where it begins, which can be just before the fault that makes it fail.
    const isEarly = period.to === this.first && period.from > 0;
    if (isOut(status) || status.tone === 'unsafe' || isEarly || failed < 2 || share < leastFailing) return status;
    return { tone: share > 0.5 ? 'stops' : 'degraded', text: failing };
  }

  private callsOf({ name, isService }: Box): readonly CallCounts[] {
    return isService ? this.requests.filter((each) => each.name === name) : this.stripsOf(name);
  }

  /** The verbs for one name and for several. What still answers calls isn't simply down. */
  private describeStop(box: Box, period: Period): readonly [one: string, several: string] {
    const calls = this.callsOf(box);
    const { answered, failed } = sumCalls(calls, period, this.shown.end);
    const { served, seed } = this.result.summary ?? {};
    const names = calls.map(({ name }) => name);
    const zones = seed === undefined ? nameUnserved(served, names, period) : null;
    if (zones) return [`is down for ${zones}`, `are down for ${zones}`];
    return answered <= leastFailing * failed ? ['is down', 'are down'] : ['answers only some calls', 'answer only some calls'];
  }

  /** The times in which an operation of a deployment got no answers. */
  private waitsOf(deployment: string): Period[] {
    return this.stripsOf(deployment).flatMap(({ outages }) => outages);
  }

  /** A strip names its deployment only if there are several. */
  private stripsOf(deployment: string): Strip[] {
    if (this.strips.length === 0) return [];
    const names = this.graph.components.filter(({ kind }) => kind === 'deployment').map(({ name }) => name);
    const isOnly = names.length === 1 && names[0] === deployment;
    return this.strips.filter(({ name, shows }) => shows === 'calls' && (isOnly || name.startsWith(`${deployment}.`)));
  }

  /** Beside services, elections would crowd out the steps that users notice. */
  private leaderSteps(boxes: readonly Box[], readings: Readonly<Record<string, readonly Reading[]>>): Step[] {
    if (boxes.some(({ isService }) => isService)) return [];
    const all = Object.values(readings).flat();
    return all.flatMap(({ kind, time, tone, text, nodes }) => (kind === 'leader' && nodes?.length ? { time, tone, text } : []));
  }

  private faultSteps(): Step[] {
    const { bands, graph, shown } = this;
    const topology = topologyView(this.system);
    return groupBands(bands).flatMap((same): Step[] => {
      const { kind, fromMs, toMs, domain } = same[0] as BandView;
      const failed = graph.domains.find(({ name }) => name === domain);
      const nodes = [...new Set(same.flatMap((band) => band.nodes))];
      const own = nodes.length > 3 ? [counted(nodes.length, 'node')] : nodes.map((node) => `\`${graph.nodes[node]?.name}\``);
      const names = failed ? [`${failed.kind} \`${failed.name}\``] : own;
      const said = (one: string, several: string): string => clauseOf(names, !failed && nodes.length > 3 ? several : one, several);
      if (failed?.fault?.kind === 'corruption')
        return [{ time: toNs(fromMs), tone: 'stops', text: `the data of \`${failed.fault.name}\` is corrupted` }];
      const words = kind === 'outage' || same.every((band) => band.nodes.length === 1) ? onsetWords[kind] : undefined;
      const onset: Step = { time: toNs(fromMs), tone: 'stops', text: words ? said(...words) : describeBands(same, topology) };
      const repair: Step = { time: toNs(toMs), tone: 'ok', text: words ? said('recovers', 'recover') : endOf(kind) };
      return repair.time < shown.end ? [onset, repair] : [onset];
    });
  }

  /** When services stop and return, or else deployments, and when calls get no answers. */
  private outageSteps(boxes: readonly Box[], tracks: Story['tracks']): Step[] {
    const services = boxes.filter(({ isService }) => isService);
    // The calls of a deployment tell its outage better than its quorum does.
    const unmeasured = boxes.filter(({ name }) => this.waitsOf(name).length === 0);
    const turns = (services.length > 0 ? services : unmeasured).flatMap((box) =>
      (tracks[box.id] ?? []).flatMap((change, at, track) => {
        const isTurn = at > 0 && change.tone !== 'unsafe' && change.tone !== 'unknown' && isOut(change) !== isOut(track[at - 1] ?? up);
        if (!isTurn) return [];
        const { time } = change;
        const to = track.slice(at).find((later) => !isOut(later))?.time ?? this.shown.end;
        const verbs = isOut(change) ? this.describeStop(box, { from: time, to }) : (['is back', 'are back'] as const);
        return { time, stops: isOut(change), verbs, name: box.isService ? box.name : `\`${box.name}\`` };
      }),
    );
    const ofBoxes = [...Map.groupBy(turns, ({ time, verbs }) => `${time} ${verbs}`).values()].map((same): Step => {
      const [{ time, stops, verbs }, names] = [same[0] as (typeof turns)[number], same.map(({ name }) => name)];
      return {
        time,
        tone: stops ? 'stops' : 'ok',
        text: clauseOf(names, ...verbs),
      };
    });
    const ofCalls = this.strips.flatMap(({ shows, name, outages: [longest] }): Step[] => {
      if (shows === 'service' || longest === undefined) return [];
      return [{ time: longest.from, tone: 'pause', text: `\`${name}\` gets no answer for ${formatTime(longest.to - longest.from)}` }];
    });
    return [...ofBoxes, ...ofCalls];
  }

  /** The expectations that compare one metric with a constant, with what the shown run has measured. */
  private limits(): (NonNullable<ReturnType<typeof limitOf>> & { readonly at: number; readonly span: Span })[] {
    const { expectations = [] } = this.system.scenarios.find(({ name }) => name === this.result.scenario) ?? {};
    return expectations.flatMap((expectation, at) => {
      const limited = limitOf(this.system, expectation);
      return limited ? { ...limited, at, span: expectation.span } : [];
    });
  }

  private endings(): Ending[] {
    const { result, shown } = this;
    const limits = this.limits();
    return result.verdicts.flatMap(({ text, span, passed, notChecked, isNote }): Ending | [] => {
      const limited = limits.find((each) => sameStart(each.span, span));
      const { held = passed, measured = null } = shown.expectations[limited?.at ?? -1] ?? {};
      if (isNote) return [];
      if (notChecked && !passed && measured === null) return { tone: 'unknown', text: `\`${text}\` is not checked` };
      if (!limited || measured === null || held !== passed) return passed ? [] : { tone: 'stops', text: `\`${text}\` fails` };
      const { metric, limit } = limited;
      if (notChecked && held) return { tone: 'unknown', text: `\`${text}\` is not checked` };
      const tone = held ? 'ok' : 'stops';
      const isUpper = limit.operator === '<' || limit.operator === '<=';
      if (!('service' in metric) || (metric.kind !== 'downtime' && metric.kind !== 'lost_data') || !isUpper)
        return { tone, text: `\`${text}\`: measured ${formatQuantity(measured, limit.unit)}, expected ${limitText(limit)}` };
      const { kind, name, service } = metric;
      const noun = listGoalLimits(this.system, service, kind).includes(limit.value) ? 'goal' : 'limit';
      const isUnfinished = this.strips.some((each) => each.name === name && (each.outages[0]?.to ?? 0) >= shown.end);
      const ending = figureEnding(
        { kind, name, value: measured, limit: limit.value, noun, store: shown.course?.lostStores?.[service] },
        !held,
      );
      if (kind !== 'downtime' || !isUnfinished || held) return ending;
      return {
        ...ending,
        text: `${name} is still down after ${formatSpacedHours(measured)}, and misses its ${noun} of ${formatSpacedHours(limit.value)}`,
      };
    });
  }
}

interface Moment extends Failed {
  readonly time: number;
  readonly paused: readonly number[];
  readonly late: readonly number[];
  readonly degraded: ReadonlyMap<number, string>;
  /** Whether links are cut, and the run doesn't follow what that does. */
  readonly isOpen: boolean;
}

const onsetWords: Readonly<Partial<Record<BandKind, readonly [one: string, several: string]>>> = {
  crash: ['crashes', 'crash'],
  outage: ['fails', 'fail'],
  byzantine: ['turns Byzantine', 'turn Byzantine'],
  pause: ['freezes', 'freeze'],
  slow: ['slows down', 'slow down'],
  omission: ['loses messages', 'lose messages'],
};

function isOfSafety({ kind }: Violation): boolean {
  return kind !== 'eventually' && kind !== 'leads_to';
}

function endOf(kind: BandKind): string {
  return kind === 'partition' ? 'the links are back' : 'the fault ends';
}

function toNs(ms: number): number {
  return Math.round(ms * 1e6);
}
