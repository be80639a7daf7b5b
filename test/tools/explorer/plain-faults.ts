import type { CallHandle, Instance, Payload, Program } from '../../../src/compiler/program.ts';
import { PlainHost } from './plain-search.ts';

/**
 * A second, plain search for what strikes more than one node, with a clock or to the end of each run. Nothing is marked as endangered
 * here: what may get lost is lost in a step of its own. A zone fails in one step.
 */
export interface PlainFaults {
  readonly members: readonly number[];
  readonly calls: readonly CallHandle[];
  /** ns; null: runs go on until nothing is left to happen. */
  readonly clock: { readonly end: number; readonly step: number; readonly delay: number } | null;
  readonly crashes: number;
  /** Which comes back: what crashed, what went down with its zone. */
  readonly recovers: boolean;
  readonly zone: readonly number[] | null;
  readonly omitting: readonly number[];
  readonly partitions: number;
  /** Whether messages from one node to another arrive in the order in which they were sent. */
  readonly fifo: boolean;
  /** ns that a partition lasts at most; null: for ever. */
  readonly heals: number | null;
}

interface Message {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly payload: Payload;
  readonly latest: number;
  /** Sent at this very moment. */
  readonly isFresh: boolean;
  /** The crash of its sender since, as a number; 0 for none. */
  readonly orphanBy: number;
}
interface Node {
  readonly saved: readonly unknown[];
  /** Timer and when it is due. */
  readonly timers: readonly (readonly [number, number])[];
  readonly isDown: boolean;
  /** It went down before it could start. */
  readonly isUnstarted?: true;
}
interface State {
  readonly nodes: readonly Node[];
  readonly messages: readonly Message[];
  readonly called: readonly boolean[];
  readonly crashes: number;
  readonly outages: number;
  readonly partitions: number;
  /** One side of the partition. */
  readonly side: readonly number[];
  readonly until: number;
  readonly now: number;
  readonly lastFault: number;
  /** Names of each `eventually` that is still to come, and each binding of a `leads_to`. */
  readonly open: readonly string[];
}

class TimedHost extends PlainHost {
  moment = 0;
  due = new Map<number, number>();
  override setTimer(_: number, timer: number, delay?: number): void {
    this.due.set(timer, this.moment + (delay ?? 0));
  }
  override cancelTimer(_: number, timer: number): void {
    this.due.delete(timer);
  }
  override now(): number {
    return this.moment;
  }
}

/** How many messages between the same two nodes were sent before one. */
const aheadOf = (messages: readonly Message[], at: number): number => {
  const { from, to } = messages[at] as Message;
  return from === to ? 0 : messages.slice(0, at).filter((other) => other.from === from && other.to === to).length;
};

/** States share most of their nodes and messages. */
function remembered<Part extends object>(write: (part: Part) => string): (part: Part) => string {
  const texts = new WeakMap<Part, string>();
  return (part) => {
    const text = texts.get(part) ?? write(part);
    texts.set(part, text);
    return text;
  };
}

const never = Number.POSITIVE_INFINITY;

