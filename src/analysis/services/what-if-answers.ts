import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { once } from '../../base/once.ts';
import { formatNumber, formatPause, formatRate, listed } from '../../base/units.ts';
import { type OutcomeName, outcomeNames, predicateOf } from '../../findings/outcomes.ts';
import { type Tone, tones } from '../../findings/tone.ts';
import { mark } from '../../theory/node-marks.ts';
import { type Condition, componentAt, type Failures, hasWorkingSite, isMet, neededBy, type ServiceGraph } from './graph.ts';
import { down } from './status-words.ts';
import { copiesAlong, type Route } from './stores.ts';
import { fixedPauses, lastingIncident } from './timeline/incident.ts';
import { wholeScopeOf } from './timeline/scope.ts';
import { downtimeOf, type Timeline, timelineOf } from './timeline/timeline.ts';
import { type ComponentState, Outage, type Shortfall, type SplitNetwork, statesAcross } from './what-if.ts';
import { listUnservedWorkloads } from './what-if-callers.ts';
import type { AssessedOutage, MapRow, Rule, WhatIfMap } from './what-if-map.ts';

export { type Tone, tones };

/** What the user has clicked. */
export interface Selection extends Failures {
  /** Whether the selected nodes and domains are Byzantine instead of down. */
  readonly isByzantine?: boolean;
}

export interface Answer {
  readonly tone: Tone;
  /** A few words, with names in backticks. */
  readonly text: string;
  /** Whether the cause is in this row, rather than in something that it needs. */
  readonly isCause: boolean;
  /** The unsafe outcome that starts in this row, whether or not it also stops: "risks split brain". */
  readonly harm?: string;
  /** Set if the row also pauses or is degraded, which the tone of a risk would hide. */
  readonly also?: Tone;
}

/** The answer for each row of the map. */
export function answersTo(map: WhatIfMap, selection: Selection): Answer[] {
  const evaluation = new Evaluation(map, selection);
  return map.rows.map((row) => evaluation.answerOf(row));
}

/** The answers, with the steps by which each component recovers if nothing is repaired. */
export interface WhatIfResult {
  readonly answers: readonly Answer[];
  readonly timeline: Timeline;
  goalOf(component: number): AssessedOutage['goal'];
}

export function resultOf(map: WhatIfMap, selection: Selection): WhatIfResult {
  const evaluation = new Evaluation(map, selection);
  return {
    answers: map.rows.map((row) => evaluation.answerOf(row)),
    timeline: evaluation.timeline(),
    goalOf: (component) => evaluation.goalOf(component),
  };
}

/** The nodes that are selected, directly or through a domain, and those that are down anyway. */
export function failedNodesOf({ graph, alreadyDown }: WhatIfMap, { nodes = [], domains = [] }: Failures): Set<number> {
  return new Set([...alreadyDown, ...nodes, ...domains.flatMap((domain) => graph.domains[domain]?.nodes ?? [])]);
}

const knownNeeds = new WeakMemo<ServiceGraph, Map<number, ReadonlySet<number>>>();

/** `neededBy`, computed once for all clicks. */
function needsOf(graph: ServiceGraph, component: number): ReadonlySet<number> {
  const known = knownNeeds.get(graph, () => new Map());
  return getOrInsert(known, component, () => new Set(neededBy(graph, component)));
}

function networkWith({ network, allHosts }: WhatIfMap, hosts: readonly number[] | undefined): SplitNetwork | null {
  if (network === null) return null;
  return { ...network, hosts: hosts && mark(hosts, network.nodeCount), allHosts: allHosts && mark(allHosts, network.nodeCount) };
}

interface Harm {
  readonly tone: Tone;
  readonly text: string;
}

class Evaluation {
  readonly timeline: () => Timeline;
  private readonly failed: ReadonlySet<number>;
  private readonly failures: Required<Failures>;
  private readonly rowOf: ReadonlyMap<number, MapRow>;
  private readonly firstDeployment: number;
  private readonly outage: Outage;
  private readonly states: readonly ComponentState[];
  /** The states if everything that was not checked fails too. */
  private readonly worstStates: readonly ComponentState[];
  private readonly statesByHosts = new Map<string, readonly ComponentState[]>();
  private readonly worstOutage: Outage;
  /** The rows that have a harm of their own, the worst first. */
  private readonly harmed: readonly (Harm & { readonly component: number })[];
  /** The rows that have lost a node, and whose pauses aren't known. */
  private readonly untimed: readonly MapRow[];

