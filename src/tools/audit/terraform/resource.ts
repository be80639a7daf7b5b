import type { Span } from '../../../base/source.ts';
import { type Fields, isFields } from '../object-text.ts';
import type { Clause } from '../statements.ts';

/* What the rules for AWS see of a resource, whether it comes from a plan, a state or Terraform's source. */

/** Thrown for a resource about which nothing can be said. The message is a clause that follows "because". */
export class NotKnown extends Error {
  constructor(readonly reason: Clause) {
    super(reason.text);
  }
}

/** The resources that one file declares. */
export interface Plan {
  readonly uri: string;
  readonly resources: readonly Resource[];
  /** The entries of `resource_changes`. A state has none, and source has only those of `moved` blocks. */
  readonly changes: readonly Fields[];
  /** Those of the whole root module. */
  ofType(type: string): readonly Resource[];
  /** The address of the resource or planned change at an offset. */
  addressAt(offset: number): unknown;
}

/** A resource instance. Paths such as `cluster_config.instance_count` lead through the first block of each name. */
export abstract class Resource {
  abstract readonly plan: Plan;
  abstract readonly address: string;
  abstract readonly type: string;
  /** Its attributes are in `values`. */
  abstract readonly entry: Fields;
  /** Why it isn't known how many instances it has. */
  readonly doubt: Clause | undefined = undefined;
  /** Whether attributes that the provider computes, such as `latest_revision`, can be known. */
  readonly hasComputedValues: boolean = true;

  /** The value, or undefined if it is unset or not known yet. */
  abstract known(path: string): unknown;

  /** The location of a value, or of the resource. */
  abstract at(path?: string): Span;

  /** The region in the configuration of its provider. */
  abstract providerRegion(): string | undefined;

  /** Why a value that the configuration sets isn't known. One that it doesn't set gets the default of AWS. */
  abstract pendingReason(path: string): Clause | undefined;

  /** The addresses of the resources to which a pending value refers. */
  protected abstract references(path: string): ReadonlySet<string>;

  protected abstract invalid(path: string, expected: string): Error;

  isPending(path: string): boolean {
    return this.pendingReason(path) !== undefined;
  }

  isSet(path: string): boolean {
    return this.known(path) !== undefined || this.isPending(path);
  }

  /** The value, or `otherwise` if it is unset. */
  get<Value extends string | number | boolean>(
    path: string,
    otherwise: Value,
  ): Value extends string ? string : Value extends number ? number : boolean;
  get(path: string, otherwise: string | number | boolean): unknown {
    const pending = this.pendingReason(path);
    if (pending) throw new NotKnown(pending);
    const value = this.known(path) ?? otherwise;
    if (typeof value === typeof otherwise && (typeof value !== 'number' || (Number.isInteger(value) && value >= 0))) return value;
    throw this.invalid(path, typeof otherwise === 'number' ? 'whole number' : typeof otherwise);
  }

  /** The resource of a type whose attribute `key` is the value at `path`. Before apply, the configuration's references decide. */
  target(path: string, type: string, key: string): Resource | undefined {
    const candidates = this.plan.ofType(type);
    const value = this.known(path);
    if (value !== undefined) return onlyOf(candidates.filter((other) => other.known(key) === value || other.known('id') === value));
    const named = this.references(path);
    const exact = candidates.filter(({ address }) => named.has(address));
    return onlyOf(exact.length > 0 ? exact : candidates.filter(({ address }) => named.has(address.replace(/\[[^[]*\]$/, ''))));
  }
}

export function valueAt(root: unknown, keys: readonly string[]): unknown {
  return keys.reduce((value, key) => {
    const block = firstOf(value);
    return isFields(block) ? block[key] : undefined;
  }, root);
}

export function firstOf(value: unknown): unknown {
  return Array.isArray(value) ? value[0] : value;
}

function onlyOf(resources: readonly Resource[]): Resource | undefined {
  return resources.length === 1 ? resources[0] : undefined;
}
