/* Why an outage lasts, and what it loses. Times are in ns. */
import type { Fault } from './trigger.ts';

export type StepKind =
  'failover' | 'restart' | 'switch' | 'backlog' | 'repair' | 'reconnect' | 'reroute' | 'standby' | 'backup' | 'rebuild';

export type CopyObstacle = 'corrupted' | 'down' | 'late' | 'unused' | 'no-capacity' | 'lost' | 'unreachable' | 'no-zone';

export type RecoveryFact =
  /** `source` is what the data comes from, and `noun` says what the names are if they are failure domains. */
  | {
      readonly kind: 'step';
      readonly step: StepKind;
      readonly names: readonly string[];
      readonly noun?: string | undefined;
      readonly source?: string | undefined;
      readonly takes?: number | undefined;
    }
  /** The copy is behind by this much. Without a name, it is the replica that a deployment fails over to. */
  | { readonly kind: 'cut-off-copy'; readonly names: readonly string[]; readonly lasts: number }
  | { readonly kind: 'lag'; readonly name: string | null; readonly isBackup: boolean; readonly lag: number }
  | {
      readonly kind: 'useless-copy';
      readonly copy: 'standby' | 'backup' | 'rebuild';
      readonly name: string;
      readonly obstacle: CopyObstacle;
    }
  | {
      readonly kind: 'weak-standby';
      readonly name: string;
      readonly has: number;
      readonly needed: number;
      readonly unit: 'rate' | 'node-rate' | 'nodes';
    }
  | { readonly kind: 'lost-need'; readonly name: string; readonly need: string }
  | { readonly kind: 'no-backup'; readonly name: string }
  | { readonly kind: 'replicated-damage' }
  /** `names` can't do this without `awaited`. */
  | {
      readonly kind: 'waits';
      readonly names: readonly string[];
      readonly to: 'start' | 'fail-over' | 'restore' | 'rebuild';
      readonly awaited: readonly string[];
    }
  | { readonly kind: 'stuck-leader'; readonly name: string; readonly leader: string | null; readonly awaited: readonly string[] }
  | { readonly kind: 'late-restart' }
  | { readonly kind: 'freeze' }
  | { readonly kind: 'plan-step'; readonly number: number; readonly step: string }
  | { readonly kind: 'step-faults'; readonly faults: readonly Fault[] }
  | { readonly kind: 'best-order'; readonly exposed: number; readonly steps: number }
  | { readonly kind: 'order-unknown' }
  | { readonly kind: 'old-problem' }
  | { readonly kind: 'absent'; readonly names: readonly string[]; readonly reason: 'catch-up' | 'restart' | 'down' }
  /** `name` is set if the goal isn't the subject's own. */
  | { readonly kind: 'too-slow'; readonly goal: 'rto' | 'downtime'; readonly name?: string; readonly takes: number; readonly limit: number }
  | { readonly kind: 'too-lossy'; readonly store: string; readonly loses: number; readonly limit: number }
  /** Recovering from these copies instead would make `names` miss their goals. */
  | { readonly kind: 'conflict'; readonly copies: readonly string[]; readonly names: readonly string[] }
  /** Shares of the time. */
  | { readonly kind: 'availability'; readonly name: string | null; readonly value: number; readonly limit: number }
  | { readonly kind: 'yearly-downtime'; readonly time: number; readonly limit: number; readonly goal: number; readonly isLeast: boolean }
  | {
      readonly kind: 'yearly-cause';
      readonly cause: 'outage' | 'overlap' | 'failover';
      readonly names: readonly string[];
      readonly time: number;
    };
