/* A `show` line can't call a function that reads state, so these protocols repeat the choice of their proposer in it. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fileWith, resultsOf } from '../support/replays.ts';

test.each([
  ['Tendermint', '    round = r\n', 'proposer(height(), round)'],
  ['Qbft', '    round = next\n', 'proposer(max(0, round))'],
])('%s shows the proposer of each round as its leader', (name, entering, proposer) => {
  const source = readFileSync(new URL(`../../library/consensus/${name.toLowerCase()}.dsys`, import.meta.url), 'utf8');
  const shown = /show leader: (.*)\n\}/s.exec(source)![1];
  const checked = source.replace(entering, `${entering}assert (${shown}) == (${proposer} == self)\n`);
  const [system] = fileWith(`${checked}
system S {
  node v[7] (stake: [3, 2, 2, 2, 2, 3, 2])
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run ${name} on v
  scenario X (duration: 40s, seeds: 1) { crash(v[2..3])  expect reachable(exists m in correct: m.round > 1) }
}`).systems;
  expect(checked).not.toBe(source);
  expect(resultsOf(system!)[0]!.verdicts.filter(({ passed, notChecked }) => !passed || notChecked)).toEqual([]);
});
