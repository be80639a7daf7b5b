import { getOrInsert } from '../../../base/get-or-insert.ts';
import { listed } from '../../../base/units.ts';
import { ifDecided, Work } from '../../../base/work.ts';
import type { Finding } from '../../../findings/finding.ts';
import { outcomeNames, predicateOf } from '../../../findings/outcomes.ts';
import type { Answer } from '../../../findings/verdict.ts';
import { joined } from '../../../findings/words/grammar.ts';
import type { System } from '../../../language/model/system.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { YearlyDowntime } from '../../engine/index.ts';
import { defaultLimit } from '../../facts/facts.ts';
import type { Expand } from '../../fixes/fixes.ts';
import { allowanceText, yearlyText } from '../../goals/availability/findings.ts';
import { type YearlyCause, yearlyCauses, yearlyOmissions } from '../../goals/availability/words.ts';
import { unmodelledText } from '../../harms/gap-words.ts';
import { needsRelays, nodesBehind } from '../../needs/needed-nodes.ts';
import { serviceGraphOf } from '../../needs/service-graph.ts';
import { whatIf } from '../../needs/what-if.ts';
import { type CutSetGroup, CutSetSearch, type CutSets, groupCutSets } from '../../services/cut-sets.ts';
import { awaitedBy, componentAt, componentsIn, type Failures, neededBy, type ServiceGraph } from '../../services/graph.ts';
import type { Interval } from '../../services/unavailability.ts';
import type { ComponentState } from '../../services/what-if.ts';
import { coldStartOf, Outage, startOrder } from '../../services/what-if.ts';
import { cycleText, failuresText, nodesText } from '../../wording/service-words.ts';
import { Cells } from '../overview/cells.ts';
import type { ColumnPlan } from '../overview/columns.ts';
import { columnsOf } from '../overview/columns.ts';
import type { ServiceSummary } from '../summary/service-summary.ts';
import { type FailureTable, failureTable } from './service-failures.ts';
import { type Ranking, Savings } from './service-savings.ts';

/** Everything that `dsys analyze` says about one service, as plain data. Times are in ns. */
export interface ServiceOverview {
  readonly system: string;
  readonly name: string;
  readonly holds: Answer;
  /** The worst thing that is true of it, without a full stop. */
  readonly headline: string;
  /** The title of the best fix for the headline. */
  readonly fix: string | null;
  /** Whether it has a goal or no other service needs it. Only these are shown by default. */
  readonly isMain: boolean;
  readonly failures: FailureTable;
  /** What can happen to the deployments in that table besides stopping, such as "`carts` can lose writes". */
  readonly outcomes: readonly string[];
  readonly cutSets: CutSetList;
  /** Null if nothing that it needs says how often it fails. */
  readonly downtime: DowntimeOverview | null;
  /** The stages in which it and its needs can start, or null if a cycle prevents that. */
  readonly startOrder: readonly (readonly string[])[] | null;
  /** If it can't start from nothing: the cycle, and the failures after which it doesn't come back. */
  readonly restartCycle: (CutSetList & { readonly text: string }) | null;
}

/** Follows a change that saves too little downtime. */
const notEnough: string = '(not enough on its own to meet the goal)';

export interface CutSetList {
  /** All minimal sets of up to this many failures are listed. */
  readonly size: number;
  /** Symmetric sets share an entry. The smallest come first. */
  readonly groups: readonly { readonly text: string; readonly size: number; readonly count: number }[];
  /** Why there may be further sets. */
  readonly omissions: readonly string[];
}

export interface DowntimeOverview extends Ranking {
  /** Whether the best fix saves enough to meet the availability goal, if there is one. */
  readonly hasSufficientFix: boolean;
  /** "down 9 min a year (99.998%), and 99.99% allows 52 min 34 s" */
  readonly text: string;
  /** The share of time. It is only a lower bound if there are omissions. */
  readonly down: Interval;
  readonly omissions: readonly string[];
  readonly causes: readonly Pick<YearlyCause, 'kind' | 'text' | 'time'>[];
}

export interface OverviewInput {
  readonly code: SystemCode;
  readonly system: System;
  readonly verdicts: readonly ServiceSummary[];
  readonly findings: readonly Finding[];
  readonly expand: Expand;
  readonly effort: number;
  /** The most failures in a cut set. */
  readonly cutSetSize: number;
  /** If set, only this many services get an overview, and only main ones if there are any. */
  readonly most?: number | undefined;
}

