import { groupBy } from '../../base/group-by.ts';
import type { Call, SourceFacts } from '../../platforms/audit/facts.ts';

/** The facts of one environment, by their addresses. */
export class SourceInventory {
  private readonly byName: ReadonlyMap<string, readonly SourceFacts[]>;
  private readonly byEndpoint: ReadonlyMap<string, SourceFacts>;

  constructor(readonly all: readonly SourceFacts[]) {
    this.byName = groupBy(all, ({ address }) => withoutNamespace(address));
    this.byEndpoint = new Map(all.flatMap((facts) => (facts.endpoints ?? []).map((host) => [host, facts])));
  }

  /** An address without a namespace matches in any, and a manifest without one can be applied to any. */
  matching(address: string): readonly SourceFacts[] {
    const name = withoutNamespace(address);
    const same = this.byName.get(name) ?? [];
    const exact = same.filter((each) => each.address === address);
    if (exact.length > 0) return exact;
    return name === address ? same : same.filter((each) => each.address === name);
  }

  /** The same environment, in which one workload has another number of instances. Undefined if its placement then is unknown. */
  withCount(workload: SourceFacts, count: number): SourceInventory | undefined {
    const instances = workload.instances?.resized?.(count);
    return instances && new SourceInventory(this.all.map((each) => (each === workload ? { ...each, instances } : each)));
  }

  /** The workloads or the resource that a call reaches. Empty if it leaves the input. */
  targetsOf({ to }: Call): readonly SourceFacts[] {
    if ('addresses' in to) return to.addresses.flatMap((address) => this.matching(address));
    const target = this.byEndpoint.get(to.host);
    return target ? [target] : [];
  }
}

function withoutNamespace(address: string): string {
  return address.replace(/^[a-z0-9-]+\/(?=[A-Z]\w*\/)/, '');
}
