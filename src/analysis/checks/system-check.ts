import type { Finding } from '../../findings/finding.ts';
import type { System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';
import type { Engine } from '../engine/index.ts';
import type { CaveatReporter } from '../scorecard/caveats.ts';
import type { CheckFindings, WithFixes } from '../scorecard/check-findings.ts';

/** The input of the system checks that run in addition to `requires`. */
export interface SystemUnderCheck extends CaveatReporter {
  readonly code: SystemCode;
  readonly system: System;
  readonly engine: Engine;
  readonly report: CheckFindings;
  readonly withFixes: WithFixes;
  /** A factor on the work limits: 1 while the user types, and more for a thorough check. */
  readonly effort: number;
  /** Records that more effort may produce more findings. */
  readonly leaveOpen: () => void;
  readonly shouldStop?: (() => boolean) | undefined;
}

/**
 * A family of checks that applies to any system, whatever its protocols require. It runs on every keystroke, so
 * anything slow must be charged to a `Work` budget and memoized by content.
 */
export type SystemCheck = (checked: SystemUnderCheck) => readonly Finding[];
