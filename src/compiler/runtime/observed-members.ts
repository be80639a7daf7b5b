import type { Span } from '../../base/source.ts';
import type { Host, Instance } from '../program.ts';
import { fail } from './failure.ts';

/** The instance of a member whose state an adversary reads. If `same` is given, the instance must be of that class. */
export function observedMember(
  host: Pick<Host, 'instanceOf'>,
  node: number,
  same: object | null,
  names: readonly string[],
  variable: string,
  span: Span,
): Instance {
  const instance = host.instanceOf(node);
  const name = names[node] ?? 'this node';
  if (instance === undefined) return fail(`${name} is no member of this deployment, so it has no ${variable}`, span);
  if (same === null || instance.constructor === same) return instance;
  return fail(`${name} doesn't run this adversary, so it has no ${variable}`, span);
}
