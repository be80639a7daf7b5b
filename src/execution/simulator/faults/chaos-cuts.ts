import { ln } from '../../../base/exact-math.ts';
import { Random } from '../../../base/random.ts';
import { canCut, linksAmong, linksCutBy } from '../../../language/model/cut-links.ts';
import { findCopy } from '../../../language/model/network/link-ends.ts';
import type { LinkId } from '../../../language/model/network/link-id.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import type { Kernel } from '../kernel.ts';
import type { Faults } from './faults.ts';

/** The share of cuts that last until the chaos ends, because some protocols only go wrong after many timeouts. */
const lastingShare = 0.1;

/** The mean length of the other cuts, as a multiple of the mean time between faults. */
const meanLength = 3;

/** Cuts random links within the `cut` budgets of a fault model. It has its own random stream, so it doesn't change the other faults. */
export class ChaosCuts {
  private readonly random: Random;

  constructor(
    private readonly kernel: Kernel,
    private readonly faults: Faults,
    private readonly cause: FaultAction,
    private readonly rate: number,
    private readonly until: number,
    seed: number,
    name: string,
  ) {
    this.random = new Random(seed, `cuts ${name}`);
  }

  /** The links that the scenario cuts itself use up the budgets for the whole run, and so does an earlier `chaos`. */
  begin({ budgets, cuts = [] }: FaultModel): void {
    const { system, scenario } = this.kernel;
    if (cuts.length === 0 || scenario.actions.find(({ action }) => action.kind === 'chaos') !== this.cause) return;
    const written = scenario.actions.flatMap(({ action }) => linksCutBy(system, action) ?? []);
    cuts.forEach((budget, index) => {
      const { count, nodes } = budget;
      const own = new Set(written.filter(canCut(budget)).map(String));
      const links = budget.links ?? linksAmong(system, nodes);
      for (let slot = own.size; slot < Math.min(count, links.length); slot++) this.next(links, budgets.length + index, this.kernel.now);
    });
  }

  /** Schedules one cut after the time `free`, and from there the next one. */
  private next(links: readonly LinkId[], budget: number, free: number): void {
    const at = free + this.draw(1);
    if (at >= this.until) return;
    const run = (): void => {
      const link = links[this.random.nextInt(links.length)] as LinkId;
      const length = Math.min(this.random.chance(lastingShare) ? this.until : this.draw(meanLength), this.until - at);
      const copy = findCopy(this.kernel.system.network, link);
      this.faults.inject({ kind: 'cut', from: [link[0]], to: [link[1]], for: length, copy }, this.cause, budget);
      this.next(links, budget, at + length);
    };
    this.kernel.at(at, { run });
  }

  /** An exponentially distributed time in ns, with a mean of this many times between faults. */
  private draw(mean: number): number {
    return Math.max(1, Math.floor(((-mean * 1e9) / this.rate) * ln(1 - this.random.nextFloat())));
  }
}
