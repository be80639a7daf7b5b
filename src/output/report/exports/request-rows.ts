import { type RequestTable, requestOutcomes } from '../../../execution/simulator/trace/annex.ts';
import { EventKind, type Trace } from '../../../execution/simulator/trace/trace.ts';

const columns = ['time', 'kind', 'node', 'peer', 'name', 'link', 'detail'] as const;
type Columns = Pick<Trace, (typeof columns)[number]>;

/** Turns the requests to services into the rows of calls. A workload whose clients are nowhere becomes a node of its own. */
export function addRequestRows(trace: Trace): Trace {
  const requests = trace.annex?.requests;
  if (!requests) return trace;
  const { sources, source, client, start, end, outcome } = requests;
  const workloads = listUnplacedWorkloads(requests);
  const standIns = sources.map(({ workload }) => trace.nodes.length + workloads.indexOf(workload));
  const firstLink = trace.link.reduce((most, link) => Math.max(most, link), -1) + 1;
  const rows = createColumns(trace.length + 2 * source.length);
  for (const column of columns) rows[column].set(trace[column]);
  let { length } = trace;
  const add = (request: number, kind: number, times: Float64Array): void => {
    const index = source[request] as number;
    rows.time[length] = times[request] as number;
    rows.kind[length] = kind;
    rows.node[length] = (client[request] === -1 ? standIns[index] : client[request]) as number;
    rows.name[length] = trace.names.length + index;
    rows.link[length] = firstLink + request;
    length += 1;
  };
  for (const [request, index] of outcome.entries()) {
    add(request, EventKind.call, start);
    if (requestOutcomes[index] === 'answered') add(request, EventKind.reply, end);
    if (requestOutcomes[index] === 'timeout') add(request, EventKind.giveUp, end);
  }
  return {
    ...trace,
    ...sortByTime(rows, length),
    length,
    nodes: [...trace.nodes, ...workloads.map((workload) => `workload ${workload}`)],
    zones: [...trace.zones, ...workloads.map(() => '')],
    names: [...trace.names, ...sources.map(({ service }) => service)],
  };
}

function listUnplacedWorkloads({ sources, source, client }: RequestTable): string[] {
  const unplaced = new Set(source.filter((_, request) => client[request] === -1));
  const workloads = sources.flatMap(({ workload }, index) => (unplaced.has(index) ? workload : []));
  return [...new Set(workloads)].sort();
}

function createColumns(length: number): Columns {
  const create = (): Int32Array => new Int32Array(length).fill(-1);
  const time = new Float64Array(length);
  return { time, kind: new Uint8Array(length), node: create(), peer: create(), name: create(), link: create(), detail: create() };
}

/** Rows of the same time keep their order. */
function sortByTime(rows: Columns, length: number): Columns {
  const order = Array.from({ length }, (_, row) => row).sort((a, b) => (rows.time[a] as number) - (rows.time[b] as number));
  const sorted = createColumns(length);
  for (const column of columns) sorted[column].set(order.map((row) => rows[column][row] as number));
  return sorted;
}
