import { type Instance, type Program, RuntimeFailure } from '../../../compiler/program.ts';
import { linksOf } from '../../../execution/simulator/network/links.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import { CannotExplore } from '../../explorer/environment/cannot-explore.ts';
import { drawsBesidesDelays, drawsThatMatter } from '../../explorer/environment/random-draws.ts';
import { Choices } from '../../explorer/nodes/choices.ts';
import { RecordingError } from '../calls.ts';
import { MismatchError } from '../value-converter.ts';
import { type Candidate, maxCandidates } from './candidate.ts';
import type { LogLine } from './log.ts';
import { type CrashEffects, LogHost } from './log-host.ts';
import { LogInvariants } from './log-invariants.ts';
import { lastStepsBeforeCrashes, mergeLines } from './log-order.ts';
import type { LogTranslator, Mail } from './log-translator.ts';
import type { ReplayInput, ReplayResult } from './replay-types.ts';
import { differenceText, gapTexts, verbs } from './replay-words.ts';

/** The log contradicts the protocol at a line. */
export class Contradiction extends Error {}
/** The log lacks a value that a handler needs. */
export class MissingFromLog extends Error {}

/** Reports a name or value that the protocol doesn't have as an error in this line of the log. */
export function atLine({ file, line }: LogLine, read: () => void): void {
  try {
    read();
  } catch (error) {
    throw error instanceof MismatchError ? new RecordingError(error.message, line, file) : error;
  }
}

/**
 * Replays each node's log lines through its handlers, tracking the set of states that the node can be in. Each node's
 * lines are in order. Across nodes only causality counts: a message is received after it was sent, and timestamps are
 * ignored.
 */
export class Replay {
  private readonly choices = new Choices();
  readonly host: LogHost;
  protected readonly instances: (Instance | undefined)[] = [];
  protected candidates = new Map<number, readonly Candidate[]>();
  /** The messages that can be received, by key. */
  protected readonly mail: Map<string, Mail>;
  /** The messages that any candidate has sent, by key. */
  protected readonly owedMail = new Map<string, Mail>();
  private readonly logged: ReadonlySet<string>;
  /** Nodes whose log shows the messages that they send. */
  private readonly senders: ReadonlySet<string>;
  /** Nodes that sent messages to members, although their log has no `send` line. */
  private readonly silentSenders = new Set<number>();
  /** By answer, the line of the step that gave it. */
  private readonly answers = new Map<string, { readonly line: LogLine; readonly id: string }>();
  /** The status of each node that has taken a step. */
  protected readonly lives = new Map<number, 'up' | 'down'>();
  /** The nodes that have started. A node that is down from the beginning starts later rather than recovering. */
  private readonly started = new Set<number>();
  private steps = 0;
  /** A measure of the time spent, in runs of a handler. */
  protected work = 0;
  /** The line that is being replayed. */
  protected current: LogLine | null = null;

  readonly invariants: LogInvariants;
  protected readonly members: readonly number[];
  protected readonly program: Program;
  protected readonly terms: LogTranslator;
  protected readonly hidden: number;
  protected readonly search: ReplayInput['search'];
  protected readonly log: readonly LogLine[];
  private readonly lastBeforeCrash: ReadonlySet<LogLine>;

  constructor(input: ReplayInput, crashes: CrashEffects) {
    const { system, deployment, program, terms, log, hidden } = input;
    const protocol = system.protocols[deployment.protocol] as ProtocolCode;
    const reals = drawsThatMatter(protocol).length > 0 ? 'more' : drawsBesidesDelays(protocol) ? 'compared' : 'delays';
    this.members = deployment.members;
    this.program = program;
    this.terms = terms;
    this.hidden = hidden;
    this.search = input.search;
    this.mail = input.mail ?? new Map();
    this.log = log;
    this.lastBeforeCrash = lastStepsBeforeCrashes(log);
    this.host = new LogHost(this.members, linksOf(system), this.choices, crashes, reals);
    this.logged = new Set(log.map(({ node }) => node));
    this.senders = new Set(log.filter(({ event }) => event === 'send').map(({ node }) => node));
    for (const node of this.members) {
      const instance = program.instantiate(node, this.host);
      this.instances[node] = instance;
      this.candidates.set(node, [
        {
          state: instance.save(),
          timers: [],
          owed: [],
          replies: [],
          overtaken: 0,
          missedSyncs: 0,
          assumed: [],
          gap: 0,
          isInferred: false,
          unlogged: [],
          changed: new Map(),
        },
      ]);
    }
    const { instances, lives, logged } = this;
    this.invariants = new LogInvariants(input, { instances, lives, logged, stateOf: (node) => this.onlyStateOf(node) });
  }

