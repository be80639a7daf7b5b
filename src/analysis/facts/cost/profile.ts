import { BoundedMemo } from '../../../base/memo.ts';
import type { Work } from '../../../base/work.ts';
import { RuntimeFailure } from '../../../compiler/program.ts';
import { capacityOfNode, listLimits } from '../../../language/model/capacity.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import type { WorkloadCall } from '../../../language/model/workload.ts';
import { mentioned } from '../mentions.ts';
import { serviceTimes } from '../service-times.ts';
import { countsBytes } from '../sizes.ts';
import { flowContent } from './content.ts';
import { workloadsOf } from './known-nodes.ts';
import { pathTableOf } from './path-table.ts';
import type { MarginalCost } from './profiler.ts';
import { type FlowProfile, Profiler } from './profiler.ts';
import type { Conditions, QueueingDelays } from './reference-run.ts';

export interface ProfileOptions {
  readonly work: Work;
  /** Nodes that are down from the beginning. */
  readonly down?: readonly number[];
  readonly waits?: QueueingDelays;
  /** The seed of the protocol's random numbers. A different seed may elect a different leader. */
  readonly seed?: number;
}

/** Holds the profiles of a few hundred small systems. */
const profiles = new BoundedMemo<{ readonly profile: FlowProfile | null }>(100_000);

/**
 * The cached cost profile of a deployment. Returns null if the code fails at run time, which simulations report. Throws
 * OutOfWork if a call exceeds the work limit.
 */
export function flowProfile(system: System, deployment: Deployment, options: ProfileOptions): FlowProfile | null {
  if (followsConnections(system, deployment)) return null;
  const conditions = conditionsIn(system, options);
  return profiles.get(flowContent(system, deployment, conditions), options.work, (limited) => {
    try {
      return { profile: new Profiler(system, deployment, conditions, limited).profile() };
    } catch (error) {
      if (error instanceof RuntimeFailure) return { profile: null };
      throw error;
    }
  }).profile;
}

/** Whether its messages go to its connections, which only runs know. */
export function followsConnections({ protocols }: System, { over, protocol }: Deployment): boolean {
  return over !== undefined && mentioned(protocols[protocol], 'given').has('neighbors');
}

const marginalCosts = new BoundedMemo<MarginalCost>(1_000);

/** Cached like a profile. Throws OutOfWork. */
export function findMarginalCost(system: System, call: WorkloadCall, work: Work): MarginalCost {
  const deployment = system.deployments[call.deployment] as Deployment;
  const conditions = conditionsIn(system, {});
  const at = workloadsOf(system, deployment)
    .flatMap(({ calls }) => calls)
    .indexOf(call);
  return marginalCosts.get(`${at}|${flowContent(system, deployment, conditions)}`, work, (limited) => {
    try {
      return new Profiler(system, deployment, conditions, limited).measureBurst(at);
    } catch (error) {
      if (error instanceof RuntimeFailure) return { arrivals: 0, bytes: 0, reached: [] };
      throw error;
    }
  });
}

export function conditionsIn(system: System, { down = [], waits, seed = 1 }: Omit<ProfileOptions, 'work'>): Conditions {
  const workers = system.groups.map(({ attributes }) => listLimits(attributes).at(-1)?.workers);
  return {
    down,
    ways: pathTableOf(system, down),
    service: serviceTimes(system),
    workers: system.nodes.map(({ group }) => workers[group] ?? 1),
    capacities: system.nodes.map(({ index }) => capacityOfNode(system, index)),
    waits: waits ?? null,
    seed,
    countsBytes: countsBytes(system),
  };
}
