import type { Cargo } from '../../language/model/network/message-size.ts';
import type { CoreOperations } from './operations.ts';

type Measuring = Pick<CoreOperations, 'size' | 'addCargo'>;

/** The costs of an immutable value, which many messages and lists carry. Each is computed on first use. */
export class Measure {
  private bytes: number | null = null;
  private cargo: Cargo | null = null;

  constructor(readonly operations: Measuring) {}

  sizeOf(value: unknown): number {
    this.bytes ??= this.operations.size(value);
    return this.bytes;
  }

  addCargoOf(value: unknown, total: Cargo): void {
    if (this.cargo === null) {
      this.cargo = { cpu: 0, calls: 0 };
      this.operations.addCargo?.(value, this.cargo);
    }
    total.cpu += this.cargo.cpu;
    total.calls += this.cargo.calls;
  }
}

/** The measure that a value keeps of its content. Another program's operations may count a certificate differently. */
export function measureOf(holder: { measure: Measure | null }, operations: Measuring): Measure {
  if (holder.measure?.operations !== operations) holder.measure = new Measure(operations);
  return holder.measure;
}
