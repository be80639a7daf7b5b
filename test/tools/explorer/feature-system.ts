/**
 * A small system with the given features, its exploration, and scenarios within its fault model. Each node records its first events in
 * `trace`, so that runs which differ in what happened also differ in their states.
 */
import type { Random } from '../../../src/base/random.ts';
import { behaviorNames } from '../../../src/language/model/builtins/behaviors.ts';
import type { Feature, Trap } from './features.ts';

type Hook = 'start' | 'recover' | 'put' | 'say' | 'ack';

/** With a clock, runs last so many ms, and everything in a scenario happens on a whole one. */
const end = 4;

export class FeatureSystem {
  private readonly hasClock: boolean;
  private readonly members: number;
  /** The nodes that each budget may strike. */
  private readonly victims: Readonly<Record<'crash' | 'omission' | 'timing' | 'byzantine' | 'links', readonly string[]>>;
  private readonly calls: readonly string[];

  constructor(
    private readonly wanted: ReadonlySet<Feature>,
    private readonly trap: Trap | null,
    private readonly random: Random,
    /** Events that a node records. */
    private readonly depth: number,
  ) {
    this.hasClock = wanted.has('explore duration');
    const isLarge = depth > 2 && !this.hasClock && !wanted.has('budget byzantine') && this.one([true, false, false, false]);
    this.members = (wanted.has('relays') ? depth > 2 && this.one([true, false]) : isLarge) ? 3 : 2;
    const all = Array.from({ length: this.members }, (_, at) => `r[${at}]`);
    const relay = wanted.has('relays') ? [this.members === 3 ? 'r[1]' : 'hub'] : [];
    const some = () => this.one([...(depth > 2 ? [all] : []), ['r[0]'], ['r[1]'], ...relay.flatMap((node) => [[node], [node], [node]])]);
    const crash = wanted.has('explore crashes') && depth > 2 ? all : some();
    this.victims = { crash, omission: some(), timing: some(), byzantine: some(), links: some() };
    const target = () => (wanted.has('call any') ? 'any(r)' : this.one(['r[0]', 'r[0]', 'r[0]', `r[${this.members - 1}]`]));
    const retries = this.when('call retries', ' with (timeout: 2ms, retries: 1)');
    const second = wanted.has('expect history') ? 'Get()' : wanted.has('expect reachable') ? 'Put(x: false)' : null;
    this.calls = [
      `call Put(x: true) from c[0] to ${target()}${retries}`,
      ...(second ? [`call ${second} from c[${this.one([0, 1])}] to r[0]`] : []),
    ];
  }

  private one<T>(items: readonly T[]): T {
    return items[this.random.nextInt(items.length)] as T;
  }

  private when(feature: Feature, text: string): string {
    return this.wanted.has(feature) ? text : '';
  }

