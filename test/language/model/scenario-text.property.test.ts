/** Whatever a scenario says is printed so that it is the same scenario when it is read again. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { behaviorNames } from '../../../src/language/model/builtins/behaviors.ts';
import {
  type ArgumentWord,
  faultActionNames,
  faultActionWords,
  type PlainAction,
  withDefaultArguments,
} from '../../../src/language/model/builtins/fault-actions.ts';
import type { Schedule } from '../../../src/language/model/builtins/schedules.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { FaultAction, Scenario, ScenarioCall, When } from '../../../src/language/model/scenario.ts';
import type { System } from '../../../src/language/model/system.ts';
import { scenarioText } from '../../../src/language/model/text/scenario-text.ts';
import type { Value } from '../../../src/language/model/values.ts';
import { casesOf } from '../../support/tries.ts';
import '../../support/seed.ts';

const frame = (scenario: string): string => `
protocol Store {
  enum Color { Red, Green }
  message Note(key: Int)
  timer beat
  durable kept = 0
  on m: Note { }
  operation Put(key: Int, share: Real, text: String, flag: Bool, wait: Duration, at: Node, often: Rate, size: Size, maybe: Int?, color: Color, log: List<Duration?>, tags: Set<String>, counts: Map<Int, Node>): Int
  event Done(key: Int)
  invariant Small { n < 100 }
  on op: Put { reply 1 }
}
adversary Liar for Store { on start { } }
system Shop {
  zone eu { zone eu1 zone eu2 }
  zone us
  node replica[4] in [eu1, eu2, us]
  node client[2]
  node primary
  faults Some { crash 1 of replica }
  run Store on replica + primary
${scenario}
}`;

const span = { uri: 'file:///round.dsys', start: 0, end: 0 };

function read(scenario: string): { readonly system: System; readonly errors: readonly string[] } {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(span.uri, frame(scenario));
  const { systems, findings } = workspace.check(span.uri);
  const expansion = expand(systems[0]!);
  const errors = [...findings, ...expansion.findings].filter(({ severity }) => severity === 'error').map(({ message }) => message);
  return { system: expansion.system as System, errors };
}

const { system } = read('');

const nodes = fc.subarray([0, 1, 2, 3, 4, 5, 6], { minLength: 1 });
const time = fc.oneof(
  fc.integer({ min: 0, max: 5_000_000_000 }),
  fc.integer({ min: 0, max: 40 }).map((ms) => ms * 1e6),
);
const lasts = fc.option(fc.integer({ min: 1, max: 86_400e9 }));
const moment = fc.integer({ min: 1, max: 1e12 });
const delay = fc.oneof(
  fc.record({ kind: fc.constant('constant'), value: moment }),
  fc.record({ kind: fc.constant('uniform'), min: fc.integer({ min: 1, max: 1e6 }), max: fc.integer({ min: 1e6, max: 1e9 }) }),
  fc.record({ kind: fc.constant('normal'), mean: moment, sd: moment }),
  fc.record({ kind: fc.constant('lognormal'), median: moment, sigma: fc.double({ min: 0.1, max: 2, noNaN: true }) }),
  fc.record({ kind: fc.constant('exponential'), mean: moment }),
  fc.record({ kind: fc.constant('pareto'), scale: moment, shape: fc.double({ min: 1.1, max: 9, noNaN: true }) }),
  fc.record({ kind: fc.constant('empirical'), values: fc.array(moment, { minLength: 1, maxLength: 3 }) }),
);
/** Any value that an argument takes, from its declaration. */
function argument(word: ArgumentWord): fc.Arbitrary<unknown> {
  switch (word.takes) {
    case 'nodes':
    case 'ends':
      return nodes;
    case 'sides':
      return fc.array(nodes, { minLength: 1, maxLength: 3 });
    case 'zone':
      return fc.constantFrom(...system.zones.map(({ index }) => index));
    case 'behavior':
      return fc.constantFrom(...behaviorNames.map((name) => ({ kind: 'built-in', name })), { kind: 'adversary', adversary: 0 });
    case 'Message':
      return fc.constant('Note');
    case 'Timer':
      return fc.constant('beat');
    case 'Bool':
      return fc.boolean();
    case 'Distribution<Duration>':
      return delay;
    case 'Duration':
      return fc.integer({ min: -1e12, max: 1e12 }).map((length) => (word.allowed.holds(length) ? length : -length || 1));
    case 'Int':
      return fc.integer({ min: 1, max: 9 });
    case 'Rate':
      return fc.double({ min: 1e-6, max: 1e6, noNaN: true });
    case 'Real':
      return ratio.filter(word.allowed.holds);
    default:
      if (typeof word.takes !== 'object') throw new Error(`no fault action takes a ${word.takes}`);
      return fc.constantFrom(...Object.keys(word.takes));
  }
}
const ratio = fc.oneof(
  fc.double({ min: -0.9, max: 1, noNaN: true }).map((x) => (Math.abs(x) < 1e-9 ? 0 : x)),
  fc.double({ min: 1, max: 1e6, noNaN: true }),
  fc.constantFrom(0.3, 0.999, 1, 1e-9),
);

