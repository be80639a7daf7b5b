import type { Program } from '../../../compiler/program.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { LogLine } from './log.ts';
import type { LogTranslator, Mail } from './log-translator.ts';

export interface ReplayInput {
  readonly system: System;
  readonly deployment: Deployment;
  readonly program: Program;
  readonly terms: LogTranslator;
  readonly log: readonly LogLine[];
  /** How many steps the log may lack before a line. */
  readonly hidden: number;
  /** How to infer missing steps, as `gap-replay.ts` explains. By default, none are inferred. */
  readonly search?: 'narrow' | 'wide' | 'relaxed';
  /** The messages that were sent, by key. Relaxed replays share this map. */
  readonly mail?: Map<string, Mail>;
}

/** The result of validating a log against a protocol. */
export interface ReplayResult {
  readonly verdict: 'behaviour' | 'refused' | 'undecided';
  readonly lines: number;
  readonly steps: number;
  /** The first line that doesn't match, and why. */
  readonly at: LogLine | null;
  readonly why: string | null;
  /** Steps that the log lacks and that must have happened. */
  readonly assumed: readonly string[];
  /** What a matching log leaves unchecked, as sentences without their full stops. */
  readonly notChecked: readonly string[];
  /** The variables that no `state` of a matching log has. Logging only some is allowed, so they don't fail `--strict`. */
  readonly notCompared?: readonly string[];
}
