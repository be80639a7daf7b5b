import type { Operators } from '../../../analysis/engine/index.ts';
import { settlingTime } from '../../../analysis/needs/settling-time.ts';
import { componentAt, isMet } from '../../../analysis/services/graph.ts';
import { type Scope, scopeOf } from '../../../analysis/services/timeline/scope.ts';
import { Outage } from '../../../analysis/services/what-if.ts';
import { nameOf } from '../../../analysis/wording/service-words.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { formatDuration } from '../../../base/units.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Period, RequestOutage } from '../summary/summary.ts';
import type { CongestedPhase } from '../traffic/congestion-watch.ts';
import { type Estimate, unfinishedOutage } from '../verdicts/metrics.ts';
import type { RunCourse } from './course.ts';
import { declaredPart } from './declared-times.ts';
import { unobserved } from './evidence.ts';
import { type DownPhase, lengthOf, OutageCauses } from './outage-causes.ts';
import { Playback, type Track } from './playback.ts';
import type { ProbeAnswers } from './probe-answers.ts';
import { measuredFor } from './simulated-deployments.ts';
import type { Situation } from './situations.ts';

/** A time during which nothing changes. */
interface Phase extends DownPhase {
  /** The measured services that are down. */
  readonly down: readonly number[];
}

/** One recovery may just be the failover, so it takes a second to show a rhythm. */
const minRecoveries = 2;

/** A later fault would have these effects too. */
const lastingCauses: readonly Fact['kind'][] = ['overload', 'pile-up', 'timing-out', 'weak-takeover', 'awaits-switch'];
/** Beside the worst outage, one with this share of the failures is worth naming. */
const furtherShare: number = 0.1;

/** Combines the faults and the answers to the probes of one finished run into the outages of its services. */
export class ServiceTimeline {
  readonly playback: Playback;
  private readonly phases: Phase[] = [];
  /** Empty unless it `keepsCourse`. */
  readonly course: RunCourse['phases'][number][] = [];
  private readonly blind = new Set<number>();
  private readonly scopes = new Map<number, Scope>();

  constructor(
    private readonly operators: Operators,
    private readonly services: readonly number[],
    private readonly situations: readonly Situation[],
    private readonly probes: ProbeAnswers,
    private readonly end: number,
    keepsCourse: boolean,
    congestion: readonly CongestedPhase[] = [],
  ) {
    this.playback = new Playback(operators, probes);
    let passed = 0;
    situations.forEach((situation, at) => {
      const next = situations[at + 1]?.time ?? end;
      let from = situation.time;
      do {
        while ((congestion[passed]?.from ?? Infinity) <= from) passed++;
        this.playback.moveTo(from, situation, congestion[passed - 1]);
        const until = Math.min(next, congestion[passed]?.from ?? next, this.playback.nextEvent());
        this.phases.push(this.phaseOf(situation, from, until));
        if (keepsCourse) this.keepCourse(from, situation);
        from = until;
      } while (from < next);
    });
    this.playback.finish();
  }

  private phaseOf(situation: Situation, from: number, until: number): Phase {
    const { tracks, home } = this.playback;
    const down = this.services.filter((service) => !this.serves(service, tracks, situation));
    const blind = tracks.map(({ side, stepper }) => this.probes.blindOn(side, stepper.state.observed ?? unobserved));
    for (const component of blind.flat()) this.blind.add(component);
    const isStopped = home.state.stopped.size + home.state.stoppedNodes.size > 0;
    const hit = isStopped ? [...new Set([...(this.phases.at(-1)?.hit ?? []), ...situation.failed])] : [];
    const sides = down.length === 0 ? [] : tracks.map(({ side, stepper }) => ({ side, state: stepper.fork().state }));
    return { from, until, situation, down, hit, sides };
  }

