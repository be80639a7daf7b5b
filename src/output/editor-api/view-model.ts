// The panel's view model: plain JSON-serializable data with no references into the rest of dsys. Tables are stored as
// columns of equal length, indexed by row. Times are simulated milliseconds since the start of the run.

import type { LoadMap } from '../../analysis/views/overview/system-overview.ts';
import type { RunSummary } from '../../execution/simulator/summary/summary.ts';
import type { FaultReach } from '../../execution/simulator/trace/annex.ts';
import type { Explanation, Fact } from '../../findings/explanation/explanation.ts';
import type { Mark } from '../../findings/mark.ts';
import type { FaultKind } from '../../findings/replay.ts';
import type { Judged } from '../../findings/replayed.ts';
import type { SentencePart } from '../../findings/words/violations.ts';
import type { BandKind } from '../../language/model/builtins/fault-actions.ts';
import type { LinkId } from '../../language/model/network/link-id.ts';
import type { DescribedStep, StepThroughView } from '../../pipeline/step-view.ts';
import type { TraceEnding } from '../../stored/trace/trace-opening.ts';
import type { Diagram } from '../diagram/diagram.ts';
import type { Story } from '../diagram/story.ts';
import type { Based } from './basis.ts';
import type { Scene } from './scene.ts';

/** Increment this when a change would make an older panel misread newer data. */
export const viewVersion = 1;

/** A place in a source file, zero-based. */
export interface SourcePlace {
  readonly uri: string;
  readonly line: number;
  readonly character: number;
}

/** A range of a file, zero-based. In a report, `uri` is the path that the terminal would show. */
export interface SourceRange extends SourcePlace {
  readonly endLine: number;
  readonly endCharacter: number;
}

export interface Declaration {
  readonly kind: 'group' | 'zone' | 'domain' | 'component' | 'faults' | 'link';
  readonly name: string;
  readonly span: SourceRange;
  /** Those of a zone, domain or deployment. */
  readonly nodes?: readonly number[];
  /** Indices into `TopologyView.links`. */
  readonly links?: readonly number[];
}

export interface NodeView {
  /** The name as written in dsys, such as `replica[2]`. */
  readonly name: string;
  readonly group: string;
  /** Index into `TopologyView.zones`, or -1 when the node is in none. */
  readonly zone: number;
  /** Set in a prediction if its loss alone splits the network. */
  readonly isSinglePoint?: true;
  /** Set if it passes no message on, not even for a deployment. */
  readonly isHost?: true;
  /** Set if it only calls. */
  readonly isCaller?: true;
  /** Set unless it is 1. */
  readonly weight?: number;
  /** Set if its deployment has several. */
  readonly role?: string;
  /** In degrees, if a map has them. */
  readonly place?: { readonly latitude: number; readonly longitude: number };
}

export interface ZoneView {
  readonly name: string;
  /** The word for it, if that may be another than `zone`. */
  readonly kind?: string;
  /** Index of the enclosing zone, or -1. */
  readonly parent: number;
}

/** One copy of a part. */
export interface CopyView {
  readonly name: string;
  /** Its name without the index, which its siblings share. */
  readonly array: string;
  /** With those of its inner copies. */
  readonly nodes: readonly number[];
  /** Whether the domain with its name has nodes. Virtual ones don't count. */
  readonly canFail: boolean;
}

export interface DomainView {
  readonly name: string;
  /** The user's word, such as `provider`. */
  readonly kind?: string | undefined;
  readonly nodes: readonly number[];
  /** Set if it stands for the corruption of this store. */
  readonly corrupts?: string;
  readonly links?: readonly LinkId[];
}

export interface LinkView {
  /** As for a node. */
  readonly isSinglePoint?: true;
  readonly from: number;
  readonly to: number;
  readonly directed: boolean;
  /** Its number among the links between the same nodes. Absent if no links are parallel. */
  readonly copy?: number;
  /** Attributes in words (`5ms, loss 1%`); empty when there is nothing to say. */
  readonly label: string;
}

export interface Bridge {
  readonly zones: readonly [number, number];
  /** The latency, if all its links have the same. */
  readonly label: string;
}

