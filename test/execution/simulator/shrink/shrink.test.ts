/** Failing runs made small, and pasted back into their files, where they fail in the same way. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ScenarioResult } from '../../../../src/execution/simulator/result.ts';
import { ddmin } from '../../../../src/execution/simulator/shrink/ddmin.ts';
import type { ShrinkReport } from '../../../../src/execution/simulator/shrink/report.ts';
import { nodeLibrary } from '../../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { defaultLimits } from '../../../../src/pipeline/api.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';
import '../../../support/seed.ts';

const uri = 'file:///shrink.dsys';

function run(text: string, scenario: string, options: { runs?: number; expected?: boolean } | null = {}): ScenarioResult {
  const workspace = new Workspace({
    readText: () => undefined,
    library: nodeLibrary(new URL('../../../../library/', import.meta.url).pathname),
  });
  workspace.setText(uri, text);
  const { systems, findings } = checkFile(workspace, uri);
  const told = findings.filter(({ severity }) => severity !== 'information');
  expect(told.filter(({ code, severity }) => (severity === 'error' && /^DS[012]/.test(code)) || code === 'DS2111')).toEqual([]);
  const request = {
    code: systems[0]!.code,
    scenarios: [scenario],
    seed: null,
    runs: null,
    trace: false,
    constants: {},
    limits: defaultLimits,
  };
  const shrink = options && { runs: options.runs ?? 400, expected: options.expected ?? false };
  return runScenarios({ ...request, ...(shrink ? { shrink } : {}) }).results[0]!;
}

/** What the file is with a scenario put into its system. */
const pasted = (text: string, scenario: string): string => `${text.trimEnd().replace(/\}$/, '')}\n${scenario}\n}\n`;

/** Runs the reduced scenario by its name alone: it must show the same failure, by the same run. */
function replay(text: string, report: ShrinkReport): ScenarioResult {
  const result = run(pasted(text, report.text), report.name, null);
  expect(result.runs).toHaveLength(1);
  expect(result.runs[0]!.digest).toBe(report.digest);
  expect(result.runs[0]!.seed).toBe(report.seed);
  return result;
}

function only(result: ScenarioResult): ShrinkReport {
  expect(result.shrunk).toHaveLength(1);
  return result.shrunk![0]!;
}

/** A register on primaries that anybody may be: what is wrong with it hangs on what a test puts in. */
const register = (body: string, scenario: string): string => `
protocol Copies {
  message Copy(value: Int)
  message Ok
  operation Write(value: Int)
  operation Read(): Int
  var stored = 0
  durable kept = 0
  var recovered = false
  var answered: Set<Node> = {}
  timer again
  on start { set again after 100ms }
  on timeout again { broadcast Ok()  set again after 100ms }
  on op: Write { stored = op.value  broadcast Copy(op.value)  reply }
  on op: Read { reply stored }
  on recover { recovered = true  set again after 100ms }
  on m: Ok from p { answered += p }
  ${body}
}
specification Register {
  var held = 0
  operation Write(value: Int) { held = value  reply }
  operation Read(): Int { reply held }
}
system S {
  node replica[5]
  node client[3]
  link replica -- replica with (latency: exponential(5ms))
  link client -- replica with (latency: uniform(1ms, 3ms))
  faults F {
    crash 2 of replica with (recovers: true)
    partition with (for: 1s)
  }
  run Copies on replica
  workload w on client { call Write(value: unique) to any(replica) with (rate: 10/s, timeout: 100ms, retries: 2) }
  workload r on client { call Read() to any(replica) with (rate: 10/s) }
  ${scenario}
}
`;

