import type { Call, SourceFacts } from '../facts.ts';

/** Before apply, only the identifier and the region of a database's endpoint are known. */
const rdsEndpoint = /^([^.]+)\.[^.]+\.([^.]+)\.rds\.amazonaws\.com$/;

/** The facts of one environment, by their addresses. */
export class SourceInventory {
  private readonly byName: ReadonlyMap<string, readonly SourceFacts[]>;
  private readonly byEndpoint: ReadonlyMap<string, SourceFacts>;
  private readonly hidden: readonly SourceFacts[];
  private readonly byIdentifier: ReadonlyMap<string | undefined, readonly SourceFacts[]>;

  constructor(readonly all: readonly SourceFacts[]) {
    this.byName = Map.groupBy(all, ({ address }) => withoutNamespace(address));
    this.byEndpoint = new Map(all.flatMap((facts) => (facts.endpoints ?? []).map((host) => [host, facts])));
    this.hidden = all.filter(({ hidesResources }) => hidesResources);
    this.byIdentifier = Map.groupBy(all, ({ identifier }) => identifier);
  }

  /** An address without a namespace matches in any, and a manifest without one can be applied to any. */
  matching(address: string): readonly SourceFacts[] {
    const name = withoutNamespace(address);
    const same = this.byName.get(name) ?? [];
    const exact = same.filter((each) => each.address === address);
    if (exact.length > 0) return exact;
    if (same.length === 0 && !address.includes('/')) return this.hiding(address);
    return name === address ? same : same.filter((each) => each.address === name);
  }

  /** A resource may be in a module that wasn't read, so it is unknown rather than missing. */
  private hiding(address: string): readonly SourceFacts[] {
    const part = this.hidden.find((each) => each.address === '' || ['.', '['].some((next) => address.startsWith(each.address + next)));
    return part ? [{ ...part, address }] : [];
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
    if (target) return [target];
    const [, identifier, region] = rdsEndpoint.exec(to.host) ?? [];
    const named = identifier === undefined ? [] : (this.byIdentifier.get(identifier) ?? []);
    const [only, other] = named.filter(
      ({ endpoints, instances }) => !endpoints?.length && (instances?.placement.region ?? region) === region,
    );
    return only && !other ? [only] : [];
  }
}

export function withoutNamespace(address: string): string {
  return address.replace(/^[a-z0-9-]+\/(?=[A-Z]\w*\/)/, '');
}