export interface TopologyView {
  readonly system: string;
  readonly nodes: readonly NodeView[];
  readonly zones: readonly ZoneView[];
  /** Omitted if the system has no `domain`. */
  readonly domains?: readonly DomainView[];
  /** Outer copies come before their inner ones. Absent if no copy has nodes. */
  readonly copies?: readonly CopyView[];
  readonly links: readonly LinkView[];
  /** What a protocol takes the weights for: `stake`. */
  readonly weightName?: string;
  /** Set if a protocol isn't from the library. */
  readonly runsOwnProtocol?: true;
  /** Whether `links` was left empty because every two nodes are linked. */
  readonly complete: boolean;
  /** The pairs of zones with declared links between them. Omitted if there are none. */
  readonly bridges?: readonly Bridge[];
  /** Set if there are more links than `links` has. */
  readonly omitsLinks?: true;
  /** The ends of the omitted links, if no protocol runs. They tell which nodes are cut off, which is then all that there is to see. */
  readonly omitted?: { readonly from: readonly number[]; readonly to: readonly number[] };
  /** The faults that the first deployment survives and the first that breaks it. Omitted if unknown, and in the view of a run. */
  readonly survives?: readonly { readonly label: string; readonly value: string }[];
}

/** One expectation, or one property of a protocol, over all seeds that were tried. */
export interface VerdictView extends Pick<Judged, 'measured' | 'outage' | 'rate' | 'explanation'> {
  /** As written: `p99(latency(Submit)) <= 500ms`, or the property's name. */
  readonly text: string;
  readonly kind: 'expectation' | 'invariant' | 'eventually' | 'leads_to' | 'always' | 'when' | 'run';
  /** The index of the deployment that declares the property. */
  readonly deployment?: number;
  readonly property?: string;
  readonly passed: boolean;
  /** True if no run exercised it. */
  readonly isOpen: boolean;
  /** Why it has failed without being refuted, such as that no run has finished. */
  readonly notChecked?: string;
  /** Set if it only describes the runs. */
  readonly isNote?: true;
  /** The measured value with its unit, and the seed that it comes from. */
  readonly detail: string;
  /** The worst seed or the first failing seed. Null if all seeds give the same result. */
  readonly seed: number | null;
  readonly place: SourcePlace | null;
  /** Moment in the shown run at which it was violated; null when it was not, or not in this run. */
  readonly timeMs: number | null;
  /** The property or criterion that broke then. */
  readonly broken?: string;
}

/** How a message ended. */
export const outcome = { delivered: 0, lost: 1, inFlight: 2 } as const;

/** One row per message. */
export interface MessageTable {
  /** Index into `RunView.messageTypes`. */
  readonly type: readonly number[];
  readonly from: readonly number[];
  readonly to: readonly number[];
  readonly sentMs: readonly number[];
  /** Moment of delivery or loss; for a message still in flight, the end of the run. */
  readonly endMs: readonly number[];
  readonly outcome: readonly number[];
  /** Index into `RunView.texts`: the fields as written (`term: 3, granted: true`). */
  readonly text: readonly number[];
}

export type { BandKind };

/** A lasting fault, drawn as a band over the affected lanes. */
export interface BandView {
  readonly kind: BandKind;
  readonly label: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly nodes: readonly number[];
  /** The zone or domain of an outage. */
  readonly domain?: string;
  /** The external service that is slow. */
  readonly external?: string;
  /** The action of a fault of links. */
  readonly action?: string;
  /** The sides of a partition, or the links of a fault. */
  readonly reach?: FaultReach | undefined;
}

/** The diagram of a run, and what happens on it. Its times are in ns. */
export interface PlaybackView {
  readonly diagram: Diagram;
  readonly story: Story;
  /** The component that the scenario is about. */
  readonly subject: number;
  /** Where each service and deployment is declared, by component. */
  readonly places: readonly (SourcePlace | null)[];
}

/** The faults that a user can add to a replay. */
export interface FurtherFaults {
  /** The time of the run, in ns, from which the faults of the replay count. */
  readonly start: number;
  readonly offers: readonly { readonly label: string; readonly fault: FaultKind }[];
}

/** The event log, with one row per event in order of time. */
export interface EventTable {
  readonly timeMs: readonly number[];
  /** Node concerned, or -1. */
  readonly node: readonly number[];
  /** Index into `RunView.eventKinds`. */
  readonly kind: readonly number[];
  /** Index into `RunView.texts`. */
  readonly text: readonly number[];
}

/** The changes of node variables, with one row per change in order of time. */
export interface StateTable {
  readonly timeMs: readonly number[];
  readonly node: readonly number[];
  /** Index into `RunView.variables`. */
  readonly variable: readonly number[];
  /** Index into `RunView.texts`. */
  readonly value: readonly number[];
}