describe('a failing run is made small, and fails in the same way when it is pasted and run by name', () => {
  test('an invariant that one crash and one call break', () => {
    const text = register(
      'on m: Copy { stored = m.value }  invariant Never { forall m in members: not (m.recovered and m.stored > 20) }',
      'scenario Chaos under F (duration: 10s, seeds: 3) { chaos(rate: 2/s) }',
    );
    const result = run(text, 'Chaos');
    const report = only(result);
    expect(report.before.faults).toBeGreaterThan(5);
    expect(report.before.requests).toBeGreaterThan(200);
    expect(report.after).toMatchObject({ faults: 1, requests: 1 });
    // Two of the five may be down: the one that crashes, and one that takes no part.
    expect(report.after.nodes).toBe(5);
    expect(report.after.end).toBeLessThan(report.before.end);
    expect(report.after.events).toBeLessThan(100);
    const again = replay(text, report);
    expect(again.findings.map(({ code }) => code)).toEqual(['DS5002']);
    expect(again.verdicts.find(({ passed }) => !passed)?.text).toBe('invariant Never');
    // The finding offers the scenario as an edit.
    const finding = result.findings[report.finding!]!;
    expect(finding.fixes?.at(-1)?.edits[0]?.text).toContain(report.text);
  });

  test('an assert', () => {
    const text = register('on m: Copy { assert m.value < 60 }', 'scenario Chaos under F (duration: 10s, seeds: 2) { chaos(rate: 2/s) }');
    const report = only(run(text, 'Chaos'));
    expect(report.after).toMatchObject({ faults: 0, requests: 1 });
    expect(replay(text, report).findings.map(({ code }) => code)).toEqual(['DS5004']);
  });

  test('a run-time error', () => {
    const text = register(
      'on m: Copy { if recovered { kept = 1 / (m.value - m.value) } }',
      'scenario Chaos under F (duration: 10s, seeds: 2) { chaos(rate: 2/s) }',
    );
    const report = only(run(text, 'Chaos'));
    expect(report.after).toMatchObject({ faults: 1, requests: 1 });
    expect(replay(text, report).findings.map(({ code }) => code)).toEqual(['DS5001']);
  });

  test('a history that is not linearizable', () => {
    const text = register(
      'on m: Copy { stored = m.value }',
      'scenario Chaos under F (duration: 5s, seeds: 2) { chaos(rate: 2/s)  expect linearizable(Register) }',
    );
    const report = only(run(text, 'Chaos'));
    expect(report.failure).toBe('linearizable(Register)');
    expect(report.after.faults).toBe(0);
    expect(report.after.requests).toBeGreaterThan(0);
    expect(report.after.requests).toBeLessThanOrEqual(3);
    expect(replay(text, report).findings.map(({ code }) => code)).toEqual(['DS5005']);
  });

  test('an eventuality that is missed because of a fault, not for want of calls', () => {
    const text = register(
      'on m: Copy { stored = m.value }  eventually AllAnswer within 2s { forall a in correct: forall b in correct: a == b or b in a.answered }',
      `scenario Cut (duration: 10s, seeds: 2) {
        at 1s crash(replica[1], for: 1s)
        at 1.5s pause(replica[2], for: 100ms)
        at 0s isolate(replica[4])
      }`,
    );
    const report = only(run(text, 'Cut'));
    expect(report.after).toMatchObject({ faults: 1, requests: 0 });
    expect(report.text).toContain('isolate(replica[4])');
    expect(replay(text, report).findings.map(({ code }) => code)).toEqual(['DS5003']);
  });

  test('a violation that is expected, when that is asked for', () => {
    const text = register(
      'on m: Copy { stored = m.value }  invariant Never { forall m in members: m.stored < 20 }',
      'scenario Chaos under F (duration: 3s, seeds: 2) { chaos(rate: 2/s)  expect violated(Never) }',
    );
    expect(run(text, 'Chaos').shrunk).toEqual([]);
    const report = only(run(text, 'Chaos', { expected: true }));
    expect(report.finding).toBeNull();
    const again = replay(text, report);
    expect(again.passed).toBe(true);
    expect(again.verdicts[0]).toMatchObject({ text: 'violated(Never)', passed: true });
  });

  test('a duplicate that other draws show once calls are gone: with a seed near the one that failed', () => {
    const text = register(
      'var seen: Set<Int> = {}  on m: Copy { assert not (m.value in seen)  seen += m.value }',
      'scenario Twice (duration: 3s, seeds: 5) { }',
    ).replace('exponential(5ms)', 'exponential(5ms), duplicate: 1%');
    const report = only(run(text, 'Twice'));
    expect(report.before.requests).toBeGreaterThan(1);
    expect(report.after).toMatchObject({ faults: 0, requests: 1 });
    expect(report.text).toContain(`seed: ${report.seed}`);
    expect(report.name).not.toContain(`Seed${report.seed}`);
    expect(replay(text, report).findings.map(({ code }) => code)).toEqual(['DS5004']);
  });

  test('under `vary` the reduced scenario keeps the value', () => {
    const text = register(
      'on m: Copy { assert m.value < 5 }',
      'const limit = 3\nscenario Varied (duration: 3s, seeds: 1) { vary limit in [7] }',
    );
    const report = only(run(text, 'Varied'));
    expect(report.text).toContain('vary limit in [7]');
    replay(text, report);
  });
});

