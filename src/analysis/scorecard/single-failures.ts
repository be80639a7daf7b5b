import { getOrInsert } from '../../base/get-or-insert.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import type { System } from '../../language/model/system.ts';
import type { Engine } from '../engine/index.ts';
import { pauseSignatures } from '../facts/pause-times.ts';
import { whatIf } from '../needs/what-if.ts';
import { type Component, type Condition, componentAt, type Failures, followLines, leavesOf } from '../services/graph.ts';
import type { ComponentState } from '../services/what-if.ts';
import type { MeasuredComponent } from './scorecard.ts';

/** What each single failure does to the components of a system, whether or not a fault model allows it. */
export class SingleFailures {
  private readonly all: readonly Failures[];
  private readonly states = new Map<string, readonly ComponentState[]>();

  constructor(private readonly engine: Engine) {
    this.all = listSingleFailures(engine.system);
  }

  /** Leaves out the nodes that have nothing to do with the component. */
  listFor({ component, nodes }: MeasuredComponent): Failures[] {
    const { graph } = this.engine;
    const listLines = ({ needs, prefers }: Component): Condition[] => [...needs, ...prefers];
    const parts = followLines(graph, component, listLines).map((each) => componentAt(graph, each));
    const relevant = new Set([...nodes, ...parts.flatMap(({ members }) => members), ...leavesOf(parts.flatMap(listLines)).nodes]);
    return this.all.filter((failures) => failures.nodes?.some((node) => relevant.has(node)) ?? true);
  }

  findState({ component }: MeasuredComponent, failures: Failures): ComponentState {
    const { nodes = [], domains = [], components = [] } = failures;
    const states = getOrInsert(this.states, `${nodes} ${domains} ${components}`, () => whatIf(this.engine.system, failures));
    return states[component] as ComponentState;
  }
}

/** In a larger system, one node stands for those that have the same group, zone, weight and part in failovers. */
const maxSingleNodes = 100;

function listSingleFailures(system: System): Failures[] {
  const signatures = pauseSignatures(system, system.deployments);
  const nodes =
    system.nodes.length <= maxSingleNodes
      ? system.nodes
      : uniqueBy(system.nodes, ({ index, group, zone, weight }) => `${group} ${zone} ${weight} ${signatures.get(index)}`);
  return [
    ...system.zones.map(({ index }) => ({ domains: [index] })),
    ...system.services.flatMap(({ index, external }) => (external ? [{ components: [index] }] : [])),
    ...nodes.map(({ index }) => ({ nodes: [index] })),
  ];
}
