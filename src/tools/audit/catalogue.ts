import products from '../../../library/products.json' with { type: 'json' };
import type { Cluster, QuorumRule, ReplicaSet, Setting, SettingValue } from './cluster.ts';

/** An entry of `library/products.json`: how to recognize a product, and which of its declaration's settings mean what. */
export interface CatalogueEntry {
  /** The name in messages and in the annotation `dsys-product`. */
  readonly name: string;
  /** A declaration in `library/products`, or a rule for a product that has none. Null for a router or tool that needs no quorum. */
  readonly product: string | QuorumRule | null;
  /** The declaration of a managed service whose `stops`, `copies` and `needs` are the same. */
  readonly managed?: string;
  /** Patterns for the name of an image, without its registry and tag. */
  readonly images: readonly string[];
  /** A pattern that must occur in the workload's name, containers or settings. The first entry that matches wins. */
  readonly when?: string;
  /** The same for the workload's name, `component` label and container names alone. */
  readonly named?: string;
  /** A pattern that must occur in the workload or in the ConfigMaps that it mounts. */
  readonly configured?: string;
  /** The most replicas, and the most containers in a pod, with which the entry matches. */
  readonly maxMembers?: number;
  readonly maxContainers?: number;
  /** Whether its members are run by Deployments, which are otherwise taken for clients. */
  readonly isAnyWorkload?: boolean;
  /** What stops without a quorum. `{name}` stands for the cluster. */
  readonly stops?: string;
  /** Whether all members vote, so that an even number adds no fault tolerance. */
  readonly votes?: boolean;
  /** The settings with the number of copies, the number that a write needs, rack awareness, and who replicates whom. */
  readonly copies?: string;
  readonly needs?: string;
  readonly racks?: string;
  readonly assignment?: string;
  readonly externalRoles?: readonly string[];
  /** The role of all members, if it isn't the usual one. */
  readonly role?: string;
  /** A further role for the members whose list of roles has it, and that vote but can't be elected. */
  readonly unelectable?: string;
  readonly settings?: readonly SettingSource[];
  /** The keys of each timing setting. Only keys whose values are plain numbers of milliseconds belong here. */
  readonly milliseconds?: Readonly<Record<string, readonly string[]>>;
  /** A pattern for the whole name, in lower case, of a setting whose value must differ between members. */
  readonly memberId?: string;
  /** Parts of the data with their own settings. One with `onlyWith` is only checked if one of these keys is set. */
  readonly replicaSets?: readonly {
    readonly name: string;
    readonly onlyWith?: readonly string[];
    readonly settings: readonly SettingSource[];
  }[];
  /** For a product whose members hold data, vote or do both. The voters are checked as a cluster of their own, by the entry `voters`. */
  readonly split?: {
    /** The keys of the list of roles, its default, and the patterns for the two roles in it. */
    readonly keys: readonly string[];
    readonly otherwise: string;
    readonly data: string;
    readonly voter: string;
    /** Keys that switch one role on or off. */
    readonly dataKeys: readonly string[];
    readonly voterKeys: readonly string[];
    readonly voters: string;
    /** The end of the name of the voters' cluster. */
    readonly suffix: string;
    /** Each tier keeps its copies on the members with the role `data` or `data_TIER`. */
    readonly tiers?: readonly string[];
  };
  /** The keys that name a member's rack. */
  readonly rackKeys?: readonly string[];
  /** Roles by the last word of a workload's name. `voteless` members are left out. */
  readonly parts?: Readonly<Record<string, string>>;
  /** Settings whose value is the same in all workloads of one cluster, and differs between clusters. */
  readonly identity?: readonly string[];
  /** The setting with the voters. `each` is a pattern for one voter; without it, the value is their number. */
  readonly voters?: {
    readonly keys: readonly string[];
    /** Keys with their number, which apply if there is no list. They are in lower case with `_`, and take no prefix. */
    readonly countKeys?: readonly string[];
    /** Keys with a member's own entry in the list, which must differ between members. */
    readonly addressKeys?: readonly string[];
    readonly called: string;
    readonly each?: string;
    /** Whether it only applies when the cluster first starts. */
    readonly isInitial?: boolean;
  };
  /** The keys of the directories that hold the data. */
  readonly dataDirectory?: readonly string[];
  /** More directories with data. `otherwise` is the default of the official `image`, or if the settings match `configured`. */
  readonly directories?: readonly {
    readonly keys: readonly string[];
    readonly image?: string;
    readonly configured?: string;
    readonly otherwise?: string;
  }[];
  /** The data directory of each well-known image, which applies if no setting names a directory. */
  readonly defaultDirectories?: Readonly<Record<string, string>>;
  /** For databases that don't replicate by themselves: patterns for their servers, for signs of replication, and for the
   * variables that give away a custom image with a volume at such a directory. */
  readonly standalone?: { readonly programs: string; readonly replication: string; readonly directories: Readonly<Record<string, string>> };
  /** Whether its members can come back empty. */
  readonly isStateless?: boolean;
  /** A pattern for the first and last number of a range of servers in the settings. */
  readonly hostRange?: string;
  /** For a product that writes into its working directory by default: a pattern for the images that are known to keep this default. */
  readonly imagesWithoutDataDirectory?: string;
  /** A pattern for the settings without which each pod runs alone, and the server's program. Any other command may be a script.
   * `help` says how to turn a single server into a cluster. `official` is a pattern for the images that never do so themselves. */
  readonly clustering?: {
    readonly signs: string;
    readonly program?: string;
    readonly official?: string;
    readonly help?: string;
    /** A secret that all members must share, and that each makes up if it gets none. `signs` is a pattern for any mention of it. */
    readonly secret?: { readonly signs: string; readonly because: string };
  };
  /** For a product that opens its ports before it has rejoined. In the images of `imagesWithoutDataDirectory`, it listens on `localhost` by default. */
  readonly listens?: {
    /** The keys of the URLs that it listens on. */
    readonly peers: string;
    readonly clients: readonly string[];
    readonly metrics: string;
    /** The key of the token that all members of a new cluster must share. */
    readonly token: string;
    /** Patterns for the whole names of the settings that provide a certificate for `https` URLs. */
    readonly certificates: { readonly peers: string; readonly clients: string };
    /** A pattern for the paths that a probe can request. */
    readonly paths: string;
    /** A pattern for the paths that its metrics port answers without a quorum. */
    readonly earlyPaths: string;
    /** Which readiness probe to use instead. */
    readonly help: string;
  };
  /** Set if all its containers in a Compose project are one cluster, whatever their names. `help` says how large that must be. */
  readonly network?: { readonly help: string };
  /** Keys, or a pattern in the settings, with which dsys can't say what several members survive. With neither, it never can. */
  readonly doubts?: readonly { readonly keys?: readonly string[]; readonly configured?: string; readonly because: string }[];
  /** The calls of an imported system's workload, without which no run tests the product's `leads_to` properties. */
  readonly calls?: readonly string[];
  /** What dsys assumes about every such cluster. `{name}` stands for the cluster. */
  readonly assumes?: string;
}

