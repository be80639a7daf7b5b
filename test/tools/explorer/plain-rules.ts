/* An independent model checker for the rules of an exploration: explicit states as texts, explicit edges, and textbook fairness. */
import type { Random } from '../../../src/base/random.ts';
import { strongComponents } from '../../../src/base/strong-components.ts';
import type { CallHandle, Instance, Program } from '../../../src/compiler/program.ts';
import { PlainHost } from './plain-search.ts';

export function randomRules(random: Random, isLive: boolean) {
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const number = () => random.nextInt(3);
  const guard = () => one(['true', `a == ${number()}`, `a != ${number()}`, 'b', 'not b', 'self == members.first']);
  const change = () => one([`a = ${number()}`, 'a = (a + 1) mod 3', 'b = not b', 'b = true', 'b = choose([false, true])']);
  const target = () => one(['choose(peers)', 'choose(peers)', 'members.first', 'members']);
  const act = () => `if ${guard()} { ${one([change(), change(), `send Ask to ${target()}`, `${change()}  send Tell to ${target()}`])} }`;
  const level = () => one(['none', 'weak', 'weak', 'strong', 'strong']);
  const budget = () => (isLive ? Infinity : one([0, 1, 2, Infinity]));
  const rules = {
    instant: [one([true, false]), one([true, true, false])],
    budgets: [budget(), budget()],
    messageLevels: [level(), level()],
    timerLevels: [level(), level()],
    isLossy: one([true, false]),
    excluded: one([9, 9, 3, 4]),
    goal: number(),
    bad: number(),
    isOrdered: one([true, false]),
    readsSender: one([true, false]),
  };
  const instant = ['Ask', 'Tell'].filter((_, at) => rules.instant[at]);
  const levels = [...rules.messageLevels, ...rules.timerLevels];
  // An instant message can get `none` only as the default.
  const fairness = ['Ask', 'Tell', 'one', 'two'].flatMap((name, at) =>
    levels[at] === 'none' && instant.includes(name) ? [] : [`fairness ${levels[at]} for ${name}`],
  );
  const text = `protocol P {
  message Ask
  message Tell
  timer one every 1s
  timer two every 1s
  var a = 0
  var b = false
  operation Do(x: Int)
  on op: Do { if op.x == 1 { a = 1 } else { b = a == 1 }  reply }
  on timeout one { ${act()} }
  on timeout two { ${act()} }
  on m: Ask { if ${guard()} { ${change()} }  ${one(['', '', 'reply Tell'])} }
  on m: Tell { if ${guard()} { ${change()} } }
  eventually Goal { members.all(m => m.a == ${rules.goal}) }
}
system S {
  node r[2]
  node c
  faults F { loss ${rules.isLossy ? 1 : 0}% }
  run P on r
  explore Q under F (liveness: ${isLive}) {
    ${isLive ? '' : `call Do(x: 1) from c to r[0]  ${rules.isOrdered ? 'then ' : ''}call Do(x: 2) from c to r[0]`}
    ${instant.length > 0 ? `instant ${instant}` : ''}
    timeouts ${['one', 'two'].map((name, at) => `${name}: ${rules.budgets[at] === Infinity ? 'unlimited' : rules.budgets[at]}`)}
    ${isLive ? ['fairness none', ...fairness].join('\n') : ''}
    constraint Small { in_flight(Ask).size + in_flight(Tell).size <= 1 and members.sum(m => m.a) != ${rules.excluded} }
    invariant Calm { in_flight(Ask).all(m => m.to.a != ${rules.bad} or not m.${rules.readsSender ? 'from' : 'to'}.b) }
    invariant Always { members.all(m => m.a < 3) }
    expect violated(Calm)
    ${isLive ? 'expect violated(Goal)' : ''}
  }
}`;
  return { rules, text };
}

type Rules = ReturnType<typeof randomRules>['rules'];
type Message = PlainHost['sent'][number];
interface State {
  nodes: (readonly unknown[])[];
  messages: Message[];
  budgets: number[];
  called: boolean[];
  isOpen: boolean;
}
interface Step {
  state: State;
  taken: string[];
  sent: string[];
}
type Edge = { from: number; to: number; taken: string[]; requested: string[] };

const nameOf = ({ from, to, kind }: Message) => `${kind} ${from} ${to}`;
const textOf = (state: State) => JSON.stringify({ ...state, messages: state.messages.map(nameOf).sort() });

