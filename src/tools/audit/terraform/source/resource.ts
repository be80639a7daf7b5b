import { once } from '../../../../base/once.ts';
import type { Span } from '../../../../base/source.ts';
import type { Fields } from '../../object-text.ts';
import { type Clause, clause } from '../../statements.ts';
import type { Block } from '../hcl/syntax.ts';
import { asBool, asNumber, isList, isMap, itemsOf, LazyObject, Unknown, unsupported, type Value } from '../hcl/values.ts';
import { NotKnown, type Plan, Resource } from '../resource.ts';
import { memberAt, memberNames } from './blocks.ts';
import { passPlan } from './folders.ts';
import { dottedName, ignoresChanges, type ModuleInstance, type ResourceInstance } from './module-instance.ts';

/* A resource in Terraform's source, as the rules for plans see it. */

/** The provider's schema converts strings. These are the switches and numbers among the arguments that dsys reads. */
const switches = /_enabled$|^(multi_az|deletion_protection)$/;
const numbers = /_(count|period|limit|nodes|clusters|node_groups?)$|^revision$/;
const metaArguments = ['count', 'for_each', 'provider', 'depends_on', 'lifecycle', 'provisioner', 'connection', 'timeouts'];
/** An edit of these replaces the resource or has no meaning for dsys, so `ignore_changes` doesn't make them unknown. */
const identities = /^(tags|engine|engine_type|identifier|cluster_identifier|replication_group_id)$/;
const ignored = new Unknown('the state, since `ignore_changes` lists it');

export class SourceResource extends Resource {
  readonly address: string;
  readonly type: string;
  override readonly doubt: Clause | undefined;
  override readonly hasComputedValues: boolean = false;

  /** @param instance unknown if `count` or `for_each` is. */
  constructor(
    readonly plan: Plan,
    private readonly owner: ModuleInstance,
    private readonly block: Block,
    private readonly instance: ResourceInstance | Unknown,
  ) {
    super();
    this.type = block.labels[0] ?? '';
    this.address = instance instanceof Unknown ? owner.prefix + block.labels.join('.') : instance.address;
    this.doubt = instance instanceof Unknown ? dependence('its number of instances', instance) : undefined;
  }

  /** An unknown value is represented by its cause, so that `dsys diff` sees some of the edits to it. */
  get entry(): Fields {
    return { address: this.address, type: this.type, values: this.values() };
  }

  private readonly values = once((): Fields => {
    const names = memberNames(this.block).filter((name) => !metaArguments.includes(name));
    const own = names.map((name) => [name, plain(this.valueAt(name), name, ({ cause }) => cause)]);
    return Object.fromEntries([['region', this.providerRegion()], ...own].filter(([, value]) => value !== undefined));
  });

  known(path: string): unknown {
    const value = plain(this.valueAt(path), path.split('.').at(-1) ?? '', () => undefined);
    return value === '' ? undefined : value;
  }

  /** A resource in a module is located at the root's `module` block, because many calls can share the module's lines. */
  at(path: string = ''): Span {
    const member = memberAt(this.block, path.split('.'));
    if (member && 'value' in member) return this.owner.originOf(member);
    return (this.owner.entrance ?? member ?? this.block).at;
  }

  providerRegion(): string | undefined {
    if (this.isPending('region')) return undefined;
    const provider = this.block.attributes.get('provider');
    return this.owner.regionOf(provider ? dottedName(provider.value) : this.type.replace(/_.*/, ''));
  }

  pendingReason(path: string): Clause | undefined {
    const value = this.valueAt(path);
    return value instanceof Unknown ? dependence(`\`${path}\``, value) : undefined;
  }

  protected references(path: string): ReadonlySet<string> {
    const value = this.valueAt(path);
    return new Set(value instanceof Unknown && value.details.resource !== undefined ? [value.details.resource] : []);
  }

  protected invalid(path: string, expected: string): Error {
    return new NotKnown(clause('invalid-value', [path], `\`${path}\` isn't a ${expected}`));
  }

  private valueAt(path: string): Value | undefined {
    const { instance, block } = this;
    if (instance instanceof Unknown) return instance;
    const [name = '', ...rest] = path.split('.');
    let value = instance.member(name);
    if (value !== undefined && value !== null && !identities.test(name) && ignoresChanges(block, path)) return ignored;
    for (const key of rest) {
      const first = isList(value) ? value[0] : value;
      if (first instanceof Unknown) return first;
      value = isMap(first) ? first.get(key) : undefined;
    }
    return value instanceof LazyObject ? unsupported : value;
  }
}

export function dependence(subject: string, { cause, details }: Unknown): Clause {
  return clause('unknown-in-source', [subject], `${subject} depends on ${cause}; ${details.next ?? passPlan}`);
}

/** The value as a plan would have it. Null becomes undefined. */
function plain(value: Value | undefined, name: string, ofUnknown: (unknown: Unknown) => unknown): unknown {
  if (value instanceof Unknown || value instanceof LazyObject) return ofUnknown(value instanceof Unknown ? value : unsupported);
  if (isMap(value)) return Object.fromEntries([...value].map(([key, item]) => [key, plain(item, key, ofUnknown)]));
  if (switches.test(name)) return asBool(value) ?? value ?? undefined;
  if (numbers.test(name) && asNumber(value) !== undefined) return asNumber(value);
  return itemsOf(value)?.map((item) => plain(item, '', ofUnknown)) ?? value ?? undefined;
}