/** Where a workload states a setting of its product. */
export interface SettingSource {
  readonly name: string;
  /** Keys of configuration files, flags or environment variables, in any case and with any separators. A variable may have a prefix. */
  readonly keys?: readonly string[];
  /** What some values mean. Null leaves the default. */
  readonly words?: Readonly<Record<string, boolean | null | undefined>>;
  /** The value if no key is set. */
  readonly otherwise?: SettingValue;
  /** The value if a key may be set in a file that the input lacks. */
  readonly assumed?: number;
  /** The value if no key is set and there are too few members for the product's default. */
  readonly small?: { readonly below: number; readonly value: number };
  /** Whether `otherwise` is lowered to the number of members. */
  readonly isCapped?: boolean;
}

export const catalogue = products as readonly CatalogueEntry[];

export function entryNamed(name: string): CatalogueEntry | undefined {
  const wanted = name.toLowerCase();
  return (
    catalogue.find((entry) => entry.name.toLowerCase() === wanted) ??
    catalogue.find(({ product }) => typeof product === 'string' && product.toLowerCase() === wanted)
  );
}

/** The entry that describes a cluster's product. */
export function entryOf({ product }: Pick<Cluster, 'product'>): CatalogueEntry | undefined {
  return typeof product === 'string' ? catalogue.find((entry) => entry.product === product || entry.managed === product) : undefined;
}

