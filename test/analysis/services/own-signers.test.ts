/* Validators that each need their own signers, and reach each other only over their own sentries, get a verdict at any size. */
import { expect, test } from 'vitest';
import { Engine } from '../../../src/analysis/engine/engine.ts';
import { componentOf } from '../../../src/analysis/needs/service-graph.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { fileWith } from '../../support/replays.ts';

function judgeChain(validators: number, crashes: number, effort: number) {
  const { system } = expand(
    fileWith(`import CometBFT from "dsys/products"
    system Ledger {
      node voter[${validators}]
      node key[${3 * validators}] (forwards: false)
      node guard[${2 * validators}]
      link voter -- own(key) + own(guard)
      link mesh(guard)
      dependencies of voter { needs majority(own(key)) }
      run CometBFT(full_nodes: guard) on voter
      faults Some { crash ${crashes} of key + guard }
    }`).systems[0]!,
  );
  return new Engine(system!, { effort }).assess(componentOf(system!, system!.deployments[0]!), system!.faultModels[0]!);
}

// Two crashes take one validator, and the chain needs more than two thirds of them.
test.each([
  { validators: 20, crashes: 3, effort: 1, kind: 'holds' },
  { validators: 10, crashes: 5, effort: 1, kind: 'holds' },
  { validators: 100, crashes: 2, effort: 20, kind: 'holds' },
  { validators: 4, crashes: 3, effort: 1, kind: 'holds' },
  { validators: 4, crashes: 4, effort: 1, kind: 'breaks' },
  { validators: 6, crashes: 4, effort: 1, kind: 'breaks' },
])('a chain of $validators validators $kind under $crashes crashes', ({ validators, crashes, effort, kind }) => {
  expect(judgeChain(validators, crashes, effort).verdict.kind).toBe(kind);
});
