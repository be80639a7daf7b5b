import type { CallHandle, Payload } from '../../../compiler/program.ts';
import { FIRST_NODE_CALL } from '../../../compiler/runtime/values.ts';

/** A deployment that calls operations of others. */
export interface LocalCaller {
  takeAnswer(call: UsedCall, by: number, value: unknown, depth: number): void;
}

/** A call from one protocol to an operation of a protocol that it uses. */
export class UsedCall implements CallHandle {
  readonly id: number;
  answered = false;

  constructor(
    readonly caller: LocalCaller,
    /** The index of the `uses` declaration in the caller's protocol. */
    readonly use: number,
    readonly deployment: number,
    readonly operation: number,
    readonly fields: Payload,
    readonly client: number,
    readonly number: number,
    /** The node's generation at the time of the call. A crash starts a new generation, which ignores older answers. */
    readonly generation: number,
  ) {
    this.id = FIRST_NODE_CALL + number;
  }
}
