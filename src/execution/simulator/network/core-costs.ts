import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Payload, Program } from '../../../compiler/program.ts';
import type { NodeAttributes } from '../../../language/model/system.ts';
import { Category, Cell } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';
import { CheckedValues } from './checked-values.ts';

/** A field of a message that takes time to check. */
interface CostlyValue {
  readonly key: string;
  readonly cpu: number;
}

/** The time that the `cores` of nodes spend on signatures, payloads and messages with a `cpu` of their own, in ns. */
export class CoreCosts {
  private readonly attributes: readonly NodeAttributes[];
  /** By node, the time for what it has signed since its last service. */
  private readonly owed: Float64Array;
  /** A message never changes, and often has many receivers. */
  private readonly checks = new WeakMap<Payload, number>();
  private readonly costlyValues = new WeakMap<Payload, readonly CostlyValue[]>();
  private readonly checked: CheckedValues;

  constructor(private readonly kernel: Kernel) {
    const { nodes, groups } = kernel.system;
    this.attributes = nodes.map(({ group }) => groups[group]!.attributes);
    this.owed = new Float64Array(nodes.length);
    this.checked = new CheckedValues(nodes.length);
  }

  addSignature(node: number): void {
    this.owed[node]! += this.attributes[node]!.signatures?.sign ?? 0;
  }

  forget(node: number): void {
    this.owed[node] = 0;
    this.checked.forget(node);
  }

  /** The time for a message, together with what the node owes. */
  take(slot: number, node: number): number {
    const time = this.owed[node]! + this.measureMessage(slot, node);
    this.owed[node] = 0;
    return time / (this.attributes[node]!.cores ?? 1);
  }

  private measureMessage(slot: number, node: number): number {
    const { cells, payloads } = this.kernel.store;
    const at = slot << 3;
    const head = cells[at + Cell.head]!;
    if (((head >> 4) & 3) !== Category.protocol) return 0;
    const { program, deployment } = this.kernel.hosts[head >> 8]!;
    const message = cells[at + Cell.index]!;
    const payload = payloads[slot] as Payload;
    if (program.messages[message]!.hasOwnCpu) return program.declaredCpuOf(message, payload) ?? 0;
    if (cells[at + Cell.sender] === node) return 0;
    const time = this.measureCheck(program, message, payload);
    if (time === 0 || !this.kernel.system.protocols[deployment.protocol]!.spreads) return time;
    return this.listCostlyValues(program, message, payload).reduce((sum, { key, cpu }) => sum + (this.checked.add(key, node) ? cpu : 0), 0);
  }

  /** A protocol with a `spreads` line recognizes the copies of a value, and checks only the first. */
  private listCostlyValues(program: Program, message: number, payload: Payload): readonly CostlyValue[] {
    return getOrInsert(this.costlyValues, payload, () => {
      const values = program.fieldsOf(message, payload);
      return program.messages[message]!.fields.flatMap((field, at) => {
        const { cpu } = program.cargoOf([values[at]], [field]);
        return cpu === 0 ? [] : { key: `${program.deployment} ${program.canonical(values[at], field.type)}`, cpu };
      });
    });
  }

  private measureCheck(program: Program, message: number, payload: Payload): number {
    const known = this.checks.get(payload);
    if (known !== undefined) return known;
    const { cpu } = program.cargoOf(program.fieldsOf(message, payload), program.messages[message]!.fields);
    this.checks.set(payload, cpu);
    return cpu;
  }
}
