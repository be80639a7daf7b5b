import type { CallHandle, Host, Instance, Payload, Program } from '../../../src/compiler/program.ts';

/**
 * The same space, searched as plainly as can be: states are texts, every step runs its handler anew, nothing is remembered of it.
 * Three nodes run one protocol; a call goes to any of them.
 */
export interface PlainLimits {
  readonly members: readonly number[];
  readonly timeouts: number;
  readonly crashes: number;
  readonly duplicates: number;
  readonly calls: readonly CallHandle[];
  /** What a crash may take: as `loses` says. */
  readonly losses: readonly ('all' | 'unsynced' | undefined)[];
  readonly recovers: boolean;
}

interface Message {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly payload: Payload;
  readonly isCopy: boolean;
}
interface Node {
  readonly saved: readonly unknown[];
  readonly timers: readonly number[];
  /** '' for up. */
  readonly down: string;
  /** It crashed before it could start. */
  readonly isUnstarted?: true;
}
interface State {
  readonly nodes: readonly Node[];
  readonly messages: readonly Message[];
  readonly timeouts: number;
  readonly crashes: number;
  readonly duplicates: number;
  readonly called: readonly boolean[];
  /** A crash before the start takes a step like any other. */
  readonly isEarly?: boolean;
}

export class PlainHost implements Host {
  fuel = 1e9;
  sent: Message[] = [];
  timers = new Set<number>();
  draws: number[] = [];
  sizes: number[] = [];
  drawn = 0;
  failed = false;
  constructor(private readonly members: readonly number[]) {}
  send(from: number, to: number, kind: number, payload: Payload): void {
    this.sent.push({ from, to, kind, payload, isCopy: false });
  }
  broadcast(node: number, kind: number, payload: Payload): void {
    for (const member of this.members) if (member !== node) this.send(node, member, kind, payload);
  }
  setTimer(_: number, timer: number): void {
    this.timers.add(timer);
  }
  cancelTimer(_: number, timer: number): void {
    this.timers.delete(timer);
  }
  emit(): void {}
  replyCall(): void {}
  now(): number {
    return 0;
  }
  pick(_: number, count: number): number {
    if (count <= 1) return 0;
    this.sizes[this.drawn] = count;
    this.draws[this.drawn] ??= 0;
    return this.draws[this.drawn++] as number;
  }
  random(): number {
    return this.pick(0, 2) * (1 - 2 ** -53);
  }
  length(_: number, min: number, max: number): number {
    return this.pick(0, 2) === 0 ? min : max;
  }
  draw(): number {
    return 0;
  }
  assertionFailed(): void {
    this.failed = true;
  }
  canSync(): boolean {
    return true;
  }
  byzantineNodes(): readonly number[] {
    return [];
  }
  instanceOf(): undefined {
    return undefined;
  }
  neighbors(node: number): readonly number[] {
    return this.members.filter((member) => member !== node);
  }
  refusing(): readonly number[] {
    return [];
  }
}

export interface PlainResult {
  readonly states: number;
  readonly transitions: number;
  /** By invariant: the fewest steps that break it; -1 for none. */
  readonly broken: readonly number[];
  readonly failed: boolean;
}