const action: fc.Arbitrary<PlainAction> = fc.constantFrom(...faultActionNames).chain((kind) => {
  const words = Object.entries(faultActionWords[kind].arguments);
  const values = words.map(([name, word]) => [
    name,
    word.required || word.default !== undefined ? argument(word) : fc.option(argument(word)),
  ]);
  return fc.record({ kind: fc.constant(kind), ...Object.fromEntries(values) }) as unknown as fc.Arbitrary<PlainAction>;
});

const plain: fc.Arbitrary<FaultAction> = fc.record({ at: time, span: fc.constant(span), action });

/** Conditions and choices by their text; what they mean is compared without places. */
const when: fc.Arbitrary<When> = fc.record({
  deployment: fc.constant(0),
  condition: fc.constant({} as never),
  text: fc.constantFrom('exists m in replica: m.kept > 1', 'replica.all(m => m.kept == 2)\n    and // both\n primary.kept < 3'),
  after: fc.constantFrom(0, 1, 5_000_000),
});
const waiting: fc.Arbitrary<FaultAction> = fc.record({ when, at: time, span: fc.constant(span), action });
const members = [0, 1, 2, 3, 6];
const chosen = fc.oneof(
  fc.record({ one: fc.constant(true), state: fc.constant(null) }),
  fc.record({
    one: fc.boolean(),
    state: fc.constant({ deployment: 0, nodes: {} as never, text: 'replica.filter(m => m.kept > 0)' }),
  }),
);
const choosing: fc.Arbitrary<FaultAction> = fc
  .constantFrom(
    { action: withDefaultArguments({ kind: 'crash', nodes: members }), argument: 'nodes', index: 0 },
    { action: withDefaultArguments({ kind: 'cut', from: [0], to: members }), argument: 'to', index: 0 },
    { action: withDefaultArguments({ kind: 'partition', sides: [[0], members] }), argument: 'sides', index: 1 },
  )
  .chain(({ action: struck, ...place }) =>
    fc.record({
      at: time,
      span: fc.constant(span),
      action: fc.constant(struck),
      choices: chosen.map((choice) => [{ ...place, ...choice }]),
    }),
  );

const int = fc.integer();
const real = fc.double({ noNaN: true, noDefaultInfinity: true }).filter((x) => !Object.is(x, -0));
const text = fc.oneof(fc.string(), fc.constantFrom('"quoted"', 'a\\b', 'two\nlines\r\ttabs', 'ümläut 🦊', '// no comment', ''));
const node = fc.integer({ min: 0, max: 6 });
const values = fc.record({
  key: int,
  share: real,
  text,
  flag: fc.boolean(),
  wait: time,
  at: node,
  often: fc.double({ min: 1e-9, max: 1e9, noNaN: true }),
  size: fc.integer({ min: 0, max: 1e12 }),
  maybe: fc.option(int),
  color: fc.constantFrom('Red', 'Green').map((member) => ({ kind: 'enum', enum: 'Store.Color', member })),
  log: fc.array(fc.option(time), { maxLength: 3 }).map((items) => ({ kind: 'list', items })),
  tags: fc.uniqueArray(text, { maxLength: 3 }).map((items) => ({ kind: 'set', items: items.sort() })),
  counts: fc
    .uniqueArray(int, { maxLength: 3 })
    .chain((keys) =>
      fc
        .array(node, { minLength: keys.length, maxLength: keys.length })
        .map((items) => ({ kind: 'map', entries: keys.sort((a, b) => a - b).map((key, at) => [key, items[at]]) })),
    ),
}) as fc.Arbitrary<Record<string, Value>>;

