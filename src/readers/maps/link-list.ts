import { isBlank } from '../../base/csv.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { PairTable } from '../../language/model/network/edges.ts';
import type { NetworkMap } from '../../language/model/network/map.ts';
import { maxMapSize } from '../limits.ts';
import { readNumber, splitUnit } from '../table.ts';
import { noDuct, splitDucts } from './duct-names.ts';
import type { FieldLog } from './field-log.ts';
import { type Fields, fieldKey, findKey } from './fields.ts';
import { findBandwidthUnit, readBandwidth, readBandwidthUnit } from './figures.ts';
import { limitCount } from './map-error.ts';

/** Which way a link leads, seen from its source. */
export type Direction = 'forward' | 'back' | 'both';

/** A figure that the file lacks is NaN. */
interface Link {
  from: number;
  to: number;
  readonly at: number;
  latency: number;
  metric: number;
  bandwidth: number;
  loss: number;
  readonly direction: Direction | undefined;
  /** Its ports, circuit or other names. */
  readonly identity: string;
  ducts: readonly string[];
  /** Whether it names a duct, or says that it has none. */
  statesDucts: boolean;
  isMerged: boolean;
}

export type LinkRow = Readonly<Pick<Link, 'from' | 'to' | 'at'>>;

type LinkColumns = Pick<
  NetworkMap,
  'from' | 'to' | 'isOneWay' | 'latencies' | 'metrics' | 'bandwidths' | 'losses' | 'ducts' | 'merged' | 'selfLoops'
>;

const noDucts: readonly string[] = [];

/** The links of a map. Other tools mean other things by `metric` and `bandwidth`, so an odd value is reported, not refused. */
export class LinkList {
  /** Whether the file says that it has no parallel links. */
  isStrict = false;
  /** Whether the file says that links without a direction of their own are one-way. */
  isDirected = false;
  /** After `finish`, the links without a way back, unless the user has asked for one-way links. */
  withoutReturn: readonly LinkRow[] = [];
  /** After `finish`, the parallel links that nothing tells from an earlier one. */
  readonly repeated: LinkRow[] = [];
  /** After `finish`, the links whose duct is left open. */
  withoutDucts: readonly LinkRow[] = [];
  /** Where each duct is first named. */
  readonly ductPlaces: Map<string, number> = new Map();
  /** The field that has the ducts. */
  readonly ductKey: string | undefined;
  private readonly rows: Link[] = [];
  private readonly ductsByCell = new Map<string, readonly string[]>();
  private readonly units = new Map<string, number | null>();
  /** The first field that had each figure. */
  private readonly keys: { metric?: string | undefined; bandwidth?: string } = {};

  constructor(
    private readonly log: FieldLog,
    ducts: string | undefined,
  ) {
    this.ductKey = ducts === undefined ? undefined : fieldKey(ducts);
  }

  add(from: number, to: number, latency: number, fields: Fields, at: number, ports: string, direction?: Direction): void {
    const [metric, bandwidth, loss] = [this.readMetric(fields), this.readBandwidth(fields, at), this.readLoss(fields, at)];
    const [identity, ducts] = [ports + this.log.identify(fields), this.readDucts(fields, at)];
    const statesDucts = this.ductKey === undefined || ducts.length > 0 || fields.get(this.ductKey)?.trim().toLowerCase() === noDuct;
    limitCount(
      'link',
      this.rows.push({ from, to, at, latency, metric, bandwidth, loss, direction, identity, ducts, statesDucts, isMerged: false }),
    );
  }

