/** Lemmas in the language, the simulator and the explorer. None of this needs Z3. */
import { describe, expect, it } from 'vitest';
import { expand } from '../../../src/language/model/expand/expand.ts';
import type { System } from '../../../src/language/model/system.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { RandomWalk } from '../../../src/tools/prover/random-walk.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { seedsOf } from '../../support/tries.ts';
import { checked, deployments, election, electionLemmas, errorsOf, lemmasFor, systemFor } from './support.ts';

const system = (faults = '') => `system S {
  node r[3]  node client
  faults F { crash 1 of r with (loses: all) }
  run Election on r
  scenario Runs under F (duration: 1s) {
    at 0s call Campaign() from client to r[0]
    ${faults}
  }
}`;

function broken(text: string, replaced = {}) {
  const code = checked(text, replaced).systems[0] as SystemCode;
  const { results } = runScenarios({ code, scenarios: [], seed: 1, runs: 2, trace: false, constants: {}, limits: defaultLimits });
  const verdicts = results[0]?.verdicts.filter(({ kind }) => kind === 'invariant') ?? [];
  expect(verdicts.length).toBeGreaterThan(1);
  return verdicts.filter(({ passed }) => !passed).map(({ text }) => text.replace('invariant ', ''));
}

describe('a scenario', () => {
  it('passes true lemmas', () => {
    expect(broken(election(electionLemmas, system()))).toEqual([]);
  });

  it('fails a false lemma about messages, and one about a history', () => {
    expect(broken(election('lemma Own { forall m in sent(Yes): m.from == m.to }', system()))).toEqual(['Own']);
    expect(broken(election('history led { leads }  lemma Never { forall a in members: not true in a.led }', system()))).toEqual(['Never']);
  });

  it('remembers messages and histories when a disk is lost', () => {
    const wipe = system('at 500ms crash(r[1], loses: all, for: 100ms)');
    expect(broken(election(electionLemmas, wipe))).toContain('YesSent');
    expect(broken(election('history chose { choice }  lemma Kept { forall a in members, p in a.chose: a.choice == p }', wipe))).toEqual([
      'Kept',
    ]);
  });

  it('evaluates the parts of a recorded message only once', () => {
    const text = `protocol P {
      var count = 0
      message Note(from: Int)
      fun next(): Int { count += 1  return count }
      on start { send Note(next()) to choose(members) }
      on m: Note { }
      invariant Once { forall a in members: a.count <= 1 }
    }
    lemmas L for P { lemma One { sent(Note).size == members.sum(a => a.count) and sent(Note).all(m => m.from_ == 1) } }
    system S { node r[3]  run P on r  scenario Runs (duration: 1s) { } }`;
    expect(broken(text)).toEqual([]);
  });
});

it('lemmas apply to a product of their protocol, and only in a file that has them', () => {
  const deployed = 'system S { node r[3]  run Raft on r }';
  const names = (text: string) => checked(text).systems[0]?.protocols[0]?.invariants.map(({ name }) => name);
  expect(names(`import Raft from "dsys/consensus/raft"\n${deployed}`)).not.toContain('OneVote');
  const product = 'product Store(batch: Int = 1) { version "1"  source "none"  omits "all"  runs Raft(batch: batch + 1) }';
  expect(names(`${lemmasFor('Raft')}${product}\nsystem S { node r[3]  run Store on r }`)).toContain('OneVote');
});

it.each([
  ['lemma A from A { true }', 'this proof is circular: A from A'],
  [
    'lemma A from B { true }  lemma B from OneLeader { true }  proof OneLeader from A',
    'this proof is circular: A from B from OneLeader from A',
  ],
  ['lemma A from OneLeader { true }', "`OneLeader` isn't proved in this block, so a proof can't rely on it"],
  ['proof OneLeeder', '`Election` has no invariant `OneLeeder`'],
  ['proof OneLeader  proof OneLeader', '`OneLeader` has two `proof` lines'],
  ['lemma OneLeader { true }', '`OneLeader` is declared twice'],
  ['lemma A { sent(No).is_empty }', '`sent` takes the name of a message'],
  ['history times { if leads then now else 0s }', "a history can't call functions, read clocks or make random choices"],
  ['history own { self }', 'this history reads no state variable, so it would stay empty'],
  ['history lists { [leads] }', "a history can't collect values of type List<Bool>"],
])('refuses %s', (lemmas, message) => {
  expect(errorsOf(election(lemmas)).map((each) => each.message)).toEqual([message]);
});

it('handlers and invariants can read neither histories nor `sent`', () => {
  const text = election('history led { leads }');
  expect(errorsOf(text.replace('a.leads and', 'true in a.led and'))).toHaveLength(1);
  expect(errorsOf(text.replace('a.leads and', 'sent(Yes).is_empty and')).length).toBeGreaterThan(0);
});

it.each(Object.keys(deployments))("the library's lemmas for %s hold in random walks", (protocol) => {
  const walk = new RandomWalk(expand(checked(lemmasFor(protocol) + systemFor(protocol)).systems[0] as SystemCode).system as System, 0);
  const { claims = [] } = checked(lemmasFor(protocol)).lemmas[0] ?? {};
  const properties = walk.program.invariants.filter(({ name }) => claims.some((claim) => claim.name === name));
  expect(properties).toHaveLength(claims.length);
  for (const seed of seedsOf(30, 3)) {
    for (const _ of walk.steps(seed, 80)) {
      expect(properties.flatMap((each) => (each.check(walk.instances, walk.members, walk.members, -1) === null ? [] : each.name))).toEqual(
        [],
      );
    }
  }
});