  run(): ReplayResult {
    const result = { lines: this.log.length, at: null, why: null, notChecked: [] };
    try {
      mergeLines(this.log, (next) => this.followOne(next));
    } catch (error) {
      const failed = { ...result, steps: this.steps, at: this.current, why: (error as Error).message, assumed: [] };
      if (error instanceof Contradiction) return { ...failed, verdict: 'refused' };
      if (error instanceof MissingFromLog) return { ...failed, verdict: 'undecided' };
      if (error instanceof CannotExplore) return { ...failed, verdict: 'undecided', why: `${error.message}; log them as \`random\`` };
      throw error;
    }
    for (const node of this.candidates.keys()) {
      const unshown = this.unshownReply(node);
      if (unshown) return { ...result, steps: this.steps, at: unshown.line, why: unshown.why, assumed: [], verdict: 'refused' };
    }
    const violation = this.invariants.checkOtherOrders();
    if (violation) return { ...result, steps: this.steps, assumed: [], ...violation };
    const assumed = [...this.candidates.values()].flatMap(([first]) => first?.assumed ?? []);
    this.invariants.isSkipped ||= assumed.length > 0 && this.program.invariants.length > 0;
    return { ...result, verdict: 'behaviour', steps: this.steps, assumed, notChecked: this.gaps() };
  }

  /** Replays the earliest line that is ready, or else the earliest of all. */
  protected followOne(next: readonly LogLine[]): LogLine {
    const line = next.find((each) => this.isReady(each)) ?? (next[0] as LogLine);
    atLine(line, () => this.follow(line));
    return line;
  }

  /** The parts of a run that a matching log doesn't show, so that the replay had to take them on trust. */
  private gaps(): string[] {
    const names = (applies: (node: number) => boolean): string[] => this.members.filter(applies).map((node) => this.terms.nameOf(node));
    return gapTexts({
      steps: names((node) => !this.lives.has(node)),
      sends: names((node) => this.silentSenders.has(node)),
      lastSends: names((node) => this.statesOf(node).every((each) => this.mustSend(each).length > 0)),
      replies: names((node) => this.statesOf(node).every(({ replies }) => replies.length > 0)),
    }).concat(this.invariants.gaps());
  }

  protected isReady(line: LogLine): boolean {
    return line.event !== 'receive' || !this.logged.has(line.peer) || this.mail.has(this.terms.keyOf(line));
  }

  private follow(line: LogLine): void {
    this.current = line;
    const node = this.terms.nodeOf(line.node);
    const life = this.lives.get(node);
    const isStep = line.event !== 'send' && line.event !== 'reply';
    const isRestart = line.event === 'recover' || (line.event === 'start' && this.started.has(node));
    if (life === 'down' && isStep && !isRestart && line.event !== 'start') {
      throw new Contradiction(`${line.node} ${verbs[line.event]} after it crashed, and the log shows no \`recover\``);
    }
    const unshown = line.event === 'crash' || isRestart ? this.unshownReply(node) : null;
    if (unshown) throw new Contradiction(unshown.why);
    const before = this.onlyStateOf(node);
    this.invariants.tick(node, line);
    // A process that is killed can't log it.
    if (life === 'up' && isRestart) this.take(node, this.stepped({ ...line, event: 'crash', state: null }, node));
    if (line.event === 'send') this.take(node, this.withLoggedState(line, node, this.sent(line, node)));
    else if (line.event === 'reply') this.take(node, this.withLoggedState(line, node, this.replied(line, node)));
    else {
      this.take(node, this.stepped(isRestart ? { ...line, event: 'recover' } : line, node));
      this.lives.set(node, line.event === 'crash' ? 'down' : 'up');
      if (line.event !== 'crash') this.started.add(node);
      if (line.event === 'receive' && !this.logged.has(line.peer))
        this.invariants.hasUnknownState ||= this.candidates.has(this.terms.nodeOf(line.peer));
    }
    if (this.search === 'relaxed' || (!isStep && before === this.onlyStateOf(node))) return;
    const violation = this.invariants.checkStep(node, line);
    if (violation) throw new Contradiction(violation);
  }