  /** @param asked the option `one_way`, which overrides what the file says. */
  finish(asked: boolean | undefined): LinkColumns {
    const written = this.rows.filter(({ from, to }) => from !== to);
    const isDeclared = asked === undefined && written.some((link) => this.directionOf(link) !== 'both');
    const isOneWay = asked ?? isDeclared;
    const rows = isDeclared ? written.flatMap((link) => splitDirections(link, this.directionOf(link))) : written;
    for (const group of groupRepeated(rows, isOneWay)) {
      this.mergeTwins(group);
      this.findRepeated(group);
    }
    this.repeated.sort((a, b) => a.at - b.at);
    const links = rows.filter(({ isMerged }) => !isMerged);
    if (isDeclared) this.withoutReturn = listWithoutReturn(links);
    this.withoutDucts = links.filter(({ statesDucts }) => !statesDucts);
    const { metric: metricKey } = this.keys;
    const odd = links.find(({ metric }) => Number.isNaN(metric));
    if (metricKey && odd) this.log.reject('metric', metricKey, odd.at);
    return {
      from: links.map(({ from }) => from),
      to: links.map(({ to }) => to),
      isOneWay,
      latencies: links.map(({ latency }) => latency),
      ...(metricKey && !odd && { metrics: links.map(({ metric }) => metric) }),
      ...(links.some(({ bandwidth }) => bandwidth > 0) && { bandwidths: links.map(({ bandwidth }) => bandwidth) }),
      ...(links.some(({ loss }) => loss > 0) && { losses: links.map(({ loss }) => loss) }),
      ...(links.some(({ ducts }) => ducts.length > 0) && { ducts: links.map(({ ducts }) => ducts) }),
      merged: rows.length - links.length,
      selfLoops: this.rows.length - written.length,
    };
  }

  private directionOf({ direction }: Link): Direction {
    return direction ?? (this.isDirected ? 'forward' : 'both');
  }

  /** A fraction, as in Shadow's graphs, unless the cell or the heading has a `%`. */
  private readLoss(fields: Fields, at: number): number {
    const text = this.log.take(fields, 'loss');
    if (text === undefined) return 0;
    const key = findKey(fields, 'loss') as string;
    const isPercent = text.endsWith('%') || this.log.spell(key).includes('%');
    const loss = readNumber(text.replace(/ ?%$/, '')) / (isPercent ? 100 : 1);
    if (loss <= 1) return loss;
    this.log.reject('loss', key, at);
    return 0;
  }

  private readMetric(fields: Fields): number {
    const text = this.log.take(fields, 'metric');
    if (text === undefined) return Number.NaN;
    this.keys.metric ??= findKey(fields, 'metric');
    const metric = readNumber(text);
    return Number.isInteger(metric) && metric >= 1 && metric < 2 ** 32 ? metric : Number.NaN;
  }

  /** A field whose name has a unit, or is `bandwidth`, comes before `capacity` or `speed`, which can mean other things. */
  private readBandwidth(fields: Fields, at: number): number {
    let vague: string | undefined;
    for (const [key, text] of fields) {
      const usual = getOrInsert(this.units, key, () => findBandwidthUnit(key) ?? null);
      if (usual === null || isBlank(text.trim())) continue;
      if (key !== 'bandwidth' && Number.isNaN(usual)) {
        vague ??= key;
        continue;
      }
      const bandwidth = this.readBandwidthOf(fields, key, at);
      if (bandwidth > 0) return bandwidth;
    }
    return vague === undefined ? Number.NaN : this.readBandwidthOf(fields, vague, at);
  }

  /** The unit is in the cell, or else in the name of the field, or else in a field of its own. */
  private readBandwidthOf(fields: Fields, key: string, at: number): number {
    const { log } = this;
    const text = fields.get(key)?.trim() ?? '';
    const unitKey = findKey(fields, 'unit') ?? '';
    const beside = unitKey === '' ? Number.NaN : readBandwidthUnit(fields.get(unitKey)?.trim() ?? '');
    const usual = this.units.get(key) || beside;
    if (usual === beside) log.markRead(unitKey);
    log.markRead(key);
    const bandwidth = text.length > 200 ? Number.NaN : readBandwidth(text, usual);
    if (bandwidth > 0 && Number.isFinite(bandwidth)) {
      this.keys.bandwidth ??= key;
      return bandwidth;
    }
    const problem = /\d,\d{3}(?!\d)/.test(text) ? 'mark' : 'bandwidth';
    log.reject(splitUnit(text)[1] || usual ? problem : 'unit', key, at);
    return Number.NaN;
  }

