/*
 * Replays a log that lacks some `receive` and `timeout` steps. Each node has its own candidates, so the difficulty is a message from an
 * inferred step, which exists for some candidates of its sender and not for others. There are two treatments:
 *
 * - A search (`narrow` or `wide`) delivers such a message only after it has discarded the sender's other candidates. A match is therefore
 *   a real run, but a failure proves nothing. The narrow search is faster, because it keeps few candidates and infers no duplicates.
 * - A `relaxed` replay delivers the messages of all candidates, and is repeated until it finds no new ones. It covers every real run, so
 *   its failure proves a mismatch, but a match proves nothing.
 */

import { CannotExplore } from '../../explorer/environment/cannot-explore.ts';
import { type Candidate, maxCandidates } from './candidate.ts';
import type { LogLine } from './log.ts';
import type { LogTranslator, Mail } from './log-translator.ts';
import { Contradiction, MissingFromLog, Replay } from './replay.ts';

const narrowCandidates = 10;
/** The longest chain of messages from inferred steps that a search tries in order to explain one line. */
const maxChain = 3;

/** By message, the number of its `send` lines minus the number of its `receive` lines. */
function balanceOf(log: readonly LogLine[], terms: LogTranslator): ReadonlyMap<string, number> {
  const balance = new Map<string, number>();
  for (const line of log) {
    if (line.event !== 'send' && line.event !== 'receive') continue;
    const key = terms.keyOf(line);
    balance.set(key, (balance.get(key) ?? 0) + (line.event === 'send' ? 1 : -1));
  }
  return balance;
}

export class GapReplay extends Replay {
  private readonly balance = balanceOf(this.log, this.terms);
  /** Whether the current line may rely on newly inferred steps. */
  private mayInfer = false;

  /** If no node can continue, the ordinary replay reports why. */
  protected override followOne(next: readonly LogLine[]): LogLine {
    for (let chain = -1; chain <= maxChain; chain++) {
      // Lines that need no missing step go first, so that as many messages as possible are available to the others.
      this.mayInfer = chain >= 0;
      if (this.advance(next, chain)) return this.current as LogLine;
    }
    return super.followOne(next);
  }

  /** Replays the next line of some node, after choosing senders' candidates for `chain` messages. Returns false if no line fits. */
  private advance(lines: readonly LogLine[], chain: number): boolean {
    if (chain <= 0) return lines.some((line) => this.isReady(line) && this.attempt(() => this.fits(line)));
    // In a relaxed replay, this makes the messages available, and there is nothing left to choose.
    const choices = this.members.map((node) =>
      this.statesBefore(
        node,
        lines.find((line) => this.terms.nodeOf(line.node) === node),
      ),
    );
    if (this.search === 'relaxed') return this.advance(lines, 0);
    return choices.some((states, at) =>
      [...new Set(states.flatMap(({ unlogged }) => unlogged))].some(
        (key) =>
          !this.mail.has(key) &&
          this.hasWork() &&
          this.attempt(() => {
            this.choose(
              this.members[at] as number,
              states.filter(({ unlogged }) => unlogged.includes(key)),
            );
            this.work += 5 * this.members.length;
            return this.advance(lines, chain - 1);
          }),
      ),
    );
  }

  /** A line that doesn't fit now may fit after other nodes have sent more messages. */
  private fits(line: LogLine): boolean {
    try {
      super.followOne([line]);
      return true;
    } catch (error) {
      if (!(error instanceof Contradiction) || this.invariants.isBroken) throw error;
      return false;
    }
  }

  /** Undoes an action if it fails, except that a relaxed replay keeps every message. */
  private attempt(action: () => boolean): boolean {
    const { mail, candidates } = this;
    const { size } = mail;
    this.candidates = new Map(candidates);
    if (action()) return true;
    this.candidates = candidates;
    if (this.search !== 'relaxed' && mail.size > size) for (const key of [...mail.keys()].slice(size)) mail.delete(key);
    return false;
  }

