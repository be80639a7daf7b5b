import type { Expression, Risk } from './code.ts';

/** The expressions after `if` and `when`, as far as a `risks` line has them. */
export function clausesOfRisk({ condition, trigger }: Risk): Expression[] {
  return [condition, trigger].filter((clause) => clause !== null);
}
