import type { CopyName } from '../../../base/copy-names.ts';
import type { Span } from '../../../base/source.ts';
import type { Explanation } from '../../../findings/explanation/explanation.ts';
import type { FindingCode, Fix, WitnessRun } from '../../../findings/finding.ts';
import type { OutcomeName } from '../../../findings/outcomes.ts';
import type { PromiseTable } from '../../../findings/promise-table.ts';
import type { RecoveryRow } from '../../../findings/recovery-row.ts';
import type { Loss } from '../../../language/model/budget.ts';
import type { Profile } from '../../../theory/graphs/profile.ts';
import type { LoadMap } from '../../../theory/paths/load-map.ts';

/*
 * The overview of a whole system, which `dsys analyze`, the hover, the panel and the HTML report all show. It is plain data. Text has
 * names in backticks and no full stop, times are in ns, and spans have absolute offsets.
 */
export interface SystemOverview {
  readonly system: string;
  readonly span: Span;
  /** The worst thing that is true, accepted or not, or else what is survived. The user's goals come before the risks of protocols. */
  readonly headline: Headline;
  /** The other problems that aren't accepted, the worst first. If there are none, the accepted ones and what is survived. */
  readonly others: readonly Headline[];
  /** Set for a system with several subjects and fault models, once its generated runs are known. */
  readonly promises?: ReasonedPromises;
  readonly columns: readonly FailureColumn[];
  /** Each service and deployment once, below the first row that needs it. The top-level rows with the worst results come first. */
  readonly rows: readonly OverviewRow[];
  /** The copies of parts, whose equal rows a short report shows once. */
  readonly copies?: readonly CopyName[];
  /** For the most important rows whose nodes have failure rates. */
  readonly downtime: readonly YearlyOverview[];
  /** For the first services that workloads call. Absent if there is none. */
  readonly load?: readonly LoadOverview[];
  /** For each ledger with stakes or domains. Absent if there is none. */
  readonly coalitions?: readonly Coalitions[];
  /** Absent for a full mesh. */
  readonly topology?: TopologyOverview;
  readonly accepted: readonly Premise[];
  /** Those that can change the verdict come first. */
  readonly assumed: readonly Premise[];
  readonly notChecked: readonly Premise[];
}

export type { LoadMap };

/** What comes after the headline of a system with a table of promises. */
export interface FirstScreen {
  readonly table: PromiseTable;
  /** Of the ledgers whose stop the file doesn't accept. */
  readonly coalitions: readonly Coalitions[];
  readonly singlePoints: readonly SinglePoint[];
}

/** A node that no fault model lets fail, with the services and deployments at the top that stop without it. */
export interface SinglePoint {
  readonly node: string;
  readonly stopped: readonly string[];
}

export interface ReasonedPromises extends FirstScreen {
  /** Why cells are open, in the order of the table. */
  readonly reasons: readonly OpenReason[];
}

export interface OpenReason {
  /** The items that it stands for, as the cells name them. */
  readonly ids: readonly string[];
  readonly text: string;
  /** The ways to close it, as sentences. */
  readonly help: string | null;
  readonly span: Span;
}

/** What only the pictures of a network need. */
export interface NetworkPlots {
  readonly loads?: LoadMap | undefined;
  readonly robustness?: Robustness | undefined;
}

export interface Robustness {
  /** The least `connected_share` that all nodes must keep, by fault model. */
  readonly goals: readonly { readonly model: string | null; readonly share: number }[];
  /** Empty until the system is checked. */
  readonly cases: readonly RobustnessCase[];
}

/** The worst faults that are known of a fault model, or the draw that decides. */
export interface RobustnessCase {
  readonly model: string;
  /** Of the parts that the working nodes fall into, descending. */
  readonly sizes: readonly number[];
  /** The mean `connected_share` of random faults. */
  readonly mean: number | null;
  /** If not, other faults may do worse. */
  readonly isExact: boolean;
}

export interface Headline {
  /**
   * `at-risk`: there is no error, but a warning or a `risks` line describes an outage or an unsafe outcome.
   * `accepted`: all problems are accepted.
   */
  readonly verdict: 'breaks' | 'at-risk' | 'accepted' | 'not-checked' | 'holds';
  /** "Checkout stops if zone `a` fails" */
  readonly text: string;
  /** "`db` needs `Etcd`, and 1 of its 3 members is left" */
  readonly cause: string | null;
  /** What `text` and `cause` say, if they describe a harm. */
  readonly explanation?: Explanation | undefined;
  /** The other services that the same faults harm. */
  readonly affected?: readonly string[];
  /** Two that share too few members. */
  readonly quorums?: readonly (readonly string[])[];
  /** Whether `text` has the name of the system. */
  readonly namesSystem?: boolean | undefined;
  /** Set if it says how a goal of the user's fares, and is no problem of its own. */
  readonly isGoal?: true;
  readonly fix: Fix | null;
  readonly otherFixes?: readonly Fix[];
  /** Advice as full sentences, if there is no fix. */
  readonly help: string | null;
  readonly code: FindingCode | null;
  /** Set if it says what can happen to a service or deployment. */
  readonly harm?: { readonly subject: string | undefined; readonly outcomes: readonly OutcomeName[] };
  readonly span: Span;
  /** The ids of the row and column that show it, if any do. */
  readonly row: string | null;
  readonly column: string | null;
  /** The failure that it names, if no column shows it. */
  readonly failure?: ConcreteFailure | undefined;
  /** The generated run that has found it. */
  readonly run?: WitnessRun;
}

