import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import { longestPause, unknownPauses } from '../../facts/pause-times.ts';
import { boundRetries } from '../../facts/pauses.ts';
import { boundElection } from '../../facts/worst-pause.ts';
import { componentOf, deploymentAt } from '../../needs/service-graph.ts';
import type { PauseTimes } from '../../services/timeline/incident.ts';

/** What a timeline takes for granted where the system leaves it open. */
export interface Figures {
  /** The length of each failover that nobody has stated, in ns. */
  readonly unknown: number;
  readonly isCautious: boolean;
}

/** Gives timelines the pauses that the protocols state, and notes which unknown ones they have asked for. */
export class StatedPauses {
  private readonly known = new Map<string, number>();

  constructor(private readonly system: System) {}

  /**
   * @param crashed the nodes that have crashed. The others that are missing are silent, which takes longer to notice.
   * @param untimed receives the components whose pauses are unknown.
   * @param failedInSplit the nodes that fail, if there is a partition too.
   */
  timesOf(
    crashed: readonly number[],
    { unknown, isCautious }: Figures,
    untimed: Set<number>,
    failedInSplit: readonly number[] = [],
  ): PauseTimes {
    const { system } = this;
    const retriesOf = (deployment: Deployment): number =>
      failedInSplit.length === 0 ? 0 : boundRetries(system, deployment, (nodes) => nodes.some((node) => failedInSplit.includes(node)));
    const total = (stated: number, open: readonly Deployment[]): number | null => {
      for (const deployment of open) untimed.add(componentOf(system, deployment));
      return stated === 0 && open.length === 0 ? null : stated + unknown * open.length;
    };
    const unknownOf = (deployment: Deployment): Deployment[] => unknownPauses(system, [deployment]).map((each) => each.deployment);
    return {
      isCautious,
      failover: (component, missing) => {
        const deployment = deploymentAt(system, component) as Deployment;
        const faults = {
          ...noFaults,
          crashed: missing.filter((node) => crashed.includes(node)),
          omitting: missing.filter((node) => !crashed.includes(node)),
        };
        const key = `${component} ${faults.crashed} ${faults.omitting}`;
        const open = unknownOf(deployment).filter(({ members }) => members.some((node) => missing.includes(node)));
        return total(getOrInsert(this.known, key, () => longestPause(system, [deployment], faults).time) + retriesOf(deployment), open);
      },
      election: (component) => {
        const deployment = deploymentAt(system, component) as Deployment;
        return total(
          getOrInsert(this.known, `${component}`, () => boundElection(system, deployment)) + retriesOf(deployment),
          unknownOf(deployment).filter((each) => each === deployment),
        );
      },
    };
  }
}
