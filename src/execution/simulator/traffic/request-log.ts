import { componentAt, type ServiceGraph, type Source } from '../../../analysis/services/graph.ts';
import { Digest } from '../digest.ts';
import type { Period } from '../summary/summary.ts';
import type { RequestOutcome, RequestTables } from '../trace/annex.ts';
import { RequestTableBuilder } from '../trace/request-table-builder.ts';
import { WorkerLog } from './worker-log.ts';

export interface SentRequest {
  readonly source: Source;
  readonly arrival: number;
  readonly client: number;
}

/** Records how each request of a workload has ended. Times are in ns. */
export class RequestLog {
  readonly digest: Digest = new Digest();
  /** By component, the arrivals of the first and the last request that got no answer. */
  readonly failures = new Map<number, Period>();
  /** The calls to a deployment are left out, because the run has made and recorded them already. */
  readonly sources: readonly Source[];
  readonly workers: WorkerLog | null;
  private readonly table: RequestTableBuilder | null;

  constructor(
    private readonly graph: ServiceGraph,
    isTraced: boolean,
    end: number,
  ) {
    this.sources = graph.traffic?.sources.filter(({ component }) => componentAt(graph, component).kind !== 'deployment') ?? [];
    this.table = isTraced ? new RequestTableBuilder() : null;
    this.workers = isTraced ? new WorkerLog(graph, end) : null;
  }

  add({ source, arrival, client }: SentRequest, end: number, outcome: RequestOutcome): void {
    this.digest.add(arrival, source.component, client);
    this.digest.add(end, Number(outcome === 'answered'), 0);
    if (outcome !== 'answered') this.addFailure(source.component, arrival);
    if (!this.table) return;
    const index = this.sources.indexOf(source);
    if (index >= 0) this.table.add(index, client, arrival, end, outcome);
  }

  finishTables(): RequestTables {
    const sources = this.sources.map(({ workload, component }) => ({ workload, service: componentAt(this.graph, component).name }));
    return { requests: this.table?.finish(sources), pools: this.workers?.finish() };
  }

  private addFailure(component: number, arrival: number): void {
    const { from = arrival, to = arrival } = this.failures.get(component) ?? {};
    this.failures.set(component, { from: Math.min(from, arrival), to: Math.max(to, arrival) });
  }
}
