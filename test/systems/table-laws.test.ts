/* A table never looks better than its scenario. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import type { Report } from '../../src/output/report/json-report.ts';
import { folderWith, Package } from '../apps/cli/dsys.ts';
import { casesOf } from '../support/tries.ts';

const dsys = new Package();
const folder = folderWith({});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

/** `racy` breaks only under another schedule, and `broken` in every run. */
const flaws = ['none', 'lossy', 'mute', 'racy', 'broken'] as const;
const drafts = fc.record({
  rivals: fc.uniqueArray(fc.constantFrom(...flaws), { minLength: 1, maxLength: 3 }),
  vary: fc.constantFrom(
    '',
    'vary size in [3, 5]',
    'vary load in [400/s, 20/s]',
    'vary load in 20/s..400/s',
    'vary size in [3, 5]  vary load in [400/s, 20/s]',
  ),
  goal: fc.constantFrom('p99(latency(Ask)) <= 100ms', 'p50(latency(Ask)) <= 100ms', 'success(Ask) >= 50%'),
});
type Draft = typeof drafts extends fc.Arbitrary<infer Drawn> ? Drawn : never;

const textOf = ({ rivals, vary, goal }: Draft) => `protocol Echo(flaw: String) {
  message Step(k: Int)
  operation Ask()
  timer second
  var last = 0
  var asked = 0
  var wrong = flaw == "broken"
  on start { if self == members.first { broadcast Step(1)  set second after 5ms } }
  on timeout second { broadcast Step(2) }
  on m: Step { if m.k < last and flaw == "racy" { wrong = true }  last = m.k }
  on op: Ask { asked += 1  if flaw != "mute" and (flaw != "lossy" or asked mod 5 != 0) { reply } }
  invariant InOrder { forall m in members: not m.wrong }
}
system S {
  const size = 5
  const load = 20/s
  node user
  node p[size] (capacity: 200/s)
  run ${rivals.map((flaw) => `Echo("${flaw}")`).join(' or ')} on p
  workload asks on user { call Ask() to p[1] with (rate: load, arrival: constant, timeout: 200ms) }
  scenario T (duration: 1s, seeds: 2) { ${vary}  expect ${goal} }
}`;

async function run(draft: Draft) {
  writeFileSync(join(folder, 's.dsys'), textOf(draft));
  const { code, stdout } = await dsys.runNext(['test', 's.dsys', '--no-shrink', '--report', 'json=s.json'], folder);
  const { scenarios } = JSON.parse(readFileSync(join(folder, 's.json'), 'utf8')) as Report;
  const table = stdout.split('\n\n').findLast((block) => /^S\.T, /m.test(block))!;
  const lines = table.slice(table.search(/^S\.T, /m)).split('\n');
  return { code, scenarios, stdout, rows: lines.map((line) => line.trim().split(/ {2,}/)) };
}

test('the results of a table give the exit code, and its failed calls are those of the runs', { timeout: 120_000 }, async () => {
  const law = fc.property(drafts, async (draft) => {
    fc.pre(draft.rivals.length > 1 || draft.vary !== '');
    const { code, scenarios, stdout, rows } = await run(draft);
    const failing = rows[1]!.slice(-draft.rivals.length).map((cell) => cell.includes('✗'));
    const groups = new Map<string, boolean>();
    for (const { system, passed } of scenarios) groups.set(system, groups.get(system) === true || !passed);
    expect(rows[1]![0], stdout).toBe('result');
    // Each cell that fails has a mark of its own.
    const cells = new Set(scenarios.filter(({ passed, variant }) => !passed && variant).map(({ system, variant }) => system + variant));
    expect(
      rows
        .slice(2)
        .flat()
        .filter((cell) => cell.startsWith('✗')).length,
      stdout,
    ).toBeGreaterThanOrEqual(cells.size);
    expect(failing, stdout).toEqual([...groups.values()]);
    expect(code, stdout).toBe(failing.includes(true) ? 1 : 0);
    const own = scenarios.filter(({ schedule }) => schedule === null);
    const losesCalls = own.some(({ shown }) => shown!.metrics.operations.some(({ calls, succeeded }) => succeeded < calls));
    expect(stdout.includes('calls that fail'), stdout).toBe(losesCalls);
  });
  const examples: [Draft][] = [
    [{ rivals: ['racy'], vary: 'vary size in [3, 5]', goal: 'success(Ask) >= 50%' }],
    [{ rivals: ['none', 'racy'], vary: '', goal: 'success(Ask) >= 50%' }],
  ];
  await fc.assert(law, { ...casesOf(60, 6), examples });
});

test('a list of loads has a limit and a curve, in which failed calls are never', async () => {
  const { rows, scenarios } = await run({
    rivals: ['none', 'lossy'],
    vary: 'vary load in [400/s, 20/s]',
    goal: 'p99(latency(Ask)) <= 100ms',
  });
  expect(rows).toContainEqual(['holds up to', '20/s', '✗ none']);
  expect(rows).toContainEqual(['fails at', '400/s', '20/s']);
  expect(rows).toContainEqual(['20/s', expect.stringMatching(/^✓ /), expect.stringMatching(/^✗ never/)]);
  expect(scenarios.at(-1)).toMatchObject({
    failedCalls: { failed: 3 },
    verdicts: expect.arrayContaining([expect.objectContaining({ measured: [expect.objectContaining({ isNever: true })] })]),
  });
  await dsys.runNext(['run', 's.dsys', '--no-shrink', '--plot', 's.svg'], folder);
  expect(readFileSync(join(folder, 's.svg'), 'utf8')).toMatch(/r="8".*load = 20\/s: never/s);
});
