import { type Condition, componentAt, type FailureDomain, hasWorkingSite, isMet } from '../../analysis/services/graph.ts';
import { openEnded } from '../../analysis/services/timeline/incident.ts';
import { outageAtStart, waitOf } from '../../analysis/services/timeline/steps.ts';
import { downtimeOf, returnOf } from '../../analysis/services/timeline/timeline.ts';
import type { Jam } from '../../analysis/services/traffic/queues.ts';
import { type Answer, failedNodesOf, type Selection, type WhatIfResult } from '../../analysis/services/what-if-answers.ts';
import type { MapRow, WhatIfMap } from '../../analysis/services/what-if-map.ts';
import { nodesText } from '../../analysis/wording/service-words.ts';
import { counted, formatShare, formatSpacedHours } from '../../base/units.ts';
import type { Box, Diagram } from './diagram.ts';
import { type BrokenCell, findBrokenCells, type Overview, openingComponent } from './opening.ts';
import { PredictedReadings } from './predicted-readings.ts';
import { type Ending, type Fault, frameAt, type Status, type Step, type Story, up } from './story.ts';
import {
  actionStep,
  boxOfCopy,
  chosenEndings,
  clauseOf,
  copyStatus,
  figureEnding,
  joinedSteps,
  nodesStatus,
  type TimedAction,
  trackOf,
} from './story-words.ts';

const before = -1;
/** Without copies, what boxes wait for only shows in the few steps that are told. */
const maxTraced = 40;

/** What the checks predict if the selected things fail and nothing is repaired. The steps are those that the shown boxes wait for. */
export function predictedStory(
  overview: Overview,
  map: WhatIfMap,
  shown: Diagram,
  selection: Required<Selection>,
  result: WhatIfResult,
): Story {
  return new Prediction(map, shown, selection, result, findBrokenCells(overview, map, selection)).story(openingComponent(overview));
}

/** The components from this one to the cause of its stop. */
export function pathToCause({ timeline }: WhatIfResult, root: number): number[] {
  const outage = outageAtStart(timeline);
  return outage.isUp(root) ? [] : outage.chainOf(root).map(({ component }) => component);
}

class Prediction {
  private readonly answers: ReadonlyMap<number, Answer>;
  private readonly faults: readonly Fault[];
  private readonly failed: ReadonlyMap<number, Fault['kind']>;
  /** The timeline knows neither lies nor the shape of the network. */
  private readonly isTimed: boolean;
  private readonly actions: readonly TimedAction[];
  /** The services, or else all rows. */
  private readonly subjects: readonly MapRow[];

  constructor(
    private readonly map: WhatIfMap,
    private readonly shown: Diagram,
    private readonly selection: Required<Selection>,
    private readonly result: WhatIfResult,
    private readonly unsurvived: ReadonlyMap<number, BrokenCell>,
  ) {
    const { domains, components, isByzantine } = selection;
    this.answers = new Map(map.rows.map(({ component }, at) => [component, result.answers[at] as Answer]));
    this.faults = [
      { kind: 'down', from: before, to: null, nodes: map.alreadyDown, domains: [], components: [] },
      { kind: isByzantine ? 'byzantine' : 'down', from: 0, to: null, nodes: [...failedNodesOf(map, selection)], domains, components },
    ];
    this.failed = frameAt({ tracks: {}, faults: this.faults }, 0).nodes;
    this.isTimed = !isByzantine && map.network === null;
    const waiting = this.isTimed ? shown.boxes.filter(({ component }) => component >= 0) : [];
    const traced = map.graph.copies?.length ? waiting : waiting.slice(0, maxTraced);
    this.actions = traced.flatMap(({ component }) => waitOf(result.timeline, component).steps).filter(({ end }) => end < openEnded);
    const services = map.rows.filter(({ component }) => componentAt(map.graph, component).kind === 'service');
    this.subjects = services.length > 0 ? services : map.rows;
  }

  /** @param subject the component whose ending comes first. */
  story(subject: number): Story {
    const { map, shown, actions, faults } = this;
    const onset = this.onset();
    const returns = shown.boxes.map(({ component }) => this.returnOf(component)).filter((time) => time < openEnded);
    const jamTimes = this.jams().flatMap(({ from, to }) => (to < openEnded ? [from, to] : from));
    const shifts = this.isTimed ? this.result.timeline.moments.map(({ from }) => from).filter((time) => time < openEnded) : [];
    const later = [0, ...returns, ...shifts, ...jamTimes, ...actions.flatMap(({ start, end }) => [start, end])];
    const times = [...new Set(onset === null ? [0] : [before, ...later])].sort((a, b) => a - b);
    const tracks = Object.fromEntries(shown.boxes.map((box) => [box.id, trackOf(times, (time) => this.statusOf(box, time))]));
    const usual = frameAt({ tracks: {}, faults }, before).nodes;
    const timeline = this.isTimed ? this.result.timeline : null;
    const predicted = new PredictedReadings(map.graph, timeline, actions, (time) => (time < 0 ? usual : this.failed));
    const readings = Object.fromEntries(shown.boxes.map((box) => [box.id, predicted.of(box, times)]));
    if (onset === null) return { start: 0, steps: [], endings: [], tracks, readings, faults, end: 0 };
    const recovery = actions.map((action) => actionStep(map.graph, action));
    const steps = joinedSteps([onset, ...this.harms(), ...this.jamSteps(), ...recovery, ...this.returns()]);
    const isFolded = ({ component }: MapRow): number => Number(!shown.boxes.some((box) => box.component === component));
    const isOther = ({ component }: MapRow): number => Number(component !== subject);
    const shownFirst = this.subjects.toSorted((a, b) => isFolded(a) - isFolded(b) || isOther(a) - isOther(b));
    const endings = this.endings(shownFirst);
    return { start: before, steps, endings, tracks, readings, faults, end: times.at(-1) ?? 0 };
  }