  text(scenarios: number, states: number): string {
    const { members, hasClock } = this;
    const latency = hasClock ? '1ms' : 'exponential(1ms)';
    const link = `with (latency: ${latency}${this.when('link fifo', ', fifo: true')}${this.when('link loss', ', loss: 20%')})`;
    const middle = members === 3 ? 'r[1]' : 'hub';
    const line = [`r[0] -- ${middle}`, `${middle} -- r[${members - 1}]`, 'c -- r[0]'];
    const links = this.wanted.has('relays') ? line : [this.one(['nodes -- nodes', ''])];
    const timing = !hasClock
      ? 'asynchronous'
      : this.when('late gst', 'partially_synchronous(delay: 1ms, gst: 1ms)') || 'synchronous(delay: 1ms)';
    const criterion = `${this.one(['linearizable', 'linearizable', 'sequential'])}(Cell)`;
    const limits = [
      hasClock ? `duration: ${end}ms, step: 1ms${this.when('timeouts with duration', ', timeouts: 1')}` : 'timeouts: 2',
      ...(['crashes', 'partitions', 'duplicates', 'pauses'] as const).map((name) => this.when(`explore ${name}`, `${name}: 2`)),
      this.when('explore liveness', 'liveness: true'),
      this.when('explore adversary', 'adversary: written'),
      `states: ${states}`,
    ];
    const runs = Array.from({ length: scenarios }, (_, run) => {
      const calls = this.calls.map((call) => `at ${this.time()} ${call}`);
      const lines = [...this.faults(), ...calls, this.when('expect history', `expect ${criterion}`)];
      return `scenario Run${run} under F (duration: ${hasClock ? `${end}ms` : '1s'}, seeds: 1) { ${lines.join('  ')} }`;
    });
    return `${this.protocol()}
${this.when('explore adversary', this.adversary())}
specification Cell {
  var value = false
  operation Put(x: Bool) { value = x  reply }
  operation Get(): Bool { reply value }
}
system S {
  zone east
  zone west
  node r[${members}] in [west, ${members === 2 ? '' : 'east, '}east]
  node c[2] in [west]
  ${members === 2 ? this.when('relays', 'node hub in [east]') : ''}
  ${links.map((ends) => (ends ? `link ${ends} ${link}` : `channel nodes -- nodes ${link}`)).join('\n  ')}
  timing ${timing}
  faults F { ${this.budgets().join('  ')} }
  ${this.when('statement call-used', 'run Inner on r')}
  run Main on ${this.when('roles', 'front: r, back: r[1]') || 'r'}
  explore Q under F (${limits.filter(Boolean).join(', ')}) {
    ${this.calls.join('\n    ')}
    ${this.when('expect history', `expect not ${criterion}`)}
    ${this.when('expect reachable', 'expect reachable(exists m in members: m.value)')}
    ${this.when('violated assert', 'expect violated(check)')}
    ${this.when('always after', 'expect violated(Later)')}
    ${this.when('explore liveness', 'expect violated(Spread)  expect violated(Never)')}
  }
  ${runs.join('\n  ')}
}`;
  }

