import { outcomesOf } from '../../../findings/outcomes.ts';
import { isDomain, isZoneWithin, zonesOfBudget } from '../../../language/model/domains.ts';
import type { Service } from '../../../language/model/service.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { DeploymentRules, Engine } from '../../engine/index.ts';
import { externalFailures } from '../../needs/external-failures.ts';
import { nodesBehind } from '../../needs/needed-nodes.ts';
import { componentOf } from '../../needs/service-graph.ts';
import { allConditions, awaitedBy, type Condition, componentAt, hasGrace, neededBy } from '../../services/graph.ts';
import { copiesOf } from '../../services/stores.ts';

/** An outage of an external service, which keeps a service down for `length` ns. */
export interface ExternalOutage {
  readonly name: string;
  readonly length: number;
}

/** Finds the outages that the fault models leave out, or that have no stated length. */
export class UncountedOutages {
  constructor(protected readonly engine: Engine) {}

  /** The external services that stop a service for longer than its goal, or for an unknown time. */
  slowExternals(service: number, goal: number): Service[] {
    const { system, graph } = this.engine;
    const fatal = externalFailures(graph).flatMap(({ external, stopped }) =>
      stopped.has(service) ? (system.services[external.index] ?? []) : [],
    );
    return fatal.filter(({ external }) => (external?.mttr ?? Infinity) > goal);
  }

  /** Null unless the service is surely down for the whole `mttr` of one of its `slowExternals`. A `grace(…)` or a copy may shorten that. */
  findOutage(service: number, { index, name, external }: Service): ExternalOutage | null {
    const { graph } = this.engine;
    const length = external?.mttr ?? null;
    if (length === null || copiesOf(graph, index).length > 0) return null;
    const needsIt = (part: number): boolean => neededBy(graph, part).includes(index);
    return neededBy(graph, service).some((part) => hasGrace(componentAt(graph, part)) && needsIt(part)) ? null : { name, length };
  }

  /** The names of the node groups and alternatives among which a service switches without a stated time. */
  instantChoices(service: number): string[] {
    const { graph } = this.engine;
    const own = neededBy(graph, service)
      .map((each) => componentAt(graph, each))
      .filter(({ kind }) => kind !== 'deployment');
    const namesIn = (condition: Condition): string[] => {
      if (condition.kind !== 'atleast' || condition.rate !== undefined) return [];
      if (condition.isGuard) return [];
      if (condition.pool) return condition.of.slice(0, 1).flatMap(namesIn);
      const isInstant = !condition.failover && condition.count !== condition.of.length;
      return condition.of.flatMap((part) => {
        if (part.kind === 'atleast' || !isInstant) return namesIn(part);
        return part.kind === 'node' ? (graph.nodes[part.node]?.group ?? []) : componentAt(graph, part.component).name;
      });
    };
    return [...new Set(own.flatMap(({ needs }) => needs.flatMap(namesIn)))];
  }

  /** Whether nothing that a service needs has a time, so that it would meet any downtime goal. */
  isUntimed(service: number): boolean {
    const { graph, system } = this.engine;
    return neededBy(graph, service).every((component) => {
      const { kind, needs, failover } = componentAt(graph, component);
      const hasTime = kind === 'deployment' || failover !== undefined || Boolean(system.services[component]?.external?.mttr);
      return !hasTime && !allConditions(needs).some((need) => need.kind === 'atleast' && need.failover);
    });
  }

  /** The zones that are declared to fail and hold nodes behind a service, but that no `outage` budget includes. */
  sparedZones(service: number): number[] {
    const { system, graph } = this.engine;
    if (system.faultModels.length === 0) return [];
    const failing = system.faultModels.flatMap((model) => model.budgets).flatMap(zonesOfBudget);
    const spared = system.zones.filter(
      (zone) => !isDomain(zone) && zone.mtbf !== null && !failing.some((outer) => isZoneWithin(system.zones, zone.index, outer)),
    );
    if (spared.length === 0) return [];
    const needed = new Set(nodesBehind(graph, service));
    return spared.filter(({ nodes }) => nodes.some((node) => needed.has(node))).map(({ index }) => index);
  }

  /** The deployments behind a service that these faults can stop for longer than `limit` ns through a `risks` line. */
  listLongStops(service: number, models: readonly (FaultModel | null)[], limit: number): DeploymentRules[] {
    const { system, graph } = this.engine;
    const risky = system.deployments.filter(({ protocol }) => outcomesOf(system.protocols[protocol]?.risks ?? []).includes('stops'));
    const awaited = risky.length === 0 ? [] : awaitedBy(graph, service);
    return risky
      .filter((deployment) => awaited.includes(componentOf(system, deployment)))
      .flatMap((deployment) => models.map((model) => this.engine.rulesOf(deployment, model)))
      .filter((rules) => rules.riskedStops.some(({ time }) => time > limit));
  }

  /** The names of those deployments. */
  riskyBehind(service: number, models: readonly (FaultModel | null)[], limit: number = 0): string[] {
    return nameDeployments(this.listLongStops(service, models, limit));
  }
}

export function nameDeployments(rules: readonly DeploymentRules[]): string[] {
  return [...new Set(rules.map(({ facts }) => facts.deployment.called))];
}