  private onlyStateOf(node: number): Candidate['state'] | undefined {
    const [first, second] = this.statesOf(node);
    return second ? undefined : first?.state;
  }

  protected take(node: number, after: readonly Candidate[]): void {
    if (after.length > maxCandidates)
      throw new MissingFromLog(`${this.terms.nameOf(node)} can be in too many states; log more of its \`state\``);
    this.candidates.set(node, after);
  }

  protected statesOf(node: number): readonly Candidate[] {
    return this.candidates.get(node) as readonly Candidate[];
  }

  /** The states that a node can be in just before a line. */
  protected statesBefore(node: number, _line: LogLine): readonly Candidate[] {
    return this.statesOf(node);
  }

  /** Keeps the candidates that match the `state` of a `send` or `reply` line. */
  private withLoggedState(line: LogLine, node: number, candidates: readonly Candidate[]): readonly Candidate[] {
    const differences = candidates.map((candidate) => this.differences(line, node, candidate));
    const fitting = candidates.filter((_, at) => differences[at]?.length === 0);
    if (fitting.length === 0) throw new Contradiction(differenceText(line, differences[0] ?? []));
    return fitting;
  }

  /** A message to a node that doesn't run the protocol has no effect, so the log may leave it out. */
  protected mustSend({ owed, isInferred }: Candidate): readonly string[] {
    return isInferred ? [] : owed.filter((key) => this.candidates.has(this.owedMail.get(key)?.to ?? -1));
  }

  /** Applies a line to every state that the node can be in before it. */
  private matching(line: LogLine, node: number, apply: (candidate: Candidate) => readonly Candidate[]): readonly Candidate[] {
    return this.distinct(this.statesBefore(node, line).flatMap(apply));
  }

  /** The log shows a message that the last step sent. */
  private sent(line: LogLine, node: number): readonly Candidate[] {
    const before = this.statesOf(node);
    const key = this.terms.keyOf(line);
    const after = this.matching(line, node, (candidate) => {
      const at = candidate.owed.indexOf(key);
      return at < 0 ? [] : [{ ...candidate, owed: candidate.owed.filter((_, index) => index !== at) }];
    });
    if (after.length > 0) {
      this.mail.set(key, this.terms.messageOf(line));
      return after;
    }
    const owed = before[0]?.owed ?? [];
    const instead =
      owed.length === 0
        ? 'has no message left to send in this step'
        : `sends ${owed.map((each) => this.terms.text(each, 'to')).join(' and ')}`;
    throw new Contradiction(`${line.node} sends ${this.terms.text(key, 'to')}, but the protocol ${instead}`);
  }

  private replied(line: LogLine, node: number): readonly Candidate[] {
    const before = this.statesOf(node);
    const operation = this.terms.operationOf(line.id);
    if (!operation) throw new Contradiction(`${line.node} answers call ${line.id}, which the log doesn't show`);
    const { result } = operation;
    const value = result.kind === 'Unit' ? this.program.fromValue(null, result) : this.terms.valueOf(line.result, result, 'result');
    const said = this.terms.replyKey(line.id, value);
    const after = this.matching(line, node, (candidate) => {
      const at = candidate.replies.indexOf(said);
      const { overtaken } = candidate;
      const replies = candidate.replies.filter((_, index) => index !== at);
      return at < 0 ? [] : [{ ...candidate, replies, overtaken: at < overtaken ? overtaken - 1 : at }];
    });
    if (after.length > 0) return after;
    const owed = before[0]?.replies.find((reply) => reply.startsWith(`${line.id} `));
    const instead = owed === undefined ? "hasn't answered it" : `answers ${this.terms.shown(owed.slice(line.id.length + 1))}`;
    throw new Contradiction(
      `${line.node} answers ${this.terms.shown(said.slice(line.id.length + 1))} to ${operation.name}, but the protocol ${instead}`,
    );
  }

