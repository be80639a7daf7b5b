import type { Host, Instance, Payload } from '../../../compiler/program.ts';

/** Defaults for a host in which no node is Byzantine, every `sync` succeeds, and events have no listeners. `dsys trace` uses them too. */
export abstract class HonestHost {
  constructor(protected readonly members: readonly number[]) {}

  abstract send(...message: Parameters<Host['send']>): void;

  broadcast(node: number, message: number, payload: Payload): void {
    for (const member of this.members) if (member !== node) this.send(node, member, message, payload);
  }
  emit(_node: number, _event: number, _payload: Payload): void {}
  canSync(): boolean {
    return true;
  }
  byzantineNodes(): readonly number[] {
    return [];
  }
  instanceOf(_node: number): Instance | undefined {
    return undefined;
  }
}