  private keepCourse(from: number, situation: Situation): void {
    const { tracks } = this.playback;
    const out = this.operators.scope.components.filter((component) => !this.serves(component, tracks, situation));
    const late = out.filter((component) => tracks.every(({ stepper }) => stepper.view('flowing').isUp(component)));
    const down = out.filter((component) => !tracks.some(({ stepper }) => stepper.view('reachable').isUp(component)));
    const paused = out.filter((component) => !down.includes(component) && !late.includes(component));
    const last = this.course.at(-1);
    if (`${last?.down} ${last?.paused} ${last?.late ?? []}` !== `${down} ${paused} ${late}`)
      this.course.push({ from, down, paused, ...(late.length > 0 && { late }) });
  }

  /** One side has to serve. Since any side may have the clients, none that has all needs may be waiting for a switch either. */
  private serves(service: number, tracks: readonly Track[], { hasCuts }: Situation): boolean {
    const isUp = ({ stepper }: Track): boolean => stepper.view('serving').isUp(service);
    const awaitsSwitch = (track: Track): boolean => {
      const { stepper } = track;
      if (isUp(track) || !stepper.view('reachable').isUp(service)) return false;
      // As in the checks, a lost relay only matters to a service if it separates nodes that the service relies on.
      if (!hasCuts && tracks.length > 1 && !this.reliesOn(service, track.side)) return false;
      // A deployment on another side is silent too, but that is what the switch is for.
      const isAwaited = (component: number): boolean =>
        stepper.state.observed?.silent.has(component) === true && stepper.view('reachable').isUp(component);
      return !measuredFor(this.operators.scope.graph, service).some(isAwaited);
    };
    return tracks.some(isUp) && !tracks.some(awaitsSwitch);
  }

  private reliesOn(service: number, side: readonly number[]): boolean {
    const { nodes } = getOrInsert(this.scopes, service, () => scopeOf(this.operators.scope.graph, [], [service]));
    return side.some((node) => nodes.has(node));
  }

  /** The cold start, which lasts until the service is first up or the first fault, counts only if neither ever happens. */
  downtimeOf(service: number, firstFault: number, warmUp: number): Estimate {
    const isWarm = warmUp === 0 || this.phases.find(({ until }) => until > warmUp)?.down.includes(service) === false;
    if (!isWarm) return { value: null, doubt: "the run doesn't show it up at the end of `warm_up`" };
    if (this.situations.some(({ sides }) => sides === null)) return { value: null, doubt: 'too many links were cut at once' };
    const { graph } = this.operators.scope;
    const start = Math.min(this.phases.find(({ down }) => !down.includes(service))?.from ?? Infinity, firstFault);
    const outages: Phase[][] = [[]];
    for (const phase of this.phases) {
      const from = Math.max(phase.from, Number.isFinite(start) ? start : 0);
      if (!phase.down.includes(service) || phase.from < warmUp) outages.push([]);
      else if (from < phase.until) outages.at(-1)?.push({ ...phase, from });
    }
    const longest = outages.reduce((worst, outage) => (lengthOf(outage) > lengthOf(worst) ? outage : worst));
    const isUnfinished = this.endsInOutage(outages);
    const unfinished = isUnfinished ? unfinishedOutage : null;
    const unmeasured = measuredFor(graph, service).find((component) => this.probes.doubts.has(component)) ?? -1;
    const periods = outages.flatMap((outage) => (outage[0] ? [{ from: outage[0].from, to: outage[0].from + lengthOf(outage) }] : []));
    periods.sort((a, b) => b.to - b.from - (a.to - a.from));
    const doubt = this.probes.doubts.get(unmeasured) ?? unfinished ?? this.blindDoubt(service);
    const isDownSinceFault =
      outages.at(-1)?.some(({ situation }) => situation.time <= firstFault) || this.probes.neverAnswered.has(unmeasured);
    const cause = periods[0] && new OutageCauses(graph, this.probes, this.phases).of(service, longest, this.end);
    const mayBeStartup = isDownSinceFault && !cause?.facts.some(({ kind }) => lastingCauses.includes(kind));
    const hint = mayBeStartup ? this.startupHint(service, start, firstFault) : '';
    const estimate = { value: lengthOf(longest), doubt: doubt && doubt + hint, isUnfinished, outages: periods };
    if (periods[0] === undefined || !cause) return estimate;
    const declared = declaredPart(graph, service, this.playback.steps, periods[0]);
    const outage = { ...periods[0], isUnfinished: isUnfinished && periods[0].to === this.end, ...cause };
    return { ...estimate, outage, ...(declared && { declared }) };
  }

