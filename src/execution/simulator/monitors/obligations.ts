import type { Pointwise } from '../../../compiler/program.ts';

type Id = number | string;

/** One binding of `P leads_to Q` for which P has held and Q not since. */
export interface Obligation {
  /** In ns. */
  readonly since: number;
  readonly values: readonly unknown[];
  readonly text: () => string;
}

/** The open obligations by binding, oldest first. Those of a pointwise property are indexed by key, so that a backlog doesn't slow each step. */
export class Obligations extends Map<Id, Obligation> {
  private readonly byKey = new Map<Id, Map<Id, Obligation>>();

  constructor(private readonly pointwise: Pointwise<unknown> | undefined) {
    super();
  }

  about(keys: readonly unknown[]): Map<Id, Obligation> {
    return new Map(keys.flatMap((key) => [...(this.byKey.get(this.pointwise?.idOf(key) as Id) ?? [])]));
  }

  override set(binding: Id, obligation: Obligation): this {
    const key = this.keyOf(obligation);
    if (key !== undefined) this.byKey.set(key, (this.byKey.get(key) ?? new Map<Id, Obligation>()).set(binding, obligation));
    return super.set(binding, obligation);
  }

  override delete(binding: Id): boolean {
    const key = this.keyOf(this.get(binding));
    if (key !== undefined && this.byKey.get(key)?.delete(binding) && this.byKey.get(key)?.size === 0) this.byKey.delete(key);
    return super.delete(binding);
  }

  override clear(): void {
    this.byKey.clear();
    super.clear();
  }

  private keyOf(obligation: Obligation | undefined): Id | undefined {
    return obligation && this.pointwise?.idOf(obligation.values[this.pointwise.position]);
  }
}