export function plainRules(program: Program, rules: Rules, calls: readonly CallHandle[], isLive: boolean) {
  const host = new PlainHost([0, 1]);
  const instances = [0, 1].map((node) => program.instantiate(node, host));
  const a = (state: State, node: number) => state.nodes[node]![0] as number;
  const run = (state: State, node: number, taken: string, act: (instance: Instance) => void): Step[] =>
    [0, 1].map((draw) => {
      Object.assign(host, { sent: [], draws: [draw], drawn: 0 });
      instances[node]!.restore(state.nodes[node]!);
      act(instances[node]!);
      const nodes = state.nodes.with(node, instances[node]!.save());
      return { state: { ...state, nodes, messages: [...state.messages, ...host.sent] }, taken: [taken], sent: host.sent.map(nameOf) };
    });
  const mayBeLost = ({ from, to }: Message) => rules.isLossy && from !== to;
  const arrivals = (state: State, among: (message: Message) => boolean): Step[] =>
    state.messages.flatMap((message, at) => {
      if (!among(message)) return [];
      const rest = { ...state, messages: state.messages.toSpliced(at, 1) };
      const delivered = run(rest, message.to, nameOf(message), (node) => node.message(message.kind, message.payload, message.from));
      return mayBeLost(message) ? [...delivered, { state: rest, taken: [], sent: [] }] : delivered;
    });
  const completed = (step: Step): Step[] => {
    const next = arrivals(step.state, ({ kind }) => rules.instant[kind]!);
    const isOpen = step.state.isOpen && !(a(step.state, 0) === rules.goal && a(step.state, 1) === rules.goal);
    if (next.length === 0) return [{ ...step, state: { ...step.state, isOpen } }];
    return next.flatMap(({ state, taken, sent }) => completed({ state, taken: [...step.taken, ...taken], sent: [...step.sent, ...sent] }));
  };

  const start = { nodes: instances.map((each) => each.save()), messages: [], budgets: rules.budgets, called: calls.map(() => false) };
  const states = [completed({ state: { ...start, isOpen: isLive }, taken: [], sent: [] })[0]!.state];
  const ids = new Map([[textOf(states[0]!), 0]]);
  const enabled: string[][] = [];
  const edges: Edge[] = [];
  const result = { isCalm: true, isCut: false, isCutOpen: false };
  for (const [from, state] of states.entries()) {
    if (state.messages.some((m) => m.kind === 0 && a(state, m.to) === rules.bad && state.nodes[rules.readsSender ? m.from : m.to]![1]))
      result.isCalm = false;
    const steps = arrivals(state, () => true);
    const fair = state.messages.filter((each) => !mayBeLost(each) && rules.messageLevels[each.kind] !== 'none').map(nameOf);
    const strong: string[] = [];
    for (const node of [0, 1]) {
      for (const timer of [0, 1]) {
        const task = `timer ${node} ${timer}`;
        const after = { ...state, budgets: state.budgets.with(timer, state.budgets[timer]! - 1) };
        const fired = run(after, node, task, (instance) => instance.timeout(timer));
        const isIdle = fired.every((step) => textOf(step.state) === textOf(state));
        if (state.budgets[timer]! > 0 && !isIdle) steps.push(...fired);
        if (!isIdle && rules.timerLevels[timer] !== 'none') fair.push(task);
        if (!isIdle && rules.timerLevels[timer] === 'strong') strong.push(task);
      }
    }
    for (const [at, call] of calls.entries()) {
      if (state.called[at] || (at === 1 && rules.isOrdered && !state.called[0])) continue;
      steps.push(...run({ ...state, called: state.called.with(at, true) }, 0, 'call', (node) => node.operation(call.operation, call)));
    }
    enabled.push(fair);
    const isCut = state.messages.length > 1 || a(state, 0) + a(state, 1) === rules.excluded;
    result.isCut ||= isCut;
    result.isCutOpen ||= isCut && state.isOpen;
    // Every state can stutter.
    for (const step of [{ state, taken: [], sent: [] }, ...(isCut ? [] : steps.flatMap(completed))]) {
      const key = textOf(step.state);
      if (!ids.has(key)) ids.set(key, states.push(step.state) - 1);
      const requested = [...strong, ...step.sent.filter((name) => rules.messageLevels[Number(name[0])] === 'strong')];
      if (step.state.isOpen) edges.push({ from, to: ids.get(key)!, taken: step.taken, requested });
    }
  }

  const hasFairCycle = (among: Edge[]): boolean => {
    const targets: number[][] = states.map(() => []);
    for (const { from, to } of among) targets[from]!.push(to);
    return [...strongComponents(new Set(among.map(({ from }) => from)), (state) => targets[state]!)].some((component) => {
      const members = new Set(component);
      const inner = among.filter(({ from, to }) => members.has(from) && members.has(to));
      const taken = new Set(inner.flatMap((edge) => edge.taken));
      const isStarved = (task: string) => !taken.has(task) && component.every((state) => enabled[state]!.includes(task));
      if (inner.length === 0 || enabled[component[0]!]!.some(isStarved)) return false;
      const allowed = inner.filter(({ requested }) => requested.every((task) => taken.has(task)));
      return allowed.length === inner.length || hasFairCycle(allowed);
    });
  };
  return { ...result, states: states.length, isViolated: hasFairCycle(edges) };
}