describe('the smallest run is no other failure', () => {
  test('calls that conflict are not replaced by one that is refused', () => {
    const text = `
protocol Apart {
  operation Set(v: Int): Bool?
  operation Get(): Int?
  var value = 0
  on op: Set { if self == members.first { reply none to op  return }  value = op.v  reply true to op }
  on op: Get { if self == members.first { reply none to op } else { reply value to op } }
}
specification Cell {
  var value = 0
  operation Set(v: Int): Bool { value = v  reply true }
  operation Get(): Int { reply value }
}
system S {
  node store[4]
  node app
  run Apart on store
  workload w on app {
    call Set(v: unique) to any(store) with (rate: 5/s)
    call Get() to any(store) with (rate: 5/s)
  }
  scenario Load (duration: 5s, seeds: 2) { expect linearizable(Cell) }
}
`;
    const report = only(run(text, 'Load'));
    // Nobody may be down: there is no fault model.
    expect(report.after).toMatchObject({ faults: 0, requests: 2, nodes: 5 });
    expect(replay(text, report).verdicts[0]?.detail).toContain('2 of 2 calls conflict');
  });

  test('faults that come one after the other do not come together', () => {
    const text = register(
      'on m: Copy { stored = m.value }  invariant NeverTwo { members.count(m => m.recovered) < 2 }',
      `scenario Turns under One (duration: 20s, seeds: 1) {
        at 5s crash(replica[0], for: 1s)
        at 9s crash(replica[1], for: 1s)
      }`,
    ).replace('run Copies', 'faults One { crash 1 of replica with (recovers: true) }\n  run Copies');
    const report = only(run(text, 'Turns'));
    expect(report.after).toMatchObject({ faults: 2, requests: 0, nodes: 5 });
    expect(report.after.end).toBeLessThan(3e9);
    replay(text, report);
  });
});

describe('an order of messages that only a schedule finds', () => {
  test('is told by the message that must be late', () => {
    const text = `
protocol Lock {
  var held = false
  message Grant()
  message Revoke()
  message Beat()
  timer grant
  timer revoke
  timer pass
  timer beat
  on start { set beat after 10ms  if self == members[0] { set grant after 50ms } }
  on timeout beat { broadcast Beat()  set beat after 10ms }
  on timeout grant { send Grant() to members[1]  set revoke after 50ms }
  on timeout revoke { send Revoke() to members[1]  set pass after 3ms }
  on timeout pass { send Grant() to members[2] }
  on m: Grant { held = true }
  on m: Revoke { held = false }
  on m: Beat { }
  invariant OneHolder { forall a, b in members: a.held and b.held implies a == b }
}
system S {
  node server[3]
  link server -- server with (latency: 1ms)
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Lock on server
  scenario Passed (duration: 500ms, seeds: 20, schedule: pct(3)) { }
}
`;
    const report = only(run(text, 'Passed'));
    expect(report.text).not.toContain('schedule');
    expect(report.text).toMatch(/^ {4}at 0s delay\(server\[0\], server\[1\], by: \S+, message: Revoke\)$/m);
    expect(report.text.match(/ at /g)).toHaveLength(1);
    replay(text, report);
  });
});

