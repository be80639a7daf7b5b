import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Call } from '../../execution/simulator/clients/calls.ts';
import type { Exchange } from './workloads/workload.ts';

export interface OpenRequest {
  readonly call: Call;
  /** The attempt that a refusal would be about. */
  readonly attempt: number;
  /** Its record, if the protocol has a workload. */
  exchange?: Exchange;
}

/** As in Maelstrom, a client stays with one node, has one open request at a time, and numbers its requests from 1. */
export interface Client {
  readonly name: string;
  readonly node: number;
  lastId: number;
  open: OpenRequest | null;
}

/** The clients that the programs of one cluster see. They are numbered from `c1`, and a new one appears if those of a node are all waiting. */
export class Clients {
  private readonly byName = new Map<string, Client>();
  private readonly idle = new Map<number, Client[]>();

  named(name: string): Client | undefined {
    return this.byName.get(name);
  }

  open(node: number, request: OpenRequest): Client {
    const client = this.idle.get(node)?.shift() ?? { name: `c${this.byName.size + 1}`, node, lastId: 0, open: null };
    this.byName.set(client.name, client);
    client.lastId++;
    client.open = request;
    return client;
  }

  close(client: Client): void {
    client.open = null;
    getOrInsert(this.idle, client.node, () => []).push(client);
  }
}
