import { readFileSync, rmSync } from 'node:fs';
import { afterAll, describe, expect, test } from 'vitest';
import { readSection } from '../../support/manual.ts';
import { folderWith, type Outcome, Package } from './dsys.ts';

const dsys = new Package();
afterAll(() => dsys.remove());

async function run(text: string, ...flags: string[]): Promise<Outcome> {
  const cwd = folderWith({ 'main.dsys': text });
  try {
    return await dsys.runNext(['run', 'main.dsys', '--no-shrink', ...flags], cwd);
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Every node is done from about 7s on. */
const late = (property: string, actions: string, more = ''): string => `protocol P {
  var done = false
  timer t every 100ms
  message M
  on timeout t { broadcast M }
  on m: M { done = now > 7s }
  ${property}
}
system S {
  node n[2]
  run P on n
  scenario C (duration: 10s, seeds: 2) { ${actions} }
  ${more}
}`;
const always = 'always A after 1s { forall m in correct: m.done }';
const crash = 'at 8s crash(n[0], for: 10ms)';

describe('a violation before a later fault', () => {
  test.each([
    [always, crash, 'was violated at 1s'],
    ['eventually A within 1s { forall m in correct: m.done }', crash, 'missed its deadline at 1s'],
    ['eventually A within 1s { forall m in correct: not m.done leads_to m.done }', crash, 'missed its deadline at 1s'],
    [always, `at 500ms crash(n[1], for: 2s)  ${crash}`, 'was violated at 3.5s'],
    [always, `at 500ms slow(n[1], factor: 2)  ${crash}`, 'was violated at 1.5s'],
  ])('is disclosed for %s with %s', async (property, actions, expected) => {
    const { code, stdout } = await run(late(property, actions), '--verbose');
    expect(stdout).toContain(`it ${expected} in seed 1 (2 of 2 seeds), but that doesn't count because a fault followed at 8s`);
    expect(stdout).toContain('No property breaks after the last fault');
    expect(code).toBe(0);
  });

  test.each([
    [always, 'at 500ms crash(n[0], for: 7s)'],
    [always, 'at 500ms isolate(n[0])  at 8s heal()'],
    ['eventually A { forall m in correct: m.done }', 'at 5s crash(n[0], for: 10ms)'],
  ])('is not claimed for %s with %s', async (property, actions) => {
    const { code, stdout } = await run(late(property, actions));
    expect(stdout).not.toContain('last fault');
    expect(code).toBe(0);
  });

  test('fails --strict unless it is accepted', async () => {
    expect((await run(late(always, crash), '--strict')).code).toBe(1);
    const accepted = late(always, crash, 'accept unchecked "early-violation: A" in C because "it warms up"');
    expect((await run(accepted, '--strict')).code).toBe(0);
  });
});

test.each(['when exists m in n: m.done crash(n[0])', 'when n[0].done crash(n[0])', 'crash(n.filter(m => m.done))'])(
  'the error in `%s` says that the group is shadowed',
  async (action) => {
    const { stdout, stderr } = await run(late(always, action));
    expect(stdout + stderr).toContain('built-in `n` shadows the node group `n`');
  },
);

test('a duplicate is shown as a message of its sender', async () => {
  const { stdout } = await run(late('invariant A { forall m in members: not m.done }', 'duplicate(n, n, probability: 100%)'));
  expect(stdout).toMatch(/n\[0\] +its M to n\[1\] is duplicated by the network/);
});

test('the complete examples of docs/guides/simulation.md behave as the page says', async () => {
  const page = readSection('guides/simulation', 'Simulate a protocol');
  const [bank = '', cache = ''] = [...page.matchAll(/```dsys\n(.*?)```/gs)].map(([, text]) => text);
  expect((await run(bank)).code).toBe(0);
  const { code, stdout } = await run(cache);
  expect(stdout).toMatch(/pass +count\(Copied\)/);
  expect(stdout).toMatch(/Read\(\) → .*DS5005\]: `.+` read `.+` after .*expect linearizable\(Register\)/s);
  expect(code).toBe(1);
  const shrunk = /```text\n(scenario Chaos_.*?)```/s.exec(page)?.[1];
  expect((await run(cache.replace(/}\s*$/, `${shrunk}}`), 'Chaos_Seed3')).stdout).toMatch(/DS5005\]: .*expect linearizable\(Register\)/s);
});

test('the zone outage of docs/guides/simulation.md is described as the page says', async () => {
  const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  const [scenario, verdict] = [...readSection('guides/simulation', 'Simulate an outage').matchAll(/```text\n(.*?)```/gs)].map(
    ([, text]) => text,
  );
  const cwd = folderWith({ 'main.dsys': read('examples/checkout.dsys').replace(/}\s*$/, `${scenario}}`) });
  const { code, stdout } = await dsys.runNext(['test', 'main.dsys'], cwd).finally(() => rmSync(cwd, { recursive: true }));
  expect(stdout).toContain(verdict);
  expect(code).toBe(0);
});

