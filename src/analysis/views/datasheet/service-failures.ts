import type { Assessment } from '../../engine/index.ts';
import { componentAt } from '../../services/graph.ts';
import type { ComponentState } from '../../services/what-if.ts';
import type { Cells } from '../overview/cells.ts';
import type { ColumnPlan } from '../overview/columns.ts';
import { treesOf } from '../overview/index.ts';
import type { CellStatus } from '../overview/system-overview.ts';

/** The rows of the overview's table for a service and its needs, as JSON reports have them. */
export interface FailureTable {
  /** Such as "zone `a`", "any one node" and "all of `Chaos`". */
  readonly columns: readonly string[];
  /** The service first, and then its needs, each below the first component that needs it. */
  readonly rows: readonly FailureRow[];
}

export interface FailureRow {
  readonly name: string;
  readonly depth: number;
  /** Whether it is only preferred. */
  readonly isOptional: boolean;
  readonly cells: readonly FailureCell[];
}

/** The worst that the failures of a column do. */
export interface FailureCell {
  readonly state: ComponentState['state'] | 'unknown';
  /** In ns (99th percentile). Null if it stops, or if the length isn't known. */
  readonly pause: number | null;
  /** "stops", "needs `etcd`", "1 of 3 left", "pauses 42 s", "degraded" or "ok". */
  readonly text: string;
}

export function failureTable(cells: Cells, columns: readonly ColumnPlan[], service: number): FailureTable {
  const { engine } = cells;
  const cellOf = (component: number, { cases }: ColumnPlan): FailureCell => {
    const { status, text, pause } = cells.of(component, cases, component === service);
    return {
      state: stateOf(
        status,
        cases.map(({ model }) => engine.assess(component, model)),
      ),
      pause,
      text,
    };
  };
  return {
    columns: columns.map(({ title }) => title),
    rows: treesOf(engine.graph, [service]).map(({ component, depth, isOptional }) => ({
      name: componentAt(engine.graph, component).name,
      depth,
      isOptional,
      cells: columns.map((column) => cellOf(component, column)),
    })),
  };
}

function stateOf(status: CellStatus, assessments: readonly Assessment[]): FailureCell['state'] {
  if (assessments.some(({ stop }) => stop)) return 'down';
  if (assessments.some(({ gaps }) => gaps.length > 0)) return 'unknown';
  return status === 'degraded' || assessments.some(({ isDegraded }) => isDegraded) ? 'degraded' : 'up';
}
