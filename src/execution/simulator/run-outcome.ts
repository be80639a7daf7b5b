import type { FaultAction, ScenarioCall } from '../../language/model/scenario.ts';
import type { SequentialModel } from '../history/model.ts';
import type { SimulatorLimits } from './limits.ts';
import type { EarlyViolation } from './monitors/property-monitor.ts';
import type { StuckObligations } from './monitors/temporal-monitors.ts';
import type { Draws } from './random/draws.ts';
import type { RunResult, Strain, Utilization } from './result.ts';
import type { RunWatcher } from './run-progress.ts';
import type { OutageJudge } from './services/early-end.ts';
import type { Observations } from './summary/observe.ts';
import type { TraceSink } from './trace/trace.ts';
import type { CoverageRecorder } from './verdicts/coverage-recorder.ts';
import type { RunSample } from './verdicts/metrics.ts';

export interface RunOptions {
  /** A sink receives the trace in parts and without a size limit. The result then has no trace. */
  readonly trace: boolean | TraceSink;
  /** Whether the outcome lists the calls that were made. */
  readonly logCalls?: boolean;
  /** Whether the outcome has the observations for a summary. */
  readonly observes?: boolean;
  /** Whether the run ends as soon as no later call could save one of its expectations. */
  readonly endsWhenLost?: boolean;
  /** Asked from the scenario's `earliestEnd` on. The run ends as soon as it returns true. */
  readonly isDecided?: OutageJudge;
  readonly limits?: Partial<SimulatorLimits>;
  /** Polled every few thousand events. If it returns true, the run throws `Cancelled`. */
  readonly shouldStop?: () => boolean;
  readonly watcher?: RunWatcher | undefined;
  /** Executable specifications by index into System.specifications; for expectations on histories. */
  readonly specifications?: readonly (SequentialModel | null)[];
  /** Counts what the run exercises; not together with a trace. */
  readonly coverage?: CoverageRecorder | null;
  /** The source of random numbers. By default they come from the seed. */
  readonly draws?: Draws;
}

export interface StuckProperty extends StuckObligations {
  readonly deployment: number;
  readonly property: string;
}

/** The result of a run, with the additional data that a report over many runs needs. */
export interface RunOutcome {
  readonly result: RunResult;
  readonly sample: RunSample;
  readonly utilization: Utilization;
  readonly strain?: Strain | undefined;
  /** Properties that the run was too short to judge. */
  readonly open: readonly { readonly deployment: number; readonly property: string }[];
  /** The latest known deadline of those, in ns. */
  readonly due?: number | undefined;
  /** The open `leads_to` properties that have answered other requests. Undefined if there is none. */
  readonly stuck?: readonly StuckProperty[] | undefined;
  /** Properties that held vacuously. */
  readonly unexercised: RunOutcome['open'];
  /** The first violation of each property that a later fault kept from counting. Undefined if there is none. */
  readonly early?: readonly EarlyViolation[] | undefined;
  /** The span keys of the `when` conditions that never held, and of the actions that found no target. */
  readonly unmet: readonly string[];
  /** The span keys of the actions whose faults had nothing to act on. Undefined if there is none. */
  readonly idle?: readonly string[] | undefined;
  /** The groups without `forwards` that relayed messages, ascending. Undefined if there is none. */
  readonly relays?: readonly number[] | undefined;
  /** Per expectation: whether it could not be decided. */
  readonly undecided: readonly boolean[];
  /** The injected faults with their times and targets, including those from chaos, churn and conditions. */
  readonly applied: readonly FaultAction[];
  /** The same faults as actions that repeat the run under the same seed. A `when` or `churn` stays if times can't express the order. */
  readonly replay: readonly FaultAction[];
  /** The calls that clients made; empty unless asked for. */
  readonly calls: readonly ScenarioCall[];
  /** Missing unless asked for. */
  readonly observations?: Observations;
}
