import { addTraffic, outlineLoads } from '../../analysis/views/overview/busiest-links.ts';
import type { LoadMap } from '../../analysis/views/overview/system-overview.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { System } from '../../language/model/system.ts';
import type { BandView, TopologyView } from './view-model.ts';

/** The traffic from which a run computes `link_utilization`. */
export function mapRunLoads(
  system: System,
  result: ScenarioResult,
  topology: TopologyView,
  bands: readonly BandView[],
): LoadMap | undefined {
  const scenario = system.scenarios.find(({ name }) => name === result.scenario);
  if (!scenario || topology.complete) return undefined;
  const running: System = scenario.workloads === 'all' ? system : { ...system, workloads: [] };
  const map = outlineLoads(running);
  if (!map) return undefined;
  const crashes = bands.filter(({ kind }) => kind === 'crash' || kind === 'outage');
  const listDown = (timeMs: number): number[] =>
    crashes.flatMap(({ fromMs, toMs, nodes }) => (fromMs <= timeMs && timeMs < toMs ? nodes : []));
  return addTraffic(
    map,
    running,
    1,
    crashes.map(({ fromMs }) => listDown(fromMs)),
  );
}
