/*
 * Plans when the generated adversaries of a counterexample send their messages. A message without the signatures of others is sent at
 * the start. Otherwise the adversary must first obtain them, as a written one would: it keeps an honest signature from a message that it
 * receives, and reads those of another Byzantine node from that node's variables.
 */
import { signatureKey, typeSource } from '../environment/signatures.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { Counterexample } from '../search/violations.ts';
import { signaturesOf } from '../transitions/seen-signatures.ts';
import { SourceWriter } from './source-writer.ts';

/** A message that the scenario delivers to a Byzantine node, just before a step of the run. */
interface Cue {
  readonly message: number;
  readonly node: number;
  /** A reminder is a message that the node has sent to itself, only to get a turn. */
  readonly isReminder: boolean;
  readonly step: number;
  /** When it arrives, in ns. With null, it arrives at the time of the step. */
  readonly time: number | null;
  /** Its position among the cues of all nodes. */
  readonly order: number;
}

/** What a Byzantine node does at its start, which has no cue, or when a message arrives. */
interface Round {
  readonly cue: Cue | null;
  readonly lines: string[];
  readonly sends: { readonly message: number; readonly to: number }[];
}

export interface Script {
  readonly rounds: Round[];
  /** The declarations of the variables that hold its signatures. Each is a list, because it is empty at first. */
  readonly variables: string[];
  /** The deployments whose messages it helps to make up. */
  readonly deployments: Set<number>;
}

export class AdversaryScripts {
  /** By Byzantine node. */
  readonly scripts = new Map<number, Script>();
  /** Whether one node reads the variables of another. */
  isShared = false;
  /** With a clock, the time in ns at which each message that supplies a signature reaches its Byzantine node. */
  readonly arrivals = new Map<number, number>();
  /** By signature, the variable that holds it. */
  private readonly held = new Map<string, { readonly node: number; readonly name: string }>();
  /** The messages that were sent to Byzantine nodes before the current step, each with its earliest arrival in ns. */
  private readonly received = new Map<number, number>();
  private now = 0;
  private step = 0;
  private cueCount = 0;

  /** A message arrives just before its signature is needed, unless `planned` has the `arrivals` of an earlier plan for the same run. */
  constructor(
    private readonly cache: StepCache,
    path: Counterexample['path'],
    planned: ReadonlyMap<number, number> = new Map(),
  ) {
    const pending = new Map([...planned].sort((a, b) => a[1] - b[1]));
    const { actions, messages, outcomes } = cache;
    for (const { outcome } of path) {
      if (outcomes.action[outcome] === actions.byzantine) {
        this.scripts.set(cache.nodeOf(outcome), { rounds: [{ cue: null, lines: [], sends: [] }], variables: [], deployments: new Set() });
      }
    }
    for (const { outcome } of path) {
      this.now = cache.clock?.timeOf(outcomes.moment[outcome] as number) ?? 0;
      for (const [cue, time] of outcomes.initialSteps.has(outcome) ? [] : pending) {
        if (time > this.now || !this.received.has(cue)) continue;
        pending.delete(cue);
        this.addRound(messages.receiverNode(cue), cue, false, time);
      }
      const message = (outcomes.action[outcome] as number) - actions.firstMessage;
      const sender = messages.sender[message] ?? -1;
      if (this.scripts.has(sender)) {
        const to = messages.receiverNode(message);
        const round = this.write(sender, message, (writer) => this.sendText(writer, message, to));
        round.sends.push({ message, to });
      }
      for (const sent of outcomes.emitted[outcome] ?? []) {
        const content = messages.contentOf(sent);
        if (this.scripts.has(messages.receiverNode(sent)) && !this.received.has(content))
          this.received.set(content, this.now + messages.minimumLatencyOf(sent));
      }
      this.step += 1;
    }
  }

