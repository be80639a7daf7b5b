/** Repeats the library's proofs. UPDATE=1 rewrites their record. */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { libraryPath } from '../../../src/language/frontend/library.ts';
import type { LemmasCode } from '../../../src/language/model/lemmas.ts';
import { Induction, prove } from '../../../src/tools/prover/prove.ts';
import { type RecordedProof, recordOf } from '../../../src/tools/prover/record.ts';
import { defaultSteps } from '../../../src/tools/prover/result.ts';
import { TransitionSystem } from '../../../src/tools/prover/transition-system.ts';
import { plantedBugs } from '../../support/planted.ts';
import { checked, lemmasFor, library, libraryProofs } from './support.ts';
import { z3 } from './z3.ts';

const path = new URL('../../../proofs/record.json', import.meta.url);
const record = (): RecordedProof[] => JSON.parse(readFileSync(path, 'utf8'));
const blocks = checked(libraryProofs).lemmas;

it.each(blocks.map((lemmas) => [lemmas.protocol.name, lemmas] as const))('%s is proved', { timeout: 600_000 }, async (name, lemmas) => {
  const result = prove(lemmas, await z3(), { explains: false, maxFailures: 1 });
  expect(result.failures.map(({ claim, step }) => [claim, step])).toEqual([]);
  expect(result.notCovered.join()).not.toMatch(/whether the proof is vacuous|cross-check/);
  const entry = recordOf(lemmas, result) as RecordedProof;
  const others = record().filter(({ protocol }) => protocol !== name);
  if (process.env.UPDATE)
    writeFileSync(
      path,
      `${JSON.stringify(
        [...others, entry].sort((a, b) => (a.protocol < b.protocol ? -1 : 1)),
        null,
        2,
      )}\n`,
    );
  expect(record()).toContainEqual(entry);
});

/** Whether the solver discharges all obligations of one claim. The wrong versions name a claim that must fail, which saves most of the work. */
async function holds(protocol: string, change: (text: string) => string, claim: string, step: string, proof = lemmasFor(protocol)) {
  const { uri } = (blocks.find((each) => each.protocol.name === protocol) as LemmasCode).protocol;
  const text = library.read(libraryPath(uri)) ?? '';
  expect(change(text)).not.toBe(text);
  const lemmas = checked(proof, { [uri]: change(text) }).lemmas[0] as LemmasCode;
  // A failing query uses up its limit. Only this lemma needs more than a fifth of it in the right protocol.
  const induction = new Induction(
    new TransitionSystem(lemmas),
    lemmas.claims,
    await z3(),
    claim === 'Safe' ? defaultSteps : defaultSteps / 5,
  );
  const obligations = induction.obligations.filter((each) => each.claim.name === claim && (each.step?.name ?? '').includes(step));
  expect(obligations.length).toBeGreaterThan(0);
  return obligations.every((each) => induction.discharge(each));
}