/** The overview of each service: first those that break, and among equals those that need the most. */
export function serviceOverviews(input: OverviewInput): ServiceOverview[] {
  if (input.verdicts.length === 0) return [];
  const graph = serviceGraphOf(input.system);
  const maker = new OverviewMaker(input, graph);
  const rank = ({ holds }: ServiceSummary): number => (holds === false ? 0 : holds === 'undecided' ? 1 : 2);
  const main = input.most === undefined ? [] : input.verdicts.filter((verdict) => maker.isMain(verdict));
  return (main.length > 0 ? main : input.verdicts)
    .map((verdict) => ({ verdict, needs: neededBy(graph, verdict.service).length }))
    .sort((a, b) => rank(a.verdict) - rank(b.verdict) || b.needs - a.needs)
    .slice(0, input.most)
    .map(({ verdict }) => maker.of(verdict));
}

class OverviewMaker {
  private readonly cells: Cells;
  private readonly columns: readonly ColumnPlan[];
  private readonly states = new Map<string, readonly ComponentState[]>();
  private readonly search: CutSetSearch;
  private readonly yearly: YearlyDowntime;
  private readonly savings: Savings;
  private readonly start: ReturnType<typeof startOrder>;
  private readonly needed: ReadonlySet<number>;
  private readonly work: () => Work;

  constructor(
    private readonly input: OverviewInput,
    private readonly graph: ServiceGraph,
  ) {
    const { code, system, expand, effort, verdicts } = input;
    // Many services share the time that a few would get.
    this.work = () => new Work(defaultLimit * Math.max(1, effort / Math.min(verdicts.length, input.most ?? Infinity)));
    this.cells = new Cells({ ...input, services: verdicts });
    this.columns = columnsOf(system, graph);
    this.search = new CutSetSearch(graph);
    this.yearly = new YearlyDowntime(this.cells.engine, this.work);
    this.savings = new Savings(code, system, expand, effort);
    this.start = startOrder(graph);
    this.needed = new Set(graph.components.flatMap(({ kind, needs }) => (kind === 'service' ? componentsIn(graph, needs) : [])));
  }

  isMain({ service, availability, downtime }: ServiceSummary): boolean {
    return availability !== null || downtime !== null || !this.needed.has(service);
  }

  of(verdict: ServiceSummary): ServiceOverview {
    const { graph, search } = this;
    const { system, findings, cutSetSize } = this.input;
    const { service, name, holds, headline } = verdict;
    const cutSets = this.withRelays(service, search.stopping(service, cutSetSize, this.work()));
    const failures = failureTable(this.cells, this.columns, service);
    const cycle = coldStartOf(graph).comesBack(service) ? null : coldStartOf(graph).cycleOf(service);
    const own = findings.filter((finding) => finding.service === name);
    const errors = own.filter(({ severity }) => severity === 'error');
    const worst = errors.find(({ code }) => code === 'DS3905') ?? errors[0] ?? own[0];
    return {
      system: system.name,
      name,
      holds,
      headline,
      fix: worst?.fixes?.[0]?.title ?? null,
      isMain: this.isMain(verdict),
      failures,
      outcomes: failures.rows.flatMap((row) => {
        const found = findings.flatMap(({ deployment, outcomes = [] }) => (deployment === row.name ? outcomes : []));
        const others = outcomeNames.filter((outcome) => outcome !== 'stops' && found.includes(outcome));
        return others.length === 0 ? [] : [`\`${row.name}\` ${predicateOf(others)}`];
      }),
      cutSets: this.listOf(service, cutSets),
      downtime: this.downtimeOf(verdict, cutSets),
      startOrder: cycle === null ? this.stagesOf(service) : null,
      restartCycle: cycle?.length
        ? { ...this.listOf(service, search.stranding(service, cutSetSize, this.work())), text: cycleText(graph, cycle) }
        : null,
    };
  }

  /** Adds the single nodes and zones whose failure cuts the routes between the needs of a service. */
  private withRelays(service: number, { size, sets }: CutSets): CutSets {
    const { graph } = this;
    if (!needsRelays(this.input.system, nodesBehind(graph, service))) return { size, sets };
    const none = { nodes: [], domains: [], components: [] };
    const stops = (failures: Failures): boolean =>
      getOrInsert(this.states, JSON.stringify(failures), () => whatIf(this.input.system, failures))[service]?.state === 'down';
    if (stops({})) return { size, sets: [none] };
    const nodes = [...graph.nodes.keys()].filter((node) => !graph.nodes[node]?.isVirtual && stops({ nodes: [node] }));
    const domains = [...graph.domains.keys()].filter((domain) => stops({ domains: [domain] }));
    const others = sets.filter(
      (set) => !set.nodes.some((node) => nodes.includes(node)) && !set.domains.some((domain) => domains.includes(domain)),
    );
    const singles = [...domains.map((domain) => ({ ...none, domains: [domain] })), ...nodes.map((node) => ({ ...none, nodes: [node] }))];
    return { size, sets: [...singles, ...others] };
  }

