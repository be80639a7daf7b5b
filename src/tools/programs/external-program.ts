import { once } from '../../base/once.ts';
import type { Host, Instance, Payload, PayloadKind, Program } from '../../compiler/program.ts';
import type { Writer } from '../../compiler/runtime/writer.ts';
import type { DeploymentHost } from '../../execution/simulator/deployment-host.ts';
import { type ForeignProgram, ProgramFailure } from '../../execution/simulator/foreign-program.ts';
import type { UserProgram } from '../../execution/simulator/user-program.ts';
import { Cluster } from './cluster.ts';
import type { Boot } from './guest.ts';
import { javaScriptBoot } from './javascript/javascript-guest.ts';
import { ProgramNode } from './program-node.ts';
import { ServiceNode } from './service-node.ts';
import { supervise } from './supervisor.ts';
import { wasiBoot } from './wasi/wasi-guest.ts';
import { type Line, typeOf } from './wire.ts';

/**
 * Makes the nodes of an external protocol run a user's program. `compiled` has no handlers, but still provides the values of operations.
 * Its nodes exchange one kind of message, a line of JSON, and have one timer for the program's next deadline.
 */
export function externalProgram(compiled: Program, program: UserProgram | undefined): ForeignProgram {
  const boot = once((): Boot => bootOf(program));
  const clusters = new WeakMap<Host, Cluster>();
  const overrides: Partial<ForeignProgram> = {
    isMissing: program === undefined,
    messages: [{ name: 'message', fields: [], role: null, handled: true }],
    timers: ['event_loop'],
    supervise,
    anomaliesOf: (host) => clusters.get(host)?.anomalies() ?? null,
    typeOf: (payload) => typeOf(payload as Line),
    sizeOf: (_, payload) => (payload as Line).text.length,
    fieldsOf: () => [],
    instantiate(node: number, host: Host): Instance {
      const cluster = clusters.get(host) ?? new Cluster(host as DeploymentHost);
      clusters.set(host, cluster);
      return cluster.serviceNodes.includes(node) ? new ServiceNode(node, cluster) : new ProgramNode(node, cluster, boot);
    },
    writeFields(kind: PayloadKind, index: number, payload: Payload, out: Writer): void {
      if (kind === 'message') out.text(fieldsText(payload as Line));
      else compiled.writeFields(kind, index, payload, out);
    },
  };
  return Object.assign(Object.create(compiled), overrides);
}

function fieldsText({ body }: Line): string {
  const fields = Object.entries(body).filter(([key]) => key !== 'type');
  return fields.map(([key, value]) => `${key}: ${JSON.stringify(value)}`).join(', ');
}

function bootOf(program: UserProgram | undefined): Boot {
  if (program === undefined) throw new ProgramFailure('unsupported', 'no program was named for this external protocol');
  return program.code.kind === 'wasi' ? wasiBoot(program.code) : javaScriptBoot(program.code);
}
