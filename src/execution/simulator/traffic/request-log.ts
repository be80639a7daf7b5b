import { componentAt, type ServiceGraph, type Source } from '../../../analysis/services/graph.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { type CallOutcome, CallRecord } from '../clients/call-record.ts';
import { Digest } from '../digest.ts';
import type { Period } from '../summary/summary.ts';
import { type RequestOutcome, type RequestTable, type RequestTables, requestOutcomes } from '../trace/annex.ts';
import { WorkerLog } from './worker-log.ts';

export interface SentRequest {
  readonly source: Source;
  readonly arrival: number;
  /** -1 if the workload has no nodes. */
  readonly client: number;
  readonly record: CallRecord;
  readonly row: number;
}

/** Keeps the record of each component that gets requests, and their digest. Times are in ns. */
export class RequestLog {
  readonly digest: Digest = new Digest();
  /** By component: the requests of workloads or, if no workload calls it, those of other services. */
  readonly records = new Map<number, CallRecord>();
  /** The calls to a deployment are left out, because the run has made and recorded them already. */
  readonly sources: readonly Source[];
  readonly workers: WorkerLog | null;

  /** @param run from `measure_from` to the end. */
  constructor(
    private readonly graph: ServiceGraph,
    private readonly isTraced: boolean,
    readonly run: Period,
  ) {
    this.sources = graph.traffic?.sources.filter(({ component }) => componentAt(graph, component).kind !== 'deployment') ?? [];
    this.workers = isTraced ? new WorkerLog(graph, run.to) : null;
  }

  /** Returns the index of the source of its first client. The others follow in their order. */
  addCallers(source: Source): number {
    const record = this.recordOf(source.component);
    const first = record.sources.length;
    const line = this.sources.indexOf(source);
    for (const caller of source.clients.length > 0 ? source.clients : [-1])
      record.addSource({ caller, choices: 1, line, workload: source.workload, timeout: source.timeout });
    return first;
  }

  recordOf(component: number): CallRecord {
    return getOrInsert(this.records, component, () => new CallRecord(this.run, this.estimateRows(component)));
  }

  close({ source, arrival, client, record, row }: SentRequest, end: number, outcome: CallOutcome): void {
    record.close(row, outcome, end);
    this.digest.add(arrival, source.component, client);
    this.digest.add(end, Number(outcome === 'good'), 0);
  }

  /** Adds a request that one service has made to another. */
  addInner(service: number, start: number, end: number, outcome: CallOutcome): void {
    const record = this.recordOf(service);
    if (record.length === 0) record.addSource({ caller: -1, choices: Infinity });
    record.close(record.add(0, start, outcome), outcome, end);
  }

  finishTables(): RequestTables {
    return { requests: this.isTraced ? this.buildTable() : undefined, pools: this.workers?.finish() };
  }

  /** Random arrivals exceed their mean by four standard deviations in one run of 30,000, and the record then grows. */
  private estimateRows(component: number): number {
    const own = this.graph.traffic?.sources.filter((source) => source.component === component) ?? [];
    const mean = own.reduce((sum, { rate, start }) => sum + (rate * Math.max(0, this.run.to - start)) / 1e9, 0);
    return Math.ceil(mean + 4 * Math.sqrt(mean)) + own.length;
  }

  private buildTable(): RequestTable | undefined {
    const records = [...new Set(this.sources.map(({ component }) => this.recordOf(component)))];
    const length = records.reduce((sum, record) => sum + record.length, 0);
    if (length === 0) return undefined;
    const table: RequestTable = {
      sources: this.sources.map(({ workload, component }) => ({ workload, service: componentAt(this.graph, component).name })),
      source: new Int32Array(length),
      client: new Int32Array(length),
      start: new Float64Array(length),
      end: new Float64Array(length),
      outcome: new Uint8Array(length),
    };
    let at = 0;
    for (const record of records) {
      for (let row = 0; row < record.length; row++, at++) {
        const { line = -1, caller } = record.sourceOf(row);
        table.source[at] = line;
        table.client[at] = caller;
        table.start[at] = Math.round(record.startOf(row));
        table.end[at] = Math.round(record.endOf(row));
        table.outcome[at] = requestOutcomes.indexOf(this.nameOutcome(record, row, this.sources[line] as Source));
      }
    }
    return table;
  }

  private nameOutcome(record: CallRecord, row: number, { timeout }: Source): RequestOutcome {
    if (record.isGood(row)) return 'answered';
    return timeout === null && record.outcomeOf(row) === 'unanswered' && record.endOf(row) === this.run.to ? 'open' : 'timeout';
  }
}
