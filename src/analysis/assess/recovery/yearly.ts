import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { System } from '../../../language/model/system.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { componentAt, type Failures, hasDeclaredFailovers, leavesOf, type ServiceGraph } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { criticalPath, type RecoveryStep, type Wait, waitOf } from '../../services/timeline/steps.ts';
import { Outage } from '../../services/what-if.ts';
import { modelOf, nodeBudget, outageBudget } from '../faults.ts';
import { Clusters } from './clusters.ts';
import type { CountedBudget, Disaster } from './disasters.ts';
import { StatedPauses } from './pause-times.ts';
import { Planner, reaches } from './planner.ts';
import { mostPlans } from './recoveries.ts';
import { cautious } from './search.ts';

/** What standbys, backups and declared times change about the downtime that one failure causes. Times are in ns a year. */
export interface YearlyChange {
  readonly failures: Failures;
  /** The part of its outages that a recovery cuts short. */
  readonly saved: number;
  /** The pauses beyond those of deployments. Null if nothing says how often it fails. */
  readonly added: number | null;
}

interface SingleFailure {
  readonly failures: Failures;
  readonly down: number;
  /** Null without an `mttr`. */
  readonly repair: number | null;
  readonly disaster: Disaster;
  readonly outage: () => Outage;
}

/** Weights the timelines of single failures, with the plans that their goals call for. Failures that overlap last until a repair. */
export class YearlyRecoveries {
  private readonly known = new Map<number, YearlyChange[]>();

  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
  ) {}

  of(service: number): YearlyChange[] {
    return getOrInsert(this.known, service, () => {
      const singles = this.singles();
      const allUp = singles.reduce((product, { down }) => product * (1 - down), 1);
      return singles.flatMap((single) => this.changeBy(single, service, allUp) ?? []);
    });
  }

  private changeBy({ failures, down, repair, disaster, outage }: SingleFailure, service: number, allUp: number): YearlyChange | null {
    const planner = this.planner();
    const parts = planner.clusters
      .of(service)
      .filter((cluster) => reaches(cluster, disaster))
      .flatMap((cluster) => {
        const { outcome } = planner.choose(cluster, disaster, cautious);
        return (cluster.users.get(service) ?? []).map((part) => ({ part, timeline: outcome.home, ...outcome.downtimeOf(part) }));
      });
    if (parts.length === 0) return null;
    const time = parts.reduce((most, part) => Math.max(most, part.time), 0);
    if (!outage().isUp(service)) {
      const alone = down === 1 ? 0 : (allUp * down) / (1 - down);
      // Without an `mttr`, nothing says how much of an outage a recovery saves.
      return repair && time < repair ? { failures, saved: alone * (1 - time / repair) * yearNs, added: 0 } : null;
    }
    if (time === 0) return null;
    const pauses = parts.map(({ timeline, part }) => this.declaredPause(waitOf(timeline, part), failures));
    const length = parts.some(({ stops }) => stops) && planner.clusters.canFailLate(service) ? time : Math.min(time, Math.max(...pauses));
    if (length === 0) return null;
    return { failures, saved: 0, added: repair && length < openEnded ? (down * yearNs * length) / repair : null };
  }

  /** The failovers of deployments have a figure of their own. */
  private declaredPause(wait: Wait, failures: Failures): number {
    const isDeclared = (step: RecoveryStep): boolean =>
      step.kind === 'switch' || (step.kind === 'failover' && componentAt(this.graph, step.component).kind === 'external');
    const lengthOf = ({ start, end }: RecoveryStep): number => end - start;
    const declared = wait.steps.filter(isDeclared).map((step) => lengthOf(step) / activeAmong(step, failures));
    if (declared.length === 0) return 0;
    const uncounted = criticalPath(wait).map((step) => {
      if (isDeclared(step)) return lengthOf(step) * (1 - 1 / activeAmong(step, failures));
      return 'component' in step ? lengthOf(step) : 0;
    });
    return Math.max(...declared, wait.time - uncounted.reduce((sum, length) => sum + length, 0));
  }

  private readonly planner = once((): Planner => {
    const { system, graph } = this;
    return new Planner(system, modelOf(system, []), null, new Clusters(graph, false), new StatedPauses(system), mostPlans);
  });

  private readonly singles = once((): SingleFailure[] => {
    const { graph, system } = this;
    if (!graph.copies && !hasDeclaredFailovers(graph)) return [];
    const crash = nodeBudget(system, 'crash', [], 1, true) as CountedBudget;
    const outage = { ...outageBudget(system, [], 1), recovers: true } as CountedBudget;
    const spent = (budget: CountedBudget, target: number): Disaster => ({ spending: [{ budget, targets: [target] }], split: null });
    const ofExternal = (service: number): Disaster => {
      const domain = system.zones.findIndex(
        ({ fault }) => fault?.kind === 'outage' && fault.store.kind === 'service' && fault.store.service === service,
      );
      return domain >= 0 ? spent(outage, domain) : { spending: [], split: null, external: service };
    };
    const all = [
      ...graph.nodes.map((each, node) => ({ ...each, failures: { nodes: [node] }, disaster: spent(crash, node) })),
      ...graph.domains.map((each, domain) => ({ ...each, failures: { domains: [domain] }, disaster: spent(outage, domain) })),
      ...system.services.map(({ index, external }) => ({
        chance: componentAt(graph, index).chance,
        repair: external?.mttr ?? null,
        failures: { components: [index] },
        disaster: ofExternal(index),
      })),
    ];
    return all.flatMap(({ chance, repair, failures, disaster }) =>
      chance?.down ? { failures, down: chance.down, repair, disaster, outage: once(() => new Outage(graph, failures)) } : [],
    );
  });
}

/** Only the crash of the active node of a group causes a switch. */
function activeAmong(step: RecoveryStep, { nodes = [] }: Failures): number {
  if (step.kind !== 'switch' || step.among.failover?.active !== 'any') return 1;
  return leavesOf([step.among]).nodes.some((node) => nodes.includes(node)) ? step.among.of.length : 1;
}
