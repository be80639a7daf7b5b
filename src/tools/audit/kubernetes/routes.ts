import { below, listAt, type Resource } from './documents.ts';
import { textOf } from './values.ts';

export const routeKinds: readonly string[] = ['Ingress', 'HTTPRoute', 'GRPCRoute', 'Route'];

/** The Service to which a route sends requests. */
export interface Backend {
  readonly name: string;
  readonly namespace: string | null;
  /** A number or a name. Empty if the route gives none. */
  readonly port: string;
}

/** The backends of a route, in groups that share the same requests. Other objects have none. */
export function listBackends(route: Resource): readonly (readonly Backend[])[] {
  if (!routeKinds.includes(route.kind)) return [];
  const groups = [
    ...['defaultBackend', 'backend', 'to'].map((key) => [below(route, 'spec', key)]),
    ...listAt(route, 'spec', 'rules').flatMap((rule) => [
      listAt(rule, 'backendRefs'),
      ...listAt(rule, 'http', 'paths').map((path) => [below(path, 'backend')]),
    ]),
  ];
  return groups.map((group) =>
    group
      .map(({ get }) => ({
        name: textOf(get('service', 'name') ?? get('serviceName') ?? get('name')),
        namespace: textOf(get('namespace')) || route.namespace,
        port: textOf(get('service', 'port', 'number') ?? get('service', 'port', 'name') ?? get('servicePort') ?? get('port')),
      }))
      .filter(({ name }) => name !== ''),
  );
}
