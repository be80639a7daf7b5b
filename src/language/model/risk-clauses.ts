import type { Expression, Risk } from './code.ts';

/** The expressions after `for`, `if` and `when`, as far as a `risks` line has them. */
export function clausesOfRisk({ duration, condition, trigger }: Risk): Expression[] {
  return [duration, condition, trigger].filter((clause) => clause !== null);
}
