import type { ServiceGraph, Source } from '../../../analysis/services/graph.ts';
import { type Congested, uncongested } from '../../../analysis/services/timeline/state.ts';
import type { Hop } from '../../../analysis/services/traffic/hops.ts';
import { visitsOf } from '../../../analysis/services/traffic/visits.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Attempt } from './journeys.ts';
import type { NodeQueue } from './node-queue.ts';

/** What is congested from one change until the next. */
export interface CongestedPhase extends Congested {
  readonly from: number;
}

/** Whether a source times out is decided again after this many attempts. */
const attemptsPerVerdict = 50;

/** For up to this many timeouts, chance alone can make the waits at busy nodes add up to more than one. */
const timeoutsByChance = 10;

/** Tells since when most attempts have been late. */
class Spell {
  since: number = Infinity;
  /** How many more attempts have been late than on time since the `onset`, which can lie in an earlier batch. */
  private lead: number = 0;
  private onset: number = Infinity;
  private batch = { all: 0, late: 0, since: Infinity };

  /** Returns whether it has decided again. */
  count(sent: number, isLate: boolean): boolean {
    const { batch } = this;
    batch.late += Number(isLate);
    if (isLate && this.lead === 0) this.onset = sent;
    this.lead = Math.min(attemptsPerVerdict / 2, Math.max(0, this.lead + (isLate ? 1 : -1)));
    if (isLate) batch.since = Math.min(batch.since, this.onset, sent);
    if (++batch.all < attemptsPerVerdict) return false;
    this.since = 2 * batch.late > batch.all ? Math.min(this.since, batch.since) : Infinity;
    this.batch = { all: 0, late: 0, since: Infinity };
    return true;
  }
}

/** Reads from the real queues and attempts what the checks compute: which nodes are jammed, and which services time out. */
export class CongestionWatch {
  readonly phases: CongestedPhase[] = [];
  private readonly spells = new Map<Source, readonly [withoutWaits: Spell, withWaits: Spell]>();
  /** Since when the attempts of a source have been slow, which only shows once they end. */
  private readonly late = new Map<Source, number>();

  /** When the latest late attempt to each component was sent. A verdict comes up to two batches after that. */
  private readonly lastLate = new Map<number, number>();

  /** For each jammed node, the nodes with which it shares the calls of a need. */
  private readonly pools = new Map<number, readonly number[]>();

  constructor(
    private readonly graph: ServiceGraph,
    private readonly queues: ReadonlyMap<number, NodeQueue>,
  ) {}

  get current(): Congested {
    return this.phases.at(-1) ?? uncongested;
  }

  count(source: Source, sent: number, { now, waited, longestWait, failure }: Attempt): void {
    const timeout = source.timeout ?? Infinity;
    const [slow, queued] = getOrInsert(this.spells, source, () => [new Spell(), new Spell()] as const);
    const isSlow = failure === 'rejected' || now - sent - waited > timeout;
    slow.count(sent, isSlow);
    // A single wait beyond the timeout shows as a jam.
    const isLate = isSlow || (now - sent > timeout && longestWait <= timeout);
    if (isLate) this.lastLate.set(source.component, sent);
    if (!queued.count(sent, isLate)) return;
    const since = Math.min(slow.since, sent - queued.since > timeoutsByChance * timeout ? queued.since : Infinity);
    if (since < Infinity) getOrInsert(this.late, source, () => since);
    else this.late.delete(source);
  }

  /** Returns whether anything has changed. */
  look(now: number, hopsOf: (source: Source) => readonly Hop[]): boolean {
    const { current } = this;
    const jammed = new Set<number>();
    for (const [node, queue] of this.queues) if (queue.isJammedAt(now)) jammed.add(node);
    if (jammed.size + this.late.size + current.jammed.size + current.timingOut.size === 0) return false;
    this.spreadJams(jammed, hopsOf);
    const timingOut = new Set([...this.late.keys()].map(({ component }) => component));
    if (`${[...jammed]} ${[...timingOut]}` === `${[...current.jammed]} ${[...current.timingOut]}`) return false;
    const onsets = [...this.late].flatMap(([{ component }, since]) => (current.timingOut.has(component) ? [] : since));
    const ends = [...current.timingOut].flatMap((component) => (timingOut.has(component) ? [] : (this.lastLate.get(component) ?? now)));
    const hasOnlyEnded = ends.length > 0 && onsets.length === 0 && `${[...jammed]}` === `${[...current.jammed]}`;
    const from = hasOnlyEnded ? Math.max(...ends) : Math.min(now, ...onsets);
    this.phases.push({ from: Math.max(this.phases.at(-1)?.from ?? 0, from), jammed, timingOut });
    return true;
  }

  /** Nobody answers in place of a node that is only slow, so its pool is jammed as a whole, even after a switch has left it. */
  private spreadJams(jammed: Set<number>, hopsOf: (source: Source) => readonly Hop[]): void {
    const { graph, pools } = this;
    for (const node of pools.keys()) if (!jammed.has(node)) pools.delete(node);
    if (jammed.size === 0) return;
    const visits = (graph.traffic?.sources ?? []).flatMap((source) => [...visitsOf(graph, hopsOf(source)).values()]);
    for (const { pool, nodes } of visits.map(({ station }) => station)) {
      const awaited = pool.routing === 'one' ? nodes.slice(0, 1) : nodes;
      if (pool.choices === undefined) for (const node of awaited) if (jammed.has(node)) pools.set(node, nodes);
    }
    for (const node of [...pools.values()].flat()) jammed.add(node);
  }
}