  /** When a component is back, or infinite if it isn't, or if it is never out. */
  private returnOf(component: number): number {
    return (this.isTimed && returnOf(this.result.timeline, component)) || Infinity;
  }

  private jams(): WhatIfResult['timeline']['jams'] {
    return this.isTimed ? this.result.timeline.jams : [];
  }

  private statusOf(box: Box, time: number): Status {
    const { id, component, nodes } = box;
    const { graph } = this.map;
    if (time < 0) return nodesStatus(nodes, frameAt({ tracks: {}, faults: this.faults }, time).nodes);
    const ofCopy = copyStatus(id, this.actions, time);
    if (ofCopy) return ofCopy;
    const jam = this.jams().find(
      ({ from, to, station }) => from <= time && time < to && station.nodes.some((node) => nodes.includes(node)),
    );
    if (jam && !box.isService)
      return { tone: jam.to < openEnded ? 'pause' : 'stops', text: describeJam(jam, box.readings.includes('load')) };
    const backup = graph.copies?.find((copy) => copy.kind === 'backup' && boxOfCopy(copy) === id);
    if (backup?.kind === 'backup') return hasWorkingSite(backup.sites, this.selection.domains) ? up : { tone: 'stops', text: 'down' };
    const answer = this.answers.get(component);
    // A node group counts as up while its own needs are.
    if (!answer || (componentAt(graph, component).kind === 'group' && answer.tone === 'ok')) return nodesStatus(nodes, this.failed);
    const returns = this.returnOf(component);
    if (time < returns) return returns < Infinity ? { ...answer, isOut: true } : this.addGrace(component, answer);
    const back = `back after ${formatSpacedHours(downtimeOf(this.result.timeline, component))}`;
    if (this.result.goalOf(component)?.verdict === 'breaks') return { tone: 'stops', text: `${back}, missed its goal`, isOut: false };
    return answer.tone === 'pause' ? { tone: 'ok', text: back } : answer;
  }

  /** The timeline counts such an outage from its start, whereas a run shows the service up at first. */
  private addGrace(component: number, answer: Answer): Status {
    const { needs } = componentAt(this.map.graph, component);
    const graceOf = (need: Condition): number => (need.kind === 'atleast' ? (need.grace ?? 0) : 0);
    if (answer.tone !== 'stops' || !this.isTimed || !needs.some(graceOf)) return answer;
    const isUp = (other: number): boolean => this.answers.get(other)?.tone !== 'stops';
    const grace = Math.min(...needs.filter((need) => !isMet(need, (node) => !this.failed.has(node), isUp)).map(graceOf));
    return grace > 0 && grace < Infinity ? { ...answer, text: `${answer.text} after ${formatSpacedHours(grace)} of grace` } : answer;
  }

  /** Null if nothing fails. */
  private onset(): Step | null {
    const { graph } = this.map;
    const { nodes, domains, components, isByzantine } = this.selection;
    const failed = domains.map((domain) => graph.domains[domain] as FailureDomain);
    const names = [
      ...failed.map(({ kind, name, fault }) => (fault?.kind === 'corruption' ? `the data of \`${fault.name}\`` : `${kind} \`${name}\``)),
      ...components.map((component) => `\`${componentAt(graph, component).name}\``),
      ...(nodes.length > 3 ? [counted(nodes.length, 'node')] : nodes.map((node) => `\`${graph.nodes[node]?.name}\``)),
    ];
    if (names.length === 0) return null;
    const fails = failed[0]?.fault?.kind === 'corruption' ? 'is corrupted' : 'fails';
    const [one, several] = isByzantine ? ['turns Byzantine', 'turn Byzantine'] : [fails, 'fail'];
    return { time: 0, tone: 'stops', text: clauseOf(names, nodes.length > 3 ? several : one, several) };
  }

