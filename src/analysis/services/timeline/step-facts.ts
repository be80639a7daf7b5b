import type { FactOf } from '../../../findings/explanation/explanation.ts';
import type { Fault } from '../../../findings/explanation/trigger.ts';
import { foldNodeNames, listNodeNames } from '../chain-facts.ts';
import type { Condition, Failures, ServiceGraph } from '../graph.ts';
import { componentAt, leavesOf } from '../graph.ts';
import type { RecoveryAction } from './steps.ts';

export function explainStep(graph: ServiceGraph, action: RecoveryAction): FactOf<'step'> {
  const kind = 'step';
  switch (action.kind) {
    case 'failover':
    case 'restart':
      return { kind, step: action.kind, names: [componentAt(graph, action.component).name] };
    case 'switch':
      if (action.to && action.among.failover?.active === 'any')
        return { kind, step: 'failover', names: nameCondition(graph, action.among) };
      return { kind, step: 'switch', names: action.to ? nameCondition(graph, action.to) : [] };
    case 'backlog':
      return { kind, step: 'backlog', names: foldNodeNames(graph, action.nodes) };
    case 'reroute':
      return { kind, step: 'reroute', names: [] };
    case 'repair':
    case 'reconnect':
      return { kind, step: action.kind, ...nameFailures(graph, action.failures) };
    case 'copy': {
      const { kind: step, name, original } = action.copy;
      if (step === 'standby') return { kind, step, names: [name] };
      return { kind, step, names: [componentAt(graph, original).name], ...(step === 'backup' && { source: name }) };
    }
  }
}

export function nameCondition(graph: ServiceGraph, condition: Condition): string[] {
  const { nodes, components } = leavesOf([condition]);
  return [...components.map((component) => componentAt(graph, component).name), ...foldNodeNames(graph, nodes)];
}

/** The noun is set if they are all domains of one kind. */
export function nameFailures(graph: ServiceGraph, { domains = [], components = [], nodes = [] }: Failures): Pick<Fault, 'names' | 'noun'> {
  const zones = domains.flatMap((domain) => graph.domains[domain] ?? []);
  const others = [...components.map((component) => componentAt(graph, component).name), ...listNodeNames(graph, nodes)];
  const isOneKind = others.length === 0 && new Set(zones.map(({ kind }) => kind)).size === 1;
  return { names: [...zones.map(({ name }) => name), ...others], ...(isOneKind && { noun: zones[0]?.kind }) };
}
