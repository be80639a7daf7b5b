import { stringify } from 'lossless-json';
import type { Payload } from '../../compiler/program.ts';
import { OpaqueNode } from './opaque-node.ts';
import { type Service, services } from './services.ts';
import { exactMessage, type Line, lineOf } from './wire.ts';

/** Provides Maelstrom's services. They keep their data through any crash. */
export class ServiceNode extends OpaqueNode {
  private readonly services: ReadonlyMap<string, Service> = new Map(
    [...services].map(([name, create]) => [name, create((count) => this.cluster.host.pick(this.node, count))]),
  );

  message(_: number, payload: Payload, sender: number): void {
    const { dest } = payload as Line;
    const { src, body } = exactMessage(payload as Line);
    const reply = (this.services.get(dest) as Service)(String(src), body);
    const text = stringify({ src: dest, dest: this.cluster.ids.get(sender), body: { ...reply, in_reply_to: body.msg_id } }) as string;
    this.cluster.send(this.node, lineOf(text));
  }
}
