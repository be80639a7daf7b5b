import { gapId } from '../../../base/gap-names.ts';
import { ifDecided } from '../../../base/work.ts';
import type { Goal, Service } from '../../../language/model/service.ts';
import { modelsOf } from '../../assess/faults.ts';
import type { Interval } from '../../services/unavailability.ts';
import type { DowntimeExceptions } from './downtime-exceptions.ts';
import { allowanceText, availabilityFinding, missedText } from './goal-findings.ts';
import type { Case, ServiceReport, ServicesUnderCheck } from './service-report.ts';
import type { ServiceVerdict } from './service-verdict.ts';
import { YearlyDowntime } from './yearly-downtime.ts';

/** With more services, availability is computed only as precisely as the goals need. */
const maxExactServices = 20;

/** Figures and goals are rounded differently, so a service that meets its goal exactly must not miss it by a rounding error. */
const roundingError = 1e-15;

/** Compares the yearly downtime of services with their availability goals. */
export class AvailabilityGoals {
  /** The zones and domains without failure rates that a goal takes to be perfect. */
  readonly perfectDomains = new Set<number>();
  private readonly yearly: YearlyDowntime;

  constructor(
    private readonly checked: ServicesUnderCheck,
    private readonly report: ServiceReport,
    private readonly exceptions: DowntimeExceptions,
  ) {
    this.yearly = new YearlyDowntime(checked.system, checked.engine.survivals.work);
  }

  of(service: Service, goal: Goal<number>, cases: readonly Case[]): NonNullable<ServiceVerdict['availability']> {
    const { yearly } = this;
    const allowed = 1 - goal.limit + (goal.limit === 1 ? 0 : roundingError);
    const isLarge = this.checked.system.services.length > maxExactServices;
    const stops = cases.some(({ stop }) => stop !== null);
    const figure = yearly.of(service.index, ({ low, high }: Interval) => isLarge && (high <= allowed || (stops && low > allowed)));
    const most = figure.high > allowed ? null : yearly.mostWithWaits(service.index, ({ high }) => isLarge && high <= allowed);
    const isBounded = most !== null && most <= allowed;
    const down = isBounded ? { low: figure.low, high: Math.max(figure.high, most) } : figure;
    const omissions = isBounded ? [] : yearly.omissions(service.index);
    const risked = this.exceptions.riskedStops(service.index);
    const missing = yearly.missingDomains(service.index);
    for (const domain of yearly.perfectDomains(service.index)) if (!missing.includes(domain)) this.perfectDomains.add(domain);
    const isComplete = omissions.length + risked.length === 0;
    const affectedBy = (cause: string) => (names: string) => `how the availability of ${names} is affected by ${cause}`;
    for (const omission of omissions) this.report.gap(service, gapId('availability-inputs'), affectedBy(omission));
    for (const stops of risked)
      this.report.gap(
        service,
        gapId('availability-risks', this.exceptions.riskyBehind(service.index, modelsOf(this.checked.system))),
        affectedBy(stops),
      );
    const holds = down.low > allowed ? false : (down.high <= allowed && isComplete) || 'undecided';
    if (down.low <= allowed && down.high > allowed) {
      this.report.leaveOpen(
        service,
        gapId('availability-goal'),
        (names) => `the availability goal of ${names}, because the exact figure would take too long to compute`,
      );
    }
    if (holds === false) {
      const cause = cases.find(({ assessment: { stop } }) => {
        if (stop?.cause.kind !== 'needs') return stop?.cause.kind === 'requirement' && down.low === 1;
        const { outages: domains, crashed: nodes } = stop.cause.breach.faults;
        return down.low === 1 || ifDecided(() => yearly.isWithin(service.index, allowed, { domains, nodes })) === true;
      });
      const causes = isLarge && cause !== undefined ? [] : (ifDecided(() => yearly.causes(service.index)) ?? []);
      const finding = availabilityFinding(this.checked.engine.survivals, causes, service, goal, down, isComplete);
      this.report.findings.push(finding);
      this.report.followsFrom(cause?.stop, finding, `It is ${missedText(down, isComplete)}, but its goal of ${allowanceText(goal.limit)}.`);
    }
    return { goal: goal.limit, holds, down, isComplete };
  }
}
