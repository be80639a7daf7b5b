// Only runs know whether a layer that has stopped still connects those above it, so their cells can't claim that they work.

import { listLayersBelow } from '../../../language/model/layers.ts';
import type { System } from '../../../language/model/system.ts';
import { componentOf, deploymentAt } from '../../needs/service-graph.ts';
import { cellStatuses, type OverviewCell } from './system-overview.ts';

/**
 * @param cells for each component and column.
 * @param listNeeded all that a component needs, directly or not.
 */
export function openAboveStoppedLayers(
  system: System,
  cells: OverviewCell[][],
  listNeeded: (component: number) => readonly number[],
): OverviewCell[][] {
  if (system.deployments.every(({ over }) => over === undefined)) return cells;
  return cells.map((own, component) => {
    const deployments = [component, ...listNeeded(component)].flatMap((each) => deploymentAt(system, each) ?? []);
    const layers = deployments.flatMap((each) => listLayersBelow(system, each)).map((each) => cells[componentOf(system, each)]!);
    return own.map((cell, at): OverviewCell => {
      const stop = layers.map((layer) => layer[at]!).find(({ status }) => status === 'stops');
      if (!stop || cellStatuses.indexOf(cell.status) >= cellStatuses.indexOf('not-checked')) return cell;
      return { ...cell, status: 'not-checked', text: 'not checked', pause: null, failure: stop.failure };
    });
  });
}
