/**
 * Checks the history of append-only logs whose messages have offsets, as in Kafka. Offsets may have gaps, and a poll may
 * return any number of messages. The anomalies follow the description of Maelstrom's `kafka` workload.
 */

import { getOrInsert } from '../../base/get-or-insert.ts';
import { uniqueBy } from '../../base/unique-by.ts';

export type LogEntry = readonly [offset: number, message: number];

/** The part of a call that concerns one log. Times are in ns, and `end` is null without an acknowledgment. */
export type LogStep = {
  readonly call: number;
  readonly client: string;
  readonly key: string;
  readonly start: number;
  readonly end: number | null;
} & (
  | { readonly kind: 'send'; readonly message: number; readonly offset: number | null; readonly isRefused: boolean }
  | { readonly kind: 'poll'; readonly from: number; readonly entries: readonly LogEntry[] }
  | { readonly kind: 'commit' | 'list'; readonly offset: number }
);

type Step<Kind extends LogStep['kind']> = LogStep & { readonly kind: Kind };

export type LogAnomalyType =
  'unsent' | 'shared-offset' | 'duplicate' | 'nonmonotonic-send' | 'nonmonotonic-poll' | 'skip' | 'lost' | 'uncommitted';

export interface LogAnomaly {
  readonly type: LogAnomalyType;
  readonly key: string;
  readonly entry: LogEntry;
  /** The entry that it collides with, if any. */
  readonly other?: LogEntry;
  /** The calls that show it. */
  readonly calls: readonly number[];
}

export interface LogResult {
  readonly anomalies: readonly LogAnomaly[];
  /** The number of acknowledged messages that no poll returned. */
  readonly unread: number;
}

/** A call's claim that a message is at an offset. */
interface Sighting {
  readonly entry: LogEntry;
  readonly call: number;
}

/** @param quiet how long after the last send a poll must return a message that no other poll has returned, in ns. */
export function checkLogs(steps: readonly LogStep[], quiet: number): LogResult {
  const lastSend = steps.reduce((last, { kind, start, end }) => (kind === 'send' ? Math.max(last, end ?? start) : last), 0);
  const logs = [...Map.groupBy(steps, ({ key }) => key)].map(([key, own]) => new Log(key, own));
  return {
    anomalies: logs.flatMap((log) => log.anomalies(lastSend + quiet)),
    unread: logs.reduce((sum, log) => sum + log.unread.length, 0),
  };
}

class Log {
  readonly unread: readonly Sighting[];
  private readonly sends: readonly Step<'send'>[];
  private readonly polls: readonly Step<'poll'>[];
  private readonly sightings: readonly Sighting[];
  /** The first sighting at each offset, by offset. */
  private readonly known: readonly Sighting[];

  constructor(
    private readonly key: string,
    private readonly steps: readonly LogStep[],
  ) {
    this.sends = this.all('send');
    this.polls = this.all('poll');
    const sent = this.sends.flatMap(({ offset, message, call }): Sighting[] =>
      offset === null ? [] : [{ entry: [offset, message], call }],
    );
    const polled = this.polls.flatMap(({ entries, call }) => entries.map((entry) => ({ entry, call })));
    const seen = new Set(polled.map(({ entry }) => entry[1]));
    this.unread = sent.filter(({ entry }) => !seen.has(entry[1]));
    this.sightings = [...sent, ...polled];
    this.known = uniqueBy(this.sightings, ({ entry }) => entry[0]).sort((a, b) => a.entry[0] - b.entry[0]);
  }

  /** The causes come before the anomalies that they entail. */
  anomalies(settledAt: number): LogAnomaly[] {
    return [
      ...this.misplaced(),
      ...this.nonmonotonicSends(),
      ...this.polls.flatMap((poll) => this.disorderIn(poll) ?? []),
      ...this.lost(settledAt),
      ...this.uncommitted(),
    ];
  }

  private all<Kind extends LogStep['kind']>(kind: Kind): Step<Kind>[] {
    return this.steps.filter((step): step is Step<Kind> => step.kind === kind);
  }

  private between(type: LogAnomalyType, { entry, call }: Sighting, other: Sighting): LogAnomaly {
    return { type, key: this.key, entry, other: other.entry, calls: [other.call, call] };
  }

  /** An offset holds one message, and a message has at most one offset for each time that it was sent. */
  private misplaced(): LogAnomaly[] {
    const sends = Map.groupBy(this.sends, ({ message }) => message);
    const atOffset = new Map<number, Sighting>();
    const copies = new Map<number, Sighting[]>();
    return uniqueBy(this.sightings, ({ entry }) => entry.join()).flatMap((sighting): LogAnomaly[] => {
      const { entry, call } = sighting;
      const [offset, message] = entry;
      const tried = sends.get(message) ?? [];
      const allowed = tried.filter(({ isRefused }) => !isRefused).length;
      if (allowed === 0) return [{ type: 'unsent', key: this.key, entry, calls: [...tried.map((send) => send.call), call] }];
      const holder = getOrInsert(atOffset, offset, () => sighting);
      if (holder !== sighting) return [this.between('shared-offset', sighting, holder)];
      const places = getOrInsert(copies, message, () => []);
      return places.push(sighting) > allowed ? [this.between('duplicate', sighting, places[0] as Sighting)] : [];
    });
  }

  private nonmonotonicSends(): LogAnomaly[] {
    const latest = new Map<string, Sighting>();
    return this.sends.flatMap(({ client, offset, message, call }) => {
      if (offset === null) return [];
      const before = latest.get(client);
      const now: Sighting = { entry: [offset, message], call };
      latest.set(client, now);
      return before && offset < before.entry[0] ? [this.between('nonmonotonic-send', now, before)] : [];
    });
  }

  /** A poll must return the messages from its offset on, in order and without leaving one out. */
  private disorderIn({ from, entries, call }: Step<'poll'>): LogAnomaly | null {
    let next = from;
    for (const entry of entries) {
      const [offset] = entry;
      if (offset < next) return { type: 'nonmonotonic-poll', key: this.key, entry, calls: [call] };
      const skipped = this.firstFrom(next);
      if (skipped && skipped.entry[0] < offset) return this.between('skip', { entry, call }, skipped);
      next = offset + 1;
    }
    return null;
  }

  private lost(settledAt: number): LogAnomaly[] {
    const empty = this.polls.filter(({ start, entries }) => start >= settledAt && entries.length === 0);
    return this.unread.flatMap(({ entry, call }): LogAnomaly[] => {
      const poll = empty.findLast(({ from }) => from <= entry[0]);
      return poll ? [{ type: 'lost', key: this.key, entry, calls: [call, poll.call] }] : [];
    });
  }

  /** A consumer that starts at a listed offset must not miss a message that nobody has committed. */
  private uncommitted(): LogAnomaly[] {
    const commits = this.all('commit');
    return this.all('list').flatMap(({ offset, end, call }): LogAnomaly[] => {
      const highest = commits.reduce((most, commit) => (commit.start <= (end ?? 0) ? Math.max(most, commit.offset) : most), -1);
      const missed = this.firstFrom(highest + 1);
      if (!missed || missed.entry[0] >= offset) return [];
      return [{ type: 'uncommitted', key: this.key, entry: missed.entry, calls: [missed.call, call] }];
    });
  }

  private firstFrom(offset: number): Sighting | undefined {
    let [low, high] = [0, this.known.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.known[middle] as Sighting).entry[0] < offset) low = middle + 1;
      else high = middle;
    }
    return this.known[low];
  }
}