/** The names of the properties that some run breaks; null if there are too many states. */
export function plainFaults(program: Program, faults: PlainFaults, most = 30_000): ReadonlySet<string> | null {
  const { members, clock, calls } = faults;
  const host = new TimedHost(members);
  const instances = members.map((node) => program.instantiate(node, host));
  const unborn = instances.map((instance) => instance.save());
  const broken = new Set<string>();
  const waited = new Map<string, { readonly name: string; readonly isMet: (state: State) => boolean }>();

  const shown = (state: State) => {
    const into: Instance[] = [];
    for (const [place, node] of state.nodes.entries()) {
      (instances[place] as Instance).restore(node.saved);
      into[members[place] as number] = instances[place] as Instance;
    }
    return { into, correct: members.filter((_, place) => !state.nodes[place]?.isDown) };
  };
  const check = (state: State): void => {
    const { into, correct } = shown(state);
    for (const each of program.invariants) if (each.check(into, members, correct, -1) !== null) broken.add(each.name);
    if (!clock) return;
    for (const each of program.persistences) {
      // A partition that must end now is a fault that does.
      const lastFault = state.until <= state.now ? state.now : state.lastFault;
      if (state.now - lastFault >= each.after && each.check(into, members, correct, -1) !== null) broken.add(each.name);
    }
  };
  /** What must still happen after a step. After a fault, everything must happen again. */
  const opened = (state: State, isFault: boolean): State => {
    if (clock) return state;
    const { into, correct } = shown(state);
    const open = new Set(isFault ? program.eventualities.map(({ name }) => name) : state.open);
    for (const { name, check: holds } of program.eventualities) if (holds(into, members, correct, -1) === null) open.delete(name);
    for (const key of [...open]) if (waited.get(key)?.isMet(state)) open.delete(key);
    for (const property of program.responses) {
      property.scan(into, members, correct, -1, {
        holds: () => {},
        wait: (binding, values) => {
          const key = `${property.name} ${binding}`;
          const isMet = (later: State): boolean => {
            const seen = shown(later);
            return property.met(seen.into, members, seen.correct, values);
          };
          if (!waited.has(key)) waited.set(key, { name: property.name, isMet });
          open.add(key);
        },
      });
    }
    return { ...state, open: [...open].sort() };
  };
  const nodeText = remembered(({ saved, timers, isDown, isUnstarted }: Node): string => {
    const [instance] = instances as [Instance];
    instance.restore(saved);
    const values = program.state.map(({ type }, at) => program.canonical(instance.read(at), type));
    return JSON.stringify([values, [...timers].sort(), isDown, isUnstarted]);
  });
  const messageText = remembered(({ from, to, kind, payload, latest, isFresh, orphanBy }: Message): string => {
    const fields = program.fieldsOf(kind, payload).map((value, i) => program.canonical(value, program.messages[kind]!.fields[i]!.type));
    return JSON.stringify([from, to, kind, fields, String(latest), isFresh, orphanBy]);
  });
  const textOf = (state: State): string => {
    const nodes = state.nodes.map(nodeText);
    const messages = state.messages.map((message, at) => `${messageText(message)} ${faults.fifo ? aheadOf(state.messages, at) : 0}`);
    return JSON.stringify([{ ...state, until: String(state.until), nodes, messages: messages.sort() }]);
  };

  /** All outcomes of a step of one node. */
  const act = (state: State, place: number, handler: (instance: Instance) => void, change: Partial<State> = {}): State[] => {
    const after = { ...state, ...change };
    const before = after.nodes[place];
    const results: State[] = [];
    host.draws = [];
    host.moment = state.now;
    for (;;) {
      const instance = instances[place] as Instance;
      instance.restore(before?.saved ?? (unborn[place] as readonly unknown[]));
      host.sent = [];
      host.sizes = [];
      host.drawn = 0;
      host.due = new Map(before?.timers ?? []);
      handler(instance);
      const latest = clock ? state.now + clock.delay : never;
      const sent = host.sent
        .filter(({ kind }) => program.messages[kind]!.handled)
        .map(({ from, to, kind, payload }) => ({ from, to, kind, payload, latest, isFresh: true, orphanBy: 0 }));
      const timers = [...host.due].filter(([, due]) => !clock || due <= clock.end);
      const node = { saved: instance.save(), timers, isDown: false };
      const nodes = place < after.nodes.length ? after.nodes.with(place, node) : [...after.nodes, node];
      results.push({ ...after, nodes, messages: [...after.messages, ...sent] });
      host.draws.length = host.drawn;
      let last = host.draws.length - 1;
      while (last >= 0 && (host.draws[last] as number) + 1 >= (host.sizes[last] as number)) last -= 1;
      if (last < 0) return results;
      host.draws = [...host.draws.slice(0, last), (host.draws[last] as number) + 1];
    }
  };
  const crash = (state: State, struck: readonly number[]): State => ({
    ...state,
    nodes: state.nodes.map((node, place) => {
      if (!struck.includes(place) || node.isDown) return node;
      const instance = instances[place] as Instance;
      instance.restore(node.saved);
      instance.crash();
      return { saved: instance.save(), timers: [], isDown: true };
    }),
    // With a clock, only what it sends at that moment is in danger.
    messages: state.messages.map((message) =>
      struck.includes(members.indexOf(message.from)) && !state.nodes[members.indexOf(message.from)]?.isDown && (!clock || message.isFresh)
        ? { ...message, orphanBy: message.orphanBy || 1 + state.crashes + 10 * state.outages }
        : message,
    ),
    lastFault: state.now,
  });
  /** What a node hadn't sent when it crashed was the last on its line. */
  const isUnsent = ({ messages }: State, { from, to, orphanBy }: Message, at: number): boolean =>
    orphanBy > 0 &&
    !(
      faults.fifo &&
      from !== to &&
      messages.some((other, i) => i > at && other.from === from && other.to === to && other.orphanBy === orphanBy)
    );
  const isEndangered = ({ side }: State, { from, to }: Message): boolean =>
    from !== to &&
    ((side.length > 0 && side.includes(from) !== side.includes(to)) || faults.omitting.some((node) => node === from || node === to));

  const follow = (state: State): State[] => {
    const next: State[] = [];
    const step = (states: readonly State[], isFault = false): void => {
      next.push(...states.map((each) => opened(isFault ? { ...each, lastFault: state.now } : each, isFault)));
    };
    const isDownAt = (node: number): boolean => state.nodes[members.indexOf(node)]?.isDown === true;
    const isDue = clock !== null && state.nodes.some(({ timers }) => timers.some(([, due]) => due <= state.now));
    for (const [i, message] of state.messages.entries()) {
      const messages = state.messages.toSpliced(i, 1);
      const isLost = isDownAt(message.to) || isEndangered(state, message) || isUnsent(state, message, i);
      if (isLost) next.push({ ...state, messages });
      if (isDownAt(message.to) || (isDue && message.isFresh) || (faults.fifo && aheadOf(state.messages, i) > 0)) continue;
      const place = members.indexOf(message.to);
      step(act(state, place, (instance) => instance.message(message.kind, message.payload, message.from), { messages }));
    }
    // Nobody hears of a call to a node that is down or can't be reached.
    for (const [i] of clock ? [] : calls.entries()) {
      for (const [place, node] of members.entries()) {
        const isLost = state.nodes[place]?.isDown || state.side.length > 0 || faults.omitting.includes(node);
        if (isLost && !state.called[i]) next.push({ ...state, called: state.called.with(i, true) });
      }
    }
    for (const [place, node] of state.nodes.entries()) {
      if (node.isDown) {
        if (faults.recovers)
          step(
            act(state, place, (instance) => (node.isUnstarted ? instance.start() : instance.recover())),
            true,
          );
        continue;
      }
      for (const [timer, due] of clock ? node.timers : []) {
        if (due > state.now) continue;
        const nodes = state.nodes.with(place, { ...node, timers: node.timers.filter(([each]) => each !== timer) });
        step(act(state, place, (instance) => instance.timeout(timer), { nodes }));
      }
      for (const [i, call] of calls.entries()) {
        if (!state.called[i])
          step(act(state, place, (instance) => instance.operation(call.operation, call), { called: state.called.with(i, true) }));
      }
      if (state.crashes > 0 && state.nodes.every(({ isDown }) => !isDown))
        step([{ ...crash(state, [place]), crashes: state.crashes - 1 }], true);
    }
    const zone = (faults.zone ?? []).map((node) => members.indexOf(node));
    const others = state.nodes.filter(({ isDown }, place) => isDown && !zone.includes(place)).length;
    if (state.outages > 0 && zone.some((place) => !state.nodes[place]?.isDown) && others <= faults.crashes)
      step([{ ...crash(state, zone), outages: state.outages - 1 }], true);
    if (state.side.length > 0) step([{ ...state, side: [], until: never }], true);
    else if (state.partitions > 0) {
      for (let set = 1; set < 2 ** (members.length - 1); set++) {
        const side = members.filter((_, place) => place > 0 && (set >> (place - 1)) % 2 === 1);
        const until = clock && faults.heals !== null ? state.now + faults.heals : never;
        step([{ ...state, side, until, partitions: state.partitions - 1 }], true);
      }
    }
    if (clock && !isDue && state.until > state.now && !state.messages.some(({ latest, to }) => latest <= state.now && !isDownAt(to))) {
      const dues = state.nodes.flatMap(({ timers }) => timers.map(([, due]) => due));
      const latest = state.messages.map((message) => message.latest).filter((time) => time > state.now);
      const now = Math.min((Math.floor(state.now / clock.step) + 1) * clock.step, state.until, ...dues, ...latest);
      const messages = state.messages.filter((message) => message.latest > state.now).map((message) => ({ ...message, isFresh: false }));
      if (now <= clock.end) next.push({ ...state, now, messages });
    }
    return next;
  };
  /** Whether a run may end here. */
  const end = (state: State): void => {
    const isLeft = calls.some((_, i) => !state.called[i]) && state.nodes.some(({ isDown }) => !isDown);
    const mustReturn = faults.recovers && state.nodes.some(({ isDown }) => isDown);
    if (clock || isLeft || mustReturn || state.messages.length > 0 || (state.side.length > 0 && faults.heals !== null)) return;
    for (const key of state.open) broken.add(waited.get(key)?.name ?? key);
  };

  let level: State[] = [
    {
      nodes: [],
      messages: [],
      called: calls.map(() => false),
      crashes: faults.crashes,
      outages: faults.zone ? 1 : 0,
      partitions: faults.partitions,
      side: [],
      until: never,
      now: 0,
      lastFault: 0,
      open: [],
    },
  ];
  const [fresh] = level as [State];
  const outages = [[], ...(faults.zone ? [faults.zone] : [])];
  const crashes = [[], ...(faults.crashes > 0 ? members.map((node) => [node]) : [])];
  level = outages.flatMap((failed) =>
    crashes.flatMap((crashed) => {
      let states = [{ ...fresh, crashes: fresh.crashes - crashed.length, outages: fresh.outages - Math.sign(failed.length) }];
      for (const [place, node] of members.entries()) {
        const unstarted: Node = { saved: unborn[place]!, timers: [], isDown: true, isUnstarted: true };
        states = [...failed, ...crashed].includes(node)
          ? states.map((state) => ({ ...state, nodes: [...state.nodes, unstarted] }))
          : states.flatMap((state) => act(state, place, (instance) => instance.start()));
      }
      return states;
    }),
  );
  level = level.map((state) => opened(state, true));
  const seen = new Set<string>();
  while (level.length > 0) {
    const next: State[] = [];
    for (const state of level) {
      const text = textOf(state);
      if (seen.has(text)) continue;
      seen.add(text);
      if (seen.size > most) return null;
      check(state);
      end(state);
      next.push(...follow(state));
    }
    level = next;
  }
  return broken;
}
