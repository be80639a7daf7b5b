import { numberWith } from '../../base/csv.ts';
import { getOrInsert } from '../../base/get-or-insert.ts';
import { nearest } from '../../base/nearest.ts';
import { printableLine } from '../../base/printable.ts';
import { listed } from '../../base/units.ts';
import type { Unread } from '../../findings/unread.ts';
import { latencyOfKm } from '../../language/model/network/distance.ts';
import type { NetworkMap } from '../../language/model/network/map.ts';
import { unitOf } from '../latency-table.ts';
import { splitUnit } from '../table.ts';
import { findJoinedDucts, keyOfName } from './duct-names.ts';
import { FieldLog } from './field-log.ts';
import { type Fields, fieldKey, fieldOf, findKey, nested } from './fields.ts';
import { readAccessRate } from './figures.ts';
import { type Direction, LinkList, type LinkRow } from './link-list.ts';
import { failAtLine, limitCount, MapError } from './map-error.ts';

export interface MapOptions {
  /** Headings, or numbers from 1. */
  readonly columns?: readonly (string | number)[];
  readonly zones?: string;
  readonly isOneWay?: boolean;
  readonly ducts?: string;
}

interface MapNode {
  readonly id: string;
  /** Where it is first mentioned. */
  readonly at: number;
  isDeclared: boolean;
  label: string;
  zone: string;
  latitude: number;
  longitude: number;
  uplink: number;
  downlink: number;
}

export const maxNameLength = 200;

const timeUnits = [
  ['milliseconds', 1e6],
  ['microseconds', 1e3],
  ['seconds', 1e9],
] as const;

/** Collects the nodes and links that a reader finds. Nodes are numbered in the order of their first mention. Throws MapError. */
export class MapBuilder {
  readonly nodeLog: FieldLog = new FieldLog();
  readonly linkLog: FieldLog = new FieldLog();
  readonly links: LinkList;
  /** Whether a `latency` without a unit is in seconds rather than ms. */
  countsSeconds = false;
  private readonly nodes: MapNode[] = [];
  private readonly positions = new Map<string, number>();
  private readonly nodeFields = new Set<string>();
  private isOnEarth = true;
  private hasAllLatencies = true;

  /** @param lineOf turns the reader's own kind of place, which the methods take as `at`, into a line. */
  constructor(
    private readonly options: MapOptions,
    private readonly lineOf: (at: number) => number,
    private readonly noun: 'column' | 'attribute' = 'attribute',
  ) {
    this.links = new LinkList(this.linkLog, options.ducts);
  }

  fail(at: number, problem: string, help?: string): never {
    return failAtLine(this.lineOf(at), problem, help);
  }

  has(id: string): boolean {
    return this.positions.has(id);
  }

  /** For formats that list each node once. */
  declare(id: string | undefined, fields: Fields, at: number): void {
    if (!id) this.fail(at, 'has a node without an id');
    const node = this.nodes[this.mention(id, at)] as MapNode;
    if (node.isDeclared) this.fail(at, `repeats the id \`${plainName(id)}\` of a node in line ${this.lineOf(node.at)}`);
    node.isDeclared = true;
    this.describe(id, fields, at);
  }

  describe(id: string, fields: Fields, at: number): void {
    const node = this.nodes[this.mention(id, at)] as MapNode;
    if (fields.size === 0) return;
    this.nodeLog.see(fields, at);
    node.label = fieldOf(fields, 'label')?.trim() ?? node.label;
    node.latitude = this.readDegrees(fields, 'latitude', at) ?? node.latitude;
    node.longitude = this.readDegrees(fields, 'longitude', at) ?? node.longitude;
    node.uplink = this.readAccess(fields, 'uplink', at) ?? node.uplink;
    node.downlink = this.readAccess(fields, 'downlink', at) ?? node.downlink;
    if (this.options.zones === undefined) return;
    this.nodeLog.markRead(fieldKey(this.options.zones));
    const zone = fields.get(fieldKey(this.options.zones))?.trim();
    if (zone !== undefined && zone !== nested) node.zone = zone;
    for (const key of fields.keys()) this.nodeFields.add(key);
  }

  /**
   * @param ports what tells it from a parallel link, besides its fields.
   * @param direction its own, which comes before that of the graph.
   */
  link(from: string | undefined, to: string | undefined, fields: Fields, at: number, ports: string = '', direction?: Direction): void {
    if (!from || !to) this.fail(at, "doesn't name both ends of its link");
    this.linkLog.see(fields, at);
    const latency = this.readLatency(fields, at);
    // A latency says more than a length, which then needs no note.
    const length = this.linkLog.take(fields, 'kilometers');
    this.hasAllLatencies &&= latency !== undefined;
    const ends = [this.mention(from, at), this.mention(to, at)] as const;
    this.links.add(...ends, latency ?? latencyOfKm(this.readLength(length, at)), fields, at, ports, direction);
  }

