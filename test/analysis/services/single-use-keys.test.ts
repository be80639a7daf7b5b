/* A coin can be spent only once, so probes that repeat one would report a working ledger as down. */
import { expect, test } from 'vitest';
import { prepared } from './runs.ts';

function downtimeWith(workload: string) {
  const { runs } = prepared(`import ProofOfWork from "dsys/ledger/proof_of_work"
system S {
  node miner[3]
  run ProofOfWork(interval: 1s, confirmations: 2) as chain on miner
  ${workload}
  service Pay { needs chain }
  scenario Calm (duration: 100s, seeds: 1) { expect downtime(Pay) <= 20s }
}`);
  return runs()[0]![0]!.expectations[0]!;
}

test('without a workload, a ledger of coins is not probed', () => {
  const { measured, detail } = downtimeWith('');
  expect(measured).toBe(0);
  expect(detail).toContain("dsys doesn't know how to probe `chain`, so add a workload that calls it");
});

test('a workload shows how to spend new coins', () => {
  const workload = 'node client  workload pay on client { call Spend(coin: unique, payee: 1) to any(miner) with (rate: 1/s) }';
  expect(downtimeWith(workload).held).toBe(true);
});