const call: fc.Arbitrary<ScenarioCall> = fc
  .record({
    at: time,
    span: fc.constant(span),
    clients: nodes,
    operation: fc.constant('Put'),
    deployment: fc.constant(0),
    arguments: values.map((given) =>
      Object.entries(given).map(([name, value]) => ({ name, generator: { kind: 'constant' as const, value } })),
    ),
    targets: fc.array(fc.constantFrom(0, 1, 2, 3, 6), { minLength: 1, maxLength: 4 }),
    when: fc.option(when, { nil: undefined }),
    inTurn: fc.constant(true),
    timeout: lasts,
    retries: fc.nat(5),
  })
  .map((made) => ({ ...made, inTurn: made.targets.length > 1 }));

const scenario: fc.Arbitrary<Scenario> = fc.record({
  name: fc.constant('Printed'),
  span: fc.constant(span),
  nameSpan: fc.constant(span),
  faults: fc.constantFrom(null, 0),
  duration: fc.integer({ min: 1, max: 86_400e9 }),
  seeds: fc.integer({ min: 1, max: 1000 }),
  seed: fc.option(fc.nat(1e9)),
  vary: fc.constant([]),
  workloads: fc.constantFrom('all', 'none'),
  delays: fc.constantFrom('drawn', 'mean'),
  schedule: fc.oneof(
    fc.constantFrom<Schedule>({ kind: 'latency' }, { kind: 'random' }, { kind: 'targeted' }),
    fc.record({ kind: fc.constant('pct' as const), depth: fc.integer({ min: 1, max: 16 }) }),
    fc.record({ kind: fc.constant('delay_bounded' as const), delays: fc.nat(1000) }),
  ),
  actions: fc.array(fc.oneof(plain, waiting, choosing), { maxLength: 6 }),
  calls: fc.array(call, { maxLength: 2 }),
  expectations: fc.constantFrom([], [
    { span, text: 'count(Done) >= 3', expect: { kind: 'metric', condition: {} as never } },
  ] as Scenario['expectations']),
});

const awaitedAs = (awaited: When | undefined): object => ({ when: awaited && { text: awaited.text, after: awaited.after } });

/** What a scenario says, without where it stands. */
function meaning(of: Scenario): unknown {
  const { actions, calls, expectations, span: _, nameSpan: __, ...rest } = of;
  return {
    ...rest,
    actions: actions
      .map(({ at, action: done, when: awaited, choices }) => ({
        at,
        action: done,
        ...awaitedAs(awaited),
        choices: choices?.map(({ state, ...choice }) => ({ ...choice, state: state?.text })),
      }))
      .sort((a, b) => a.at - b.at),
    calls: calls.map(({ span: ___, when: awaited, ...made }) => ({ ...made, ...awaitedAs(awaited) })).sort((a, b) => a.at - b.at),
    expectations: expectations.map((expectation) => expectation.text),
  };
}

describe('a printed scenario', () => {
  test('is read as the same scenario', async () => {
    await fc.assert(
      fc.property(scenario, (printed) => {
        const source = scenarioText(printed, system);
        const { system: again, errors } = read(source);
        expect(errors, source).toEqual([]);
        expect(meaning(again.scenarios[0]!), source).toEqual(meaning(printed));
      }),
      casesOf(150),
    );
  });

  test('reads well', () => {
    const crash = { at: 310e6, span, action: withDefaultArguments({ kind: 'crash', nodes: [2], for: 20_500_001 }) };
    const ask = {
      at: 412_567_891,
      span,
      clients: [4],
      operation: 'Ask',
      deployment: 0,
      arguments: [],
      targets: [1, 0],
      inTurn: true,
      timeout: 1e9,
      retries: 1,
    };
    const printed = {
      vary: [],
      name: 'Crash_Seed17',
      span,
      nameSpan: span,
      faults: 0,
      duration: 1_204e6,
      seeds: 1,
      seed: 17,
      workloads: 'none' as const,
      delays: 'mean' as const,
      schedule: { kind: 'latency' as const },
      actions: [crash],
      calls: [ask],
      expectations: [],
    };
    expect(
      scenarioText(printed, system),
    ).toBe(`  scenario Crash_Seed17 under Some (duration: 1.204s, seeds: 1, seed: 17, workloads: none, delays: mean) {
    at 310ms crash(replica[2], for: 20.500001ms)
    at 412.567891ms call Ask() from client[0] to [replica[1], replica[0]] with (timeout: 1s, retries: 1)
  }`);
  });
});
