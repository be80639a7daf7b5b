import type { CallHandle, Instance, Payload } from '../../compiler/program.ts';
import type { Cluster } from './cluster.ts';

/** A node whose state dsys can't see, so that it has no variables and can't be explored. */
export abstract class OpaqueNode implements Instance {
  dirty = 0;

  constructor(
    readonly node: number,
    protected readonly cluster: Cluster,
  ) {}

  abstract message(message: number, payload: Payload, sender: number): void;

  start(): void {}

  recover(): void {
    this.start();
  }

  crash(): void {}

  timeout(): void {}

  operation(_: number, _call: CallHandle): void {}

  read(): unknown {
    return undefined;
  }

  save(): never {
    throw new Error("a program's state can't be saved");
  }

  restore(): never {
    throw new Error("a program's state can't be restored");
  }
}
