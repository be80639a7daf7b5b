import { groupBy } from '../../../base/group-by.ts';
import type { Span } from '../../../base/source.ts';
import type { InputFile } from '../input.ts';
import { findObjects, type ObjectOutline } from '../object-outlines.ts';
import { type Fields, isFields, ObjectText, objectsIn } from '../object-text.ts';
import { type Clause, clause } from '../statements.ts';

/* The resources in the output of `terraform show -json`, for a plan or a state. */

/** Thrown for a resource about which nothing can be said. The message is a clause that follows "because". */
export class NotKnown extends Error {
  constructor(readonly reason: Clause) {
    super(reason.text);
  }
}

/** The offsets of the plans and states in a text, including the prior state inside a plan. */
export function planStarts(text: string): readonly number[] {
  return text.includes('"format_version"') ? findObjects(text, isPlan) : [];
}

function isPlan({ keys }: ObjectOutline): boolean {
  if (keys.get('format_version') !== '"') return false;
  // An empty state has no other key.
  return keys.size === 1 || ['terraform_version', 'planned_values', 'resource_changes'].some((key) => keys.has(key));
}

export class Plan {
  readonly resources: readonly Resource[];
  /** The entries of `resource_changes`, which a state lacks. */
  readonly changes: readonly Fields[];
  readonly source: ObjectText;
  readonly uri: string;
  /** The configurations of the providers by their keys, which a state lacks. */
  readonly providers: unknown;
  private entries: readonly Fields[] | undefined;
  private readonly byType: ReadonlyMap<string, readonly Resource[]>;

  constructor(file: InputFile) {
    this.uri = file.uri;
    this.source = new ObjectText(file);
    const [start = 0, ...others] = planStarts(file.text);
    const root = this.source.objectAt(start);
    const next = others.find((offset) => offset >= this.source.offset);
    if (next !== undefined) throw this.source.errorAt(next, 'a second plan starts here; put each into a file of its own');
    if (root.errored === true) throw this.source.errorAt(start, 'Terraform failed to finish this plan, so resources may be missing');
    this.providers = valueAt(root.configuration, ['provider_config']);
    this.changes = objectsIn(root.resource_changes).filter(({ mode }) => mode !== 'data');
    for (const change of this.changes) this.checkNames(change);
    const changes = new Map(this.changes.flatMap((change) => (change.deposed ? [] : [[change.address, change.change]])));
    const resourcesIn = (module: unknown): readonly Resource[] => [
      ...objectsIn(valueAt(module, ['resources'])).flatMap((entry) => {
        this.checkNames(module);
        this.checkNames(entry);
        const unknown = valueAt(changes.get(entry.address), ['after_unknown']);
        const prefix = String(valueAt(module, ['address']) ?? '');
        return entry.mode === 'data' ? [] : [new Resource(this, entry, prefix, unknown, declarationOf(root, prefix, entry))];
      }),
      ...objectsIn(valueAt(module, ['child_modules'])).flatMap(resourcesIn),
    ];
    this.resources = resourcesIn(valueAt(root.planned_values ?? root.values, ['root_module']));
    this.byType = groupBy(this.resources, ({ type }) => type);
  }

  /** The address of the resource or planned change whose entry contains an offset. */
  addressAt(offset: number): unknown {
    const startOf = (entry: Fields): number => this.source.at(entry).start;
    this.entries ??= [...this.resources.map(({ entry }) => entry), ...this.changes].sort((a, b) => startOf(a) - startOf(b));
    return this.entries.findLast((entry) => startOf(entry) <= offset)?.address;
  }

  ofType(type: string): readonly Resource[] {
    return this.byType.get(type) ?? [];
  }

  private checkNames(entry: unknown): void {
    if (!isFields(entry)) return;
    const wrong = ['address', 'type'].find((key) => typeof (entry[key] ?? '') !== 'string');
    if (wrong) throw this.source.errorAt(this.source.at(entry, wrong).start, `\`${wrong}\` must be a string`);
  }
}

/** A resource instance. Paths such as `cluster_config.instance_count` lead through the first block of each name. */
export class Resource {
  readonly address: string;
  readonly type: string;

  constructor(
    readonly plan: Plan,
    readonly entry: Fields,
    private readonly module: string,
    private readonly unknown: unknown,
    /** Its block in the configuration, which a state lacks. */
    private readonly declaration: Fields | undefined,
  ) {
    this.address = String(entry.address);
    this.type = String(entry.type);
  }

