import type { Span } from '../../base/source.ts';
import { maxHandlerSteps } from '../../compiler/program.ts';

/** Resource limits for a specification. A run that exceeds one stops with an error at the responsible line, instead of crashing dsys. */
export interface SimulatorLimits {
  /** Steps of one handler. */
  readonly handlerSteps: number;
  /** Events that one run may process. */
  readonly events: number;
  /** Steps that all handlers and invariants of one run may take together. */
  readonly runSteps?: number;
  /** Events that may be pending at the same time: timers, and messages in flight or in queues. */
  readonly pending: number;
  /** Steps that may follow one another within one instant. */
  readonly instantSteps: number;
  /** Rows that a trace keeps. */
  readonly traceEvents: number;
  /** Total characters in the texts of a trace, so that it fits into the panel. Later rows are recorded without their text. */
  readonly traceText: number;
  /** Whether a trace also keeps the whole values of variables, which takes time. */
  readonly keepsValues?: boolean;
}

export const defaultSimulatorLimits: SimulatorLimits = {
  handlerSteps: maxHandlerSteps,
  events: 200_000_000,
  pending: 5_000_000,
  instantSteps: 10_000,
  traceEvents: 1_000_000,
  traceText: 40_000_000,
};

/** A limit other than the steps of a handler was reached. If `span` is null, the error is reported at the scenario. */
export class LimitReached extends Error {
  constructor(
    message: string,
    readonly span: Span | null,
  ) {
    super(message);
    this.name = 'LimitReached';
  }
}

/** Thrown when the caller has asked the run to stop. */
export class Cancelled extends Error {}
