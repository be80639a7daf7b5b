/** Faults whose moment or whose nodes depend on what the nodes know: `when`, sets by state, `any`. */
import { describe, expect, it } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { type RunOutcome, runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { EventKind } from '../../../src/execution/simulator/trace/trace.ts';
import { notCheckedIn } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import {
  type ArgumentWord,
  faultActionNames,
  faultActionWords,
  isReferenceWord,
} from '../../../src/language/model/builtins/fault-actions.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { System } from '../../../src/language/model/system.ts';
import { actionText } from '../../../src/language/model/text/action-text.ts';
import { plantedBugs } from '../../support/planted.ts';
import { runScenario } from '../../support/run-scenarios.ts';

function systemOf(text: string): System {
  const uri = 'file:///moments.dsys';
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText(uri, text);
  const { systems, findings } = workspace.check(uri);
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  const { system, findings: more } = expand(systems[0]!);
  expect(more.filter(({ severity }) => severity === 'error')).toEqual([]);
  return system!;
}

function run(system: System, seed = 1, actions = system.scenarios[0]!.actions): RunOutcome {
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  const outcome = runWithSample(system, programs, { ...system.scenarios[0]!, actions }, seed, { trace: false });
  expect(outcome.result.error).toBeNull();
  return outcome;
}

/** `ns: kind nodes` of what was applied. */
const applied = (outcome: RunOutcome): string[] =>
  outcome.applied.map(({ at, action }) => `${at / 1e6}: ${action.kind} ${'nodes' in action ? action.nodes.join(' ') : ''}`.trim());

/** A token goes round: node i has it from 10·i ms on. */
const ring = (actions: string) =>
  systemOf(`
protocol Ring {
  message Token(round: Int)
  timer t
  var holds: Bool = false
  var seen: Int = 0
  on start { if self == members[0] { holds = true  set t after 10ms } }
  on timeout t { holds = false  send Token(seen) to members[(members.to_list().index_of(self).or(0) + 1) mod n] }
  on m: Token { holds = true  seen += 1  set t after 10ms }
}
system S {
  const wanted = 2
  node r[4]
  node other
  link r -- r with (latency: 1ms)
  run Ring on r
  scenario X (duration: 100ms, seeds: 1) { ${actions} }
}`);

describe('an action with `when`', () => {
  it('happens once, after the step that makes its condition hold', () => {
    const out = run(ring('when exists m in members: m.seen == 1  crash(r[3], for: 1ms)'));
    expect(applied(out)).toEqual(['11.000001: crash 3']);
  });

  it('may name groups, zones and constants of the system', () => {
    const out = run(ring('when r.count(m => m.seen >= 1) >= wanted  skew(r[0], 5ms)'));
    expect(applied(out)).toEqual(['22.000001: skew 0']);
  });

  it('waits for its time first, and then a while', () => {
    expect(applied(run(ring('at 5ms when exists m in r: m.holds  after 2ms  skew(r[0], 5ms)')))).toEqual(['7: skew 0']);
  });

  it('never happens where its condition never holds', () => {
    expect(applied(run(ring('when exists m in r: m.seen > 100  crash(r[0])')))).toEqual([]);
  });

  it('is independent of the others, whatever their order', () => {
    const out = run(
      ring('when exists m in r: m.seen == 1 and m == r[2]  skew(r[0], 1ms)  when exists m in r: m.seen == 1  skew(r[1], 1ms)'),
    );
    expect(applied(out)).toEqual(['11.000001: skew 1', '22.000001: skew 0']);
  });
});

describe('a call with `when`', () => {
  const asked = (calls: string, more = '') =>
    systemOf(`
protocol Counter {
  operation Add(by: Int): Int
  timer t
  var ticks = 0
  on start { set t after 10ms }
  on timeout t { ticks += 1  set t after 10ms }
  on op: Add { ticks += op.by  reply ticks }
}
system S {
  node server[2]
  node client
  link client -- server with (latency: 1ms)
  link server -- server with (latency: 1ms)
  run Counter on server
  scenario X (duration: 100ms, seeds: 2) { ${calls} ${more} }
}`);
  const invoked = (system: System): number[] => {
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const trace = runWithSample(system, programs, system.scenarios[0]!, 1, { trace: true }).result.trace!;
    return [...trace.kind.keys()].filter((row) => trace.kind[row] === EventKind.call).map((row) => trace.time[row]! / 1e6);
  };

  it('is made once, after the step that makes its condition hold', () => {
    expect(invoked(asked('when server[0].ticks == 3  call Add(by: 100) from client to server[0]'))).toEqual([30.000001]);
  });

  it('waits for its time first, and then a while', () => {
    const calls = 'at 5ms when server[1].ticks >= 0 after 2ms call Add(by: 1) from client to server[0]';
    expect(invoked(asked(calls))).toEqual([7]);
  });

  it('is not made where the condition never holds, and the verdicts say so', () => {
    const system = asked('when server[0].ticks > 1000  call Add(by: 1) from client to server[0]  when server[0].ticks == 2  heal()');
    expect(invoked(system)).toEqual([]);
    const result = runScenario({
      system,
      programs: [compileDeployment(system, 0)],
      scenario: system.scenarios[0]!,
      variant: null,
      firstSeed: 1,
      seeds: 2,
      trace: false,
    });
    expect(result.passed).toBe(true);
    expect(result.verdicts.map(({ kind, text, detail }) => `${kind} ${text}: ${detail}`)).toEqual([
      'when when server[0].ticks > 1000: never came true in 2 runs',
    ]);
  });

  it('and faults that are drawn wait too', () => {
    const system = asked('when server[0].ticks == 2  churn(server[1], up: 1ms, down: 2ms)');
    expect(applied(run(system)).slice(0, 2)).toEqual(['21.000001: leave 1', '23.000001: join 1']);
  });
});

describe('nodes chosen by state', () => {
  it('are those that the states tell at that moment', () => {
    expect(applied(run(ring('at 15ms pause(r.filter(m => m.holds), for: 1ms)  at 30ms crash(r.filter(m => m.seen > 0))')))).toEqual([
      '15: pause 1',
      '30: crash 1 2',
    ]);
  });

  it('are none where there are none', () => {
    expect(applied(run(ring('at 5ms crash(members.filter(m => m.seen > 5))')))).toEqual([]);
  });

  it('may be one of several, drawn by the seed', () => {
    const system = ring('at 25ms crash(any(r.filter(m => m.seen > 0)))  at 30ms skew(any(r), 1ms)');
    const seen = new Set(Array.from({ length: 20 }, (_, seed) => applied(run(system, seed))[0]));
    expect([...seen].sort()).toEqual(['25: crash 1', '25: crash 2']);
  });

  it('are taken by every action that names nodes', () => {
    const chosen = 'r.filter(m => m.holds)';
    for (const kind of faultActionNames) {
      const words = Object.entries<ArgumentWord>(faultActionWords[kind].arguments);
      if (!words.some(([, word]) => isReferenceWord(word) && ['nodes', 'ends', 'sides'].includes(word.takes))) continue;
      const given = words.flatMap(([name, word]) => {
        if (isReferenceWord(word)) return word.takes === 'behavior' ? [] : [`${name}: ${chosen} + other`];
        if (!word.required) return [];
        return [`${name}: ${word.takes === 'Message' ? 'Token' : word.takes === 'Timer' ? 't' : word.example}`];
      });
      const system = ring(`at 15ms ${kind}(${given.join(', ')})`);
      const [action] = system.scenarios[0]!.actions;
      expect(actionText(action!, system)).toContain(`(${chosen} + other`);
      run(system);
    }
  });

  it('may stand beside nodes that run something else, on any side and at any end', () => {
    const outcome = run(
      ring(`
        at 15ms partition(r.filter(m => m.holds) + other, for: 1ms)
        at 25ms partition([other, r[0]], r.filter(m => m.holds), for: 1ms)
        at 35ms cut(any(r.filter(m => m.seen > 0) \\ r[1]), other, for: 1ms)
        at 36ms partition(r.filter(m => m.seen > 5), for: 1ms)
        at 37ms loss(from: r.filter(m => m.seen > 5), to: other)
        at 38ms delay(r.filter(m => not m.holds), nodes \\ r, 1ms)`),
    );
    expect(outcome.applied.map(({ at, action }) => [at / 1e6, action])).toMatchObject([
      [15, { kind: 'partition', sides: [[1, 4]] }],
      [25, { kind: 'partition', sides: [[0, 4], [2]] }],
      [35, { kind: 'cut', from: [2], to: [4] }],
      [38, { kind: 'delay', from: [0, 1, 2], to: [4] }],
    ]);
  });

  it('are those of the moment at which churn begins', () => {
    const out = run(ring('at 15ms churn(r.filter(m => m.holds), up: 1ms, down: 1ms, until: 20ms)'));
    expect(applied(out)).toEqual(['16: leave 1', '17: join 1', '18: leave 1', '19: join 1']);
  });

  it('give the same run as a schedule with the times and nodes written', () => {
    const system = ring('when exists m in r: m.seen == 1  pause(any(r), for: 7ms)  at 50ms slow(r.filter(m => m.seen > 0), factor: 3)');
    for (let seed = 1; seed <= 10; seed += 1) {
      const first = run(system, seed);
      expect(first.applied).toHaveLength(2);
      expect(run(system, seed, first.applied).result.digest).toBe(first.result.digest);
    }
  });
});

describe('state in a system with several deployments', () => {
  const text = (lines: string, runs = 'run Lead on east  run Lead on west') => `
protocol Lead { var leads = false  on start { leads = self == members.last } }
protocol Other { var leads = false  on start { leads = self == members.first } }
system S {
  zone a, b
  node west[2] in [a, b]
  node east[2] in [a, b]
  node client[2] in [a, b]
  ${runs}
  scenario X (duration: 10ms, seeds: 2) { ${lines} }
}`;
  const crashed = (target: string, runs?: string) => applied(run(systemOf(text(`at 1ms crash(${target})`, runs))));

  it.each(['run Lead on east  run Lead on west', 'run Lead on nodes \\ west  run Lead on west', 'run Other on east  run Lead on west'])(
    'is that of the deployment that the nodes run: %s',
    (runs) => {
      const lines = 'when west[1].leads  crash(west.filter(m => m.leads))  expect reachable(exists m in west: m.leads)';
      const outcome = run(systemOf(text(lines, runs)));
      expect(applied(outcome)).toEqual(['0.000001: crash 1']);
      expect(outcome.result.expectations[0]!.held).toBe(true);
    },
  );

  it.each([
    ['nodes.filter(m => m.leads)', /leaves out/],
    ['client.filter(m => m.leads)', /leaves out .*client/],
    ['members.filter(m => m.leads)', /another deployment fits/],
    ['west.filter(m => m.leads)', /^$/],
  ])('gets a warning unless one deployment fits: %s', (target, message) => {
    const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
    workspace.setText('file:///a.dsys', text(`at 1ms crash(${target})`));
    const { findings } = expand(workspace.check('file:///a.dsys').systems[0]!);
    expect(findings.find(({ code }) => code === 'DS2021')?.message ?? '').toMatch(message);
  });

  it.each([
    ['by_zone(nodes).filter(z => z.any(m => m.leads)).flat_map(z => z).to_set()', '1 3 5'],
    ['nodes.filter(x => exists m in west: m.leads and (m in b) == (x in b))', '1 3 5'],
    ['nodes.filter(m => m.leads or m in client)', '1 4 5'],
    ['nodes.filter(m => not m.leads)', '0'],
  ])('can select nodes that are not members: %s', (target, nodes) => {
    expect(crashed(target, 'run Lead on west')).toEqual([`1: crash ${nodes}`]);
  });

  it('leaves a fault unchecked whose target is empty in every run', () => {
    const system = systemOf(text('at 1ms crash(west.filter(m => m.leads and m in a))  at 2ms crash(east.filter(m => m.leads))'));
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const result = runScenario({ system, programs, scenario: system.scenarios[0]!, variant: null, firstSeed: 1, seeds: 2, trace: false });
    expect(notCheckedIn(result)).toEqual([expect.stringMatching(/crash\(west.*matched no node in any run/)]);
  });
});

describe('Figure 8 of Raft as a schedule', () => {
  const schedule = `
system Figure8 {
  node replica[3]
  link replica -- replica with (latency: 5ms)
  run Raft on replica
  scenario Schedule (duration: 10s, seeds: 1) {
    // The first leader has an entry that nobody else has (it begins with one), and crashes.
    when exists m in replica: m.log.size > 0  isolate(replica.filter(m => m.leading), for: 3s)
    when exists m in replica: m.log.size > 0  after 1ms  crash(replica.filter(m => m.leading), for: 3s)
    // So does the next one.
    when replica.count(m => m.log.size > 0) == 2  isolate(replica.filter(m => m.leading), for: 20s)
    when replica.count(m => m.log.size > 0) == 2  after 1ms  crash(replica.filter(m => m.leading))
    // The first comes back, leads, and the third has its entry too; what it sends then comes late. It is cut off, which takes
    // nothing of what it has committed, and the second comes back.
    when replica.all(m => m.log.size > 0)  slow(replica.filter(m => m.leading), factor: 200)
    when replica.all(m => m.log.size > 0)  after 20ms  heal()
    when replica.all(m => m.log.size > 0)  after 21ms  isolate(replica.filter(m => m.leading))
    when replica.all(m => m.log.size > 0)  after 22ms  recover(replica.filter(m => replica.any(o => o.log.first.term < m.log.first.term)))
  }
}`;

  /** Invariants that some of ten runs break, and how many runs got to the end of the schedule. */
  function outcome(protocol: string): { readonly broken: Set<string>; readonly through: number } {
    const system = systemOf(protocol + schedule.replace('run Raft', `run ${/^protocol (\w+)/m.exec(protocol)?.[1]}`));
    const runs = Array.from({ length: 10 }, (_, seed) => run(system, seed + 1));
    const broken = runs.flatMap(({ result }) =>
      result.violations.filter(({ kind }) => kind === 'invariant').map(({ property }) => property),
    );
    return { broken: new Set(broken), through: runs.filter((each) => each.applied.length === 8).length };
  }

  it('breaks a leader that commits entries of earlier terms by counting, and the library’s does not', () => {
    const bug = plantedBugs().find(({ id }) => id === 'R1')!;
    expect([...outcome(bug.protocol).broken]).not.toEqual([]);
    const twin = outcome(bug.twinText);
    expect([...twin.broken]).toEqual([]);
    expect(twin.through).toBeGreaterThanOrEqual(3);
  });
});

describe('`leader`', () => {
  /** `east[1]` leads from 10ms on, and `west[1]` from `late` on. */
  const led = (actions: string, late = '30ms') =>
    systemOf(`
protocol Late(wait: Duration) {
  timer t
  var leading = false
  on start { set t after wait }
  on timeout t { leading = self == members[1] }
  show leader: leading
}
system S {
  node east[3]  node west[3]
  run Late(wait: 10ms) as first on east
  run Late(wait: ${late}) as second on west
  scenario X (duration: 1s, seeds: 1) { ${actions} }
}`);
  const seeds = Array.from({ length: 12 }, (_, seed) => seed);

  it('waits for the leader of each deployment that it names', () => {
    expect(applied(run(led('crash(leader(first))')))).toEqual(['10.000001: crash 1']);
    expect(applied(run(led('crash(leader(first) + leader(west))')))).toEqual(['30.000001: crash 1 4']);
  });

  it('is a term of sets, in which a draw avoids the earlier terms', () => {
    const drawn = (set: string) => {
      const system = led(`at 20ms crash(${set})`);
      return [...new Set(seeds.flatMap((seed) => applied(run(system, seed))))].map((line) => line.split('crash ')[1]).sort();
    };
    expect(drawn('leader(first) + any(east)')).toEqual(['0 1', '1 2']);
    expect(drawn('any(east \\ leader(first))')).toEqual(['0', '2']);
    expect(drawn('east[0] + (any(east) + any(east))')).toEqual(['0 1 2']);
  });

  it.each([
    ['leader(second)', /`when second has a leader`: it never came true/],
    ['leader(first) + leader(second)', /crash\(leader\(first\) \+ leader\(second\)\).*matched no node/],
  ])('is not checked if %s never leads', (set, said) => {
    const system = led(`crash(${set})`, '2s');
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const result = runScenario({ system, programs, scenario: system.scenarios[0]!, variant: null, firstSeed: 1, seeds: 1, trace: false });
    expect(notCheckedIn(result).join()).toMatch(said);
  });
});

describe('`chaos`', () => {
  const drawnUnder = (budget: string) => {
    const system = systemOf(`system S { zone eu, us  node n[4] in [eu, us]  faults F { ${budget} }
      scenario X under F (duration: 30s) { chaos(rate: 1/s) } }`);
    return run(system).applied.map(({ action }) => action);
  };

  it.each(['crash any n', 'outage any zone'])('ends each fault of `%s` within its `for`', (budget) => {
    const lengths = drawnUnder(`${budget} with (for: 50ms)`).map((action) => ('for' in action && action.for) || Infinity);
    expect(Math.max(...lengths)).toBe(50e6);
  });

  it.each([
    ['pause', 'for'],
    ['skew', 'offset'],
  ])('draws no slowdown from `%s`', (verb, attribute) => {
    expect(new Set(drawnUnder(`${verb} any n with (${attribute}: 1s)`).map(({ kind }) => kind))).toEqual(new Set([verb]));
  });
});
