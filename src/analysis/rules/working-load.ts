import { OutOfWork } from '../../base/work.ts';
import type { Fact } from '../../findings/explanation/explanation.ts';
import { identifyLink } from '../../language/model/network/link-id.ts';
import { listRunning } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import { gaugeAt, measureGauges, roundShare } from '../../theory/paths/gauges.ts';
import { measureLoads } from '../../theory/paths/link-loads.ts';
import { describeUnknownLoad, findLoadLack, listSent, loadDoubtTexts, markUnknownLinks } from '../facts/link-utilization.ts';
import { explainCarried, explainDetour, explainGauge, explainUnrouted, listGauges } from './gauge-facts.ts';
import type { NetworkState } from './whole-network.ts';

export interface WorkingLoad {
  readonly value: number;
  readonly facts: readonly Fact[];
  /** Set if a link of unknown bandwidth carries traffic, so that the value may be higher. */
  readonly unknownLoad?: string;
}

/**
 * `link_utilization` at one moment of a run. Throws OutOfWork.
 * @param among null for all nodes. The value is then infinite if traffic has no route.
 */
export function measureWorkingLoad(system: System, among: readonly number[] | null, { isUp, isCut }: NetworkState): WorkingLoad {
  const all = [...system.nodes.keys()];
  const down = all.filter((node) => !isUp(node));
  const failed = listRunning(system).flatMap(({ members }) => members.filter((node) => !isUp(node)));
  const { sent, isKnown } = listSent({ system, options: { effort: 4 } }, among ?? all, failed.length > 0 ? down : []);
  const arcs = arcsOf(sent.network, all.length);
  const faults = { down, isCut: (arc: number): boolean => isCut(arcs.from[arc]!, arcs.to[arc]!, arcs.copyOf(arc)) };
  const unrouted = system.demands && !among && measureLoads(system.network, all.length, system.demands, faults).unrouted;
  if (unrouted && unrouted.rate > 0) return { value: Infinity, facts: explainUnrouted(system, unrouted) };
  const doubt = isKnown ? findLoadLack(system, among ?? all) : 'cost';
  if (doubt) throw new OutOfWork(loadDoubtTexts[doubt]);
  const load = measureGauges(sent, faults);
  const shares = load.map((rate, gauge) => rate / sent.capacity[gauge]!);
  const highest = shares.reduce((most, share) => Math.max(most, share), 0);
  const unknown = markUnknownLinks(system, sent.network, among ?? all)?.findIndex((capacity, at) => capacity === 1 && load[at]! > 0) ?? -1;
  const open = unknown >= 0 && { unknownLoad: describeUnknownLoad(system, gaugeAt(arcs, unknown)) };
  if (highest === 0) return { value: 0, facts: [], ...open };
  const gauge = shares.indexOf(highest);
  const broken = listGauges(sent, 'link', (arc) => arc < arcs.to.length && faults.isCut(arc));
  const cut = broken.map(({ from, to, copy }) => identifyLink(from, to, copy));
  const facts = [
    ...explainDetour(system, sent, load, gauge, { down, cut }),
    explainGauge(system, sent, load, gauge, null),
    ...explainCarried(system, sent, gauge, faults),
  ];
  return { value: roundShare(highest), facts, ...open };
}