  /** An answer that the protocol gave and the log lacks, although it has a later one of this node. */
  private unshownReply(node: number): { readonly line: LogLine; readonly why: string } | null {
    const states = this.statesOf(node);
    const [reply] = states[0]?.replies ?? [];
    const given = this.answers.get(reply ?? '');
    if (reply === undefined || !given || this.hidden > 0 || states.some(({ overtaken }) => overtaken === 0)) return null;
    const { line, id } = given;
    return {
      line,
      why: `in line ${line.line}, ${line.node} must answer ${this.terms.shown(reply.slice(id.length + 1))} to call ${id}, and the log doesn't show it`,
    };
  }

  /** The candidates after a handler has run. */
  private stepped(line: LogLine, node: number): readonly Candidate[] {
    const why: string[] = [];
    const after = this.matching(line, node, (candidate) =>
      line.event === 'crash' || this.isIdle(candidate) ? this.outcomes(line, node, candidate, why) : [],
    );
    if (after.length > 0) return after;
    const missing = this.mustSend(this.statesOf(node)[0] as Candidate)
      .map((each) => this.terms.text(each, 'to'))
      .join(' and ');
    throw new Contradiction(
      why[0] ??
        (missing ? `before this line, ${line.node} must send ${missing}, and the log doesn't show it` : `${line.node} can't do this`),
    );
  }

  /** Whether the last step is complete, so that the node can take another one. */
  protected isIdle(candidate: Candidate): boolean {
    return candidate.missedSyncs === 0 && this.mustSend(candidate).length === 0;
  }

  /** The successors of a candidate that are consistent with a line. */
  private outcomes(line: LogLine, node: number, candidate: Candidate, why: string[]): readonly Candidate[] {
    const { timer } = line;
    if (line.event === 'timeout' && !candidate.timers.includes(this.terms.indexOf(this.program.timers, timer, 'timer'))) {
      why.push(`${line.node} times out \`${timer}\`, which isn't set`);
      return [];
    }
    if (line.event === 'receive') {
      const key = this.terms.keyOf(line);
      if (!this.mail.has(key) && this.logged.has(line.peer)) {
        why.push(`${line.node} receives ${this.terms.text(key, 'from')}, which ${line.peer} hasn't sent`);
        return [];
      }
    }
    const failures: string[] = [];
    const fitting = this.results(line, node, candidate, () => this.act(line, node), failures).filter((result) => {
      const wrong = this.differences(line, node, result);
      if (wrong.length > 0) why.push(differenceText(line, wrong));
      return wrong.length === 0;
    });
    why.push(...failures);
    return fitting;
  }

  /**
   * Runs a step for every combination of random choices. Failures are only collected, since another combination may match the log.
   * @param isInferred whether this is a missing step before `line`, rather than the step of that line.
   */
  protected results(
    line: LogLine,
    node: number,
    candidate: Candidate,
    act: () => void,
    failures: string[],
    isInferred = false,
  ): readonly Candidate[] {
    const logsSends = this.senders.has(this.terms.nameOf(node));
    const crashes = !isInferred && line.event === 'crash';
    const isUnlogged = isInferred || !logsSends;
    const isTentative = isUnlogged && (this.search === 'narrow' || this.search === 'wide');
    const instance = this.instances[node] as Instance;
    const results: Candidate[] = [];
    this.steps += 1;
    this.choices.reset();
    do {
      this.work += 1;
      this.choices.begin();
      instance.restore(candidate.state);
      // Restoring marks every variable as assigned.
      instance.dirty = 0;
      this.host.begin(candidate.timers, isInferred ? null : line, isInferred || this.lastBeforeCrash.has(line));
      try {
        act();
      } catch (error) {
        if (!(error instanceof RuntimeFailure)) throw error;
        if (this.host.missing) throw new MissingFromLog(this.host.missing);
        if (error.kind === 'limit') throw new MissingFromLog(`dsys can't finish this handler: ${error.message}`);
        failures.push(`the protocol fails here: ${error.message}`);
        continue;
      }
      const { missing, failed, sent, replies, timers, missedSyncs } = this.host;
      if (missing) throw new MissingFromLog(missing);
      if (failed.length > 0) {
        failures.push(`the protocol's assertion fails: ${failed[0]}`);
        continue;
      }
      const owed = sent.map((message) => {
        const key = this.terms.keyOfMessage(node, message);
        this.invariants.noteSent(node, key);
        this.owedMail.set(key, { ...message, from: node });
        if (isUnlogged && !isTentative) this.mail.set(key, { ...message, from: node });
        if (!logsSends && !isInferred && this.candidates.has(message.to)) this.silentSenders.add(node);
        return key;
      });
      const answers = replies.map(({ call, value }) => this.terms.replyKey(this.terms.idOf(call), value));
      for (const [at, { call }] of replies.entries()) this.answers.set(answers[at] as string, { line, id: this.terms.idOf(call) });
      results.push({
        state: instance.save(),
        timers: [...timers].sort((a, b) => a - b),
        owed: logsSends ? owed : [],
        // A node that crashes never sends its pending replies.
        replies: crashes ? [] : [...candidate.replies, ...answers],
        overtaken: crashes ? 0 : candidate.overtaken,
        missedSyncs,
        assumed: candidate.assumed,
        gap: candidate.gap + 1,
        isInferred,
        unlogged: isTentative ? [...candidate.unlogged, ...owed] : candidate.unlogged,
        changed: this.changes(candidate, instance, line, isInferred),
      });
    } while (this.choices.next());
    return results;
  }

