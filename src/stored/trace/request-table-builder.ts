import { type RequestOutcome, type RequestSource, type RequestTable, requestOutcomes } from '../../execution/simulator/trace/annex.ts';

type Column = Exclude<keyof RequestTable, 'sources'>;

export class RequestTableBuilder {
  private readonly rows: Record<Column, number[]> = { source: [], client: [], start: [], end: [], outcome: [] };

  get length(): number {
    return this.rows.source.length;
  }

  add(source: number, client: number, start: number, end: number, outcome: RequestOutcome): void {
    const { rows } = this;
    rows.source.push(source);
    rows.client.push(client);
    rows.start.push(Math.round(start));
    rows.end.push(Math.round(end));
    rows.outcome.push(requestOutcomes.indexOf(outcome));
  }

  /** Undefined if there is no request. */
  finish(sources: readonly RequestSource[]): RequestTable | undefined {
    const { rows } = this;
    if (this.length === 0) return undefined;
    return {
      sources,
      source: new Int32Array(rows.source),
      client: new Int32Array(rows.client),
      start: new Float64Array(rows.start),
      end: new Float64Array(rows.end),
      outcome: new Uint8Array(rows.outcome),
    };
  }
}