export function stopsText(template: string | undefined, name: string): string {
  return (template ?? '{name}').replace('{name}', () => `\`${name}\``);
}

/** What stops without a quorum, such as ``writes to `etcd` ``. */
export function stopsOf(cluster: Cluster): string {
  return cluster.stops ?? stopsText(entryOf(cluster)?.stops, cluster.name);
}

/** The setting that has this meaning for the product, as a replica set or else its cluster states it. */
export function settingFor(meaning: 'copies' | 'needs' | 'assignment', cluster: Cluster, set?: ReplicaSet): Setting | undefined {
  const name = entryOf(cluster)?.[meaning];
  return name === undefined ? undefined : (set?.settings?.[name] ?? cluster.settings?.[name]);
}

/** The cluster with the product's default timing. */
export function withDefaultTiming(cluster: Cluster): Cluster {
  return { ...cluster, settings: Object.fromEntries(Object.entries(cluster.settings ?? {}).filter(([, each]) => !each.isDuration)) };
}

/** The first timing setting that the input states. */
export function timingOf({ settings = {} }: Cluster): Setting | undefined {
  return Object.values(settings).find((each) => each.isDuration);
}

/** The members that vote or hold data. */
export function votersOf({ members }: Cluster): number {
  return members.filter(({ weight, roles }) => weight !== 0 && !roles?.some((role) => /^(observer|non_voter|spare)$/.test(role))).length;
}

/** How many members hold each piece of data. */
export function copiesOf(cluster: Cluster, set: ReplicaSet | undefined = cluster.replicaSets?.[0]): number {
  const { product } = cluster;
  const stated = typeof product === 'object' ? product?.copies : settingFor('copies', cluster, set)?.value;
  // Elasticsearch doesn't count the primary among its replicas.
  const primary = entryOf(cluster)?.copies === 'number_of_replicas' ? 1 : 0;
  return set?.members?.length ?? Math.min(votersOf(cluster), typeof stated === 'number' ? stated + primary : Number.POSITIVE_INFINITY);
}

/** The cluster as it would be if it knew the members' racks, and spread its copies over them. */
export function withRacks(cluster: Cluster, racks: readonly (string | undefined)[]): Cluster {
  const members = cluster.members.map((member, index) => ({ ...member, rack: racks[index] }));
  const entry = entryOf(cluster);
  if (entry?.racks) return { ...cluster, members, settings: { ...cluster.settings, [entry.racks]: { value: true } } };
  if (!entry?.copies) return { ...cluster, members };
  return { ...cluster, members, stops: stopsOf(cluster), product: { needs: 'majority', copies: copiesOf(cluster) } };
}

const officialImages = catalogue.flatMap((entry) => {
  const name = entry.clustering?.official;
  return name ? [{ entry, pattern: new RegExp(`^(.*/library/|library/|docker\\.io/)?(${name})([:@]|$)`) }] : [];
});

/** The product whose server this command starts from its official image, so that only settings can make it join a cluster. */
export function officialServerOf(image: string, command: string): CatalogueEntry | undefined {
  const entry = officialImages.find(({ pattern }) => pattern.test(image))?.entry;
  const [program = ''] = command.split(' ');
  return /^($|-)/.test(program) || program.split('/').at(-1) === entry?.clustering?.program ? entry : undefined;
}

/** Members that form no cluster each have their own data, so all of them are needed. */
export function asDeployed(cluster: Cluster): Cluster {
  if (!cluster.isUnclustered || cluster.members.length === 1) return cluster;
  return { ...cluster, product: { needs: cluster.members.length }, settings: {}, stops: undefined, isUnreplicated: true };
}