describe('a share of calls that is too low', () => {
  const text = `
protocol Cell {
  durable value = 0
  operation Write(v: Int)
  on op: Write { value = op.v  reply }
}
system S {
  node server[2]
  node client
  timing synchronous(delay: 5ms)
  faults One { crash 1 of server }
  run Cell on server
  workload writes on client { call Write(v: unique) to any(server) with (rate: 50/s, timeout: 100ms) }
  scenario Down under One (duration: 2s, seeds: 1) { at 1s crash(server[1])  expect success(Write) >= 90% }
}
`;

  test.each(['success(Write) >= 90%', 'p50(latency(Write)) <= 1ms', 'throughput(Write) >= 100/s'])(
    'is not shrunk, because `%s` would mean something else with fewer calls',
    (expectation) => {
      const { shrunk, findings } = run(text.replace('success(Write) >= 90%', expectation), 'Down');
      expect(shrunk).toEqual([]);
      expect(findings.map(({ code, fixes }) => [code, fixes])).toEqual([['DS5005', undefined]]);
    },
  );
});

describe('copies that stay different', () => {
  const text = `
specification Together {
  var all: Set<Int> = {}
  operation Add(v: Int) { all += v  reply }
  operation All(): Set<Int> { reply all }
}
protocol Copies {
  durable all: Set<Int> = {}
  message News(v: Int)
  operation Add(v: Int)
  operation All(): Set<Int>
  on op: Add { all += op.v  broadcast News(op.v)  reply }
  on m: News { all += m.v }
  on op: All { reply all }
}
system S {
  node server[2]
  node client[2]
  timing synchronous(delay: 5ms)
  faults Cut { partition with (for: 1s) }
  run Copies on server
  workload adds on client { call Add(v: unique) to any(server) with (rate: 10/s, limit: 4) }
  workload left on client[0] { call All() to server[0] with (rate: 3/s) }
  workload right on client[1] { call All() to server[1] with (rate: 3/s) }
  scenario Lost under Cut (duration: 3s, seeds: 1) { at 100ms partition(server[0], for: 300ms)  expect convergent(Together) }
}
`;

  test('are shown by the fault that keeps news from one of them', () => {
    const report = only(run(text, 'Lost'));
    expect(report.after).toMatchObject({ faults: 1, requests: 2 });
    replay(text, report);
  });

  test('are not reduced to a read that comes too early for any news', () => {
    const late = text
      .replace(/at 100ms partition.*300ms\)/, '')
      .replace('delay: 5ms', 'delay: 3s')
      .replace('node server[2]', 'node server[2]  link client -- server  link server -- server with (latency: 3s)');
    const report = only(run(late, 'Lost'));
    expect(report.after.requests).toBe(report.before.requests);
    expect(report.after.end).toBe(report.before.end);
  });
});

describe('what cannot be reduced', () => {
  const text = register('on m: Copy { stored = m.value }', 'scenario Slow (duration: 2s, seeds: 2) { expect count(Missing) >= 1 }').replace(
    'operation Write(value: Int)\n',
    'operation Write(value: Int)\n  event Missing\n',
  );

  test('keeps its calls and its end where less of them would fail by itself', () => {
    const report = only(run(text, 'Slow'));
    expect(report.after.requests).toBe(report.before.requests);
    expect(report.after.end).toBe(report.before.end);
    expect(report.text).not.toContain('call');
  });

  test('an expectation about all runs is left as it is', () => {
    const { findings, shrunk } = run(text.replace('count(Missing) >= 1', 'p99(time_to(Missing)) <= 1s'), 'Slow');
    expect([findings.length, shrunk]).toEqual([1, []]);
  });
});

describe('the budget', () => {
  const text = register(
    'on m: Copy { stored = m.value }  invariant Never { forall m in members: not (m.recovered and m.stored > 20) }',
    'scenario Chaos under F (duration: 10s, seeds: 2) { chaos(rate: 2/s) }',
  );

  test('bounds the runs, and what is found by then fails as well', () => {
    const report = only(run(text, 'Chaos', { runs: 3 }));
    // Short runs count by their events.
    expect(report.runs).toBeLessThanOrEqual(3 * 50);
    expect(report.isCutShort).toBe(true);
    replay(text, report);
  });

  test('gives the same answer every time', () => {
    expect(run(text, 'Chaos').shrunk).toEqual(run(text, 'Chaos').shrunk);
  });
});

