import { describe, expect, test } from 'vitest';
import { withEdits } from '../../../src/findings/edits.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { library } from '../../support/library.ts';
import { upgraded, upgradeOf } from '../../support/upgraded.ts';

const workspace = new Workspace({ readText: () => undefined, library });

function errorsIn(text: string) {
  workspace.setText('file:///a.dsys', text);
  return workspace.check('file:///a.dsys').findings.filter(({ severity }) => severity === 'error');
}

const system = (lines: string) => `system S {\n  zone a, b\n  node r[4] across [a, b] (capacity: 10/s)\n  ${lines}\n}`;
const faults = (lines: string) => system(`faults F {\n    ${lines}\n  }`);
const scenario = (lines: string) => system(`scenario X (duration: 1s) { ${lines} }`);
const goal = (measure: string) => system(`service V { needs r }\n  requires ${measure}(V) <= 80%`);

describe.each([
  [faults, 'timing 1 of r', 'slow 1 of r'],
  [faults, 'crash 1 of r  timing any r', 'crash 1 of r  slow any r'],
  [faults, 'partition  timing 1 zone', 'partition  slow 1 zone'],
  [faults, 'slow 1 of r with (slowdown: 2)', 'slow 1 of r with (factor: 2)'],
  [faults, 'partition with (heals: 2s)', 'partition with (for: 2s)'],
  [faults, 'slow 1 of r with (factor: 1, pause: 2s)', 'pause 1 of r with (for: 2s)'],
  [faults, 'slow 1 of r with (skew: 2s, factor: 3)', 'slow 1 of r with (factor: 3)  skew 1 of r with (offset: 2s)'],
  [faults, 'crash 1 zone of [a, b] with (for: 1s)', 'outage 1 of [a, b] with (for: 1s)'],
  [scenario, 'disconnect(r[0], r[1])', 'cut(r[0], r[1])'],
  [scenario, 'at 1ms lose(5%)', 'at 1ms loss(5%)'],
  [scenario, 'omit(r[0])', 'omission(r[0])'],
  [goal, 'utilisation', 'utilization'],
  [(line: string) => `protocol P(a: Int) {\n${line}\n}`, 'formerly(a)', ''],
])('old syntax %#', (file, old, current) => {
  test('gets one error, whose fix is the upgrade', () => {
    const errors = errorsIn(file(old));
    expect(errors).toHaveLength(1);
    expect(withEdits(file(old), errors[0]!.fixes![0]!.edits)).toBe(file(current));
    expect(upgraded(file(old))).toBe(file(current));
  });

  test("stays as it is in today's words", () => {
    expect(errorsIn(file(current))).toEqual([]);
    expect(upgraded(file(current))).toBe(file(current));
  });
});

test('old words stay where they are names, or the keyword of a system', () => {
  const text = `// timing 1 of r with (heals: 1s)
    protocol P(heals: Int = 1) {
      var x = 0
      fun formerly(slowdown: Int) { x = slowdown }
      fun lose() { formerly(heals) }
      on start { lose() }
      requires safety utilisation < 100%
    }
    system S { node r[2]  timing synchronous(delay: 1s)  faults F { crash 1 of r }  run P(heals: 2) on r }`;
  expect(errorsIn(text)).toEqual([]);
  expect(upgraded(text)).toBe(text);
});

test('every line keeps its number, also with more old words than the parser reports', () => {
  const lines = (verb: string) => Array.from({ length: 200 }, () => `${verb} 1 of r`).join('\r\n');
  expect(upgraded(faults(lines('timing')))).toBe(faults(lines('slow')));
  const spread = `protocol P(a: Int) {\n formerly(\n a,\n )\n}\n${faults('timing 1 of r with (\n pause: 1s,\n )')}`;
  expect(upgraded(spread).split('\n')).toHaveLength(spread.split('\n').length);
});

test.each([
  ['timing 1 of r with (pause: 1s)', 'no-slowdown'],
  ['timing 1 of r with (slowdown: 1, pause: 1s, recovers: true)', null],
  ['timing 1 of r with (slowdown: 1, pause: 1s, skew: 1s)', 'separate'],
  ['crash 1 zone of [a, b]', 'outage'],
])('`%s` changes its meaning by: %s', (budget, change) => {
  const { text, rewritten } = upgradeOf(faults(`${budget}\n${budget}`));
  expect(rewritten.map((each) => each.change)).toEqual([change, change]);
  expect(text).toBe(faults(rewritten.map(({ span }) => text.slice(span.start, span.end)).join('\n')));
});

describe('positional arguments', () => {
  const relay = 'protocol Relay(wait: Duration = 1s, copies: Int = 1, hops: Int = 1) { formerly(copies, hops) }';
  const runs = (run: string) =>
    `import Relay as R from "./relay.dsys"\nimport Tendermint from "dsys/consensus/tendermint"\n${system(`run ${run} on r`)}`;

  test.each([
    ['R(2, 3)', 'R(copies: 2, hops: 3)'],
    ['R(2, wait: 1s) or R(3)', 'R(copies: 2, wait: 1s) or R(copies: 3)'],
    ['Tendermint(1s, 2s, 3s, 4)', 'Tendermint(step: 1s, growth: 2s, pause: 3s, capacity: 4)'],
  ])('are named in %s, because they fit only the former order', (old, current) => {
    expect(upgraded(runs(old), { 'relay.dsys': relay })).toBe(runs(current));
  });

  test.each(['R(2s, 3)', 'Tendermint(1s, 2s)', 'R("neither")'])('stay in %s', (run) => {
    expect(upgraded(runs(run), { 'relay.dsys': relay })).toBe(runs(run));
  });
});

test.each([
  [
    'import Tangle from "dsys/ledger/tangle"  adversary A for Tangle { on start { assert NAME(1.0, 0.0) > 0 } }',
    'liars',
    'byzantine_share',
  ],
  [
    'import ReplicatedBlocks from "dsys/storage/replicated_blocks"  lemmas L for ReplicatedBlocks { lemma All { NAME.met(members) } }',
    'Enough',
    'WriteAcks',
  ],
  [
    `import ProofOfWork from "dsys/ledger/proof_of_work"
     protocol Own { event Heard()  on start { emit Heard() } }
     ${system('run ProofOfWork on r  run Own on r  scenario X (duration: 1s) { expect count(NAME) > 0 }')}`,
    'Heard',
    'Own.Heard',
  ],
  [
    `protocol Own { operation Put(v: String)  on op: Put { reply } }\n${system('run Own on r  workload W on r { call Put(payload(NAME: 1KB)) }')}`,
    'bytes',
    'size',
  ],
])('%#: a name gets the meaning that it had', (text, old, current) => {
  expect(errorsIn(text.replace('NAME', old))).not.toEqual([]);
  expect(upgraded(text.replace('NAME', old))).toBe(text.replace('NAME', current));
  expect(errorsIn(text.replace('NAME', current))).toEqual([]);
});