  private listOf(service: number, { size, sets }: CutSets): CutSetList {
    const { graph, input } = this;
    return {
      size,
      groups: groupCutSets(graph, sets).map((group) => ({ text: groupText(graph, group), size: group.size, count: group.sets })),
      omissions: [
        ...(size < input.cutSetSize ? [`sets of ${size + 1} failures would take too long to list`] : []),
        ...neededBy(graph, service)
          .map((component) => componentAt(graph, component))
          .filter(({ unmodelled }) => unmodelled)
          .map(unmodelledText),
        ...(needsRelays(input.system, nodesBehind(graph, service)) ? ['sets of several failures that only cut routes are left out'] : []),
      ],
    };
  }

  private downtimeOf({ service, availability }: ServiceSummary, { sets }: CutSets): DowntimeOverview | null {
    const { graph, yearly } = this;
    const down = yearly.of(service);
    const omissions = yearlyOmissions(yearly, service);
    if (down.high === 0 && omissions.length > 0 && availability === null) return null;
    const causes = ifDecided(() => yearlyCauses(yearly, service)) ?? [];
    const weakNodes = ({ failures: { nodes = [], domains: [domain] = [] } }: YearlyCause): readonly number[] => {
      if (domain === undefined) return nodes;
      const outage = new Outage(graph, { domains: [domain] });
      const reason = outage.isUp(service) ? undefined : outage.chainOf(service).at(-1)?.reason;
      return reason?.kind === 'nodes' ? reason.nodes : sets.flatMap((set) => (set.domains.includes(domain) ? set.nodes : []));
    };
    const { fixes, isComplete } = this.savings.of(service, down.high, causes, weakNodes);
    const excess = availability ? (down.low - (1 - availability.goal)) * yearNs : 0;
    return {
      text: `${yearlyText(down, omissions.length === 0)}${availability ? `. The goal of ${allowanceText(availability.goal)}` : ''}`,
      down,
      omissions,
      causes: causes.map(({ kind, text, time }) => ({ kind, text, time })),
      fixes: fixes.map(({ title, time }) => ({ title: time < excess ? `${title} ${notEnough}` : title, time })),
      isComplete,
      hasSufficientFix: fixes.some(({ time }) => time >= excess),
    };
  }

  private stagesOf(service: number): string[][] {
    const { graph } = this;
    const awaited = new Set(awaitedBy(graph, service));
    return this.start
      .map((stage) => stage.filter((index) => awaited.has(index)).map((index) => componentAt(graph, index).name))
      .filter((stage) => stage.length > 0);
  }
}

/** "any 2 of `broker`", "zone `a`, together with `pg[1]` or `pg[2]`" */
function groupText(graph: ServiceGraph, { choices, isApart }: CutSetGroup): string {
  const either = (list: string): string => list.replace(' and ', ' or ');
  const parts = choices.map(({ kind, count, of }) => {
    if (count === of.length)
      return kind === 'node' && count > 1 ? `all of ${nodesText(graph, of)}` : failuresText(graph, { [`${kind}s`]: of });
    if (kind === 'node') {
      const text = nodesText(graph, of, Infinity);
      if (count > 1) return `any ${count} of ${text}`;
      const group = graph.nodes[of[0] ?? -1]?.group;
      const isOneGroup = graph.nodes.every((node, index) => (node.group === group) === of.includes(index));
      return isOneGroup ? `a node of ${text}` : either(text);
    }
    const word = graph.domains[of[0] ?? -1]?.kind;
    const names = of.map((domain) => graph.domains[domain]?.name ?? '');
    const isAll = graph.domains.filter((domain) => domain.kind === word).length === of.length;
    if (count === 1 && !isAll) return `${word} ${either(listed(names, Infinity))}`;
    return isAll ? `any ${count === 1 ? word : `${count} ${word}s`}` : `any ${count} of the ${word}s ${listed(names, Infinity)}`;
  });
  if (parts.length === 0) return 'no failure at all';
  if (isApart) return `${parts[0]}, together with ${parts[1]} outside that ${graph.domains[choices[0]?.of[0] ?? -1]?.kind}`;
  return parts.some((part) => / (and|or) /.test(part)) ? parts.join(', together with ') : joined(parts);
}
