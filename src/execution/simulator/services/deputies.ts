/* One answer on each side of the network shows that a key is served. So in a large deployment, a few servers call for the others. */

import type { NodeStates } from './node-states.ts';
import type { Probe } from './probes.ts';

/** One slow or lossy server must not look like an outage. */
const deputiesPerGroup = 3;

/** Its multiples spread evenly, so that the deputies don't all come from the first zone. */
const goldenRatio = 0.618_033_988_749_895;

/** The servers that are on the same sides. */
interface Group {
  /** In the order in which they become deputies. */
  readonly members: readonly Probe[];
  /** False for servers that are on no side, because they are down or silent. */
  readonly isWorking: boolean;
}

export class Deputies {
  private readonly ranked: readonly Probe[];
  private sides: NodeStates['sides'] | undefined;
  private groups: readonly Group[] = [];
  private rounds = 0;

  /** @param interval the time between two rounds, in ns. */
  constructor(
    probes: readonly Probe[],
    private readonly interval: number,
  ) {
    const rankOf = ({ client }: Probe): number => (client * goldenRatio) % 1;
    this.ranked = probes.toSorted((a, b) => rankOf(a) - rankOf(b));
  }

  /** Sends one round of calls. */
  send(sides: NodeStates['sides'], now: number): void {
    if (sides !== this.sides) this.regroup(sides);
    for (const { members, isWorking } of this.groups) {
      if (isWorking) this.sendFor(members, now);
      else for (const probe of members) probe.send();
    }
    this.rounds += 1;
  }

  private regroup(sides: NodeStates['sides']): void {
    const sets = (sides ?? []).map((side) => new Set(side));
    const groups = Map.groupBy(this.ranked, ({ client }) => sets.flatMap((side, at) => (side.has(client) ? at : [])).join());
    this.groups = [...groups].map(([key, members]) => ({ members, isWorking: key !== '' }));
    this.sides = sides;
    for (const probe of this.ranked) probe.spared = [];
  }

  /** The deputies are the first servers whose answers keep up. While they are too few or silent, the others try in turn. */
  private sendFor(members: readonly Probe[], now: number): void {
    const freshest = members.reduce((best, each) => (each.answeredAt > best.answeredAt ? each : best));
    const { rhythm } = freshest.answers;
    const patience = 2 * rhythm;
    const deputies = members.filter(({ answeredAt }) => freshest.answeredAt - answeredAt <= patience).slice(0, deputiesPerGroup);
    const isCovered = deputies.length === deputiesPerGroup && now - freshest.answeredAt <= patience;
    // One call is enough for each batch of answers. While none comes, the callers together still try once a round.
    const stride = Math.max(1, Math.min(2 * deputiesPerGroup, Math.floor(rhythm / (2 * this.interval))));
    const firstInTurn = Math.floor(this.rounds / stride) * deputiesPerGroup;
    const isInTurn = (at: number): boolean => !isCovered && (at + firstInTurn) % members.length < deputiesPerGroup;
    // A server that is refused, or has never been answered, may be waiting to become the leader.
    const callers = members.filter((probe, at) => isInTurn(at) || probe.isRefused || probe.answers.isEmpty || deputies.includes(probe));
    const spared = members.filter((probe) => !callers.includes(probe));
    for (const probe of spared) probe.standBy();
    for (const [at, probe] of callers.entries()) {
      probe.spared = probe === deputies[0] ? spared : [];
      if (probe.isRefused || (this.rounds + at) % stride === 0) probe.send();
    }
  }
}
