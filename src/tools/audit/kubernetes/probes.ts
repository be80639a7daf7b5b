import type { CatalogueEntry } from '../catalogue.ts';
import { machineOf } from '../listings/listing.ts';
import { type Clause, clause } from '../statements.ts';
import type { Candidate } from './configuration.ts';
import type { Field } from './documents.ts';
import { ownContainers } from './unread.ts';
import { dig, entriesOf, itemsOf, textOf, wholeOf } from './values.ts';
import { containersOf, type Workload } from './workloads.ts';

/* Compares a workload's probes with the ports that its product listens on. */

export interface Probing {
  readonly doubts: readonly Clause[];
  readonly assumed: readonly string[];
  /** Whether its probes are known to succeed before a member has rejoined. */
  readonly isEarly: boolean;
}

/** Whether a probe only runs a command such as `true`, or discards the result of its only command. */
export function alwaysSucceeds(probe: unknown): boolean {
  const command = itemsOf(dig(probe, 'exec', 'command'))
    .map(textOf)
    .join(' ');
  const script = command.replace(/^\S*sh +-\w*c /, '').trim();
  return /^((?!exec )[^;\n]*\|\| *)?((\/usr)?\/bin\/)?(true|:|exit 0|(echo|sleep)\b[\w '"]*);?$/.test(script);
}

/** Whether its pods have no sidecar. */
export function isAlone(workload: Workload): boolean {
  return (
    containersOf(workload).length === 1 && !itemsOf(workload.specs[0]?.get('initContainers')).some((each) => dig(each, 'restartPolicy'))
  );
}

/** Whether the input shows a ready pod, which proves that the workload's settings let it start. */
export function hasStarted(workload: Workload): boolean {
  return workload.pods?.some((pod) => pod?.isReady) ?? false;
}

interface Probe {
  readonly key: string;
  readonly isTcp: boolean;
  readonly path: string;
  readonly host: string;
  /** As written. It is empty for a command. */
  readonly port: string;
  /** Undefined if the container has no port with that name. */
  readonly number: number | undefined;
}

function probesOf(container: Field): readonly Probe[] {
  return ['readinessProbe', 'startupProbe', 'livenessProbe'].flatMap((key): readonly Probe[] => {
    const probe = container.get(key);
    if (entriesOf(probe).length === 0 || alwaysSucceeds(probe)) return [];
    const action = dig(probe, 'tcpSocket') ?? dig(probe, 'httpGet') ?? dig(probe, 'grpc');
    const [port = '', path = '', host = ''] = ['port', 'path', 'host'].map((field) => textOf(dig(action, field)));
    const declared = itemsOf(container.get('ports')).find((each) => dig(each, 'name') === port);
    return [{ key, isTcp: Boolean(dig(probe, 'tcpSocket')), path, host, port, number: wholeOf(dig(declared, 'containerPort') ?? port) }];
  });
}

/** @param isShown whether the input shows all addresses that the product listens on. */
export function compareProbes({ workload, configuration }: Candidate, { listens }: CatalogueEntry, isShown: boolean): Probing {
  const probes = workload.operated ? [] : ownContainers(workload).flatMap(probesOf);
  const urlsOf = (keys: readonly string[]): readonly string[] => keys.flatMap((key) => configuration.lookUp([key])?.value.split(',') ?? []);
  // Unless a probe names a host, the kubelet connects to the pod's IP address.
  const reaches = ({ number, host }: Probe, urls: readonly string[]): boolean =>
    urls.some((url) => url.endsWith(`:${number}`) && (host !== '' || machineOf(url) !== 'localhost'));
  const urls = listens ? urlsOf([listens.peers, listens.metrics, ...listens.clients]) : [];
  // A sidecar can answer a probe too, because the containers of a pod share its ports.
  const isCertain = isShown && isAlone(workload) && urls.every((url) => /:\d+$/.test(url));
  const doubts: Clause[] = [];
  const assumed: string[] = [];
  for (const probe of hasStarted(workload) ? [] : probes.filter(({ port }) => port !== '')) {
    const fails = `its \`${probe.key}\` can never succeed`;
    if (probe.number === undefined)
      doubts.push(clause(`unknown-port ${probe.key}`, [probe.port], `${fails}: the container has no port named \`${probe.port}\``));
    else if (listens && isCertain && probe.path !== '' && !new RegExp(listens.paths).test(probe.path))
      doubts.push(
        clause(
          `unknown-endpoint ${probe.key}`,
          [probe.path],
          `its \`${probe.key}\` requests a path that isn't one of the product's health endpoints`,
        ),
      );
    else if (!listens || reaches(probe, urls)) continue;
    else if (isCertain && probe.host === '')
      doubts.push(
        clause(
          `closed-port ${probe.key}`,
          [],
          `${fails}: nothing listens on port ${probe.number} of the pod's IP address; compare it with \`--${listens.clients[0]}\``,
          [probe.number],
        ),
      );
    else assumed.push(`the pods of \`${workload.name}\` listen on port ${probe.number}, which their probes use`);
  }
  const gates = probes.filter(({ key }) => key !== 'livenessProbe');
  const isShallow = (probe: Probe): boolean =>
    probe.isTcp || (listens !== undefined && new RegExp(listens.earlyPaths).test(probe.path) && reaches(probe, urlsOf([listens.metrics])));
  const areShallow = gates.length > 0 && gates.every(isShallow);
  if (areShallow && !listens)
    assumed.push(
      `a pod of \`${workload.name}\` only opens its port once it has rejoined, because its \`tcpSocket\` probe tests nothing else`,
    );
  return { doubts: doubts.slice(0, 1), assumed, isEarly: areShallow && listens !== undefined };
}
