import { counted } from '../../base/units.ts';
import type { Unread } from '../../findings/unread.ts';
import { type DemandTable, maxDemands } from '../../language/model/demands.ts';
import { PairTable } from '../../language/model/network/edges.ts';
import { isTotal } from '../../language/model/totals.ts';
import { maxNameLength, plainName } from '../maps/builder.ts';
import { readRateUnit } from '../maps/figures.ts';
import { failAtLine, limitCount, MapError } from '../maps/map-error.ts';
import { readNumber, splitUnit } from '../table.ts';

export interface DemandReading {
  readonly table: DemandTable;
  readonly lineWithoutUnit: number | undefined;
  readonly unread: readonly Unread[];
}

export function limitDemands(count: number): void {
  if (count > maxDemands) throw new MapError(`it has more than ${counted(maxDemands, 'pair')}, which is the limit`);
}

/** `#N/A` and `?` don't count, because unknown traffic may be large. */
export const isNothing = (cell: string): boolean => /^[-\u2013\u2014]*$/.test(cell);

/** Collects the demands that a reader finds. Throws MapError. */
export class DemandBuilder {
  private readonly table: { [Key in Exclude<keyof DemandTable, 'times' | 'flows'>]: DemandTable[Key][number][] } = {
    names: [],
    nameLines: [],
    from: [],
    to: [],
    amounts: [],
    hasUnit: [],
  };
  private readonly positions = new Map<string, number>();
  private lineWithoutUnit: number | undefined;
  /** For each demand, its line and the numbers of its time and its flow. */
  private readonly lines: number[] = [];
  private readonly times: number[] = [];
  private readonly flows: number[] = [];

  mention(name: string | undefined, line: number): number {
    if (!name) failAtLine(line, 'lacks the name of a sender or receiver');
    const known = this.positions.get(name);
    if (known !== undefined) return known;
    if (name.length > maxNameLength) failAtLine(line, `has a name of more than ${maxNameLength} characters`);
    limitCount('node', this.table.names.push(plainName(name)));
    this.table.nameLines.push(line);
    return this.positions.set(name, this.positions.size).size - 1;
  }

  /**
   * @param usual the unit of a bare number, in bits per second.
   * @param time equal for the rows of one hour or other period.
   * @param flow equal for the rows whose other cells agree.
   */
  add(from: number, to: number, cell: string, line: number, usual?: number, time: number = 0, flow: number = 0): void {
    if (from === to || isNothing(cell)) return;
    const { table } = this;
    const [digits, suffix] = splitUnit(cell);
    const unit = suffix ? readRateUnit(suffix) : usual;
    const amount = readNumber(digits) * (unit ?? 1);
    if (!Number.isFinite(amount)) {
      const problem = `has \`${plainName(cell.slice(0, 40))}\` from \`${table.names[from]}\` to \`${table.names[to]}\`, which isn't a rate`;
      failAtLine(line, problem, 'Write a number of 0 or more, such as `250` or `2.5Gbps`, or leave it out.');
    }
    if (amount === 0) return;
    if (unit === undefined) this.lineWithoutUnit ??= line;
    limitDemands(table.amounts.push(amount));
    table.from.push(from);
    table.to.push(to);
    table.hasUnit.push(unit !== undefined);
    this.lines.push(line);
    this.times.push(time);
    this.flows.push(flow);
  }

  /** @param unread what the reader of the format itself has left out. */
  finish(unread: readonly Unread[] = []): DemandReading {
    const { table, lineWithoutUnit, times, flows } = this;
    if (table.amounts.length === 0)
      throw new MapError('it has no traffic', 'Write rows such as `a,b,5Gbps`, or a matrix with names in its first row and column.');
    const hasTimes = times.some((time) => time !== times[0]);
    return { table: { ...table, ...(hasTimes && { times, flows }) }, lineWithoutUnit, unread: [...unread, ...this.listRepeated()] };
  }

  private listRepeated(): Unread[] {
    const { names, from, to } = this.table;
    const endsOf = (row: number): [string, string] => [names[from[row] as number] as string, names[to[row] as number] as string];
    const lastTimes = new PairTable(names.length, from.length);
    const rows = [...Map.groupBy(from.keys(), (row) => this.times[row]).values()];
    const isRepeat = (row: number): boolean => {
      const pair = [from[row] as number, to[row] as number] as const;
      const isRepeated = lastTimes.get(...pair) === this.times[row];
      lastTimes.set(...pair, this.times[row] as number);
      return isRepeated && !endsOf(row).some(isTotal);
    };
    const repeated = rows.flatMap((ofTime) => ofTime.filter(isRepeat));
    const [first] = repeated;
    if (first === undefined) return [];
    return [{ kind: 'repeated-pairs', ends: endsOf(first), line: this.lines[first] as number, count: repeated.length }];
  }
}
