import type { Span } from '../../../base/source.ts';
import type { InputFile } from '../input.ts';
import { findObjects, type ObjectOutline } from '../object-outlines.ts';
import { type Fields, isFields, ObjectText, objectsIn } from '../object-text.ts';
import { type Clause, clause } from '../statements.ts';
import { firstOf, type Plan, Resource, valueAt } from './resource.ts';

/* The resources in the output of `terraform show -json`, for a plan or a state. */

export type { Plan, Resource };

/** The offsets of the plans and states in a text, including the prior state inside a plan. */
export function planStarts(text: string): readonly number[] {
  return text.includes('"format_version"') ? findObjects(text, isPlan) : [];
}

function isPlan({ keys }: ObjectOutline): boolean {
  if (keys.get('format_version') !== '"') return false;
  // An empty state has no other key.
  return keys.size === 1 || ['terraform_version', 'planned_values', 'resource_changes'].some((key) => keys.has(key));
}

export class ShownPlan implements Plan {
  readonly resources: readonly Resource[];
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
        return entry.mode === 'data' ? [] : [new ShownResource(this, entry, prefix, unknown, declarationOf(root, prefix, entry))];
      }),
      ...objectsIn(valueAt(module, ['child_modules'])).flatMap(resourcesIn),
    ];
    this.resources = resourcesIn(valueAt(root.planned_values ?? root.values, ['root_module']));
    this.byType = Map.groupBy(this.resources, ({ type }) => type);
  }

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

class ShownResource extends Resource {
  readonly address: string;
  readonly type: string;

  constructor(
    readonly plan: ShownPlan,
    readonly entry: Fields,
    private readonly module: string,
    private readonly unknown: unknown,
    /** Its block in the configuration, which a state lacks. */
    private readonly declaration: Fields | undefined,
  ) {
    super();
    this.address = String(entry.address);
    this.type = String(entry.type);
  }

  known(path: string): unknown {
    const value = valueAt(this.entry.values, path.split('.'));
    return value === null || value === '' ? undefined : value;
  }

  pendingReason(path: string): Clause | undefined {
    const keys = path.split('.');
    if (!keys.some((_, index) => valueAt(this.unknown, keys.slice(0, index + 1)) === true)) return undefined;
    // The configuration doesn't show dynamic blocks, so a block with a value but without an expression may still set this key.
    const isDynamic = keys.length > 1 && this.known(keys[0] ?? '') !== undefined && this.expression(keys.slice(0, 1)) === undefined;
    const isSet = !this.declaration || isDynamic || this.expression(keys) !== undefined;
    return isSet ? clause('known-after-apply', [path], `\`${path}\` is only known after apply`) : undefined;
  }

  protected invalid(path: string, expected: string): Error {
    return this.plan.source.errorAt(this.at(path).start, `\`${path}\` of \`${this.address}\` must be a ${expected}`);
  }

  at(path = ''): Span {
    const keys = path.split('.');
    const key = keys.pop() ?? '';
    const parent = firstOf(valueAt(this.entry.values, keys));
    return isFields(parent) && key in parent ? this.plan.source.at(parent, key) : this.plan.source.at(this.entry, 'address');
  }

  protected references(path: string): ReadonlySet<string> {
    const references = valueAt(this.expression(path.split('.')), ['references']);
    return new Set((Array.isArray(references) ? references : []).map((local) => (this.module ? `${this.module}.${local}` : local)));
  }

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