export function plainSearch(program: Program, limits: PlainLimits, most = 200_000): PlainResult | null {
  const { members, calls } = limits;
  const host = new PlainHost(members);
  const instances: Instance[] = members.map((node) => program.instantiate(node, host));
  const first = instances.map((instance) => instance.save());
  const broken = program.invariants.map(() => -1);
  let failed = false;

  const nodeText = ({ saved, timers, down, isUnstarted }: Node, place: number): string => {
    const instance = instances[place] as Instance;
    instance.restore(saved);
    const values = program.state.map(({ type }, at) => program.canonical(instance.read(at), type));
    const synced = saved.length > program.state.length ? (saved[program.state.length] as unknown[] | null) : null;
    const durable = program.state.filter((variable) => variable.durable);
    const kept = synced?.map((value, i) => program.canonical(value, durable[i]!.type)) ?? null;
    return JSON.stringify([values, kept, [...timers].sort(), down, isUnstarted]);
  };
  const messageText = ({ from, to, kind, payload, isCopy }: Message): string => {
    const fields = program.fieldsOf(kind, payload).map((value, i) => program.canonical(value, program.messages[kind]!.fields[i]!.type));
    return JSON.stringify([from, to, kind, fields, isCopy]);
  };
  const textOf = (state: State): string =>
    JSON.stringify([
      state.nodes.map(nodeText),
      state.messages
        .filter(({ to }) => limits.recovers || state.nodes[members.indexOf(to)]?.down === '')
        .map(messageText)
        .sort(),
      [state.timeouts, state.crashes, state.duplicates, state.called, state.isEarly === true],
    ]);

  /** All outcomes of a step of one node. */
  const outcomes = (node: Node | null, place: number, act: (instance: Instance) => unknown) => {
    const results: { readonly node: Node; readonly sent: readonly Message[] }[] = [];
    host.draws = [];
    for (;;) {
      const instance = instances[place] as Instance;
      instance.restore(node?.saved ?? (first[place] as readonly unknown[]));
      host.sent = [];
      host.sizes = [];
      host.drawn = 0;
      host.timers = new Set(node?.timers ?? []);
      host.failed = false;
      const result = act(instance);
      const down = typeof result === 'string' ? result : '';
      failed ||= host.failed;
      results.push({
        node: { saved: instance.save(), timers: [...host.timers], down },
        sent: host.sent.filter(({ kind }) => program.messages[kind]!.handled),
      });
      host.draws.length = host.drawn;
      let last = host.draws.length - 1;
      while (last >= 0 && (host.draws[last] as number) + 1 >= (host.sizes[last] as number)) last -= 1;
      if (last < 0) return results;
      host.draws = [...host.draws.slice(0, last), (host.draws[last] as number) + 1];
    }
  };

  let level: State[] = [
    {
      nodes: [],
      messages: [],
      timeouts: limits.timeouts,
      crashes: limits.crashes,
      duplicates: limits.duplicates,
      called: calls.map(() => false),
    },
  ];
  for (const place of members.keys()) {
    const unstarted: Node = { saved: first[place]!, timers: [], down: 'down undefined', isUnstarted: true };
    level = level.flatMap((state) => [
      ...outcomes(null, place, (instance) => instance.start()).map(({ node, sent }) => ({
        ...state,
        nodes: [...state.nodes, node],
        messages: [...state.messages, ...sent],
      })),
      // These protocols write nothing durable as they start, so this differs from a later crash only if the node comes back.
      ...(limits.recovers && state.crashes > 0
        ? [{ ...state, nodes: [...state.nodes, unstarted], crashes: state.crashes - 1, isEarly: true }]
        : []),
    ]);
  }
  const seen = new Set<string>();
  let transitions = 0;
  for (let depth = 0; level.length > 0; depth++) {
    const next: State[] = [];
    for (const state of level) {
      const text = textOf(state);
      if (seen.has(text)) continue;
      seen.add(text);
      if (seen.size > most) return null;
      if (state.isEarly) {
        next.push({ ...state, isEarly: false });
        continue;
      }
      const shown: Instance[] = [];
      for (const [place, node] of state.nodes.entries()) {
        (instances[place] as Instance).restore(node.saved);
        shown[members[place] as number] = instances[place] as Instance;
      }
      const correct = members.filter((_, place) => state.nodes[place]?.down === '');
      for (const [i, invariant] of program.invariants.entries()) {
        if (broken[i] === -1 && invariant.check(shown, members, correct, -1) !== null) broken[i] = depth;
      }
      const go = (place: number, act: (instance: Instance) => unknown, more: Partial<State> = {}, timers?: readonly number[]): void => {
        const before = state.nodes[place] as Node;
        for (const { node, sent } of outcomes(timers ? { ...before, timers } : before, place, act)) {
          transitions += 1;
          next.push({ ...state, ...more, nodes: state.nodes.with(place, node), messages: [...(more.messages ?? state.messages), ...sent] });
        }
      };
      for (const [i, message] of state.messages.entries()) {
        const place = members.indexOf(message.to);
        if (state.nodes[place]?.down !== '') continue;
        const rest = state.messages.toSpliced(i, 1);
        const arrive = (instance: Instance): void => instance.message(message.kind, message.payload, message.from);
        go(place, arrive, { messages: rest });
        if (state.duplicates > 0 && !message.isCopy && message.from !== message.to) {
          go(place, arrive, { messages: [...rest, { ...message, isCopy: true }], duplicates: state.duplicates - 1 });
        }
      }
      for (const [place, { timers, down, isUnstarted }] of state.nodes.entries()) {
        if (down !== '') {
          if (limits.recovers) go(place, (instance) => (isUnstarted ? instance.start() : instance.recover()));
          continue;
        }
        if (state.timeouts > 0) {
          for (const timer of timers)
            go(
              place,
              (instance) => instance.timeout(timer),
              { timeouts: state.timeouts - 1 },
              timers.filter((each) => each !== timer),
            );
        }
        for (const [i, call] of calls.entries()) {
          if (!state.called[i]) go(place, (instance) => instance.operation(call.operation, call), { called: state.called.with(i, true) });
        }
        if (state.crashes > 0 && state.nodes.every((node) => node.down === '')) {
          for (const loses of limits.losses) {
            go(
              place,
              (instance) => {
                instance.crash(loses);
                return `down ${loses}`;
              },
              { crashes: state.crashes - 1 },
              [],
            );
          }
        }
      }
    }
    level = next;
  }
  return { states: seen.size, transitions, broken, failed };
}
