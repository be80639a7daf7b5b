import type { Span } from '../../../base/source.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import { endpointOf } from '../locations.ts';
import { addressesIn } from './addresses.ts';
import type { ObservedCall } from './observed.ts';
import type { Edge, Part, Topology } from './topology.ts';
import { isAuxiliary } from './topology.ts';

/* Infers which part calls which. The user's annotations come first, then addresses, stated edges and observed calls. */

export interface Dependencies {
  readonly edges: readonly Edge[];
  /** The names that match no part, by where they occur. */
  readonly unknown: readonly UnknownName[];
}

export interface UnknownName {
  readonly kind: 'address' | 'annotation' | 'observed';
  readonly name: string;
  readonly user?: Part;
  readonly at: Span;
}

const none: Dependencies = { edges: [], unknown: [] };

export function dependenciesOf(topology: Topology, calls: readonly ObservedCall[]): Dependencies {
  const { parts, stated } = topology;
  const observed = observedEdges(parts, calls);
  const others = Map.groupBy([...stated, ...observed.edges], ({ from }) => from);
  const byName = Map.groupBy(parts, ({ name }) => name);
  const exposedSources = new Set(parts.flatMap((part) => (part.exposure ? part.settings() : [])).flatMap(({ source }) => source ?? []));
  const all = parts.map((from): Dependencies => {
    const [needed, preferred, ignored] = ['dsys-needs', 'dsys-prefers', 'dsys-ignores'].map((key) =>
      annotatedEdges(from, key, (name) => byName.get(name) ?? topology.resolve(name, from)),
    ) as [Dependencies, Dependencies, Dependencies];
    const addressed = addressedEdges(from, topology, exposedSources);
    const own = others.get(from) ?? [];
    const inferred = [...own.filter(({ isOptional }) => isOptional), ...addressed.edges, ...own].map((edge) =>
      isAuxiliary(edge.to) ? { ...edge, isOptional: true } : edge,
    );
    const edges = uniqueBy([...needed.edges, ...preferred.edges, ...inferred], ({ to }) => to);
    return {
      edges: edges.filter(({ to }) => to !== from && !ignored.edges.some((edge) => edge.to === to)),
      unknown: [
        ...needed.unknown,
        ...preferred.unknown,
        ...addressed.unknown.filter(({ name }) => !ignored.unknown.some((each) => each.name === name)),
      ],
    };
  });
  return { edges: all.flatMap(({ edges }) => edges), unknown: [...all, observed].flatMap(({ unknown }) => unknown) };
}

function annotatedEdges(from: Part, key: string, find: (name: string) => readonly Part[] | undefined): Dependencies {
  const annotation = from.annotation(key);
  if (!annotation) return none;
  const { value, at } = annotation;
  const names = value.split(/[\s,]+/).filter(Boolean);
  return {
    edges: names.flatMap((name) => find(name) ?? []).map((to) => ({ from, to, key, at, isOptional: key === 'dsys-prefers' })),
    unknown: names.filter((name) => !find(name)?.length).map((name) => ({ kind: 'annotation', name, user: from, at })),
  };
}

function addressedEdges(from: Part, { resolve }: Topology, exposedSources: ReadonlySet<unknown>): Dependencies {
  // A plain database calls nobody, even if it shares its variables with the application.
  const settings = from.clusters.some(({ isUnreplicated }) => isUnreplicated) ? [] : from.settings();
  if (settings.length === 0) return none;
  const found = settings.flatMap((setting) =>
    addressesIn(setting.key, setting.value).map((address) => ({ ...address, setting, targets: resolve(address.host, from) })),
  );
  // Settings that an entry point shares, and that name the reader itself, are a directory of all services rather than its own calls.
  const directories = new Set(
    found
      .filter(({ targets, setting }) => !from.exposure && targets?.includes(from) && exposedSources.has(setting.source))
      .map(({ setting }) => setting.source),
  );
  const lines = Map.groupBy(found, ({ line }) => line);
  const edges = found.flatMap(({ setting, line, targets = [], isListed, isTelemetry }) => {
    if (targets.includes(from)) return [];
    const alternatives = new Set(isListed ? lines.get(line)?.flatMap((each) => each.targets ?? []) : targets);
    return targets
      .filter(({ isStore }) => isStore || !directories.has(setting.source))
      .map((to): Edge => ({ from, to, key: setting.key, at: setting.at(line), isOptional: isTelemetry || alternatives.size > 1 }));
  });
  // Files have too many names of their own, such as the upstreams of a proxy.
  const unknown = found
    .filter(
      ({ targets, isCertain, isTelemetry, setting }) =>
        !targets && isCertain && !isTelemetry && !setting.isSecret && !setting.value.includes('\n'),
    )
    .filter(({ host }) => /^(?!localhost$)[^.]+$|\.svc\b/.test(host) && !from.isStore && host.split('.')[0] !== from.name)
    .map(({ host, setting, line }): UnknownName => ({ kind: 'address', name: host, user: from, at: setting.at(line) }));
  return { edges: edges.sort((a, b) => Number(a.isOptional) - Number(b.isOptional)), unknown };
}

function observedEdges(parts: readonly Part[], calls: readonly ObservedCall[]): Dependencies {
  if (calls.length === 0) return none;
  const plain = (name: string = ''): string => name.toLowerCase().replace(/[^a-z0-9]/g, '');
  const byName = Map.groupBy(parts, ({ name }) => plain(name));
  const byTraceName = Map.groupBy(parts, (part) => part.settings().find(({ key }) => /^(OTEL|JAEGER)_SERVICE_NAME$/.test(key))?.value);
  const find = (name: string): Part | undefined => {
    const same = byTraceName.get(name) ?? byName.get(plain(name)) ?? byName.get(plain(name.split('.')[0]));
    return same?.length === 1 ? same[0] : undefined;
  };
  return {
    edges: calls.flatMap((call) => {
      const [from, to] = [find(call.from), find(call.to)];
      return from && to ? [{ from, to, key: 'service graph', at: call.at, isOptional: false }] : [];
    }),
    unknown: calls.filter(({ to }) => !find(to)).map(({ to, at }) => ({ kind: 'observed', name: endpointOf(to), at })),
  };
}