  private harms(): Step[] {
    const named = (tone: Answer['tone'], one: string, several: string): Step[] => {
      const isHit = ({ component }: MapRow): boolean =>
        this.answers.get(component)?.tone === tone && (tone !== 'stops' || !this.isTimed || returnOf(this.result.timeline, component) > 0);
      const names = this.subjects.filter(isHit).map((row) => this.nameOf(row));
      return names.length === 0 ? [] : [{ time: 0, tone, text: clauseOf(names, one, several) }];
    };
    return [
      ...named('stops', 'is down', 'are down'),
      ...named('unsafe', 'is unsafe', 'are unsafe'),
      ...named('pause', 'pauses', 'pause'),
      ...named('degraded', 'is degraded', 'are degraded'),
    ];
  }

  private jamSteps(): Step[] {
    return this.jams().map((jam) => ({
      time: jam.from,
      tone: 'stops',
      text: `${nodesText(this.map.graph, jam.station.nodes)}: ${describeJam(jam, false)}`,
    }));
  }

  private returns(): Step[] {
    const shown = this.subjects.filter(({ component }) => this.shown.boxes.some((box) => box.component === component));
    const times = new Set(shown.map(({ component }) => this.returnOf(component)).filter((time) => time < openEnded));
    return Array.from(times, (time): Step => {
      const names = shown.filter(({ component }) => this.returnOf(component) === time).map((row) => this.nameOf(row));
      return { time, tone: 'ok', text: clauseOf(names, 'is back', 'are back') };
    });
  }

  /** Services that just stay down share one sentence, because their boxes give the reasons. */
  private endings(rows: readonly MapRow[]): Ending[] {
    const staysDown = ({ component }: MapRow): boolean =>
      this.isTimed &&
      componentAt(this.map.graph, component).kind === 'service' &&
      returnOf(this.result.timeline, component) === Infinity &&
      this.answers.get(component)?.tone === 'stops' &&
      !this.result.goalOf(component)?.figures?.some(({ isMissed }) => isMissed);
    const byGoal = [...Map.groupBy(rows.filter(staysDown), (row) => this.goalClause(row))].sort(([a], [b]) => b.length - a.length);
    const down = byGoal.map(([goal, same]): Status => {
      const names = same.map((row) => this.nameOf(row));
      return { tone: 'stops', text: `${clauseOf(names, 'stays down', 'stay down')}${goal}` };
    });
    const isUnsafe = ({ component }: MapRow): boolean =>
      Boolean(this.unsurvived.get(component)?.model) && this.answers.get(component)?.harm !== undefined;
    const unsafe = this.map.rows.filter((row) => !rows.includes(row) && isUnsafe(row));
    const harms = unsafe.map((row): Status => {
      const { tone, harm } = this.answers.get(row.component) as Answer;
      return { tone, text: `${this.nameOf(row)} ${harm}${this.goalClause(row)}` };
    });
    return chosenEndings([...harms, ...rows.filter((row) => !staysDown(row)).flatMap((row) => this.endingsOf(row)), ...down]);
  }

  /** A risk that a protocol takes by design misses no goal. */
  private goalClause({ component }: MapRow): string {
    const model = this.unsurvived.get(component)?.model;
    const tone = this.answers.get(component)?.tone;
    return !model || (tone !== 'stops' && tone !== 'unsafe') ? '' : `, but must survive \`${model}\``;
  }

  private endingsOf(row: MapRow): Ending[] {
    const name = this.nameOf(row);
    const answer = this.answers.get(row.component) as Answer;
    const goal = this.result.goalOf(row.component);
    const nameStore = (store?: number): string | undefined => (store === undefined ? undefined : componentAt(this.map.graph, store).name);
    const figures = (goal?.figures ?? []).map(({ isMissed, value, store, ...rest }) =>
      figureEnding({ ...rest, value: value === 'unbounded' ? Infinity : value, name, noun: 'goal', store: nameStore(store) }, isMissed),
    );
    const missed = figures.filter(({ tone }) => tone === 'stops');
    const isShown = this.shown.boxes.some(({ component }) => component === row.component);
    if (missed.length > 0) return isShown ? missed : missed.slice(0, 1);
    if (goal?.verdict === 'holds' && (answer.tone === 'ok' || answer.tone === 'pause')) return figures;
    return answer.tone === 'ok' || answer.tone === 'pause'
      ? []
      : [{ tone: answer.tone, text: `${name}: ${answer.text}${this.goalClause(row)}` }];
  }

  private nameOf({ name, component }: MapRow): string {
    return componentAt(this.map.graph, component).kind === 'service' ? name : `\`${name}\``;
  }
}

const jamWords: Readonly<Record<Jam['cause']['kind'], string>> = {
  backlog: 'works off a backlog',
  overload: 'overloaded',
  cold: 'cold cache',
  retries: 'retry storm',
};

function describeJam({ cause: { kind }, utilization }: Jam, hasGauge: boolean): string {
  return hasGauge || kind === 'backlog' ? jamWords[kind] : `${jamWords[kind]}, load ${formatShare(utilization)}`;
}
