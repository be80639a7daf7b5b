// The annex of a trace as the tables of a trace file, in which nodes have names. See docs/reference/formats.md.

import {
  type FaultReach,
  type HopTable,
  type RequestTable,
  requestOutcomes,
  type ValueTable,
  type WaitTable,
} from '../../execution/simulator/trace/annex.ts';
import type { Trace } from '../../execution/simulator/trace/trace.ts';

type Names = readonly string[];

/** The records of each table by its name. `sample` is that of the file's header. */
export function listTables({ annex, nodes }: Trace, sample: number): Record<string, Iterable<unknown>> {
  if (!annex) return {};
  return {
    faults: annex.faults.map((reach) => nameReach(reach, nodes)),
    hops: listHops(annex.hops, nodes, sample),
    waits: annex.waits ? listWaits(annex.waits, nodes, sample) : [],
    values: annex.values ? listChanges(annex.values, nodes) : [],
    requests: annex.requests ? listRequests(annex.requests, nodes) : [],
  };
}

function nameReach(reach: FaultReach, nodes: Names): object {
  const name = (some: readonly number[]): Names => some.map((node) => nodes[node] as string);
  if (reach.kind === 'sides') return { link: reach.id, sides: reach.sides.map(name) };
  if (reach.kind === 'nodes') return { link: reach.id, nodes: name(reach.nodes) };
  return {
    link: reach.id,
    from: name(reach.from),
    to: name(reach.to),
    isOneWay: reach.isOneWay,
    ...(reach.copy !== undefined && { copy: reach.copy }),
  };
}

function* listHops({ message, from, to, start, end }: HopTable, nodes: Names, sample: number): Generator<unknown> {
  for (const [row, link] of message.entries()) {
    if (link % sample === 0) yield [start[row], end[row], lookUp(nodes, from[row]), lookUp(nodes, to[row]), link];
  }
}

function* listWaits({ message, node, time }: WaitTable, nodes: Names, sample: number): Generator<unknown> {
  for (const [row, link] of message.entries()) if (link % sample === 0) yield [time[row], lookUp(nodes, node[row]), link];
}

function* listChanges(table: ValueTable, nodes: Names): Generator<unknown> {
  const { variables, values, node, variable, index, removed, key, value } = table;
  for (const [row, time] of table.time.entries()) {
    const change = [time, lookUp(nodes, node[row]), lookUp(variables, variable[row]), lookUp(values, value[row])];
    yield index[row] === -1 ? change : [...change, index[row], removed[row], lookUp(values, key[row])];
  }
}

function* listRequests({ sources, source, client, start, end, outcome }: RequestTable, nodes: Names): Generator<unknown> {
  for (const [row, index] of source.entries()) {
    const { workload, service } = sources[index] ?? {};
    yield [start[row], end[row], lookUp(nodes, client[row]), workload, service, lookUp(requestOutcomes, outcome[row])];
  }
}

function lookUp<Item>(items: readonly Item[], index = -1): Item | null {
  return index < 0 ? null : (items[index] as Item);
}
