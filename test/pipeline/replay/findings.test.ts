/* The findings of realistic systems, replayed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { realisticSystems } from '../../../bench/systems.ts';
import { predictionText } from '../../../src/findings/words/replays.ts';
import { worstCases } from '../../../src/pipeline/replay/replays.ts';
import { fileWith, replaysOf, resultsOf } from '../../support/replays.ts';

const reported = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');
const minutes = (count: number) => count * 60e9;

test.each([
  ['drill', [minutes(2), minutes(10), null, 1]],
  ['sre', [minutes(2), minutes(150), null, 1]],
])('the four errors of %s replay with the predicted values', { timeout: 120_000 }, (name, values) => {
  const { findings, run } = replaysOf(reported(name));
  const runs = findings.map(({ replay }) => run(replay));
  expect(runs.map(({ outcome }) => outcome)).toEqual(['harm', 'harm', 'harm', 'harm']);
  expect(runs.map(({ measured }) => measured)).toEqual(values);
});

test('the four errors of a chain and its bridge replay', { timeout: 120_000 }, () => {
  const { findings, run } = replaysOf(reported('web3'));
  expect(findings.map(({ replay }) => run(replay).outcome)).toEqual(['harm', 'harm', 'harm', 'harm']);
});

test.each(realisticSystems(join(import.meta.dirname, '../../..')))(
  'the harms of the twin of $name replay',
  { timeout: 120_000 },
  ({ broken }) => {
    const { findings, run } = replaysOf(broken);
    const harms = findings.filter(({ replay }) => replay.measure.kind !== 'none');
    expect(harms).not.toEqual([]);
    expect(harms.map(({ replay }) => run(replay)).filter(({ outcome }) => outcome !== 'harm')).toEqual([]);
  },
);

test('leaving out deployments and the wait for a recovery changes no verdict', { timeout: 120_000 }, () => {
  const text = reported('drill');
  const { findings, run } = replaysOf(text);
  for (const { replay } of findings) {
    const { scenario } = run(replay);
    const variants = [
      scenario,
      scenario.replace(', deployments: affected', ''),
      ...(replay.measure.kind === 'lost_data'
        ? ['40s', '15min'].map((time) => scenario.replace(/duration: \w+/, `duration: ${time}`))
        : []),
    ];
    const verdicts = variants.map((variant) => {
      const { passed, measured } = resultsOf(fileWith(text.replace(/\}\s*$/, `${variant}\n}`)).systems[0]!)[0]!.verdicts[0]!;
      return { passed, measured };
    });
    expect(verdicts).toEqual(variants.map(() => verdicts[0]));
  }
});

test('the worst case of each fault model runs', { timeout: 120_000 }, () => {
  const { system, run } = replaysOf(reported('sre'));
  const runs = worstCases(system).map((replay) => [replay.faultModel, replay.measure.kind, run(replay, true).outcome]);
  expect(runs).toEqual([
    ['ZoneLoss', 'downtime', 'no-harm'],
    ['ZoneLoss', 'lost_writes', 'harm'],
    ['RegionLoss', 'downtime', 'harm'],
    ['RegionLoss', 'lost_data', 'harm'],
    ['BadMigration', 'downtime', 'harm'],
    ['BadMigration', 'lost_data', 'no-harm'],
  ]);
});

const bridge = (k: number, fault: string) => `import Bridge from "dsys/transaction/bridge"
  system Tokens {
    node home
    node away
    node guardian[5]
    run Bridge(k: ${k}) as bridge on source: home, guardian: guardian, target: away
    faults Rogue { ${fault} 2 of guardian }
  }`;

test.each([
  [2, 'harm'],
  [3, 'no-harm'],
])('the worst cases of a bridge that takes %i signatures include an attack', { timeout: 120_000 }, (k, outcome) => {
  const { system, run } = replaysOf(bridge(k, 'byzantine'));
  const attacks = worstCases(system).filter(({ measure }) => measure.kind === 'invariants');
  expect(attacks.map((replay) => run(replay, true).outcome)).toEqual([outcome]);
});

test("probes that don't need the missing members don't vouch for a deployment", () => {
  const { findings, run, runFirst } = replaysOf(bridge(4, 'crash'));
  expect(findings.map(({ replay }) => runFirst(replay))).toMatchObject([
    { outcome: 'not-checked', detail: expect.stringContaining('answered `Lock` calls while it lacked members') },
  ]);
  expect(findings.map(({ replay }) => run(replay))).toMatchObject([{ outcome: 'harm', detail: expect.stringContaining('Delivered') }]);
});

const ledger = (budgets: string) => `import Etcd, Postgres from "dsys/products"
  system Ledger {
    node etcd[3]
    node pg[2]
    node web[2]
    faults Faults { ${budgets} }
    run Etcd on etcd
    run Postgres(synchronous_mode: true, synchronous_mode_strict: true) as db on postgres: pg, etcd: etcd
    service Pages { needs atleast(1, web) }
    service Writes { needs db  requires downtime <= 1min }
  }`;

test.each(['cut 1 of pg', 'cut 1 of nodes', 'cut 1 of pg  crash 1 of web'])(
  'the worst case of `%s` cuts a link',
  { timeout: 120_000 },
  (budgets) => {
    const { system, run } = replaysOf(ledger(budgets));
    const harmful = worstCases(system).filter((replay) => run(replay, true).outcome === 'harm');
    expect(harmful.map(({ faults }) => faults.at(-1))).toMatchObject([{ kind: 'cut', nodes: ['pg[0]', 'pg[1]'] }]);
    expect(predictionText(harmful[0]!)).toBe('nothing, because the checks leave open whether `Writes` stays up; its goal is 1min');
  },
);

test.each([
  ['crash 0 of web', 'the fault model allows no fault that a run can inject'],
  ['skew 1 of web with (offset: 1s)', 'no fault had an effect'],
])('the worst case of `%s` is not checked', (budgets, reason) => {
  const { system, run } = replaysOf(ledger(budgets));
  expect(worstCases(system).map((replay) => run(replay, true))).toMatchObject([
    { outcome: 'not-checked', detail: expect.stringContaining(reason) },
  ]);
});
