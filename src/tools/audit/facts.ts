import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Span } from '../../base/source.ts';
import { addressesIn } from './application/addresses.ts';
import type { Edge, Part } from './application/topology.ts';
import { entryOf } from './catalogue.ts';
import type { Cluster, Member, Settings } from './cluster.ts';

/* What every reader says about a workload or resource, so that the `source` of a model can name it. No field holds a line of the input. */

export interface SourceFacts {
  /** `[namespace/]Kind/name`, a Terraform address, or `compose/name`. */
  readonly address: string;
  readonly at: Span;
  /** Absent if dsys only knows that it exists. */
  readonly instances?: Instances | undefined;
  /** Why the other facts may be wrong or are missing, as clauses that follow "because". */
  readonly doubts: readonly string[];
  /** Whether it stands for all Terraform addresses that extend its own, like a module that wasn't read. */
  readonly hidesResources?: boolean;
  readonly products?: readonly ProductFacts[];
  /** Absent if the input can't show whether it is a replica. `of` is one of another resource's `names`, or null if it is no replica. */
  readonly replicates?: { readonly of: string | null; readonly at: Span } | undefined;
  /** Absent if the input can't show whether it has automated backups. */
  readonly backups?: { readonly areOn: boolean; readonly at: Span } | undefined;
  /** The identifiers by which other resources refer to it. */
  readonly names?: readonly string[];
  /** The name of a database at RDS, with which its host names start. */
  readonly identifier?: string | undefined;
  /** Its host names, in lower case. */
  readonly endpoints?: readonly string[];
  readonly calls?: readonly Call[];
}

export interface Instances {
  /** With an autoscaler, its minimum. */
  readonly count: number;
  readonly countAt: Span;
  /** `replicas` is a number in a manifest, which a quick fix can raise without any other change. */
  readonly countedBy: 'replicas' | 'autoscaler' | 'other';
  readonly signs?: boolean;
  readonly placement: AllowedPlacement;
  /** The facts after an edit of `replicas`. */
  resized?(count: number): Instances;
}

export interface AllowedPlacement {
  readonly at: Span;
  /** Set if the input shows where each instance runs, or which rack it belongs to. */
  readonly members?: readonly Pick<Member, 'machine' | 'zone' | 'rack'>[] | undefined;
  readonly region?: string | undefined;
  /** The zones to which hard rules restrict it. Null if there are no such rules. */
  readonly zones: readonly string[] | null;
  /** The most instances in one zone, if they can reach this many zones. */
  mostInZone(zones: number): number;
  /** Whether no zone can have two instances more than another. */
  readonly isEven: boolean;
  /** Whether instances without a place never start, like pods. Otherwise the provider has zones that the model lacks. */
  readonly canWait: boolean;
  /** Why its spread constraint for zones doesn't keep its pods evenly spread. */
  readonly flaw?: SpreadFlaw | undefined;
  /** Why its placement is unknown. */
  readonly doubt?: string | undefined;
}

export interface SpreadFlaw {
  readonly field: 'labelSelector' | 'matchLabelKeys' | 'whenUnsatisfiable' | 'maxSkew';
  readonly at: Span;
}

export interface ProductFacts {
  readonly name: string;
  readonly settings: Settings;
  /** The settings that the reader looks for. One that it didn't find has the product's default. */
  readonly readable: readonly string[];
}

/** A call that the caller can't do without. A host name from a Secret, or one that may be part of a password, isn't printable. */
export interface Call {
  readonly to: { readonly addresses: readonly string[] } | { readonly host: string; readonly isPrintable: boolean };
  /** The name of the setting that shows it. */
  readonly key: string;
  readonly at: Span;
}

/** @param isZoneAware whether the product is known to spread its copies, although the input names no racks. */
export function productFactsOf(cluster: Pick<Cluster, 'product' | 'settings'>, isZoneAware: boolean = false): readonly ProductFacts[] {
  const { product: name, settings = {} } = cluster;
  if (typeof name !== 'string') return [];
  const { settings: own = [], replicaSets = [], milliseconds = {}, racks } = entryOf(cluster) ?? {};
  const sources = [...own, ...(replicaSets[0]?.settings ?? [])];
  const readable = [...sources.map((source) => source.name), ...Object.keys(milliseconds), ...(racks && !isZoneAware ? [racks] : [])];
  return [{ name, settings, readable }];
}

/** The reasons for which the instances of a cluster can't be counted as copies of each other. */
export function doubtsOf({ doubts = [], members, isUnreplicated, isUnclustered }: Cluster): readonly string[] {
  const areSeparate = members.length > 1 && (isUnreplicated || isUnclustered);
  return [...doubts.map(({ text }) => text), ...(areSeparate ? ["its instances are separate servers, which don't share data"] : [])];
}

/** The calls of each workload, by its address. */
export function callsByAddress(parts: readonly Part[], edges: readonly Edge[]): ReadonlyMap<string, readonly Call[]> {
  const calls = new Map<string, Call[]>();
  const add = (from: Part, call: Call): void => {
    for (const address of addressesOfPart(from)) getOrInsert(calls, address, () => []).push(call);
  };
  for (const { from, to, key, at, isOptional } of edges) if (!isOptional) add(from, { to: { addresses: addressesOfPart(to) }, key, at });
  for (const part of parts) {
    for (const setting of part.settings()) {
      const remote = addressesIn(setting.key, setting.value).filter(({ host, isTelemetry }) => host.includes('.') && !isTelemetry);
      for (const { host, line, isCertain } of remote)
        add(part, { to: { host, isPrintable: isCertain && !setting.isSecret }, key: setting.key, at: setting.at(line) });
    }
  }
  return calls;
}

function addressesOfPart({ clusters }: Part): readonly string[] {
  return [...new Set(clusters.flatMap(({ addresses = [] }) => addresses))];
}