test.each([
  ['members', 'm.job == 9', 'crash(w[0], for: 1s)', true],
  ['correct', 'm.job == 9', 'crash(w[0], for: 1s)', true],
  ['members', 'm.job == 9', 'crash(w[0])', true],
  ['correct', 'm.job == 9', 'crash(w[0])', false],
  ['members', 'm.job == 2', 'crash(w[0], for: 1s)', false],
])('an obligation of %s to reach %s that %s drops is disclosed: %s', async (domain, goal, fault, isDisclosed) => {
  const { code, stdout } = await run(
    `protocol P {
  var job = 0
  timer t every 1s
  on start { job = 100 }
  on recover { job = 0 }
  on timeout t { job = (job + 1) mod 4 }
  eventually A within 2s { forall m in ${domain}: m.job == 100 leads_to ${goal} }
}
system S { node w[1]  run P on w  scenario C (duration: 10s, seeds: 1) { at 500ms ${fault} } }`,
    '--verbose',
  );
  expect([code, stdout.includes('it was never fulfilled for m = w[0]')]).toEqual([0, isDisclosed]);
});

test('`chaos` without a fault model is not checked', async () => {
  expect((await run(late('', 'chaos(rate: 1/s)'), '--verbose')).stdout).toMatch(/Not checked.*chaos.*it injected no faults/);
});

test('a history without an answered read is not checked, and `test` names the same seed as `run`', async () => {
  const text = `specification R { var x = 0  operation Write(v: Int) { x = v }  operation Read(): Int { reply x } }
protocol P { operation Write(v: Int)  operation Read(): Int  var x = 0  on op: Write { x = op.v  reply }  on op: Read { if x < 0 { reply x } } }
system S {
  node w  node client  run P on w  link client -- w with (latency: lognormal(1ms, 0.5))
  workload users on client {
    call Write(v: unique) to w with (rate: 10/s, timeout: 1s)
    call Read() to w with (rate: 10/s, timeout: 1s)
  }
  scenario C (duration: 5s, seed: 2) { expect linearizable(R) }
}`;
  const { stdout } = await run(text);
  expect(stdout).toContain('no `Read` call was answered');
  expect(stdout).not.toContain('passed with every seed');
  const seed = /the worst of \d+ runs \(seed (\d+)\)/.exec(stdout)?.[1];
  expect(seed).not.toBe('2');
  const cwd = folderWith({ 'main.dsys': text });
  const tested = await dsys.runNext(['test', 'main.dsys'], cwd).finally(() => rmSync(cwd, { recursive: true }));
  expect(tested.stdout).toContain(`(seed ${seed})`);
});

test('a run says that its own scenario is beyond the fault model', async () => {
  const text = late(
    '',
    '',
    `node hub  link n -- hub  faults F { crash 1 of n }
    scenario Beyond under F (duration: 1s, seeds: 2) { at 0s omission(hub) }`,
  );
  const { code, stdout } = await run(text, 'Beyond');
  expect(code).toBe(0);
  expect(stdout).toContain('DS2111');
  expect((await run(text, 'C')).stdout).not.toMatch(/DS2111/);
});

test.each(['', 'at 1s crash(n[0])', 'chaos(rate: 1/s)'])('a scenario with `%s` keeps no check from judging a property', async (actions) => {
  const text = late('invariant I { forall m in members: not m.done }', actions, 'faults F { crash 1 of n }');
  const cwd = folderWith({ 'main.dsys': text.replace('scenario C', 'scenario C under F') });
  const { code, stdout } = await dsys.runNext(['check', 'main.dsys', '--format', 'json'], cwd);
  rmSync(cwd, { recursive: true });
  expect(code).toBe(1);
  expect(JSON.parse(stdout).findings).toContainEqual(expect.objectContaining({ code: 'DS5040' }));
});

test("a property that holds doesn't cover one with the same name in another protocol", async () => {
  const protocol = (name: string, body: string) => `protocol ${name} {
  var waits = false  timer t every 10ms  on timeout t { ${body} }
  eventually Served within 1s { forall m in members: m.waits leads_to not m.waits }
}`;
  const system = 'system S { node a[2]  node b[2]  run A on a  run B on b  scenario X (duration: 3s, seeds: 1) { } }';
  const { code, stdout } = await run([protocol('A', 'waits = not waits'), protocol('B', ''), system].join('\n'), '--strict');
  expect(stdout).toContain('Not checked in `S.X`: `leads_to Served`');
  expect(code).toBe(1);
});