/** The handler executions in order, one per row, for stepping through a run. */
export interface StepTable {
  readonly timeMs: readonly number[];
  readonly node: readonly number[];
  /** The handler's trigger as an index into `RunView.variables`. It is -1 for `start` and `recover`, which `isRecovery` distinguishes. */
  readonly name: readonly number[];
  readonly isRecovery: readonly boolean[];
  /** Row of the message that it handles, or -1. */
  readonly message: readonly number[];
  /** The number of rows that the state table has at the end of the step. */
  readonly states: readonly number[];
}

/** The code that each step ran. */
export interface CodeView {
  /** The lines on which a statement or function begins, whether or not it ever ran. */
  readonly lines: readonly SourcePlace[];
  /** Sets of indices into `lines`, in the order in which they first ran. */
  readonly paths: readonly (readonly number[])[];
  /** For each step, an index into `paths`. */
  readonly pathOfStep: readonly number[];
}

/** Lines over one time axis; null where a line has no value. */
export interface PlotView {
  readonly title: string;
  /** Unit of the values: `1/s`, `ms`, or empty for counts. */
  readonly unit: string;
  readonly timeMs: readonly number[];
  readonly lines: readonly { readonly name: string; readonly values: readonly (number | null)[] }[];
}

/** A handler, with its source location. */
export interface HandlerView {
  /** The trigger: a name from `messageTypes`, or `start` or `recover`. */
  readonly name: string;
  readonly isTimer: boolean;
  /** The nodes that run the handler. */
  readonly nodes: readonly number[];
  /** The adversary that it belongs to; null for the protocol's own. */
  readonly adversary: string | null;
  readonly place: SourcePlace;
  readonly endLine: number;
}

/** The explanation of a property violation, which the panel shows first. */
export interface CauseView {
  readonly explanation?: Explanation;
  readonly sentence: readonly SentencePart[];
  /** What `sentence` leaves out, such as the step after which the property was false. */
  readonly step?: string;
  readonly property: string;
  readonly place: SourcePlace | null;
  /** The comment above the property; '' for none. */
  readonly documentation: string;
  readonly timeMs: number;
  /** The time at which the chain of causes starts. */
  readonly fromMs: number;
  /** Names of the state variables that the property reads. */
  readonly variables: readonly string[];
  /** The two nodes that disagree, or the single node that violates the property, or none. */
  readonly sides: readonly SideView[];
  readonly fork: { readonly node: number; readonly timeMs: number; readonly lies: boolean } | null;
}

/** Where a run breaks the property of its `CauseView`, or else ends with an error. */
export interface BreachView {
  readonly timeMs: number;
  /** The index of that handler among all steps, or -1. `StepTable` may end before it. */
  readonly step: number;
  /** Those that the words blame, or else the one that this handler got. */
  readonly messages: readonly BlamedMessage[];
  /** Its node is -1 if no node's code has failed. */
  readonly error?: { readonly node: number };
}

export interface BlamedMessage {
  readonly from: number;
  readonly to: number;
  readonly name: string;
  /** The fields as written. */
  readonly content: string;
}

export interface SideView {
  readonly node: number;
  /** The value that this node has and the other doesn't, or '' if there is none. */
  readonly value: string;
  readonly decidedMs: number | null;
  /** The rows of the messages that led to this value, in order of time. */
  readonly messages: readonly number[];
}

export type { DescribedStep };

/** The view for stepping through an exploration by hand: the current state and the enabled steps. */
export interface StepsView extends StepThroughView, Based {
  readonly system: string;
  readonly exploration: string;
  readonly faultModel: string | null;
  readonly handlers: readonly HandlerView[];
  /** Where the path can be added as a scenario. */
  readonly insertAt: SourcePlace | null;
}

/** The outcome of an exploration. */
export interface ExploredView {
  /** The command line's claims, without final periods. */
  readonly claims: readonly string[];
  /** Why the state space was too large and how to bound it. It is empty unless a limit was reached. */
  readonly growth: readonly string[];
  /** What a pass takes for granted. */
  readonly assumed?: readonly string[] | undefined;
  /** `12,345 states` */
  readonly size: string;
  /** The steps of the shown run, in the format of `StepsParams.path`. It is empty if no run is shown. */
  readonly steps: readonly string[];
  /** Whether a limit or the user stopped the exploration before it had an answer. */
  readonly isOpen: boolean;
}

export interface Deferred {
  /** Identifies the run in `dsys/runDetails`. */
  readonly key: string;
  readonly hasTables: boolean;
}

