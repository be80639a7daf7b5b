import type { Span } from '../../base/source.ts';
import type { OutcomeName } from '../../findings/outcomes.ts';
import type { StepKind } from './builtins/steps.ts';
import type { Expression } from './code.ts';

/** One line of a change. It stands for one step for each of its nodes. */
export interface StepCode {
  readonly kind: StepKind;
  /** Null if it sets a setting. */
  readonly nodes: Expression | null;
  /** The nodes that `move` moves to, or the value of `set`. */
  readonly value: Expression | null;
  /** The setting of `set`, or the version of `upgrade`. */
  readonly name: string;
  /** The source text of `value`. */
  readonly valueText: string;
  /** `downtime` accepts a stop that takes no further fault. */
  readonly acceptance: {
    readonly outcomes: readonly OutcomeName[];
    readonly downtime: boolean;
    readonly because: string;
    readonly span: Span;
  } | null;
  readonly span: Span;
}
