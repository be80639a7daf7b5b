/* Finds the edits of Ingresses and routes that keep requests from reaching a Service. */

import { inBoth, sides, type Versions } from '../../../base/versions.ts';
import { canMeet, listAt, type Resource } from '../kubernetes/documents.ts';
import { type Backend, listBackends } from '../kubernetes/routes.ts';
import { textOf } from '../kubernetes/values.ts';

type Named = Pick<Backend, 'name' | 'namespace'>;

/** The names of the Services that an old route led to, and that no route of the new version leads to. */
export function listCutOff(route: Resource, now: readonly Resource[]): readonly string[] {
  const groups = listBackends(route);
  if (groups.length === 0) return [];
  const routed = now.flatMap(listBackends).flat();
  const lost = groups.filter((group) => !group.some((backend) => findNamed(routed, backend)));
  return [...new Set(lost.flat().map(({ name }) => name))];
}

/** What an edit does to a route, as predicates. */
export function describeRouteHarms(route: Versions<Resource>, all: Versions<readonly Resource[]>): readonly string[] {
  const backends = inBoth(route, (each) => listBackends(each).flat());
  if (backends.old.length === 0) return [];
  const services = inBoth(all, (own) => own.filter(({ kind }) => kind === 'Service'));
  const wasClosed = backends.old.filter((each) => lacksPort(each, services.old));
  const closed = backends.now
    .filter((each) => lacksPort(each, services.now) && !wasClosed.some(({ name, port }) => name === each.name && port === each.port))
    .map(({ name, port }) => `sends requests to the port \`${port}\`, which the Service \`${name}\` doesn't have`);
  const added = backends.now.filter((each) => !findNamed(backends.old, each));
  // A chart or an operator can make a Service, so an unknown one only counts in place of a known one.
  const known = inBoth(sides, (side) => backends[side].filter((each) => findNamed(services[side], each)).length);
  const missing = added
    .filter((each) => known.now < known.old && !findNamed(services.now, each))
    .map(({ name }) => `sends requests to the Service \`${name}\`, which isn't in these files`);
  const isRedirected = route.old.name === route.now.name && backends.now.length >= backends.old.length;
  const cutOff = (isRedirected ? [] : listCutOff(route.old, all.now)).map(
    (name) => `no longer leads to the Service \`${name}\`, and no other route in these files does`,
  );
  return [...new Set([...closed, ...missing, ...cutOff])];
}

function findNamed<T extends Named>(all: readonly T[], { name, namespace }: Named): T | undefined {
  return all.find((each) => each.name === name && canMeet(each.namespace, namespace));
}

function lacksPort(backend: Backend, services: readonly Resource[]): boolean {
  const service = findNamed(services, backend);
  if (!service || backend.port === '') return false;
  const ports = listAt(service, 'spec', 'ports').flatMap(({ get }) => [textOf(get('port')), textOf(get('name'))]);
  return ports.length > 0 && !ports.includes(backend.port);
}