export interface RunView extends Based {
  /** Set if the load of links has a goal. */
  readonly loads?: LoadMap | undefined;
  readonly version: typeof viewVersion;
  readonly scenario: string;
  readonly faultModel: string | null;
  /** `vary` value in words: `n = 4`; null without `vary`. */
  readonly variant: string | null;
  readonly passed: boolean;
  /** What the runs didn't check, as sentences without final periods. */
  readonly notChecked?: readonly string[];
  /** Says where a generated scenario's downtime limit comes from, unless it is the user's goal. */
  readonly limitNote?: string;
  /** Set if dsys has written the scenario and it isn't saved, so that its name means nothing to the user. */
  readonly isGenerated?: true;
  /** A problem that the checks report for the simulated failure, and that no run has shown. */
  readonly unreproduced?: string;
  /** For a replay: what the checks predict, and what its runs measured. Neither ends with a full stop. */
  readonly comparison?: {
    readonly predicted: string;
    readonly measured: string;
    /** Absent if the checks or the runs leave it open. */
    readonly agrees?: boolean;
    /** Those of the finding. */
    readonly facts?: readonly Fact[] | undefined;
  };
  /** The first harm that the checks find under the run's fault model. The run may show another, or none. */
  readonly foreseen?: Explanation | undefined;
  /** Who calls what has failed in the run. */
  readonly callers?: readonly Fact[];
  readonly declarations?: readonly Declaration[];
  /** A problem to show first, such as a run-time error or a limit that stopped the run. Null if there is none. */
  readonly problem: string | null;
  readonly problemPlace: SourcePlace | null;
  /** The seed whose trace is shown, and how many were tried. */
  readonly seed: number;
  readonly seeds: number;
  /** Whether a single seed was asked for, although the scenario has others. */
  readonly skipsSeeds?: boolean;
  /** The worst mark of all that ran, as in `dsys test`. Null if the scenario promises nothing. */
  readonly mark?: Mark | null;
  /** Set if the run has another order of messages than its scenario: `pct:3`. */
  readonly schedule?: string | undefined;
  readonly durationMs: number;
  readonly digest: string;
  readonly topology: TopologyView;
  readonly verdicts: readonly VerdictView[];
  /** Null for a simulation. */
  readonly explored: ExploredView | null;
  /** Null where the run broke no property. */
  readonly cause: CauseView | null;
  readonly breach?: BreachView | undefined;
  /** What happened in the shown run. */
  readonly summary?: RunSummary | undefined;
  /** The place of each link of the summary. */
  readonly summaryPlaces?: readonly (SourcePlace | null)[];
  /** Under `vary`, the results for all values. The rest of the view is about `variant` alone. */
  readonly sweep?: RunSummary | undefined;
  readonly playback?: PlaybackView | undefined;
  /** Missing if the run has no trace. */
  readonly scene?: Scene | undefined;
  /** If the run has no message: lines of a scenario that call its protocols. */
  readonly offeredCalls?: readonly string[];
  readonly further?: FurtherFaults | undefined;
  readonly handlers: readonly HandlerView[];
  readonly messageTypes: readonly string[];
  readonly eventKinds: readonly string[];
  readonly variables: readonly string[];
  /** The interned strings that the tables below refer to. */
  readonly texts: readonly string[];
  readonly messages: MessageTable;
  readonly bands: readonly BandView[];
  readonly events: EventTable;
  readonly states: StateTable;
  readonly steps: StepTable;
  /** Missing unless the run was made with `keepsEvents`, and ran some statement. */
  readonly code?: CodeView | undefined;
  readonly plots: readonly PlotView[];
  /** Set if it comes from a trace file. The notes say what that lacks. */
  readonly stored?: { readonly hasVerdict: boolean; readonly ending: TraceEnding; readonly notes: readonly string[] };
  /** Set in a light view, until all its details are loaded. */
  readonly deferred?: Deferred;
  /** Rows the trace had but this view left out, so that the panel can say so. */
  readonly omitted: { readonly messages: number; readonly events: number; readonly states: number };
}

/** The part of a run's view that the stage plays. */
export interface PlayedRun
  extends Pick<RunView, 'topology' | 'durationMs' | 'bands' | 'messageTypes' | 'summary' | 'verdicts' | 'playback' | 'loads' | 'breach'> {
  readonly scene: Scene;
  readonly cause?: Pick<CauseView, 'sides' | 'timeMs' | 'explanation'> | null;
  readonly messages?: Pick<MessageTable, 'from' | 'to'>;
}