  /** The outages of a service, and the cause of the one in which most of these times fall. */
  explainAt(
    service: number,
    times: readonly number[],
  ): { readonly periods: Period[]; readonly worst: Omit<RequestOutage, 'patience'> } | null {
    const all: Phase[][] = [[]];
    for (const phase of this.phases) {
      if (!phase.down.includes(service)) all.push([]);
      else if (phase.from < phase.until) all.at(-1)?.push(phase);
    }
    const outages = all.flatMap((phases) => {
      if (!phases[0]) return [];
      const [from, to] = [phases[0].from, phases.at(-1)!.until];
      return { phases, from, to, count: times.filter((time) => from <= time && time < to).length };
    });
    const [worst] = outages.toSorted((a, b) => b.count - a.count);
    if (!worst?.count) return null;
    const { from, to, phases } = worst;
    const cause = new OutageCauses(this.operators.scope.graph, this.probes, this.phases).of(service, phases, this.end);
    const later = outages.find((each) => each.from >= to && each.count >= furtherShare * times.length);
    const next: Period | undefined = later && { from: later.from, to: later.to };
    return { periods: outages, worst: { from, to, isUnfinished: to === this.end, ...cause, next } };
  }

  /** A pause at the end doesn't count if the service keeps recovering from longer ones, as a chain does that skips failed proposers. */
  private endsInOutage(outages: readonly Phase[][]): boolean {
    const last = outages.at(-1) ?? [];
    if (last.at(-1)?.until !== this.end) return false;
    const isAlike = (outage: readonly Phase[]): boolean =>
      outage[0]?.situation === this.situations.at(-1) && lengthOf(outage) >= lengthOf(last);
    return outages.slice(0, -1).filter(isAlike).length < minRecoveries;
  }

  private blindDoubt(service: number): string | null {
    const { graph } = this.operators.scope;
    const component = measuredFor(graph, service).find((each) => this.blind.has(each));
    if (component === undefined) return null;
    const operation = this.probes.answers.get(component)?.[0]?.operation;
    const isSound = componentAt(graph, component).needs.every((need) =>
      isMet(
        need,
        () => true,
        () => true,
      ),
    );
    const state = isSound ? 'while it lacked members that it needs' : 'although it violates a requirement even with all members up';
    return `${nameOf(graph, component)} answered \`${operation}\` calls ${state}, so those calls don't show whether it works`;
  }

  /** Suggests a later fault if an early one stopped a service that had enough nodes and enough time to fail over. */
  private startupHint(service: number, start: number, firstFault: number): string {
    const { system, scope } = this.operators;
    const { graph } = scope;
    const settling = settlingTime(system, graph, service);
    const ready = (start < firstFault ? start : 0) + settling;
    if (firstFault >= ready || firstFault + settling > this.end) return '';
    const hasNeeds = ({ sides, domains, destroyed }: Situation): boolean =>
      (sides ?? []).some((side) => {
        const nodes = [...graph.nodes.keys()].filter((node) => !side.includes(node));
        return new Outage(graph, { nodes, domains, components: [...destroyed] }).isUp(service);
      });
    if (!this.situations.every(hasNeeds)) return '';
    const later = formatDuration(Math.ceil(ready / 10e9) * 10e9);
    return `; the fault at ${formatDuration(firstFault)} may have hit before startup was complete, so try it at ${later} or later`;
  }
}