describe('ddmin', () => {
  test('finds exactly the items that are needed together', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 60 }), fc.array(fc.nat(59), { maxLength: 6 }), (count, wanted) => {
        const items = Array.from({ length: count }, (_, index) => index);
        const needed = [...new Set(wanted.filter((item) => item < count))].sort((a, b) => a - b);
        expect(ddmin(items, (kept) => needed.every((item) => kept.includes(item)))).toEqual(needed);
      }),
    );
  });

  test('leaves nothing that could be taken away alone, whatever fails', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(20), { minLength: 1, maxLength: 20 }), fc.integer({ min: 1, max: 60 }), (items, least) => {
        const fails = (kept: readonly number[]): boolean => kept.reduce((sum, item) => sum + item, 0) >= least;
        fc.pre(fails(items));
        const kept = ddmin(items, fails);
        expect(fails(kept)).toBe(true);
        for (const index of kept.keys()) expect(fails(kept.toSpliced(index, 1))).toBe(false);
      }),
    );
  });
});

describe('a run that fails a range', () => {
  const ticking = (expectation: string, actions: string) => `
protocol Clock { event Tick()  timer t every 100ms  on timeout t { emit Tick() } }
system S {
  node r[2]
  run Clock on r
  scenario W (duration: 2s, seeds: 1) { ${actions}  expect ${expectation} }
}`;
  const ticksAfterShrinking = (text: string) => Number(/= (\d+)/.exec(replay(text, only(run(text, 'W'))).verdicts[0]!.detail)?.[1]);

  test.each(['count(Tick) in 20..24', 'count(Tick) <= 24 and count(Tick) >= 20', 'not (count(Tick) > 24 or count(Tick) < 20)'])(
    'stays above it for %s',
    (expectation) => {
      expect(ticksAfterShrinking(ticking(expectation, 'at 1900ms crash(r[0])'))).toBeGreaterThan(24);
    },
  );

  test('stays below it, and keeps the fault that is to blame', () => {
    const text = ticking('count(Tick) in 35..45', 'at 500ms crash(r[0])');
    expect(only(run(text, 'W')).text).toContain('crash(r[0]');
    expect(ticksAfterShrinking(text)).toBeLessThan(35);
  });
});

describe('a run with too much downtime', () => {
  const shop = (expectation: string): string => `import Raft from "dsys/consensus/raft"
system Shop {
  node replica[3]  node api  node client
  timing partially_synchronous(delay: 20ms)
  run Raft as db on replica
  service S { needs db, api }
  workload w on client { call Submit(unique) to any(replica) with (rate: 20/s, timeout: 300ms) }
  scenario Outages (duration: 9s, seeds: 1) {
    at 2s crash(replica[0], for: 3s)
    at 2s crash(replica[1], for: 3s)
    at 7s crash(api, for: 1500ms)
    expect ${expectation}
  }
}`;

  test.each(['downtime(Submit) <= 1s', 'downtime(Submit) <= 100ms', 'downtime(S) <= 1s', 'downtime(S) <= 100ms'])(
    'keeps the faults that caused its longest outage: %s',
    (expectation) => {
      const report = only(run(shop(expectation), 'Outages'));
      expect(report.text.match(/at \S+ crash\([^,)]*/g)).toEqual(['at 2s crash(replica[0]', 'at 2s crash(replica[1]']);
      expect(replay(shop(expectation), report).passed).toBe(false);
    },
  );
});

test('requests to services count against the budget', () => {
  const text = `system S { node web[2] (capacity: 100/s)  service Home { needs serving(web) }
    faults F { slow 1 of web with (factor: 30) }
    workload users { call Home with (rate: 150/s, timeout: 1s) }
    scenario X under F (duration: 10s, seeds: 1) { at 0s slow(web[0], factor: 30)  expect downtime(Home) <= 1s } }`;
  expect(only(run(text, 'X', { runs: 2 })).runs).toBeLessThan(10);
});
