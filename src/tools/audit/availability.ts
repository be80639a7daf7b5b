import table from '../../../library/availability.json' with { type: 'json' };

/* The settings that decide availability, from `library/availability.json`. */

/** The arguments of some of Terraform's resource types, as their providers document them. */
export interface AvailabilityEntry {
  readonly types: readonly string[];
  /** Arguments that the provider can only change by replacing the resource. */
  readonly identity?: readonly string[];
  /** Numbers, switches and lists of which more is safer. */
  readonly more?: readonly string[];
  /** Words, from the least to the most safe. Null stands for an unset argument. */
  readonly ranked?: Readonly<Record<string, readonly (string | null)[] | undefined>>;
  /** Arguments whose values have no order. */
  readonly other?: readonly string[];
  /** Further arguments that the audit judges if it knows their values. */
  readonly read?: readonly string[];
  /** The argument in which a replica names its primary. */
  readonly replicates?: string;
}

const entries: ReadonlyMap<string, AvailabilityEntry> = new Map(
  table.resources.flatMap((entry: AvailabilityEntry) => entry.types.map((type) => [type, entry] as const)),
);

export function availabilityOf(type: string): AvailabilityEntry | undefined {
  return entries.get(type);
}

export function comparedPathsOf({ more = [], ranked = {}, other = [], identity = [] }: AvailabilityEntry): readonly string[] {
  return [...more, ...Object.keys(ranked), ...other, ...identity];
}

/** Whether a resource type hands its arguments to a chart or a cluster, so that only their names say what they mean. */
export function passesOn(type: string): boolean {
  return new RegExp(table.passingOn).test(type);
}

/** Whether a path such as `web.replicaCount` has one of a list's words. The lists are patterns for paths in snake case. */
export function isNamedLike(list: keyof typeof table.names, path: string): boolean {
  const words = path
    .replace(/([a-z\d])([A-Z])/g, '$1_$2')
    .replaceAll('-', '_')
    .replaceAll('/', '.')
    .toLowerCase();
  return new RegExp(`(?:\\b|_)(?:${table.names[list]})(?:\\b|_|$)`).test(words);
}
