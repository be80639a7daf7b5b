/**
 * The translator is sound if every real step satisfies its formulas. These tests take steps of compiled code, and ask Z3 whether
 * the formulas contradict them. To show that it would notice, they also ask about each step with its effects left out.
 */
import { describe, expect, it } from 'vitest';
import type { LemmasCode } from '../../../src/language/model/lemmas.ts';
import { not } from '../../../src/tools/prover/formula.ts';
import { Untranslatable } from '../../../src/tools/prover/frame.ts';
import { TransitionSystem } from '../../../src/tools/prover/transition-system.ts';
import { compare } from './comparison.ts';
import { checked, deployments, lemmasFor, library, systemFor } from './support.ts';
import { z3 } from './z3.ts';

const everything = `
protocol P(limit: Int = 2, flag: Bool = true) {
  requires safety byzantine == 0 and wiped == 0
  enum Phase { A, B, C }
  record Stamp(round: Int, node: Node, spare: Int = 0)
  record Job(stamp: Stamp, owner: Node?, seen: Set<Node>)
  quorum Most = majority(members)
  durable x = 0
  durable y = 0
  var phase = Phase.A
  var best = Stamp(0, members.first)
  var maybe: Int? = none
  var name = "a"
  var ints: Set<Int> = {}
  var nodes: Set<Node> = {}
  var list: List<Int> = []
  var counts: Map<Int, Int> = {}
  var jobs: Map<Int, Job> = {}
  message Note(stamp: Stamp, hint: Int?)
  message Ack(k: Int)
  timer tick
  operation Divide(k: Int)
  operation Sets(k: Int)
  operation Lists(k: Int)
  operation Maps(k: Int)
  operation Jobs(k: Int, p: Node)
  operation Loops(k: Int)
  operation Choose(k: Int?, text: String)
  on start { set tick after 1s }
  on recover { y = y - 1  set tick after 1s }
  on timeout tick { send Note(Stamp(best.round + 1, self), maybe) to peers  set tick after 1s }
  on m: Note from p {
    if m.stamp > best { best = m.stamp } else { best = min(best, m.stamp).with(round: best.round) }
    maybe = m.hint
    if p < self { return }
    reply Ack(m.hint.or(limit))
  }
  on m: Ack from p {
    nodes += p
    if Most.met(nodes | {self}) { phase = Phase.B }
    if 2 * nodes.size > n or nodes.size == 1 { x = m.k }
  }
  fun sign_of(k: Int): Int { if k < 0 { return -1 }  if k == 0 { return 0 }  return 1 }
  fun bump(): Bool { y += 1  return y mod 2 == 0 }
  on op: Divide {
    x = (op.k - 3) / 2 + 10 * ((op.k - 4) mod 3) + 100 * sign_of(op.k - 1)
    if op.k == 1 and bump() or flag and op.k == 2 and not bump() { x = -x }
  }
  on op: Sets {
    let old = ints.filter(i => i != x)
    x = op.k
    ints = (old | {op.k, op.k + 1}) \\ {2} & {0, 1, 3}
    ints -= y
    y = if ints.any(i => i > 1) then ints.max else if ints.size >= 2 then 7 else 8
  }
  on op: Lists {
    list += op.k
    list = (list + [x]).take(op.k + 2)
    list[0] = list.last + list.get(3, 5)
    y = if 1 in list then list.size else list.map(i => i + 1).first
  }
  on op: Maps {
    counts[op.k] = counts.get(op.k, 0) + 1
    counts[op.k] += 1
    counts -= op.k + 1
    counts = counts.filter((k, v) => v < 7)
    maybe = if counts.values.all(v => v > 2) then none else op.k
  }
  on op: Jobs {
    if op.k in jobs { jobs[op.k].seen += op.p  jobs[op.k].stamp.round += 1 } else { jobs[op.k] = Job(best, if op.k == 0 then none else op.p, {}) }
  }
  on op: Loops {
    for k in counts.keys { if counts[k] > op.k + 1 { counts -= k  broadcast Ack(k) } else { counts[k] += 1 } }
    for i in [op.k, op.k] { y += i }
    for i in 0..2 { if i == op.k { return }  ints += i }
    x = 5
  }
  on op: Choose {
    match phase { Phase.A => { phase = Phase.C }  Phase.C => { return }  else => { phase = Phase.A } }
    name = if op.text == name then "b" else op.text
    maybe = op.k
    x = choose({3, 4}) + random(0..1)
  }
}
lemmas L for P { history stamps { if maybe != none then best else none }  history keys { counts.keys } }
system S { node r[3]  run P on r }`;

describe('the formulas allow the real steps', { timeout: 600_000 }, () => {
  it('of a protocol that uses everything that is translated exactly', async () => {
    const { contradicted, compared, confirmed, noticed } = await compare(everything, 70, 2);
    expect(contradicted).toEqual([]);
    expect(compared).toBeGreaterThan(40);
    expect(confirmed).toBeGreaterThan(compared / 2);
    expect(noticed).toBe(2);
  });

  it.each(Object.keys(deployments))('of %s', async (protocol) => {
    const { contradicted, confirmed, noticed } = await compare(lemmasFor(protocol) + systemFor(protocol), 10);
    expect(contradicted).toEqual([]);
    // Z3 finds no models of the axioms for ballots, although it notices contradictions to them.
    if (protocol !== 'Paxos') expect(confirmed).toBeGreaterThan(0);
    expect(noticed).toBeGreaterThan(0);
  });
});

it('every library protocol is translated to formulas that Z3 accepts, or is refused', { timeout: 600_000 }, async () => {
  const solver = await z3();
  let translated = 0;
  for (const path of library.list()) {
    const name = /^protocol (\w+)/m.exec(library.read(path) ?? '')?.[1];
    if (name === undefined) continue;
    try {
      const { values, steps, code, self } = new TransitionSystem(
        checked(`import ${name} from "dsys/${path}"\nlemmas L for ${name} { }`).lemmas[0] as LemmasCode,
      );
      const changes = steps.flatMap(({ guard, after, changes }) => [
        guard,
        ...code.state
          .filter((each) => changes.has(each.name))
          .map((each) => not(values.equal(after.state(each.name, self), values.arbitrary(each.type)))),
      ]);
      solver.reset();
      // Declaring the definitions checks their sorts, which takes too long for the largest protocols.
      if (values.signature.size < 1_000) expect(solver.run(values.signature.script([], changes)), name).toBe('');
      translated++;
    } catch (error) {
      if (!(error instanceof Untranslatable)) throw error;
    }
  }
  expect(translated).toBeGreaterThan(70);
});
