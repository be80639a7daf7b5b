import { listRunning } from './network-goal.ts';
import type { System } from './system.ts';

/** What the weights of nodes stand for, if the protocols agree on it. A protocol's comment says it in a line like `Weight: Stake.` */
export function nameWeights(system: Pick<System, 'deployments' | 'protocols'>): string | undefined {
  const comments = listRunning(system).map(({ protocol }) => system.protocols[protocol]?.documentation ?? '');
  const [name, other] = new Set(comments.flatMap((comment) => /^Weight: (.+)\.$/m.exec(comment)?.[1]?.toLowerCase() ?? []));
  return other === undefined ? name : undefined;
}
