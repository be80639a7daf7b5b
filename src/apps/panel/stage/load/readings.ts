// The load of every link at one moment, computed as the checks do.

import { nodeLabel } from '../../../../base/node-label.ts';
import { uniqueBy } from '../../../../base/unique-by.ts';
import { formatShare } from '../../../../base/units.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import { type Arcs, arcsOf } from '../../../../theory/paths/arcs.ts';
import { type Crossing, listCrossings, traceDetour } from '../../../../theory/paths/detours.ts';
import { gaugeAt, type LoadedNetwork, measureGauges, roundShare } from '../../../../theory/paths/gauges.ts';
import { type LoadMap, unpackFlows, unpackNetwork } from '../../../../theory/paths/load-map.ts';
import { type Condition, Faults } from '../faults.ts';

export interface Reading {
  readonly faults: Faults;
  /** The nodes that pass nothing on. */
  readonly down: readonly number[];
  /** By gauge: bits per second, and their share of the bandwidth. */
  readonly load: Float64Array;
  readonly shares: Float64Array;
  /** The gauges that carry something, the busiest first, with one direction of each link. */
  readonly busiest: readonly number[];
  readonly detour: readonly number[];
  /** Why the true loads may differ. */
  readonly doubt: string | null;
  readonly listCrossings?: (arc: number) => Crossing[];
}

/** If the only group has a longer name, links are named by indices alone. */
const maxGroupName = 8;

const silent: readonly (Condition | undefined)[] = ['crash', 'pause', 'omission', 'byzantine'];

export class Meter {
  readonly arcs: Arcs;
  /** The one or two arcs of each link. */
  readonly links: readonly (readonly number[])[];
  readonly usual: Reading;
  private readonly network: LoadedNetwork['network'];

  constructor(
    readonly map: LoadMap,
    readonly topology: TopologyView,
  ) {
    this.network = unpackNetwork(map.network);
    this.arcs = arcsOf(this.network, topology.nodes.length);
    this.links = [...Map.groupBy([...this.arcs.to.keys()], (arc) => `${this.arcs.linkOf(arc)}`).values()];
    this.usual = this.measure(new Faults([], topology));
  }

  read(faults: Faults): Reading {
    return faults.bands.length === 0 ? this.usual : this.measure(faults, this.usual);
  }

  readWorst(): Reading {
    const { worst, capacity } = this.map;
    const load = this.usual.load.map((usual, gauge) => Math.max(usual, (worst?.peaks[gauge]?.utilization ?? 0) * (capacity[gauge] ?? 0)));
    return { ...this.usual, ...this.rank(load), listCrossings: undefined, doubt: worst?.isExact ? null : 'other faults may do worse' };
  }

  /** The class of a share's color. */
  judge(share: number): 'bad' | 'warn' | 'hue-0' {
    if (share > 1) return 'bad';
    return share > (this.map.goal ?? 1) ? 'warn' : 'hue-0';
  }

  /** In whole percent, unless that would hide which side of a limit it is on. */
  format(share: number): string {
    const rounded = Math.round(100 * share) / 100;
    return rounded > 0 && this.judge(rounded) === this.judge(share) ? `${Math.round(100 * share)}%` : formatShare(share);
  }

  nameNode(node: number): string {
    return nodeLabel(this.topology.nodes[node]?.name ?? '');
  }

  nameGauge(gauge: number): string {
    const { kind, from, to } = gaugeAt(this.arcs, gauge);
    if (kind !== 'link') return `${kind} of ${this.nameNode(from)}`;
    const { nodes } = this.topology;
    const { group } = nodes[0]!;
    const isShortened = group.length > maxGroupName && nodes.at(-1)?.group === group;
    return [from, to].map((node) => (isShortened ? this.nameNode(node).replace(`${group}[`, '[') : this.nameNode(node))).join(' → ');
  }

  private measure(faults: Faults, usual?: Reading): Reading {
    const { network, topology } = this;
    const { traffic, members } = this.map;
    const down = [...topology.nodes.keys()].filter((node) => silent.includes(faults.conditionOf(node)));
    const own = traffic.find((each) => `${each.down}` === `${members.filter((node) => down.includes(node))}`);
    const sent = { network, nodeCount: topology.nodes.length, ...unpackFlows(own ?? traffic[0] ?? { flows: [] }) };
    const avoided = { down, isCut: this.findCuts(faults) };
    const lack = own ? "without the messages that can't be counted" : 'without the calls that move to other members';
    const doubt = own?.isKnown || traffic.length === 0 ? null : lack;
    const ranked = this.rank(measureGauges(sent, avoided));
    const gains = usual && ranked.load.map((rate, gauge) => rate - usual.load[gauge]!);
    return {
      faults,
      down,
      doubt,
      detour: gains ? traceDetour(sent, avoided, gains, ranked.busiest[0] ?? Infinity) : [],
      ...ranked,
      listCrossings: (arc) => listCrossings(sent, avoided, arc),
    };
  }

  /** `Faults` ignores the direction of a cut. */
  private findCuts({ bands }: Faults): (arc: number) => boolean {
    const { arcs } = this;
    const oneWay = bands.flatMap(({ kind, reach }) => (kind === 'partition' && reach?.kind === 'links' && reach.isOneWay ? reach : []));
    const twoWay = new Faults(
      bands.filter(({ reach }) => !oneWay.some((each) => each === reach)),
      this.topology,
    );
    return (arc) => {
      const { from, to, copy } = gaugeAt(arcs, arc);
      return (
        twoWay.stateOfLink(from, to, copy) === 'cut' ||
        oneWay.some((cut) => cut.from.includes(from) && cut.to.includes(to) && (cut.copy ?? copy) === copy)
      );
    };
  }

  private rank(load: Float64Array): Pick<Reading, 'load' | 'shares' | 'busiest'> {
    const { arcs, map } = this;
    const shares = load.map((rate, gauge) => roundShare(rate / (map.capacity[gauge] ?? Infinity)));
    const used = [...shares.keys()].filter((gauge) => shares[gauge]! > 0).sort((a, b) => shares[b]! - shares[a]!);
    return { load, shares, busiest: uniqueBy(used, (gauge) => `${gauge < arcs.to.length ? arcs.linkOf(gauge) : gauge}`) };
  }
}