  private act(line: LogLine, node: number): void {
    const { program, host, terms } = this;
    const instance = this.instances[node] as Instance;
    if (line.event === 'start') instance.start();
    else if (line.event === 'recover') instance.recover();
    else if (line.event === 'crash') {
      host.timers.clear();
      instance.crash(host.losesUnsynced() ? 'unsynced' : undefined);
    } else if (line.event === 'timeout') {
      const timer = program.timers.indexOf(line.timer);
      host.timers.delete(timer);
      instance.timeout(timer);
    } else if (line.event === 'receive') {
      const { from, message, payload } = terms.messageOf(line);
      instance.message(message, payload, from);
    } else if (line.event === 'call') {
      const call = terms.callOf(line);
      instance.operation(call.operation, call);
    }
  }

  /** Describes the state variables whose logged values differ from the replayed ones. */
  private differences(line: LogLine, node: number, result: Candidate): readonly string[] {
    if (!line.state) return [];
    const instance = this.instances[node] as Instance;
    instance.restore(result.state);
    return line.state.pairs.flatMap(([key, datum]) => {
      const { index, value: said } = this.terms.stateOf(key, datum);
      const { name, type, durable } = this.program.state[index] as Program['state'][number];
      const is = instance.read(index);
      if (this.program.canonical(said, type) === this.program.canonical(is, type)) return [];
      const since = result.changed.get(index);
      const last = since === undefined ? '' : `, last set at line ${since}`;
      const [logged, actual] = [said, is].map((value) => this.terms.shown(this.program.format(value, type)));
      return [`\`${name}\` is ${logged} in the log but ${actual} in the protocol${durable ? ` (durable${last})` : ''}`];
    });
  }

  private changes(before: Candidate, instance: Instance, { event, line }: LogLine, isInferred: boolean): ReadonlyMap<number, number> {
    const { dirty } = instance;
    if (dirty === 0) return before.changed;
    const changed = new Map(before.changed);
    for (const [index, { durable }] of this.program.state.entries()) {
      // Variables from index 31 on share one bit, so it is unknown which of them was assigned.
      if (index >= 31 || !(dirty & (1 << index))) continue;
      // An inferred step has no line in the log.
      if (isInferred) changed.delete(index);
      else if (!(durable && event === 'crash')) changed.set(index, line);
    }
    return changed;
  }

  protected keyOf({ state, timers, owed, replies, missedSyncs, isInferred }: Candidate): string {
    const values = this.program.state.map(({ type }, index) => this.program.canonical(state[index], type));
    return [...values, timers, owed, replies, missedSyncs, isInferred && owed.length > 0].join(';');
  }

  /** Keeps the first of each group of equivalent candidates. */
  protected distinct(candidates: readonly Candidate[]): readonly Candidate[] {
    if (candidates.length < 2) return candidates;
    const found = new Map<string, Candidate>();
    for (const candidate of candidates) {
      const key = this.keyOf(candidate);
      if (!found.has(key)) found.set(key, candidate);
    }
    return [...found.values()];
  }
}