  /** The value, or undefined if it is unset or not known yet. */
  known(path: string): unknown {
    const value = valueAt(this.entry.values, path.split('.'));
    return value === null || value === '' ? undefined : value;
  }

  /** Whether the configuration sets a value that is only known after apply. One that it doesn't set gets the default of AWS. */
  isPending(path: string): boolean {
    const keys = path.split('.');
    if (!keys.some((_, index) => valueAt(this.unknown, keys.slice(0, index + 1)) === true)) return false;
    // The configuration doesn't show dynamic blocks, so a block with a value but without an expression may still set this key.
    const isDynamic = keys.length > 1 && this.known(keys[0] ?? '') !== undefined && this.expression(keys.slice(0, 1)) === undefined;
    return !this.declaration || isDynamic || this.expression(keys) !== undefined;
  }

  /** The value, or `otherwise` if it is unset. */
  get<Value extends string | number | boolean>(
    path: string,
    otherwise: Value,
  ): Value extends string ? string : Value extends number ? number : boolean;
  get(path: string, otherwise: string | number | boolean): unknown {
    if (this.isPending(path)) throw new NotKnown(clause('known-after-apply', [path], `\`${path}\` is only known after apply`));
    const value = this.known(path) ?? otherwise;
    if (typeof value === typeof otherwise && (typeof value !== 'number' || (Number.isInteger(value) && value >= 0))) return value;
    throw this.plan.source.errorAt(
      this.at(path).start,
      `\`${path}\` of \`${this.address}\` must be a ${typeof otherwise === 'number' ? 'whole number' : typeof otherwise}`,
    );
  }

  isSet(path: string): boolean {
    return this.known(path) !== undefined || this.isPending(path);
  }

  /** The location of a value, or of the resource's address. */
  at(path = ''): Span {
    const keys = path.split('.');
    const key = keys.pop() ?? '';
    const parent = firstOf(valueAt(this.entry.values, keys));
    return isFields(parent) && key in parent ? this.plan.source.at(parent, key) : this.plan.source.at(this.entry, 'address');
  }

  /** The resource of a type whose attribute `key` is the value at `path`. Before apply, the configuration's references decide. */
  target(path: string, type: string, key: string): Resource | undefined {
    const candidates = this.plan.ofType(type);
    const value = this.known(path);
    if (value !== undefined) return onlyOf(candidates.filter((other) => other.known(key) === value || other.known('id') === value));
    const references = valueAt(this.expression(path.split('.')), ['references']);
    const named = new Set((Array.isArray(references) ? references : []).map((local) => (this.module ? `${this.module}.${local}` : local)));
    const exact = candidates.filter(({ address }) => named.has(address));
    return onlyOf(exact.length > 0 ? exact : candidates.filter(({ address }) => named.has(address.replace(/\[[^[]*\]$/, ''))));
  }

  /** The region in the configuration of its provider, if that is a constant. */
  providerRegion(): string | undefined {
    const region = valueAt(this.plan.providers, [String(this.declaration?.provider_config_key), 'expressions', 'region', 'constant_value']);
    return typeof region === 'string' ? region : undefined;
  }

  private expression(keys: readonly string[]): unknown {
    return valueAt(this.declaration?.expressions, keys);
  }
}

function declarationOf(root: Fields, module: string, { type, name }: Fields): Fields | undefined {
  const calls = [...module.replace(/\["(?:[^"\\]|\\.)*"\]|\[\d+\]/g, '').matchAll(/module\.([^.]+)/g)];
  const path = ['root_module', ...calls.flatMap(([, call = '']) => ['module_calls', call, 'module']), 'resources'];
  return objectsIn(valueAt(root.configuration, path)).find((each) => each.mode !== 'data' && each.type === type && each.name === name);
}

export function valueAt(root: unknown, keys: readonly string[]): unknown {
  return keys.reduce((value, key) => {
    const block = firstOf(value);
    return isFields(block) ? block[key] : undefined;
  }, root);
}

function firstOf(value: unknown): unknown {
  return Array.isArray(value) ? value[0] : value;
}

function onlyOf(resources: readonly Resource[]): Resource | undefined {
  return resources.length === 1 ? resources[0] : undefined;
}
