import { type Loss, sizeOfLoss } from '../../../analysis/engine/index.ts';
import { componentAt, type ServiceGraph } from '../../../analysis/services/graph.ts';
import type { Route } from '../../../analysis/services/stores.ts';
import { stepText } from '../../../analysis/wording/recovery-words.ts';
import { nameOf } from '../../../analysis/wording/service-words.ts';
import { enumerated, formatTime } from '../../../base/units.ts';
import type { MadeCall } from '../clients/calls.ts';
import type { Estimate } from '../verdicts/metrics.ts';
import type { Playback } from './playback.ts';
import type { Situation } from './situations.ts';

/*
 * What takeovers and destroyed stores lose. A standby lags by its whole `lag`, and the last backup is as old as its `every` allows. Both are
 * older by the time for which a split has cut them off when their original is destroyed.
 */

/** `lost_data(Service)`: the longest span of writes that one of its stores has lost, apart from accepted losses. */
export function lostDataOf(graph: ServiceGraph, service: number, situations: readonly Situation[], { home }: Playback): Estimate {
  const all = situations.flatMap(({ disaster }) => disaster?.lossesOfService(service, home.state) ?? []);
  const losses = all.filter(({ isAccepted }) => !isAccepted);
  const unknown = losses.find(({ amount }) => typeof amount !== 'number');
  const doubt = unknown ? `${nameOf(graph, unknown.store)} can lose writes in its own protocol, which only \`lost_writes\` measures` : null;
  const [worst] = losses.filter(({ amount }) => typeof amount === 'number').sort((a, b) => Math.sign(sizeOfLoss(b) - sizeOfLoss(a) || 0));
  const accepted = [...new Set(all.flatMap(({ store, isAccepted }) => (isAccepted ? nameOf(graph, store) : [])))];
  const besides = accepted.length > 0 && { cause: `besides accepted losses of ${enumerated(accepted)}` };
  if (worst === undefined) return { value: 0, doubt, ...besides };
  const value = sizeOfLoss(worst);
  const lostStore = componentAt(graph, worst.store).name;
  if (value === Infinity) return { value, doubt: null, lostStore, cause: `because no copy of \`${lostStore}\` is left` };
  return { value, doubt, ...besides, declared: { amount: value, reasons: reasonsOf(graph, worst) } };
}

function reasonsOf(graph: ServiceGraph, { store, copies = [], cutOff }: Loss): string[] {
  if (copies.length === 0) return [`${nameOf(graph, store)} fails over`];
  const steps = copies.map((copy) => stepText(graph, { kind: 'copy', copy }));
  return cutOff ? [`a partition cuts ${nameOf(graph, store)} off for ${formatTime(cutOff)}`, ...steps] : steps;
}

/** The acknowledged calls whose writes no copy of a store had. Null if the store was neither replaced nor destroyed. */
export function writesLostWith(
  store: number,
  calls: readonly MadeCall[],
  situations: readonly Situation[],
  { home, takeovers, outSince }: Playback,
): MadeCall[] | null {
  const destruction = situations.find(({ destroyed }) => destroyed.has(store));
  const findLastCopy = (since: number, route: Route): number => {
    const cutOff = destruction?.disaster?.damage().findCutOff(store, route);
    return (destruction && cutOff ? Math.min(since, destruction.time - cutOff) : since) - route.loss;
  };
  const spans = takeovers.flatMap(({ store: replaced, since, route, end }) =>
    replaced === store ? { from: findLastCopy(since, route), end } : [],
  );
  if (home.state.incident.destroyed.has(store) && !home.state.moved.has(store)) {
    const disasters = [destruction?.disaster, situations.findLast(({ disaster }) => disaster)?.disaster];
    const losses = disasters.flatMap((disaster) => disaster?.lossesOfStore(store, home.state) ?? []);
    const amount = Math.max(0, ...losses.map(({ amount }) => (typeof amount === 'number' ? amount : 0)));
    spans.push({ from: (outSince.get(store) ?? 0) - amount, end: Infinity });
  }
  if (spans.length === 0) return null;
  return calls.filter(
    ({ invokedAt, answeredAt }) => answeredAt >= 0 && spans.some(({ from, end }) => answeredAt > from && invokedAt < end),
  );
}