  /** @param unread what the reader of the format itself has left out. */
  finish(unread: readonly Unread[] = []): NetworkMap {
    const { nodes, options } = this;
    if (nodes.length === 0) throw new MapError('it has no nodes or links');
    const unknown = nodes.some(({ isDeclared }) => isDeclared) && nodes.find(({ isDeclared }) => !isDeclared);
    if (unknown) this.refuseUnknown(unknown);
    if (options.zones !== undefined && nodes.every(({ zone }) => zone === '')) {
      const known = this.nodeFields.size > 0 ? listed([...this.nodeFields], 12) : 'no attributes';
      throw new MapError(`no node has a \`${options.zones}\``, `Its nodes have ${known}.`);
    }
    if (!this.isOnEarth) for (const node of nodes) node.latitude = Number.NaN;
    const [names, links] = [this.names(), this.links.finish(options.isOneWay)];
    if (options.ducts !== undefined && !links.ducts) {
      const others = this.linkLog.listUnread().map(plainName);
      throw new MapError(`no link has a \`${options.ducts}\``, others.length > 0 ? `Its links have ${listed(others, 12)}.` : undefined);
    }
    const zones = options.zones === undefined ? [] : nodes.map(({ zone }) => zone);
    return {
      names,
      zones,
      latitudes: new Float64Array(nodes.map(({ latitude, longitude }) => (Number.isNaN(longitude) ? longitude : latitude))),
      longitudes: new Float64Array(nodes.map(({ latitude, longitude }) => (Number.isNaN(latitude) ? latitude : longitude))),
      ...(nodes.some(({ uplink }) => uplink > 0) && { uplinks: nodes.map(({ uplink }) => uplink) }),
      ...(nodes.some(({ downlink }) => downlink > 0) && { downlinks: nodes.map(({ downlink }) => downlink) }),
      hasAllLatencies: this.hasAllLatencies,
      ...links,
      unread: [
        ...this.listUnread('links', this.linkLog),
        ...this.listUnread('nodes', this.nodeLog),
        ...this.listRows('repeated-links', this.links.repeated, names),
        ...this.listRows('blank-ducts', this.links.withoutDucts, names),
        ...this.listRows('one-way-links', this.links.withoutReturn, names),
        ...this.listJoinedDucts(),
        ...this.listAlike('nodes', names, (name) => name.toLowerCase()),
        ...this.listAlike('zones', zones, keyOfName),
        ...unread,
      ],
    };
  }

  private listUnread(of: 'links' | 'nodes', log: FieldLog): Unread[] {
    const names = log.listUnread();
    const odd = log.oddValues.map(
      ({ problem, key, at }): Unread => ({ kind: 'values', problem, field: log.spell(key), line: this.lineOf(at) }),
    );
    return names.length > 0 ? [{ kind: 'fields', of, noun: this.noun, names }, ...odd] : odd;
  }

  private listRows(kind: 'repeated-links' | 'blank-ducts' | 'one-way-links', rows: readonly LinkRow[], names: readonly string[]): Unread[] {
    const [first] = rows;
    if (!first) return [];
    const ends = [names[first.from] as string, names[first.to] as string] as const;
    return [{ kind, ends, line: this.lineOf(first.at), count: rows.length }];
  }

  private listJoinedDucts(): Unread[] {
    const { ductPlaces, ductKey = '' } = this.links;
    const value = findJoinedDucts([...ductPlaces.keys()]);
    if (value === undefined) return [];
    return [{ kind: 'joined-ducts', value, field: this.linkLog.spell(ductKey), line: this.lineOf(ductPlaces.get(value) ?? 0) }];
  }

  /** The first two different values of nodes that have the same key, which is a common slip in a spreadsheet. */
  private listAlike(of: 'nodes' | 'zones', values: readonly string[], keyOf: (value: string) => string): Unread[] {
    const spellings = new Map<string, string>();
    for (const [position, value] of values.entries()) {
      const earlier = getOrInsert(spellings, keyOf(value), () => value);
      if (earlier === value) continue;
      const names = [plainName(earlier.slice(0, maxNameLength)), plainName(value.slice(0, maxNameLength))] as const;
      return [{ kind: 'alike-names', of, names, line: this.lineOf((this.nodes[position] as MapNode).at) }];
    }
    return [];
  }

