import type { OpenFiles } from './open-files.ts';

/** All that a program can observe and do. Times are in nanoseconds. */
export interface World {
  /** The node's monotonic clock. */
  now(): number;
  /** The node's wall clock, counted from `epochMs`. */
  wall(): number;
  /** A uniform draw in [0, 1). */
  random(): number;
  stdout(text: string): void;
  stderr(text: string): void;
  readonly files: OpenFiles;
}

/** A program from its start until its node crashes or the run ends. */
export interface Guest {
  /** Passes a line of input, if any, and runs until the program waits. Returns its next deadline, or infinity. Throws ProgramFailure. */
  step(line: string | null): number;
  /** Must be called once, even if a step has failed or was terminated. */
  stop(): void;
}

/** Starts a program. None of its code runs before the first step. */
export type Boot = (world: World) => Guest;

/** The wall clock at the start of every run: 2024-01-01, 00:00 UTC. */
export const epochMs: number = Date.UTC(2024, 0, 1);