  private protocol(): string {
    const { wanted, trap } = this;
    const hooks: Record<Hook, string[]> = { start: [], recover: [], put: [], say: [], ack: [] };
    // Only handlers that run a limited number of times send more than a reply, so that there are few states.
    const rare: Hook[] = [
      'put',
      ...(wanted.has('trigger start') ? ['start' as const] : []),
      ...(wanted.has('trigger recover') ? ['recover' as const] : []),
    ];
    const any: Hook[] = [...rare, 'say', 'ack'];
    const add = (isWanted: Feature | boolean, where: readonly Hook[], statement: string) => {
      if (typeof isWanted === 'boolean' ? isWanted : wanted.has(isWanted)) hooks[this.one(where)].push(statement);
    };
    add('trigger start', ['start'], this.one(['note(5)', 'note(5)  if self == members.last { send Ack(false) to members.first }']));
    add('trigger recover', ['recover'], this.one(['note(6)', 'note(6)  send Ack(false) to peers']));
    add('statement cancel-timer', rare, 'set late after 1ms');
    add('statement cancel-timer', ['say', 'ack'], 'cancel late');
    add('random delay', rare, `set late after ${this.one(['random(1ms..2ms)', 'doubled(random(1ms..1ms))'])}`);
    add(trap === 'stored delay', rare, 'set late after noted(random(0ms..10ms))');
    add('function choose', any, 'note(choose([7, 8]) + random(0..0) * shuffle([1, 1]).size)');
    add('random real', any, 'if random(0.0..1.0) < 0.5 { note(7) }');
    add('name now', any, `if (has_clock and now ${this.one(['>', '>=', '<'])} 2ms) or monotonic > 3ms { note(8) }`);
    add('name refusing', any, 'if refusing.size > cores { note(9) }');
    add('name neighbors', rare, 'send Ack(n > 2) to neighbors & members');
    add('roles', rare, 'send Tip to back');
    add('statement call-used', rare, 'call inner.Work()');
    add('function sign', rare, 'send Proof(sign(true)) to members.first');
    add('statement assert', ['put', 'say', 'ack'], 'check()');
    const count =
      'let entry = Entry(Phase.Busy, {self: trace})  for p in peers { match entry.phase { Phase.Busy => note(7)  else => note(8) } }';
    add('statement match', any, count);
    const hasTimer = wanted.has('periodic timer') || Object.values(hooks).some((each) => each.join().includes('late'));
    const body = (hook: Hook, first: string, last: string) => {
      const sync = wanted.has('statement sync') && hook !== 'ack' ? this.one(['before', 'after', 'after']) : '';
      return [first, sync === 'before' ? 'sync' : '', ...hooks[hook], last, sync === 'after' ? 'sync' : ''].filter(Boolean).join('\n    ');
    };
    const answer = wanted.has('stored call') ? 'waiting = op  broadcast Say(op.x)' : 'broadcast Say(op.x)  reply';
    const operations = `operation Put(x: Bool)
  operation Get(): Bool
  on op: Put { ${body('put', 'note(1)  value = op.x  knows = true', answer)}
  }
  on op: Get { reply value
    ${this.when('forwarded call', 'send Read(op) to peers')} }`;
    const state = this.when('durable state', 'durable') || 'var';
    return `protocol Inner {
  event Done
  operation Work(): Bool
  on op: Work { emit Done  reply true }
}
protocol Main {
  ${this.when('statement call-used', 'uses inner: Inner  on e: inner.Done { note(8) }  on r: inner.Work { note(9)  send Ack(r.result) to peers }')}
  ${this.when('statement match', 'enum Phase { Idle, Busy }  record Entry(phase: Phase, seen: Map<Node, Int>)')}
  message Say(x: Bool)
  message Ack(x: Bool)
  ${state} trace = 0
  ${this.one([state, 'var'])} value = false
  var knows = false
  fun note(code: Int) { if trace < ${10 ** (this.depth - 1)} { trace = trace * 10 + code } }
  ${this.when('random delay', 'fun doubled(time: Duration): Duration { return 2 * time }')}
  ${trap === 'stored delay' ? 'fun noted(time: Duration): Duration { if time > 2ms and time < 8ms { trace = 99 }  return time }' : ''}
  ${this.when('statement assert', `fun check() { assert trace != ${this.one([11, 11, 14, 22, 23, 32])} }`)}
  ${this.when('stored call', 'var waiting: Call? = none')}
  ${this.when('forwarded call', 'message Read(asked: Call)  on m: Read { reply value to m.asked }')}
  ${this.when('function sign', 'message Proof(signed: Signed<Bool>)  on m: Proof { note(8) }')}
  ${hasTimer ? `timer late${this.when('periodic timer', ' every 2ms')}  on timeout late { note(7) }` : ''}
  ${wanted.has('roles') ? `role front { ${operations} }\n  role back { message Tip  on m: Tip { note(9) } }` : operations}
  ${this.when('trigger start', `on start { ${body('start', '', '')} }`)}
  ${this.when('trigger recover', `on recover { ${body('recover', '', '')} }`)}
  on m: Say { ${body('say', 'note(if m.x then 2 else 3)  value = m.x  knows = true', 'reply Ack(m.x)')} }
  on m: Ack { ${body('ack', 'note(4)', this.when('stored call', 'if waiting != none { reply to waiting  waiting = none }'))} }
  invariant Watched { forall m in members: m.trace >= 0 or m.value or m.knows }
  ${this.when('always after', `always Later after 2ms { exists m in correct: m.trace != ${this.one([0, 1, 2, 14])} }`)}
  ${this.when('explore liveness', 'eventually Spread { forall x, y in correct: x.knows leads_to y.knows }  eventually Never { n == 0 }')}
}`;
  }

  private adversary(): string {
    if (this.trap === 'adversary draws')
      return 'adversary Traitor for Main { on start { if abs(random(-1.0..1.0)) < 0.8 { broadcast Say(false) } } }';
    if (this.trap === 'adversary reads the clock')
      return 'adversary Traitor for Main { on start { if now > 0ms { broadcast Say(false) } } }';
    const handlers = [
      'on start { if self in byzantine { broadcast Say(false) } }',
      'on m: Say { reply Say(not m.x) }',
      'on recover { broadcast Say(false) }  on m: Ack { if not lied { lied = true  reply Say(false) } }',
    ];
    return `adversary Traitor for Main { var lied = false  ${this.one(handlers)} }`;
  }