  constructor(
    private readonly map: WhatIfMap,
    private readonly selection: Selection,
  ) {
    const { nodes = [], domains = [], components = [] } = selection;
    this.failed = failedNodesOf(map, selection);
    this.failures = { nodes: [...map.alreadyDown, ...nodes], domains, components };
    this.rowOf = new Map(map.rows.map((row) => [row.component, row]));
    this.firstDeployment = map.graph.components.findIndex(({ kind }) => kind === 'deployment');
    const isAssessed = map.rows.some((row) => this.assessedOf(row));
    const unplaced = isAssessed ? [] : domains.flatMap((domain) => map.unplaced[map.graph.domains[domain]?.kind ?? ''] ?? []);
    const certain = this.withStopped(
      this.failures,
      (row, outage) => this.assessedOf(row)?.stops ?? this.outcomesOf(row, 'failsUnless', outage).includes('stops'),
    );
    const possible = this.withStopped({ ...this.failures, nodes: [...this.failures.nodes, ...unplaced] }, (row, outage) =>
      this.mayStop(row, outage),
    );
    this.outage = certain.outage;
    this.timeline = once(() => this.timelineAfter(certain.failures));
    this.worstOutage = possible.outage;
    this.states = statesAcross(map.graph, networkWith(map, map.hosts), certain.failures, this.pauseOf);
    const isSame = unplaced.length === 0 && possible.failures.components?.length === certain.failures.components?.length;
    this.worstStates = isSame ? this.states : statesAcross(map.graph, networkWith(map, map.hosts), possible.failures, () => 0);
    this.harmed = map.rows
      .flatMap((row) => {
        const harm = this.harmOf(row);
        return harm ? [{ ...harm, component: row.component }] : [];
      })
      .sort((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone));
    this.untimed = map.rows.filter((row) => row.pauses === null && this.isHit(row));
  }

  answerOf(row: MapRow): Answer {
    const answer = this.withCallers(row, this.withoutCopies(row));
    const { graph } = this.map;
    const goal = this.goalOf(row.component);
    const mayRecover = graph.copies && !this.outage.isUp(row.component) && !this.selection.isByzantine && this.map.network === null;
    const time = mayRecover ? downtimeOf(this.timeline(), row.component) : Infinity;
    const text = time < Infinity ? `down ${formatPause(time)}` : answer.text;
    const verdict = goal?.verdict ?? this.goalByRules(row);
    const missed = goal?.figures?.filter(({ isMissed }) => isMissed) ?? [];
    const isOnlyData = missed.length > 0 && missed.every(({ kind }) => kind === 'lost_data');
    if (verdict === 'breaks') return { ...answer, tone: 'stops', text: `${text}, misses its ${isOnlyData ? 'RPO' : 'goal'}` };
    const tone = goal && time < Infinity ? 'pause' : answer.tone;
    if (verdict === 'accepted' && tones.indexOf(tone) > tones.indexOf('risk'))
      return { ...answer, tone: 'risk', text: `${text}, accepted loss` };
    const isGreener = verdict === 'open' && tones.indexOf(tone) > tones.indexOf('unknown');
    return isGreener ? { ...answer, tone: 'unknown', text: `${text}, goal not checked` } : { ...answer, tone, text };
  }

  private withCallers({ component }: MapRow, answer: Answer): Answer {
    if (answer.tone === 'stops' || answer.tone === 'unsafe') return answer;
    const failed = { nodes: this.failed, domains: this.failures.domains };
    const names = listUnservedWorkloads(this.map, component, failed, this.outage.isNodeUp);
    if (names.length === 0) return answer;
    return { ...answer, tone: 'risk', text: `${answer.text}, but no answer for ${listed(names, 2)}`, isCause: true };
  }

  /** More failures can bring a faster standby into play, so the rules only judge a row that stays up. */
  private goalByRules(row: MapRow): 'holds' | 'open' | 'breaks' {
    if (this.assessedOf(row) || !this.outage.isUp(row.component)) return 'holds';
    const { nodes, domains } = this.failures;
    const alone = [...nodes.map((node) => row.assessedNodes?.[node]), ...domains.map((domain) => row.assessed?.[domain])];
    const isMissed = ({ cause }: Rule): boolean => cause === 'goal';
    if (alone.some((each) => each?.goal?.verdict === 'breaks') || this.unmetRules(row, 'failsUnless', this.outage).some(isMissed))
      return 'breaks';
    return this.unmetRules(row, 'holdsIf', this.worstOutage).some(isMissed) ? 'open' : 'holds';
  }

