import type { CompiledResponse } from '../../../compiler/program.ts';

type Id = number | string;

/** One binding of `P leads_to Q` for which P has held and Q not since. */
export interface Obligation {
  /** In ns. */
  readonly since: number;
  readonly values: readonly unknown[];
  readonly text: () => string;
}

const noKeys: readonly Id[] = [];
const noObligations: ReadonlyMap<Id, Obligation> = new Map();

/**
 * The open obligations by binding, oldest first. So that a backlog doesn't slow each step, those of a pointwise property are indexed by
 * key, and those of a property with `canOpen` by their nodes.
 */
export class Obligations extends Map<Id, Obligation> {
  private readonly byKey = new Map<Id, Map<Id, Obligation>>();

  constructor(private readonly property: Pick<CompiledResponse, 'pointwise' | 'canOpen'>) {
    super();
  }

  /** The caller may delete each obligation when it gets to it. */
  about(keys: readonly unknown[]): ReadonlyMap<Id, Obligation> {
    let found = noObligations;
    for (const key of keys) {
      const more = this.byKey.get(this.property.pointwise?.idOf(key) as Id);
      if (more !== undefined && more !== found) found = found === noObligations ? more : new Map([...found, ...more]);
    }
    return found;
  }

  /** Includes all that a step of the node can fulfill. -1 stands for any node. */
  around(node: number): Iterable<[Id, Obligation]> {
    return node >= 0 && this.property.canOpen ? (this.byKey.get(node) ?? []) : this;
  }

  override set(binding: Id, obligation: Obligation): this {
    for (const key of this.keysOf(obligation))
      this.byKey.set(key, (this.byKey.get(key) ?? new Map<Id, Obligation>()).set(binding, obligation));
    return super.set(binding, obligation);
  }

  override delete(binding: Id): boolean {
    for (const key of this.keysOf(this.get(binding))) {
      if (this.byKey.get(key)?.delete(binding) && this.byKey.get(key)?.size === 0) this.byKey.delete(key);
    }
    return super.delete(binding);
  }

  override clear(): void {
    this.byKey.clear();
    super.clear();
  }

  private keysOf(obligation: Obligation | undefined): readonly Id[] {
    const { pointwise, canOpen } = this.property;
    if (obligation === undefined) return noKeys;
    if (canOpen) return obligation.values as readonly number[];
    return pointwise ? [pointwise.idOf(obligation.values[pointwise.position])] : noKeys;
  }
}