  private refuseUnknown({ id, at }: MapNode): never {
    const declared = this.nodes.filter(({ isDeclared }) => isDeclared);
    const near =
      declared.find(({ label }) => label === id)?.id ??
      nearest(
        id,
        declared.map((node) => node.id),
      );
    return this.fail(
      at,
      `has a link to \`${plainName(id)}\`, which isn't the id of a node`,
      near ? `Did you mean \`${plainName(near)}\`?` : undefined,
    );
  }

  private mention(id: string, at: number): number {
    const known = this.positions.get(id);
    if (known !== undefined) return known;
    if (id.length > maxNameLength) this.fail(at, `has a name of more than ${maxNameLength} characters`);
    const none = Number.NaN;
    const node = { id, at, isDeclared: false, label: '', zone: '', latitude: none, longitude: none, uplink: none, downlink: none };
    limitCount('node', this.nodes.push(node));
    this.positions.set(id, this.nodes.length - 1);
    return this.nodes.length - 1;
  }

  /** Drawings have pixels in these fields. */
  private readDegrees(fields: Fields, meaning: 'latitude' | 'longitude', at: number): number | undefined {
    const written = this.nodeLog.take(fields, meaning);
    if (written === undefined) return undefined;
    const degrees = readSigned(written.replace(/\u00b0$/, ''));
    if (Number.isNaN(degrees)) this.fail(at, `has a ${meaning} that isn't a number`);
    const isInRange = meaning === 'latitude' ? Math.abs(degrees) <= 90 : degrees >= -180 && degrees <= 360;
    if (this.isOnEarth && !isInRange) this.nodeLog.reject('degrees', findKey(fields, meaning) ?? meaning, at);
    this.isOnEarth &&= isInRange;
    return degrees;
  }

  private readAccess(fields: Fields, meaning: 'uplink' | 'downlink', at: number): number | undefined {
    const written = this.nodeLog.take(fields, meaning);
    if (written === undefined) return undefined;
    const rate = readAccessRate(written.slice(0, maxNameLength));
    if (rate > 0 && Number.isFinite(rate)) return rate;
    this.nodeLog.reject('access', findKey(fields, meaning) ?? meaning, at);
    return undefined;
  }

  private readLatency(fields: Fields, at: number): number | undefined {
    for (const [meaning, usual] of timeUnits) {
      const written = this.linkLog.take(fields, meaning);
      if (written === undefined) continue;
      const [digits, unit] = splitUnit(written);
      const bare = this.countsSeconds && findKey(fields, meaning) === 'latency' ? 1e9 : usual;
      const latency = readSigned(digits) * (unit ? (unitOf(unit) ?? Number.NaN) : bare);
      return latency >= 0 && latency <= 3600e9 ? Math.round(latency) : this.fail(at, "has a latency that isn't a time from 0 to an hour");
    }
    return undefined;
  }

  private readLength(written: string | undefined, at: number): number {
    if (written === undefined) return Number.NaN;
    const km = readSigned(written.replace(/\s?km$/i, ''));
    return km >= 0 && km <= 4e8 ? km : this.fail(at, "has a length that isn't a number of kilometers");
  }

  private names(): string[] {
    const { nodes } = this;
    const labels = readLabels(nodes.map(({ label }) => label));
    if (labels) return labels;
    const names = new Set<string>();
    for (const [position, { id, at }] of nodes.entries()) {
      if (names.add(plainName(id)).size === position) this.fail(at, 'has a name that looks the same as an earlier one');
    }
    return [...names];
  }
}

/** The labels as names. Null unless every node has a different one. */
export function readLabels(labels: readonly string[]): string[] | null {
  const names = new Set(labels.every((label) => label !== '' && label.length <= maxNameLength) ? labels.map(plainName) : []);
  return names.size === labels.length ? [...names] : null;
}

function readSigned(written: string): number {
  const digits = written.replace(/^-/, '');
  const size = numberWith(digits.lastIndexOf(',') > digits.lastIndexOf('.') ? ',' : '.', digits) ?? Number.NaN;
  return written.startsWith('-') ? -size : size;
}

/** Messages set names in backticks, inside which an editor or a pull request takes nothing for Markdown. */
export function plainName(text: string): string {
  return /^[\w.-]*$/.test(text) ? text : printableLine(text.normalize().replace(/\s+/g, ' ').replaceAll('`', "'"));
}