  /** Where the engine has judged the goals, stores take the routes that it has chosen. Otherwise they take the fastest. */
  private timelineAfter(failures: Failures): Timeline {
    const scope = wholeScopeOf(this.map.graph);
    const goals = this.map.rows.flatMap((row) => this.assessedOf(row)?.goal ?? []);
    const isChosen = (route: Route): boolean => copiesAlong(route).every(({ name }) => goals.some(({ copies }) => copies.includes(name)));
    const plan = new Map([...scope.stores].map(([store, { routes }]) => [store, routes.some(isChosen) ? routes.filter(isChosen) : routes]));
    return timelineOf(
      scope,
      lastingIncident(failures),
      plan,
      fixedPauses((component) => this.pauseOf(component - this.firstDeployment)),
    );
  }

  goalOf(component: number): AssessedOutage['goal'] {
    const row = this.rowOf.get(component);
    return row && this.assessedOf(row)?.goal;
  }

  private withoutCopies(row: MapRow): Answer {
    const state = this.states[row.component] as ComponentState;
    const own = this.harmed.find(({ component }) => component === row.component);
    if (state.state === 'down') {
      const [link] = state.chain;
      const also = own?.tone === 'unsafe' ? `, and ${own.text}` : state.cycle.length === 0 ? '' : ", and doesn't restart";
      return {
        tone: 'stops',
        text: `${down(this.reasonOf(state))}${also}`,
        isCause: link?.reason.kind !== 'needs',
        ...(own?.tone === 'unsafe' && { harm: own.text }),
      };
    }
    const availability = this.availabilityOf(row, state);
    const harmed = this.harmed.find(
      ({ component }) => needsOf(this.map.graph, row.component).has(component) && component !== row.component,
    );
    const worst = own && tones.indexOf(own.tone) <= tones.indexOf(harmed?.tone ?? 'ok') ? { ...own, component: row.component } : harmed;
    if (worst === undefined || (availability.tone === 'unknown' && worst.tone !== 'unsafe')) return availability;
    const isCause = worst.component === row.component;
    const harm = `${isCause ? '' : `${this.nameOf(worst.component)} `}${worst.text}`;
    return {
      tone: worst.tone,
      text: worst.tone === 'unsafe' ? harm : `${availability.text}${availability.tone === 'ok' ? ', but' : ';'} ${harm}`,
      isCause,
      ...(worst.tone !== 'unsafe' && availability.tone !== 'ok' && { also: availability.tone }),
      ...(isCause && worst.tone === 'unsafe' && { harm: worst.text }),
    };
  }

  private assessedOf({ assessed, assessedNodes }: MapRow): AssessedOutage | undefined {
    const { nodes, domains, components } = this.failures;
    if (domains.length + nodes.length !== 1 || components.length > 0 || this.selection.isByzantine) return undefined;
    return assessed?.[domains[0] ?? -1] ?? assessedNodes?.[nodes[0] ?? -1];
  }

  private mayStop(row: MapRow, outage: Outage): boolean {
    const assessed = this.assessedOf(row);
    if (assessed) return assessed.stops || assessed.isOpen;
    return row.doubt !== null || this.outcomesOf(row, 'holdsIf', outage).includes('stops') || this.lacksCarriers(row);
  }

  private lacksCarriers({ component, hosts }: MapRow): boolean {
    if (!hosts) return false;
    const { map, failures } = this;
    const states = getOrInsert(this.statesByHosts, `${hosts}`, () => statesAcross(map.graph, networkWith(map, hosts), failures, () => 0));
    return states[component]?.state === 'down';
  }

  /** Adds the components that `stops` picks to the failures, until it picks no more. */
  private withStopped(first: Required<Failures>, stops: (row: MapRow, outage: Outage) => boolean): { failures: Failures; outage: Outage } {
    for (let failures = first; ;) {
      const outage = new Outage(this.map.graph, failures);
      const more = this.map.rows.filter((row) => outage.isUp(row.component) && stops(row, outage)).map(({ component }) => component);
      if (more.length === 0) return { failures, outage };
      // What needs one of the others may go down with it, which is the better explanation.
      const roots = more.filter((each) => !more.some((other) => other !== each && needsOf(this.map.graph, each).has(other)));
      failures = { ...failures, components: [...failures.components, ...(roots.length > 0 ? roots : more)] };
    }
  }

  /** The outcomes of the requirements, or of the risks, whose condition isn't met. */
  private outcomesOf(row: MapRow, condition: 'holdsIf' | 'failsUnless', outage: Outage, ofRisks = false): OutcomeName[] {
    const found = this.unmetRules(row, condition, outage).flatMap(({ outcomes, isRisk = false }) => (isRisk === ofRisks ? outcomes : []));
    return outcomeNames.filter((outcome) => found.includes(outcome));
  }