export interface FailureColumn {
  /** Made of names, so that it is the same in another version of the file: `zone:a`, `node`, `faults:a partition`, `model:Chaos`. */
  readonly id: string;
  /** "zone `a`", "any one node", "1 Byzantine node", "all of `Chaos`" */
  readonly title: string;
  /** The fault models that allow it. It is empty if none does, so that the column only answers "what if". */
  readonly faultModels: readonly string[];
  /** The failure of its worst cell. */
  readonly failure: ConcreteFailure;
}

/** Faults that happen at the same time, with nodes and zones by name. */
export interface ConcreteFailure {
  /** Zones and domains that are down. */
  readonly zones: readonly string[];
  readonly crashed: readonly string[];
  readonly byzantine: readonly string[];
  readonly omitting: readonly string[];
  readonly slow: readonly string[];
  /** The sides of a partition. Empty without one. */
  readonly sides: readonly (readonly string[])[];
  /** Pairs of nodes whose links are cut. A third entry is the number of the only parallel link that is. */
  readonly cut: readonly (readonly string[])[];
  /** The durable data that the failed nodes lose. */
  readonly loses: Loss | null;
  /** The shares of messages that are lost and duplicated. */
  readonly loss: number;
  readonly duplicate: number;
  /** The fault model that has the remaining details, such as slowdowns and durations. */
  readonly faultModel: string | null;
}

export const noFailure: ConcreteFailure = {
  zones: [],
  crashed: [],
  byzantine: [],
  omitting: [],
  slow: [],
  sides: [],
  cut: [],
  loses: null,
  loss: 0,
  duplicate: 0,
  faultModel: null,
};

export interface OverviewRow {
  /** The kind and the name, such as `service:Checkout` or `deployment:db`. */
  readonly id: string;
  readonly kind: 'service' | 'external' | 'deployment' | 'group';
  readonly name: string;
  /** The product or protocol of a deployment. */
  readonly protocol: string | null;
  /** Its index among the components of `serviceGraphOf(system)`. */
  readonly component: number;
  readonly span: Span;
  readonly depth: number;
  /** Whether the row above it only prefers it. */
  readonly isOptional: boolean;
  /** Set if the row above it can use another of its needs instead. */
  readonly isAlternative?: boolean;
  /** Set for a `requires` line of the system. */
  readonly isGoal?: true;
  /** Set if it stands for the nodes of a group, each of which has its `own` needs. It has the worst of their cells. */
  readonly folded?: readonly OverviewRow[];
  /** Set if it has a finding that none of its cells shows: "see DS3903". */
  readonly problem?: string;
  /** Set for a service with a `survives` line. One for each column. */
  readonly recovery?: readonly RecoveryRow[];
  /** One for each column. */
  readonly cells: readonly OverviewCell[];
}

/** From the best to the worst. */
export const cellStatuses = ['fine', 'degraded', 'pauses', 'not-checked', 'stops', 'unsafe'] as const;

export type CellStatus = (typeof cellStatuses)[number];

/** The worst that the failures of a column do to a row. A problem that isn't accepted takes precedence over one that is. */
export interface OverviewCell {
  readonly status: CellStatus;
  /** "up", "degraded", "pauses 42 s", "down (1 of 3 left)", "loses writes" or "not checked". It doesn't mention acceptance. */
  readonly text: string;
  /** Everything that can happen, accepted or not. */
  readonly outcomes: readonly OutcomeName[];
  /** Whether the status is `stops` or `unsafe` and the file accepts all of the outcomes. */
  readonly isAccepted: boolean;
  /** Set if it only counts as accepted because no `survives` line asks anything of this row under these faults. */
  readonly hasNoGoal?: true;
  /** The 99th percentile of the pause. Null if the row stops, or if the length isn't known. */
  readonly pause: number | null;
  /** A failure of the column that has this result. */
  readonly failure: ConcreteFailure;
}

export interface YearlyOverview {
  /** The id and name of the row. */
  readonly row: string;
  readonly name: string;
  /** "down 9 min a year (99.998%)" */
  readonly text: string;
  /** Bounds on the time a year. With omissions, only the lower bound holds. */
  readonly low: number;
  readonly high: number;
  /** `text` is "99.99% allows 52 min 34 s", and `time` is that allowance. */
  readonly goal: { readonly text: string; readonly time: number; readonly holds: boolean | 'undecided' } | null;
  /** The largest first. Zones with the same effect share an entry. */
  readonly causes: readonly { readonly kind: 'outage' | 'failover'; readonly text: string; readonly time: number }[];
  /** What the figure leaves out, to follow "This leaves out". */
  readonly omissions: readonly string[];
}

