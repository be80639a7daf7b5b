import { readFileSync } from 'node:fs';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import type { LemmasCode } from '../../../src/language/model/lemmas.ts';
import { type ProveOptions, prove } from '../../../src/tools/prover/prove.ts';
import { z3 } from './z3.ts';

export const uri = 'file:///proof.dsys';
export const library = nodeLibrary(import.meta.url);
export const libraryProofs = readFileSync(new URL('../../../proofs/library.dsys', import.meta.url), 'utf8');

/** `replaced` has other texts for library files, by their URIs. */
export function workspaceOf(text: string, replaced: Record<string, string> = {}) {
  const workspace = new Workspace({ readText: () => undefined, library });
  for (const [each, other] of Object.entries({ ...replaced, [uri]: text })) workspace.setText(each, other);
  return workspace;
}

export function errorsOf(text: string) {
  return workspaceOf(text)
    .check(uri)
    .findings.filter(({ severity }) => severity === 'error');
}

export function checked(text: string, replaced: Record<string, string> = {}) {
  const workspace = workspaceOf(text, replaced);
  const errors = [uri, ...Object.keys(replaced)].flatMap((each) =>
    workspace.check(each).findings.filter(({ severity }) => severity === 'error'),
  );
  if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  return workspace.check(uri);
}

export async function proved(text: string, options: ProveOptions = {}) {
  return prove(checked(text).lemmas[0] as LemmasCode, await z3(), options);
}

/** The library's lemmas for one protocol, with their import. */
export function lemmasFor(protocol: string): string {
  const [imported] = new RegExp(`^import ${protocol} .*$`, 'm').exec(libraryProofs) ?? [];
  const [block] = new RegExp(`^lemmas \\w+ for ${protocol} \\{.*?^\\}`, 'ms').exec(libraryProofs) ?? [];
  return `${imported}\n${block}\n`;
}

/** A small deployment of each proved protocol. Some nodes have two roles. */
export const deployments: Record<string, string> = {
  MajorityVote: 'r',
  Raft: 'r',
  Paxos: 'r',
  ReliableBroadcast: 'r',
  Flooding: 'r',
  Plumtree: 'r',
  TwoPhaseCommit: 'coordinator: r[0..1], participant: r[1..2]',
  MongoReplicaSet: 'data: r[0..1], arbiter: r[2]',
  ElasticsearchShard: 'master: r, data: r[1..2]',
  EventBus: 'broker: r[0], subscriber: r[1..2]',
  Retry: 'client: r[0..1], server: r[2]',
};

export const systemFor = (protocol: string): string => `system S { node r[3]  run ${protocol} on ${deployments[protocol]} }\n`;

export const election = (lemmas: string, system = '') => `
protocol Election(needed: Int = n / 2 + 1) {
  quorum Enough = atleast(needed, members)
  requires safety byzantine == 0
  requires safety wiped == 0
  requires safety intersect(Enough)
  durable choice: Node? = none
  var votes: Set<Node> = {}
  var leads = false
  message Ask()
  message Yes()
  operation Campaign()
  on op: Campaign { send Ask() to members  reply }
  on m: Ask from p {
    if choice == none { choice = p }
    if choice == p { reply Yes() }
  }
  on m: Yes from p {
    votes += p
    if Enough.met(votes) { leads = true }
  }
  invariant OneLeader { forall a, b in members: a.leads and b.leads implies a == b }
}
lemmas Proof for Election {
  ${lemmas}
}
${system}`;

export const electionLemmas = `
  lemma YesSent { forall m in sent(Yes): m.from.choice == m.to }
  lemma Counted { forall a in members, p in a.votes: p in members and p.choice == a }
  lemma Elected { forall a in members: a.leads implies Enough.met(a.votes) }
  proof OneLeader from Counted, Elected`;

export const benchmark = (name: string): string =>
  readFileSync(new URL(`../../../proofs/benchmarks/${name}.dsys`, import.meta.url), 'utf8');