  private unmetRules(row: MapRow, condition: 'holdsIf' | 'failsUnless', { isNodeUp, isUp }: Outage): Rule[] {
    const rules = this.selection.isByzantine ? row.byzantineRules : row.rules;
    // A node whose dependencies are Byzantine may only be down, so it can't show that a rule about Byzantine nodes is broken.
    const isUnaffected =
      this.selection.isByzantine && condition === 'failsUnless' ? (node: number): boolean => !this.failed.has(node) : isNodeUp;
    return rules.filter((rule) => !isMet(rule[condition], isUnaffected, isUp));
  }

  private harmOf(row: MapRow): Harm | null {
    const assessed = this.assessedOf(row);
    if (assessed?.unsafe.length) return { tone: 'unsafe', text: predicateOf(assessed.unsafe) };
    if (assessed) {
      const risks = new Set([...assessed.risks, ...(this.failures.domains.length === 0 ? row.violated : [])]);
      return risks.size > 0 ? { tone: 'risk', text: predicateOf([...risks]) } : null;
    }
    const harms = (condition: 'holdsIf' | 'failsUnless', outage: Outage): OutcomeName[] =>
      this.outcomesOf(row, condition, outage).filter((outcome) => outcome !== 'stops');
    const certain = harms('failsUnless', this.outage);
    const unaccepted = certain.filter((outcome) => !row.accepted.includes(outcome));
    if (unaccepted.length > 0) return { tone: 'unsafe', text: predicateOf(unaccepted) };
    const known = new Set([...certain, ...row.violated, ...this.outcomesOf(row, 'failsUnless', this.outage, true)]);
    if (known.size > 0) return { tone: 'risk', text: predicateOf([...known]) };
    const isOpen = harms('holdsIf', this.worstOutage).length + this.outcomesOf(row, 'holdsIf', this.worstOutage, true).length > 0;
    return isOpen ? { tone: 'unknown', text: "isn't checked for safety" } : null;
  }

  private isHit({ nodes }: MapRow): boolean {
    return nodes.some((node) => !this.outage.isNodeUp(node));
  }

  private leftIn({ nodes }: MapRow): string {
    return `${nodes.filter(this.outage.isNodeUp).length} of ${nodes.length} left`;
  }

  private readonly pauseOf = (deployment: number): number => {
    const pauses = this.rowOf.get(this.firstDeployment + deployment)?.pauses;
    const [first, ...others] = pauses ? [...this.failed].filter((node) => node in pauses.ofNode) : [];
    if (!pauses || first === undefined) return 0;
    const { nodes, domains } = this.failures;
    if (this.selection.isByzantine) return pauses.longest;
    if (domains.length === 0 && others.length === 0) return pauses.ofNode[first] ?? pauses.longest;
    return (domains.length === 1 && nodes.length === 0 ? pauses.ofDomain[domains[0] as number] : undefined) ?? pauses.longest;
  };

  private nameOf(component: number): string {
    return `\`${this.rowOf.get(component)?.name}\``;
  }