  private budgets(): readonly string[] {
    const of = (kind: keyof FeatureSystem['victims']) => `[${this.victims[kind].join(', ')}]`;
    const loses = this.when('crash loses unsynced', ', loses: unsynced') + this.when('crash loses all', ', loses: all');
    return [
      this.when('budget crash', `crash 1 of ${of('crash')} with (recovers: ${this.wanted.has('crash recovers')}${loses})`),
      this.when('budget outage', `outage 1 of [east] with (recovers: ${this.wanted.has('outage recovers')})`),
      this.when('budget partition', `partition${this.when('partition heals', ' with (for: 2ms)')}`),
      this.when('budget omission', `omission 1 of ${of('omission')} with (side: ${this.side})`),
      this.when('budget loss', `loss 30% on ${of('links')}`),
      this.when('budget duplicate', `duplicate 30% on ${of('links')}`),
      this.when('budget timing', `slow 1 of ${of('timing')} with (factor: 2)`),
      this.when('timing pause', `pause 1 of ${of('timing')} with (for: 2ms)`),
      this.when('budget byzantine', `byzantine 1 of ${of('byzantine')}`),
    ];
  }

  private get side(): string {
    return ['both', 'send', 'receive'][this.wanted.size % 3]!;
  }

  private time(): string {
    if (this.hasClock) return `${this.random.nextInt(end)}ms`;
    return this.one(['0ms', `${this.random.nextInt(3000)}us`, `${this.random.nextInt(9000)}us`]);
  }

  /** The faults of one scenario. The simulator loses and duplicates messages by itself, as the fault model says. */
  private faults(): readonly string[] {
    const { victims, wanted } = this;
    const length = () => `for: ${this.one([1, 2])}ms`;
    const twice = (feature: Feature, fault: (at: string) => string) => {
      if (!wanted.has(feature)) return fault(this.time());
      return `${fault(this.one(['0ms', '1ms']))}  ${fault(this.hasClock ? '3ms' : this.one(['3ms', '4ms']))}`;
    };
    const loss =
      this.when('crash loses unsynced', ', loses: unsynced') ||
      this.when('crash loses all', this.one([', loses: all', ', loses: unsynced']));
    const crash = (at: string) => {
      const within = this.one(['', `, after_sends: ${this.one([1, 1, 2])}`]);
      return `at ${at} crash(${this.one(victims.crash)}${within}${this.one([loss, loss, ''])}${this.when('crash recovers', `, ${length()}`)})`;
    };
    const cut = () => this.one(['isolate(r[0]', 'isolate(r[1]', 'partition(east, west', 'cut(r[0], r[1], one_way: true', 'isolate(c']);
    const slow = this.one(victims.timing);
    const delay = (at: string) =>
      wanted.has('timing pause') && this.one([true, true, wanted.has('explore pauses')])
        ? `at ${at} pause(${slow}, ${length()})`
        : `at ${at} slow(${slow}, factor: 2, ${length()})`;
    const behavior = this.when('explore adversary', 'Traitor') || this.one(behaviorNames);
    return [
      this.when('budget crash', twice('explore crashes', crash)),
      this.when('budget outage', `at ${this.time()} outage(east${this.when('outage recovers', `, ${length()}`)})`),
      this.when(
        'budget partition',
        twice('explore partitions', (at) => `at ${at} ${cut()}${this.when('partition heals', `, ${length()}`)})`),
      ),
      this.when('budget omission', `at ${this.time()} omission(${this.one(victims.omission)}, side: ${this.side}, share: 60%)`),
      this.when('budget timing', twice('explore pauses', delay)),
      this.when('budget byzantine', `at ${this.time()} byzantine(${this.one(victims.byzantine)}, ${behavior})`),
    ].filter(() => this.random.nextInt(6) > 0);
  }
}
