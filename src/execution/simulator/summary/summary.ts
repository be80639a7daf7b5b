// What happened in a run or a sweep, as one sentence and one picture. It is plain data that the terminal, the panel and HTML reports
// all render. Times are simulated nanoseconds.

import type { Span } from '../../../base/source.ts';
import type { ChartSheet } from '../../../findings/chart.ts';
import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import type { MeasuredOutage } from '../../../findings/explanation/measured-outage.ts';
import type { Limit, ZoneCalls } from '../../../findings/explanation/run-facts.ts';
import type { FigureSummary } from '../../../findings/figure-summary.ts';
import type { Served } from '../../../findings/served-rows.ts';
import type { Result } from '../../../findings/statement.ts';
import type { Patience } from '../clients/patience.ts';

export interface RunSummary {
  readonly result: Result['kind'];
  /** What `sentence`, `reason` and `detail` say. */
  readonly explanation?: Explanation | undefined;
  readonly sentence: string;
  /** The sentence of `detail` with the root cause. */
  readonly reason?: string | undefined;
  /** Set if even a view with one line should add the `reason`. */
  readonly needsReason?: boolean;
  /** The sentences of `detail` about other results, such as what was measured if the explained outage wasn't. */
  readonly besides?: string | undefined;
  /** Set if it is about a failed expectation, whose finding says the same. */
  readonly repeatsFinding?: boolean;
  /** Set if the sentence describes an outage that follows from which nodes were up. */
  readonly isInferred?: boolean;
  /** Set if the sentence describes a measured outage, during which a liveness property broke. */
  readonly explainsDelay?: boolean;
  /** Set if the sentence is about such calls. */
  readonly unjudged?: UnjudgedCalls | undefined;
  readonly outlasting?: OutlastingGoal | undefined;
  /** Whether the summary says how many acknowledged writes were lost. */
  readonly countsLostWrites?: boolean;
  /** Further sentences with the cause and the expectation. May be empty. */
  readonly detail: string;
  /** Which runs or calls the sentence is about. May be empty. */
  readonly scope: string;
  /** The seed of the run that the sentence describes, if that isn't the shown run. */
  readonly seed?: number;
  /** Whether the sentence itself says which seed it describes. */
  readonly namesSeed?: boolean;
  /** Phrases of `detail` that refer to the specification. */
  readonly links: readonly { readonly text: string; readonly span: Span }[];
  /** The zones whose callers fare differently, the worst first. Absent if there are none. */
  readonly zones?: readonly ZoneCalls[];
  /** Each zone with enough calls to compare, whether or not they differ. Absent if there are none. */
  readonly allZones?: readonly ZoneCalls[];
  /** What the `measure` lines have found over all seeds. Absent without any. */
  readonly measures?: readonly FigureSummary[] | undefined;
  /** The calls over time, by their callers. Absent without calls. */
  readonly served?: Served;
  readonly picture: Timeline | HistoryPicture | Sweep | null;
}

export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface ExplainedPeriod extends Period {
  readonly facts: readonly Fact[];
}

/** An outage that has made requests fail. */
export interface RequestOutage extends MeasuredOutage {
  readonly patience: Patience;
  /** The next outage in which many of them fail. */
  readonly next?: Period | undefined;
}

/** A calculated goal for downtime that is no line of the result, because the run ends during an outage that is still within it. */
export interface OutlastingGoal {
  readonly name: string;
  readonly limit: number;
  /** A run of this length would decide it. */
  readonly duration: number;
}

/** Failed calls that no line of a scenario is about. */
export interface UnjudgedCalls {
  readonly operation: string;
  /** Null unless all of them have timed out after this time. */
  readonly timeout: number | null;
}

export interface FaultPeriod extends Period {
  /** The state while it lasts: `zone a is down`. */
  readonly label: string;
}

/** The calls of a run over time. */
export interface Timeline {
  readonly kind: 'timeline';
  readonly duration: number;
  readonly strips: readonly Strip[];
  readonly faults: readonly FaultPeriod[];
  /** The protocols' rare events, such as elections, in order of time. */
  readonly events: readonly { readonly time: number; readonly text: string }[];
  /** The number of operations and services that have no strip. */
  readonly omitted: number;
}

/** One operation of one deployment, or one service. The arrays divide the run into bins of equal length. */
export interface Strip {
  /** `db.Write` */
  readonly name: string;
  /** What the height of the bars shows. A service has no calls, and is either up or down. */
  readonly shows: 'calls' | 'latency' | 'service';
  /** Calls by the time of their answer. */
  readonly answered: readonly number[];
  /** Calls that were never answered, by the time at which they began. */
  readonly failed: readonly number[];
  /** The latency of the slowest answered call that began in each bin. */
  readonly slowest: readonly (number | null)[];
  /** The longest first. Of an operation, only the longest is known. */
  readonly outages: readonly Period[];
  readonly outageLimit: number | null;
  readonly latencyLimit: number | null;
  /** Whether an expectation about it fails in this run. */
  readonly fails: boolean;
}

/** The calls that together violate a consistency criterion. Their positions give the order of events, not the time. */
export interface HistoryPicture {
  readonly kind: 'history';
  readonly calls: readonly HistoryBar[];
  readonly faults: readonly FaultPeriod[];
  /** The index of the call whose result can't be explained, or -1 if no single call stands out. */
  readonly culprit: number;
  /** The index of the earlier call that it contradicts, or -1. */
  readonly contradicted: number;
  /** What it should have returned, such as `should be 68 or newer`, or ''. */
  readonly correction: string;
  /** The number of conflicting calls that are left out. */
  readonly omitted: number;
}

export interface CallTexts {
  /** `Write(v: 3)` */
  readonly call: string;
  /** `done`, `returned 3` or `no answer` */
  readonly result: string;
  /** Set if it has returned one: `3`. */
  readonly value?: string | undefined;
}

export function describeReturn(call: string, value: string): CallTexts {
  return { call, result: `returned ${value}`, value };
}

export interface HistoryBar extends CallTexts {
  readonly client: string;
  readonly from: number;
  /** Null if the call was never answered. */
  readonly to: number | null;
  /** When it began: `15.27s`, or `line 7` of a recording. */
  readonly when: string;
}

/** The results of a scenario for each cell of its grid. */
export interface Sweep {
  readonly kind: 'sweep';
  readonly name: string;
  readonly charts?: ChartSheet | undefined;
  /** The measures, the expectations, and the properties that don't hold for some value. */
  readonly columns: readonly { readonly text: string; readonly limit: Limit | null }[];
  readonly rows: readonly SweepRow[];
}

export interface SweepRow {
  readonly value: string;
  /** `size = 7` */
  readonly variant: string;
  /** Null if it promises nothing. */
  readonly result: Result['kind'] | null;
  /** Set in every row if a call fails in any. */
  readonly failedCalls?: string;
  /** The seed to show for this value. */
  readonly seed: number | null;
  readonly cells: readonly { readonly result: SweepRow['result']; readonly text: string; readonly value: number | null }[];
}
