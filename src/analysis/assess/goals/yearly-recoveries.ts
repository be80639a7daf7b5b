import { once } from '../../../base/once.ts';
import type { System } from '../../../language/model/system.ts';
import { yearNs } from '../../../theory/probability/durability.ts';
import { noFaults } from '../../../theory/quorums/fault-sets.ts';
import { pausesAfter } from '../../assess/needs/what-if.ts';
import type { Failures } from '../../services/graph.ts';
import { componentAt, hasDeclaredFailovers, leavesOf, type ServiceGraph } from '../../services/graph.ts';
import { lastingIncident, openEnded, RecoverySchedule, type RecoveryStep } from '../../services/recovery.ts';

/** What standbys, backups and declared failovers change about the downtime that one failure causes. Times are in ns a year. */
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
  readonly schedule: RecoverySchedule;
}

/** Only a failure that happens alone counts with its recovery. Failures that overlap last until a repair. */
export class YearlyRecoveries {
  constructor(
    private readonly system: System,
    private readonly graph: ServiceGraph,
  ) {}

  of(service: number): YearlyChange[] {
    const singles = this.singles();
    const allUp = singles.reduce((product, { down }) => product * (1 - down), 1);
    return singles.flatMap(({ failures, down, repair, schedule }): YearlyChange | [] => {
      const { time, steps } = schedule.waitOf(service);
      if (!schedule.outage.isUp(service)) {
        const alone = down === 1 ? 0 : (allUp * down) / (1 - down);
        return repair && time < repair ? { failures, saved: alone * (1 - time / repair) * yearNs, added: 0 } : [];
      }
      // The failovers of deployments have a figure of their own.
      const declared = steps.filter((step) => step.kind !== 'failover' || componentAt(this.graph, step.component).kind === 'external');
      const length = declared.reduce((most, step) => Math.max(most, (step.end - step.start) / activeAmong(step, failures)), 0);
      return length === 0 ? [] : { failures, saved: 0, added: repair ? (down * yearNs * length) / repair : null };
    });
  }

  private readonly singles = once((): SingleFailure[] => {
    const { graph, system } = this;
    if (!graph.copies && !hasDeclaredFailovers(graph)) return [];
    const externals = system.services.map(({ index, external }) => ({
      chance: componentAt(graph, index).chance,
      repair: external?.mttr ?? null,
    }));
    const lists = [
      ['nodes', graph.nodes],
      ['domains', graph.domains],
      ['components', externals],
    ] as const;
    return lists.flatMap(([kind, list]) =>
      list.flatMap(({ chance, repair }, index) => {
        if (!chance?.down) return [];
        const failures: Failures = { [kind]: [index] };

        const omitting = kind === 'domains' ? (graph.domains[index]?.nodes ?? []) : [];
        const pauseOf = pausesAfter(system, { ...noFaults, crashed: failures.nodes ?? [], omitting });
        const schedule = new RecoverySchedule(graph, lastingIncident(failures, pauseOf, repair ?? openEnded));
        return { failures, down: chance.down, repair, schedule };
      }),
    );
  });
}

/** Only the crash of the active node of a group causes a switch. */
function activeAmong(step: RecoveryStep, { nodes = [] }: Failures): number {
  if (step.kind !== 'switch' || step.among.failover?.active !== 'any') return 1;
  return leavesOf([step.among]).nodes.some((node) => nodes.includes(node)) ? step.among.of.length : 1;
}
