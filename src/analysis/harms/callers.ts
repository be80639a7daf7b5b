import type { Fact, Subject } from '../../findings/explanation/explanation.ts';
import type { System } from '../../language/model/system.ts';
import { groupAndNodeNames } from '../wording/names.ts';

export interface Calling {
  readonly workload: string;
  readonly clients: readonly number[];
  /** The names under which a harm can concern these calls. */
  readonly callees: readonly (string | undefined)[];
}

/** Who calls the subject of a harm, or one of the other services and deployments that it has `affected`, and `suffers` from it. */
export function explainCallers(
  system: System,
  subject: Subject,
  affected: readonly string[] = [],
  suffers: (calling: Calling) => boolean = () => true,
): Fact[] {
  const harmed = new Set<string | undefined>([subject.name, ...affected]);
  const isHurt = ({ workload, callees }: Calling): boolean =>
    subject.kind === 'caller' ? workload === subject.name : callees.some((callee) => harmed.has(callee));
  const hurt = listCalling(system).filter((calling) => isHurt(calling) && suffers(calling));
  if (hurt.length === 0) return [];
  const names = [...new Set(hurt.map(({ workload }) => workload))];
  const arePlaced = hurt.every(({ clients }) => clients.length > 0);
  const clients = arePlaced ? hurt.flatMap((calling) => calling.clients) : [];
  return [{ kind: 'callers', names, clients: groupAndNodeNames(system, clients) }];
}

function listCalling({ workloads, traffic = [], services, deployments }: System): Calling[] {
  const ofServices = traffic.flatMap(({ workload, clients, callee }) =>
    callee.kind === 'service' ? { workload, clients, callees: [services[callee.service]?.name] } : [],
  );
  const ofOperations = workloads.flatMap(({ name: workload, clients, calls }) =>
    calls.map(({ deployment, operation }) => {
      const called = deployments[deployment]?.called;
      return { workload, clients, callees: [called, operation, `${called}.${operation}`] };
    }),
  );
  return [...ofServices, ...ofOperations];
}
