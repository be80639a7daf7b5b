import { once } from '../../../base/once.ts';
import type { Work } from '../../../base/work.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { boundReroute } from '../../facts/links.ts';
import type { Caller, CallerOutage, CallingNode } from '../../needs/callers.ts';
import type { Enough } from '../../services/support.ts';
import { FailureIndex, isSilent, toWitness } from '../situations/failures.ts';
import { FaultSets } from '../situations/fault-sets.ts';
import { CallerRoutes } from './caller-routes.ts';
import type { UnservedCallers } from './unserved-callers.ts';

/*
 * A route loses messages until the `reroute` of its broken link has passed, and for good if it crosses a relay that omits or is
 * Byzantine. All faults begin at once, which is the worst order. The search picks a target that still answers, and branches on the
 * faults that hit its routes or what it needs, because no other fault changes its answer.
 */

const stepsPerFailure = 10;

/** Searches one fault model for routes that lose a caller's messages for longer than some time. Times are in ns. */
export class LostCalls {
  private readonly served = new Set<string>();
  private readonly failures = once(
    (): FailureIndex =>
      new FailureIndex(this.system, { ...this.model, budgets: this.model.budgets.filter(({ kind }) => kind !== 'timing') }),
  );

  constructor(
    private readonly system: System,
    private readonly model: FaultModel,
    private readonly beyond: number,
    private readonly unserved: UnservedCallers,
  ) {}

  /** Faults that leave no route at all don't count. Throws OutOfWork. */
  find(caller: Caller, createWork: () => Work): CallerOutage | null {
    const { system, model, beyond } = this;
    const mayOmit = model.budgets.some((budget) => isSilent(budget) && 'count' in budget && budget.count > 0);
    if (system.network.complete || (boundReroute(system) <= beyond && !mayOmit)) return null;
    const routes = new CallerRoutes(system, caller.callee !== null, createWork());
    for (const call of caller.calls) {
      const key = `${caller.callee} ${call.targets} ${this.describeLinks(call.from)}`;
      const found = this.served.has(key) ? null : this.search(caller, call, routes);
      if (found) return found;
      this.served.add(key);
    }
    return null;
  }

  private search({ callee }: Caller, call: CallingNode, routes: CallerRoutes): CallerOutage | null {
    const sets = new FaultSets();
    for (const chosen of sets) {
      const damage = this.failures().toDamage(chosen);
      const damaged = once(() => routes.removeLinks(damage));
      // Where the only target doesn't serve, no target is left.
      const findNeeds = (target: number): Enough =>
        callee === null || call.targets.length === 1 ? [] : this.unserved.findNeeds(callee, target, damaged, routes.work);
      const arcs = routes.findWorking(call, damage, this.beyond, findNeeds);
      const end = arcs === null && routes.findEnd(call, damage, this.beyond, findNeeds);
      if (end) return { ...call, ...toWitness(this.system, this.model, chosen), time: end.reroute, route: end };
      const hitting = this.failures().listHitting(arcs ?? []);
      routes.work.spend(stepsPerFailure * hitting.length);
      sets.extend(
        chosen,
        hitting.filter(({ nodes }) => !nodes.includes(call.from)),
      );
    }
    return null;
  }

  /** Equal for the nodes whose routes fail alike. Among equal routes, each node has its own. */
  private describeLinks(node: number): string {
    const { isMultipath, copy } = this.system.network;
    return isMultipath || copy ? `${node}` : this.failures().describeAround(node);
  }
}