  private readDucts(fields: Fields, at: number): readonly string[] {
    if (this.ductKey === undefined) return noDucts;
    this.log.markRead(this.ductKey);
    const cell = fields.get(this.ductKey) ?? '';
    return getOrInsert(this.ductsByCell, cell, () => {
      const names = splitDucts(cell);
      for (const name of names) if (!this.ductPlaces.has(name)) this.ductPlaces.set(name, at);
      return names;
    });
  }

  private findRepeated(group: readonly Link[]): void {
    const seen = new Set<string>();
    for (const link of group.filter(({ isMerged }) => !isMerged)) {
      const key = `${link.latency} ${link.metric} ${link.bandwidth} ${link.loss} ${link.ducts} ${link.identity}`;
      if (seen.has(key)) this.repeated.push(link);
      seen.add(key);
    }
  }

  /** Both ends may list their parallel links in different orders, so twins are matched by their figures. */
  private mergeTwins(group: readonly Link[]): void {
    const first = group[0] as Link;
    const forth = group.filter((link) => (this.isStrict ? link === first : link.from === first.from)).sort(compareFigures);
    const back = group.filter((link) => (this.isStrict ? link !== first : link.from !== first.from)).sort(compareFigures);
    for (const [rank, twin] of back.entries()) {
      const link = this.isStrict ? first : forth[rank];
      if (link) this.merge(link, twin);
      else [twin.from, twin.to] = [first.from, first.to];
    }
  }

  private merge(link: Link, twin: Link): void {
    twin.isMerged = true;
    if (twin.ducts.length > 0) link.ducts = [...new Set([...link.ducts, ...twin.ducts])];
    link.loss = Math.max(link.loss, twin.loss);
    link.statesDucts ||= twin.statesDucts;
    if (Number.isNaN(link.latency) || twin.latency > link.latency) link.latency = twin.latency;
    for (const figure of ['metric', 'bandwidth'] as const) {
      const problem = figure === 'metric' ? 'metric-direction' : 'direction';
      if (Math.abs(link[figure] - twin[figure]) > 0) this.log.reject(problem, this.keys[figure] ?? figure, twin.at);
      if (Number.isNaN(link[figure]) || twin[figure] < link[figure]) link[figure] = twin[figure];
    }
  }
}

function splitDirections(link: Link, direction: Direction): Link[] {
  if (direction === 'forward') return [link];
  const back = { ...link, from: link.to, to: link.from };
  return direction === 'back' ? [back] : [link, back];
}

function listWithoutReturn(links: readonly Link[]): Link[] {
  const rows = new PairTable(maxMapSize.node, links.length);
  for (const [row, { from, to }] of links.entries()) rows.set(from, to, row);
  return links.filter(({ from, to }) => rows.get(to, from) < 0);
}

function compareFigures(a: Link, b: Link): number {
  const byDucts = Number(`${a.ducts}` > `${b.ducts}`) - Number(`${a.ducts}` < `${b.ducts}`);
  return a.bandwidth - b.bandwidth || a.metric - b.metric || a.latency - b.latency || byDucts;
}

/** The rows of each pair of nodes that has several. */
function groupRepeated(rows: readonly Link[], isOneWay: boolean): Iterable<Link[]> {
  const firstRows = new PairTable(maxMapSize.node, rows.length);
  const groups = new Map<number, Link[]>();
  rows.forEach((link, row) => {
    const one = isOneWay ? link.from : Math.min(link.from, link.to);
    const other = link.from + link.to - one;
    const first = firstRows.get(one, other);
    if (first < 0) firstRows.set(one, other, row);
    else getOrInsert(groups, first, () => [rows[first] as Link]).push(link);
  });
  return groups.values();
}