describe('no proof succeeds', { timeout: 600_000 }, () => {
  it.each([
    ['Raft', '(votedFor == none or votedFor == candidate)', 'true', 'VoteKept', 'RequestVote'],
    ['Raft', 'or m.term != term or not m.granted', 'or not m.granted', 'Counted', 'on Vote'],
    ['ReliableBroadcast', '(n + f) / 2 + 1, members', '(n + f) / 2, members', 'Agreement', ''],
    ['ReliableBroadcast', '.size > f', '.size >= f', 'Backed', 'Ready'],
    ['Paxos', 'proposal = lastValue', '', 'Highest', 'Promise'],
    ['Paxos', 'durable promised', 'var promised', 'Rounds', 'crash'],
    ['TwoPhaseCommit', 'durable telling', 'var telling', 'Logged', 'crash'],
    ['TwoPhaseCommit', 'yes.size == participant.size', 'yes.size > 0', 'Logged', 'Vote'],
    ['TwoPhaseCommit', 'm.txn.home != self or t in voting', 't in voting', 'KnownSent', 'Inquiry of coordinator'],
    ['MajorityVote', 'durable vote', 'var vote', 'VoteSent', 'crash'],
    ['MongoReplicaSet', '2 * votes.size <= voters.size', '2 * votes.size < voters.size', 'Elected', 'Vote'],
    ['ElasticsearchShard', '(voted != none and voted != p) or older', 'older', 'VoteKept', 'Stand'],
    ['Flooding', 'durable started', 'var started', 'Started', 'crash'],
    ['Plumtree', 'durable sent', 'var sent', 'Received', 'crash'],
    ['EventBus', 'published += event', '', 'NotifySent', 'Publish'],
    ['Retry', 'if job.attempt >= attempts {', 'if job.attempt > attempts {', 'AttemptsBounded', ''],
  ])('for %s with `%s` changed to `%s`', async (protocol, right, wrong, claim, step) => {
    expect(await holds(protocol, (text) => text.replace(right, wrong), claim, step)).toBe(false);
  });

  it('for Paxos without `byzantine == 0`, whose lemmas need the first member to be honest', async () => {
    await expect(holds('Paxos', (text) => text.replace('byzantine == 0', 'true'), 'Held', 'on Accept')).rejects.toThrow(
      "can't be translated",
    );
  });

  it('for a planted bug that breaks a proved invariant', async () => {
    const planted = plantedBugs().flatMap((bug) => {
      const proof = record().find(
        ({ uri, invariants }) => bug.twin === `library/${libraryPath(uri)}.dsys` && invariants.includes(bug.breaks.replaceAll(' ', '')),
      );
      return proof ? { bug, proof } : [];
    });
    expect(planted.length).toBeGreaterThan(0);
    for (const { bug, proof } of planted) {
      const lemmas = checked(lemmasFor(proof.protocol), { [proof.uri]: bug.protocol }).lemmas[0] as LemmasCode;
      expect(prove(lemmas, await z3(), { maxFailures: 1 }).verdict, bug.id).toBe('failed');
    }
  });

  it.each([
    ['Paxos', 'intersect(Prepare, Accept)', 'Safe', 'Promise'],
    ['Paxos', 'wiped == 0', 'Voted', 'disk'],
    ['Raft', 'wiped == 0', 'VoteKept', 'disk'],
    ['Raft', 'byzantine == 0', 'Counted', 'on Vote'],
    ['MajorityVote', 'intersect(Decision)', 'Agreement', ''],
    ['MajorityVote', 'wiped == 0', 'VoteSent', 'disk'],
    ['ReliableBroadcast', 'byzantine <= f', 'Agreement', ''],
    ['ReliableBroadcast', 'wiped == 0', 'EchoSent', 'disk'],
    ['TwoPhaseCommit', 'wiped == 0', 'Numbers', 'disk'],
    ['TwoPhaseCommit', 'byzantine == 0', 'Committed', 'Decision'],
    ['MongoReplicaSet', 'wiped == 0', 'VoteKept', 'disk'],
    ['MongoReplicaSet', 'byzantine == 0', 'Counted', 'on Vote'],
    ['ElasticsearchShard', 'wiped == 0', 'VoteKept', 'disk'],
    ['ElasticsearchShard', 'byzantine == 0', 'Counted', 'on Vote'],
    ['Flooding', 'wiped == 0', 'Started', 'disk'],
    ['Flooding', 'byzantine == 0', 'Integrity', 'Data'],
    ['Plumtree', 'wiped == 0', 'Received', 'disk'],
    ['Plumtree', 'byzantine == 0', 'Integrity', 'Gossip'],
    ['EventBus', 'broker.size == 1', 'NoCreation', 'Notify'],
    ['EventBus', 'wiped == 0', 'NoCreation', 'disk'],
    ['EventBus', 'byzantine == 0', 'NoCreation', 'Notify'],
  ])('for %s without `%s`', async (protocol, requirement, claim, step) => {
    const without = (text: string) =>
      text.replace(/(requires safety +)(.*)/g, (line, head, rest) =>
        rest.startsWith(requirement) ? `${head}true${rest.slice(requirement.length)}` : line,
      );
    const proof = lemmasFor(protocol).replace(`assumes ${requirement}`, '');
    expect(await holds(protocol, without, claim, step, proof)).toBe(false);
  });
});
