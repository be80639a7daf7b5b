import { DisjointSets } from '../../../base/disjoint-sets.ts';
import type { Budgets } from './budgets.ts';
import type { Candidate } from './configuration.ts';
import { mainImageOf } from './recognize.ts';
import type { Scheduler } from './spread.ts';
import type { Workload } from './workloads.ts';

/* Decides which workloads are members of one service, such as a replica set and its arbiter, or one StatefulSet for each zone. */

/** The end of a name such as `ingester-zone-a`, `dc1-rack1-sts` or `zk-eu-west-1a`. */
export const zoneSuffix = /-((zone|rack|az)-?[a-z0-9]{1,2}|[a-z]{2,12}-[a-z]+-?\d-?[a-z])(-sts)?$/;

export function lastWord({ name }: Workload): string {
  return name.slice(name.lastIndexOf('-') + 1);
}

/** Workloads that share any key are in the same group. */
export function grouped(candidates: readonly Candidate[], budgets: Budgets, scheduler: Scheduler): readonly (readonly Candidate[])[] {
  const sets = new DisjointSets(candidates.length);
  const firsts = new Map<string, number>();
  for (const [index, candidate] of candidates.entries()) {
    for (const key of keysOf(candidate, budgets, scheduler)) {
      const scoped = `${candidate.workload.resource.namespace ?? 'default'} ${key}`;
      const first = firsts.get(scoped);
      if (first === undefined) firsts.set(scoped, index);
      else sets.join(index, first);
    }
  }
  const groups = Map.groupBy(candidates.keys(), (index) => sets.find(index));
  return [...groups.values()].map((indices) => indices.map((index) => candidates[index] as Candidate));
}

function keysOf({ workload, entry, configuration }: Candidate, budgets: Budgets, scheduler: Scheduler): readonly string[] {
  const { name, labels, operated, resource, replicas } = workload;
  if (operated) return [`operated ${operated.product} ${operated.cluster}`];
  const said = resource.annotations['dsys-service'];
  if (said !== undefined) return [`said ${said}`];
  const product = entry?.name ?? mainImageOf(workload);
  const values = (entry?.identity ?? []).map((key) => configuration.lookUp([key])?.value ?? '');
  // A value with a variable can differ between pods that have the same text.
  const identity = values.some((value) => value !== '') && !values.some((value) => /^\$[({]?\w+[)}]?$/.test(value)) ? values.join() : '';
  const keys = zoneSuffix.test(name) ? [`zones ${identity} ${name.replace(zoneSuffix, '')}`] : [];
  if (entry?.product) {
    const release = labels['app.kubernetes.io/instance'] ?? labels.release ?? '';
    // Two clusters can have the same default name, such as `rs0`, so their names must at least begin alike.
    if (identity !== '') keys.push(`identity ${identity} ${release} ${name.split('-')[0]}`);
    if (entry.parts) keys.push(`parts ${Object.hasOwn(entry.parts, lastWord(workload)) ? name.slice(0, name.lastIndexOf('-')) : name}`);
    // A workload with one pod, or in one zone, is often only a slice of a service.
    if (entry.maxMembers !== 1 && (replicas === 1 || scheduler.boundTo(workload, 'zone')?.size === 1)) {
      const slice = workload.kind === 'StatefulSet' ? /(?<!shard)-([a-z]|\d)(-sts)?$/ : /-[a-z0-9]+$/;
      if (slice.test(name)) keys.push(`slices ${identity} ${name.replace(slice, '')}`);
      for (const budget of budgets.of(workload)) keys.push(`budget ${identity} ${budget.name}`);
    }
  }
  return keys.map((key) => `${product} ${key}`);
}

/** The words that the names of all workloads begin with. */
export function commonName(workloads: readonly Workload[]): string {
  const [first = [], ...others] = workloads.map(({ name }) => name.split('-'));
  const differing = first.findIndex((word, index) => others.some((words) => words[index] !== word));
  if (differing <= 0) return first.join('-');
  return first
    .slice(0, differing)
    .join('-')
    .replace(/-(zone|rack|az)$/, '');
}