  /** Adds the states after missing steps. Without a line, these are the steps after the end of the node's log. */
  protected override statesBefore(node: number, line?: LogLine): readonly Candidate[] {
    let states = this.statesOf(node);
    const life = this.lives.get(node);
    // Only a running node takes steps. A restart has already been split into a crash and a recovery.
    if (life === 'down' || line?.event === 'recover' || (!life && (!line || line.event === 'start'))) return states;
    const { host, program, terms } = this;
    const instance = this.instances[node];
    const when = line ? `before line ${line.line}` : 'after its last line';
    const messages = [...this.mail].filter(([key, { to }]) => to === node && (this.search !== 'narrow' || this.balance.get(key) !== 0));
    const successors = (candidate: Candidate): readonly Candidate[] => {
      const infer = (what: string, act: () => void): readonly Candidate[] => {
        if (!this.hasWork()) {
          if (this.search === 'relaxed') throw new MissingFromLog('there are too many combinations of missing steps to try');
          return [];
        }
        const assumed = [...candidate.assumed, `${terms.nameOf(node)} ${what} ${when}`];
        return this.results(line ?? (this.current as LogLine), node, { ...candidate, assumed }, act, [], true);
      };
      return [
        ...messages.flatMap(([key, { from, message, payload }]) =>
          infer(`received ${terms.text(key, 'from')}`, () => instance?.message(message, payload, from)),
        ),
        ...candidate.timers.flatMap((timer) =>
          infer(`timed out \`${program.timers[timer]}\``, () => {
            host.timers.delete(timer);
            instance?.timeout(timer);
          }),
        ),
      ];
    };
    for (let gap = 0; gap < this.hidden && states.some((each) => each.gap >= gap); gap++) {
      const next = states.filter((each) => each.gap === gap && this.isIdle(each)).flatMap(successors);
      states = this.distinct([...states, ...next].sort((a, b) => a.assumed.length - b.assumed.length));
    }
    return states;
  }

  /** A search can skip a step that it can't replay, such as one that reads a clock, but a relaxed replay must cover every step. */
  protected override results(...step: Parameters<Replay['results']>): readonly Candidate[] {
    try {
      return super.results(...step);
    } catch (error) {
      if (!(error instanceof MissingFromLog || error instanceof CannotExplore)) throw error;
      if (this.search === 'relaxed') throw new MissingFromLog('a missing step may depend on a clock or a random number');
      step[4].push(error.message);
      return [];
    }
  }

  private hasWork(): boolean {
    return this.work < 20_000 + 100 * this.log.length;
  }

  protected override take(node: number, after: readonly Candidate[]): void {
    if (!this.mayInfer && !this.statesOf(node).some(({ assumed }) => after.some((each) => each.assumed === assumed)))
      throw new Contradiction();
    const states = after.map((each) => ({ ...each, gap: 0, unlogged: each.unlogged.filter((key) => !this.mail.has(key)) }));
    if (this.search === 'relaxed') super.take(node, states);
    else this.choose(node, states);
  }

  /** Keeps the most promising candidates, and makes the messages that all of them have sent available. */
  private choose(node: number, states: readonly Candidate[]): void {
    const best = [...states]
      .sort((a, b) => this.awaited(b).length - this.awaited(a).length)
      .slice(0, this.search === 'narrow' ? narrowCandidates : maxCandidates);
    this.candidates.set(node, best);
    for (const key of best[0]?.unlogged ?? []) {
      if (best.every(({ unlogged }) => unlogged.includes(key))) this.mail.set(key, this.owedMail.get(key) as Mail);
    }
  }

  /** The messages of a candidate that another node's log needs. */
  private awaited({ unlogged }: Candidate): readonly string[] {
    return [...new Set(unlogged)].filter((key) => (this.balance.get(key) ?? 0) < 0 && !this.mail.has(key));
  }

  protected override keyOf(candidate: Candidate): string {
    return super.keyOf(candidate) + this.awaited(candidate);
  }
}