  private reasonOf({ chain: [link] }: ComponentState): string | null {
    if (link === undefined) return null;
    const { reason, component } = link;
    if (reason.kind === 'failed') {
      const { graph } = this.map;
      const { sites } = componentAt(graph, component);
      const { domains, components } = this.failures;
      if (
        !hasWorkingSite(
          sites,
          domains.filter((domain) => graph.domains[domain]?.fault?.kind === 'corruption'),
        )
      )
        return 'corrupted';
      if (components.includes(component) || !hasWorkingSite(sites, domains)) return null;
      const row = this.rowOf.get(component) as MapRow;
      const causes = this.unmetRules(row, 'failsUnless', this.outage).map(({ cause }) => cause);
      if (causes.includes('overloaded')) return 'overloaded';
      if (causes.includes('leader')) return "its leader can't work";
      return this.failed.size === 0 ? 'as configured' : `at worst, with ${this.leftIn(row)}`;
    }
    if (reason.kind === 'needs') return `needs ${this.nameOf(reason.component)}`;
    if (reason.total === 0) return 'as configured';
    const { left, needed, total, nodes, isWeighted } = reason;
    const isCutOff = nodes.filter((node) => !this.failed.has(node)).length > left && !isWeighted;
    const server = (this.rowOf.get(component)?.nodes.length ?? 0) > nodes.length ? this.map.graph.nodes[nodes[0] ?? -1]?.group : undefined;
    if (reason.load)
      return `${server ? `\`${server}\` ` : ''}serves ${formatRate(reason.load.capacity)} of ${formatRate(reason.load.rate)}`;
    if (isWeighted) return weightText(reason);
    if (total === 1) return `needs \`${this.map.graph.nodes[nodes[0] ?? -1]?.name}\``;
    const groups = new Set(nodes.map((node) => this.map.graph.nodes[node]?.group));
    const own = this.rowOf.get(component)?.nodes ?? [];
    if (groups.size === 1 && !own.includes(nodes[0] ?? -1)) return `needs \`${[...groups]}\``;
    // This is one clause of a longer rule, such as that for all placements of a shard, so its count would mislead.
    if (needed === total && own.length > total && componentAt(this.map.graph, component).kind === 'deployment')
      return this.leftIn(this.rowOf.get(component) as MapRow);
    const which = groups.size === 1 && own.length > nodes.length ? ` in \`${[...groups]}\`` : '';
    return `${left} of ${total}${which} ${isCutOff ? 'connected' : 'left'}${left === 0 && needed === 1 ? '' : `, needs ${needed}`}`;
  }

  private availabilityOf(row: MapRow, { state, pause, chain: [link] }: ComponentState): Answer {
    const worst = this.worstStates[row.component] as ComponentState;
    if (worst.state === 'down') {
      const root = worst.chain.at(-1)?.component ?? row.component;
      const isCause = root === row.component;
      return {
        tone: 'unknown',
        text: isCause ? `not checked${this.isHit(row) ? ` (${this.leftIn(row)})` : ''}` : `not checked (needs ${this.nameOf(root)})`,
        isCause,
      };
    }
    const pauses = pause > 0 ? [`pauses ${formatPause(pause)}`] : [];
    if (state === 'degraded') {
      const lacking = link?.reason.kind === 'needs' ? link.reason.component : -1;
      const text = lacking >= 0 && this.states[lacking]?.state === 'down' ? `degraded without ${this.nameOf(lacking)}` : 'degraded';
      return { tone: 'degraded', text: [text, ...pauses].join(', '), isCause: false };
    }
    if (pause > 0) return { tone: 'pause', text: `${pauses}`, isCause: false };
    const isUntimed = this.untimed.some(({ component }) => needsOf(this.map.graph, row.component).has(component));
    return { tone: 'ok', text: `${this.marginOf(row)}${isUntimed ? ', may pause' : ''}`, isCause: false };
  }

  /** How many more nodes may fail, where plain thresholds decide that. */
  private marginOf(row: MapRow): string {
    const { needs } = componentAt(this.map.graph, row.component);
    const rules = this.selection.isByzantine ? row.byzantineRules : row.rules;
    const own = needs.filter((need) => need.kind !== 'component').map((need) => this.thresholdOf(need));
    const thresholds = own.flatMap((each) => each ?? []).sort((a, b) => a.left - a.needed - (b.left - b.needed));
    const [tightest] = thresholds;
    const isPlain =
      thresholds.length === own.length &&
      this.map.network === null &&
      !rules.some(({ outcomes, isRisk }) => !isRisk && outcomes.includes('stops'));
    const weighted = thresholds.find(({ isWeighted }) => isWeighted);
    if (weighted && thresholds.length === 1) return `up (${weightText(weighted)})`;
    // One failure in something else that it needs may stop it, however many of its own nodes are left.
    if (tightest === undefined || weighted || !isPlain || own.length < needs.length)
      return this.isHit(row) ? `up (${this.leftIn(row)})` : 'up';
    const spare = tightest.left - tightest.needed;
    return `up (${spare === 0 ? 'none' : spare} to spare)`;
  }

  private thresholdOf(need: Condition): { left: number; needed: number; total: number; isWeighted: boolean } | null {
    const { count, of, weights } = need.kind === 'atleast' ? need : { count: 1, of: [need], weights: undefined };
    const nodes = of.flatMap((part) => (part.kind === 'node' ? [part.node] : []));
    if (new Set(nodes).size < of.length) return null;
    const weightOf = (counts: (node: number) => boolean): number =>
      nodes.reduce((sum, node, at) => (counts(node) ? sum + (weights?.[at] ?? 1) : sum), 0);
    const isWeighted = weights?.some((weight) => weight !== 1) ?? false;
    return { left: weightOf(this.outage.isNodeUp), needed: count, total: weightOf(() => true), isWeighted };
  }
}

function weightText({ left, needed, total }: Shortfall): string {
  const share = (weight: number): string => `${formatNumber(Math.round((1000 * weight) / total) / 10)}%`;
  return `${share(left)} of the weight left, needs ${share(needed)}`;
}
