import { expect, test } from 'vitest';
import { suggestLemmas } from '../../../src/tools/prover/pipeline/suggest-lemmas.ts';
import { defaultSteps } from '../../../src/tools/prover/result.ts';
import { election, uri } from './support.ts';
import { z3 } from './z3.ts';

const commit = (isReadyFirst: boolean) => `
protocol Commit {
  requires safety byzantine == 0
  requires safety wiped == 0
  message Prepare()
  message Ready()
  timer go every 1s
  durable ready = false
  var readies: Set<Node> = {}
  durable done = false
  on timeout go { send Prepare() to members }
  on m: Prepare from p { ready = ${isReadyFirst}  send Ready() to p }
  on m: Ready from p { readies += p  if members.all(q => q in readies) { done = true } }
  invariant AllReady { forall a, b in members: a.done implies b.ready }
}
system S { node r[5]  run Commit on r }
lemmas L for Commit { proof AllReady }`;

const suggested = async (text: string) => suggestLemmas({ uri, files: [{ uri, text }] }, 'L', await z3(), defaultSteps, () => {});

test('suggests that the sender of a message has set a flag', async () => {
  const { lines, isComplete } = await suggested(commit(true));
  expect(lines.join('\n')).toContain('forall m in sent(Ready): m.from.ready');
  expect(isComplete).toBe(true);
});

test.each(['atleast(needed, members)', 'majority(members)'])('rules out that two quorums of `%s` have both voted', async (quorum) => {
  const text = election('proof OneLeader').replace('lemmas Proof', 'lemmas L').replace('atleast(needed, members)', quorum);
  expect((await suggested(text)).isComplete).toBe(true);
});

test('completes no proof if the flag is not set', async () => {
  expect((await suggested(commit(false))).isComplete).toBe(false);
});

test('suggests that all members have set a flag once a message is sent', async () => {
  const barrier = `
protocol Barrier {
  requires safety byzantine == 0 and wiped == 0
  durable arrived = false
  var heard: Set<Node> = {}
  var left = false
  message Here()
  message Leave()
  operation Arrive()
  on op: Arrive { arrived = true  send Here() to members.first  reply }
  on m: Here from p { heard += p  if heard == members { send Leave() to members } }
  on m: Leave { left = true }
  invariant AllArrived { forall a, b in members: a.left implies b.arrived }
}
lemmas L for Barrier { proof AllArrived }`;
  expect((await suggested(barrier)).isComplete).toBe(true);
});