  /** Adds a statement to a round of a node in which it has all the signatures that the statement needs for the `forged` message. */
  private write(node: number, forged: number, statement: (writer: SourceWriter) => string): Round {
    const { messages, system } = this.cache;
    const program = messages.programOf(forged);
    this.scripts.get(node)?.deployments.add(program.deployment);
    let readsOthers = false;
    const writer: SourceWriter = new SourceWriter(system, program, (type, parts) => {
      const [value, signer] = parts as readonly [unknown, number];
      const signs = (by: SourceWriter): string => `sign(${by.text(value, 'of' in type ? type.of : type)})`;
      if (signer === node) return signs(writer);
      const key = signatureKey(program, type, JSON.stringify(parts));
      let holder = this.held.get(key);
      if (!holder) {
        const name = `held_signature_${this.held.size + 1}`;
        holder = { node: this.scripts.has(signer) ? signer : this.keep(key, name, node), name };
        this.held.set(key, holder);
        this.scripts.get(holder.node)?.deployments.add(program.deployment);
        this.scripts.get(holder.node)?.variables.push(`var ${name}: List<${typeSource(type)}> = []`);
        if (holder.node === signer) this.write(signer, forged, (other) => `${name} = [${signs(other)}]`);
      }
      if (holder.node === node) return `${holder.name}[0]`;
      readsOthers = true;
      return `${writer.of(holder.node, { kind: 'Node' })}.${holder.name}[0]`;
    });
    const line = statement(writer);
    if (readsOthers) this.remind(node, forged);
    const round = this.roundsOf(node).at(-1) as Round;
    round.lines.push(line);
    return round;
  }

  /** Keeps an honest signature from a message, preferably one that was sent to the node that needs it. Returns the node that has it. */
  private keep(key: string, name: string, wanting: number): number {
    const { messages } = this.cache;
    const sources = [...this.received.keys()].flatMap((message) =>
      signaturesOf(this.cache, message).flatMap(({ program, signed, type, path }) => {
        const parsed = JSON.stringify(JSON.parse(program.canonical(signed, type)));
        return signatureKey(program, type, parsed) === key ? [{ message, path, node: messages.receiverNode(message) }] : [];
      }),
    );
    const source = sources.find(({ node }) => node === wanting) ?? sources[0];
    if (!source) throw new Error('a Byzantine node used a signature that it had not seen');
    const { message, node, path } = source;
    if (this.cache.clock && !this.arrivals.has(message))
      this.arrivals.set(message, Math.min(this.now, this.received.get(message) as number));
    const round = this.roundsOf(node).find(({ cue }) => cue?.message === message) ?? this.addRound(node, message, false);
    const parts = path.map((text, at) => text.replace('$', `${name}_in_${at}`));
    const unwrap = (inner: string, part: string, at: number): string => {
      const local = `${name}_in_${at + 1}`;
      return `let ${local} = ${part}  if ${local} != none { ${inner} }`;
    };
    round.lines.push(parts.slice(0, -1).reduceRight(unwrap, `${name} = [${parts.at(-1)}]`));
    return node;
  }

  /** Gives a node a turn after all rounds so far. The reminder is like the `forged` message, but has only the node's own signatures. */
  private remind(node: number, forged: number): void {
    const { messages, system } = this.cache;
    const writer: SourceWriter = new SourceWriter(
      system,
      messages.programOf(forged),
      (type, [value]) => `sign(${writer.text(value, 'of' in type ? type.of : type)})`,
    );
    const round = this.roundsOf(node).at(-1) as Round;
    round.lines.push(this.sendText(writer, forged, node));
    round.sends.push({ message: forged, to: node });
    this.addRound(node, forged, true);
    this.isShared = true;
  }

  private addRound(node: number, message: number, isReminder: boolean, time: number | null = null): Round {
    const round = { cue: { message, node, isReminder, time, step: this.step, order: this.cueCount++ }, lines: [], sends: [] };
    this.roundsOf(node).push(round);
    return round;
  }

  private roundsOf(node: number): Round[] {
    return (this.scripts.get(node) as Script).rounds;
  }

  private sendText(writer: SourceWriter, message: number, to: number): string {
    const { name, fields } = this.cache.messages.typeOf(message);
    const values = this.cache.messages.valuesOf(message);
    return `send ${name}(${fields.map(({ type }, at) => writer.of(values[at], type)).join(', ')}) to ${writer.of(to, { kind: 'Node' })}`;
  }
}