/** How few parties of one kind can halt a ledger by failing, and how few can fork it by lying. */
export interface Coalitions {
  readonly deployment: string;
  /** `member`, `zone` for the outermost zones, or a kind of domain such as `operator`. */
  readonly kind: string;
  /** The number of these parties, and the share of the votes that they have together. */
  readonly total: number;
  readonly covered: number;
  readonly halt: Coalition;
  readonly fork: Coalition;
}

export interface Coalition {
  /** Null if not even all parties are enough. */
  readonly count: number | null;
  /** False if fewer may be enough. */
  readonly isExact: boolean;
  /** The largest parties and their share of the votes, if they are such a set. */
  readonly names: readonly string[];
  readonly share: number | null;
}

export interface TopologyOverview extends Omit<Profile, 'singlePoints' | 'worstNode' | 'core'> {
  /** The nodes that only hosts, which forward nothing, keep out of the largest part. The other figures leave them out. */
  readonly behindHosts?: number;
  /** Each of these alone splits the network. Null if that is unknown. */
  readonly cutNodes: readonly string[] | null;
  readonly bridges: readonly (readonly string[])[] | null;
  readonly worstNode: { readonly name: string; readonly cutsOff: number } | null;
  /** The links whose latency is only the default. */
  readonly unmeasuredLinks: number;
  readonly faultModels: readonly TopologyUnderFaults[];
  /** Up to ten, the busiest first. Absent if the load of links is no concern. */
  readonly busiestLinks?: readonly BusyLink[];
}

/** The busier direction of a link under its worst faults, or the uplink or downlink of the node `name`. */
export interface BusyLink {
  readonly kind: 'link' | 'uplink' | 'downlink';
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly bandwidth: number;
  readonly utilization: number;
  /** If not, other faults may load it more. */
  readonly isExact: boolean;
  /** Both are null if it is busiest without faults. */
  readonly failure: ConcreteFailure | null;
  readonly damage: string | null;
}

export interface TopologyUnderFaults {
  readonly name: string;
  /** Bounds on `connected_share`. The failure leaves `most`, and `damage` has it in words. Both are null if no fault matters. */
  readonly share: { readonly least: number; readonly most: number };
  readonly failure: ConcreteFailure | null;
  readonly damage: string | null;
  /** Set for random faults. Unless `isExact`, the other budgets may lower the shares further. */
  readonly draws?: { readonly count: number; readonly mean: number; readonly worst: number; readonly isExact: boolean };
}

export interface Premise {
  readonly text: string;
  readonly span: Span;
  /** Without the cause, which the table shows. */
  readonly briefText?: string;
  /** Set if even a short report shows it. */
  readonly isSpecific?: true;
  /** Set if a headline says the same. */
  readonly isTold?: true;
  /** What a short report adds, if it stands for equal copies: "`cell.Api`". It leaves out their items, which are `isTwin`. */
  readonly twins?: string | undefined;
  readonly isTwin?: true;
  /** Set if it only says what the model of this product leaves out. Short reports name the products in one line instead. */
  readonly product?: string;
}

/** A number that grows with the severity of a cell. Accepted problems rank below the others, and below "not checked". */
export function severityOf({ status, isAccepted }: Pick<OverviewCell, 'status' | 'isAccepted'>): number {
  const rank = cellStatuses.indexOf(status);
  return isAccepted ? cellStatuses.indexOf('pauses') + rank / cellStatuses.length : rank;
}

/** How the row above depends on a row, unless it simply needs it. */
export function needNotes({ isOptional, isAlternative }: Pick<OverviewRow, 'isOptional' | 'isAlternative'>): string[] {
  return isOptional ? ['optional'] : isAlternative ? ['alternative'] : [];
}

/** The text of a cell, for formats that have no other way to mark it as accepted. */
export function cellText({ text, isAccepted, hasNoGoal }: OverviewCell): string {
  if (!isAccepted) return text;
  return `${text} (${hasNoGoal ? 'no goal' : 'accepted'})`;
}

/** What the nodes behind one service carry, as plain data. Rates are per second, and times in ns. */
export interface LoadOverview {
  readonly service: string;
  /** Of the workloads that call it. */
  readonly rate: number;
  /** The names of its busiest pools of nodes. */
  readonly pools: readonly string[];
  readonly cases: readonly LoadCase[];
}

/** Under a fault model, each figure is the worst of all disasters. */
export interface LoadCase {
  readonly kind: 'no-faults' | 'faults' | 'cold-cache';
  readonly faultModel: string | null;
  /** For each pool, of its busiest node. Null if no request goes there. */
  readonly utilization: readonly (number | null)[];
  /** The factor on all traffic that saturates the first node. */
  readonly headroom: number;
  /** Null if it is overloaded, or a part of the time is unknown. */
  readonly mean: number | null;
  readonly p99: number | null;
}
