import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { Edge, Part, Topology } from '../application/topology.ts';
import { addressSettingsOf } from './address-settings.ts';
import type { Resource } from './documents.ts';
import { canMeet, listAt } from './documents.ts';
import type { Manifests } from './manifests.ts';
import { entryOfImage, mainImageOf } from './recognize.ts';
import { listBackends, routeKinds } from './routes.ts';
import { LabelIndex } from './selector.ts';
import type { Service } from './services.ts';
import { entriesOf, textOf } from './values.ts';
import type { Workload } from './workloads.ts';
import { type Inventory, isStateful } from './workloads.ts';

/* Follows host names to Services, and their selectors to workloads. */

const applicationLabels = ['app.kubernetes.io/part-of', 'application', 'app.kubernetes.io/instance', 'release'];
/** The Services that an operator makes aren't in the input. They are named after their cluster, as docs/guides/audit.md lists. */
const operatorSuffix = /-(rw|ro|r|primary|client|svc|headless|kafka-bootstrap|kafka-brokers|es-http)$/;

export function topologyOf({ services, workloads, inventory }: Manifests): Topology {
  const groups = Map.groupBy(services, (service) => service.whole ?? service);
  const homes = new Map(
    [...groups.values()].flatMap((group) => group.flatMap((service) => service.workloads.map((each) => [each, group] as const))),
  );
  const index = once(() => new LabelIndex(workloads));
  const selected = (selector: unknown, { namespace }: Resource): readonly Service[][] =>
    [
      ...new Set(
        index()
          .selected(selector)
          .filter(({ resource }) => canMeet(resource.namespace, namespace))
          .map((each) => homes.get(each)),
      ),
    ].filter((group) => group !== undefined);
  const backends = new Map<Resource, readonly Service[][]>();
  const behind = (service: Resource): readonly Service[][] =>
    getOrInsert(backends, service, () => {
      const matchLabels = service.get('spec', 'selector');
      return entriesOf(matchLabels).length === 0 ? [] : selected({ matchLabels }, service);
    });
  const doors = new Map<readonly Service[], Door>();
  for (const { service, route } of exposedServices(inventory)) {
    const own = behind(service);
    for (const group of own)
      if (!doors.has(group))
        doors.set(group, own.length === 1 ? { exposure: 'alone', name: route } : { exposure: 'shared', name: route ?? service.name });
  }
  const hasNamespaces = new Set(workloads.flatMap(({ resource }) => resource.namespace ?? [])).size > 1;
  const parts = new Map([...groups.values()].map((group) => [group, partOf(group, doors.get(group), hasNamespaces, inventory)]));
  const partsOf = (found: readonly Service[][]): readonly Part[] => found.map((group) => parts.get(group) as Part);
  const namespaces = new Map([...parts].map(([[service], part]) => [part, service?.workloads[0]?.resource.namespace ?? null]));
  const operated = Map.groupBy(homes.keys(), (workload) => workload.operated?.cluster);
  const resolve = (host: string, home: string | null, aliases: readonly Resource[] = []): readonly Part[] | undefined => {
    const words = host.replace(/\.svc(\..*)?$/, '').split('.');
    // The name of a StatefulSet's pod comes before that of its Service.
    const [name = '', namespace = home, more] = words.length > 1 && /-\d+$/.test(words[0] as string) ? words.slice(1) : words;
    if (more !== undefined || /\.(com|org|net|io)$/.test(host)) return undefined;
    const service = inventory.named('Service', name, namespace);
    if (service?.get('spec', 'type') === 'ExternalName')
      return aliases.includes(service) ? undefined : resolve(textOf(service.get('spec', 'externalName')), namespace, [...aliases, service]);
    if (service && behind(service).length > 0) return partsOf(behind(service));
    const workload = (operated.get(name) ?? operated.get(name.replace(operatorSuffix, '')))?.find(({ resource }) =>
      canMeet(resource.namespace, namespace),
    );
    return workload && partsOf([homes.get(workload) as Service[]]);
  };
  return {
    unit: 'pod',
    parts: [...parts.values()],
    stated: inventory.ofKind('NetworkPolicy').flatMap((policy) => allowedCalls(policy, (selector) => partsOf(selected(selector, policy)))),
    resolve: (host, caller) => resolve(host, namespaces.get(caller) ?? null),
  };
}

/** How requests reach a workload from outside. Workloads with the same `name` are one application. */
interface Door {
  readonly exposure: Part['exposure'];
  readonly name: string | undefined;
}

function partOf(group: readonly Service[], door: Door | undefined, hasNamespaces: boolean, inventory: Inventory): Part {
  const [{ whole, cluster }] = group as [Service];
  const workloads = [...new Set(group.flatMap((service) => service.workloads))];
  const first = workloads[0] as Workload;
  const label = applicationLabels.map((key) => first.resource.labels[key] ?? first.labels[key]).find(Boolean) ?? door?.name;
  const image = mainImageOf(first);
  return {
    name: whole?.name ?? cluster.name,
    at: cluster.at,
    image,
    clusters: group.map((service) => service.cluster),
    isStore:
      cluster.isUnreplicated ||
      cluster.isUnclustered ||
      cluster.signers !== undefined ||
      isStateful(first) ||
      first.exclusiveClaim !== undefined ||
      entryOfImage(image) !== undefined,
    application: label && hasNamespaces ? `${first.resource.namespace ?? 'default'}/${label}` : label,
    exposure: door?.exposure,
    annotation(key) {
      const resource = workloads.find((each) => each.resource.annotations[key] !== undefined)?.resource;
      return resource && { value: resource.annotations[key] as string, at: resource.at('metadata', 'annotations', key) };
    },
    settings: once(() => workloads.flatMap((workload) => addressSettingsOf(workload, inventory))),
  };
}

/** The Services that take requests from outside, each with the name of its route if that has several. */
function exposedServices(inventory: Inventory): readonly { readonly service: Resource; readonly route?: string | undefined }[] {
  const routes = routeKinds.flatMap((kind) => inventory.ofKind(kind));
  const routed = routes.flatMap((route) => {
    const backends = listBackends(route).flat();
    const services = new Set(backends.flatMap(({ name, namespace }) => inventory.named('Service', name, namespace) ?? []));
    return [...services].map((service) => ({ service, route: services.size > 1 ? route.name : undefined }));
  });
  const published = inventory.ofKind('Service').filter(({ get }) => /^(LoadBalancer|NodePort)$/.test(textOf(get('spec', 'type'))));
  return [...routed, ...published.map((service) => ({ service }))];
}

/** A rule that admits exactly one workload to exactly one other shows a call. Wider rules show nothing. */
function allowedCalls(policy: Resource, select: (selector: unknown) => readonly Part[]): readonly Edge[] {
  const only = (selector: unknown): Part | undefined => {
    const [part, other] = entriesOf(selector).length === 0 ? [] : select(selector);
    return other ? undefined : part;
  };
  const to = only(policy.get('spec', 'podSelector'));
  return listAt(policy, 'spec', 'ingress')
    .flatMap((rule) => listAt(rule, 'from'))
    .flatMap((peer) => {
      const from = peer.get('namespaceSelector') ? undefined : only(peer.get('podSelector'));
      return from && to ? [{ from, to, key: 'NetworkPolicy', at: peer.at('podSelector'), isOptional: false }] : [];
    });
}
