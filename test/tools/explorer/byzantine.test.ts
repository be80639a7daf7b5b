import { describe, expect, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { checkedFile } from '../../support/library.ts';
import { plantedText } from '../../support/planted.ts';
import { checked, reportOf } from './kit.ts';

const planted = plantedText('B4-three-generals');
/** Three or four generals, one of them a traitor, for two rounds. */
const generals = (count: number, attributes = '') =>
  planted
    .replaceAll('node general[3]', `node general[${count}]`)
    .replace(/ {2}explore .*\n}\s*$/, `  explore Q under Treason (duration: 120ms, step: 60ms${attributes}) { }\n}\n`);

const otherLies =
  'Byzantine nodes built their messages from a sample of the values that honest nodes send, plus one larger integer and one unused string. To try other values, write an `adversary`';

describe('Byzantine nodes', () => {
  test('send whatever the protocol can say: three generals disagree', () => {
    const explored = reportOf(generals(3)).results[0]?.explored;
    expect(explored?.claims).toEqual(['A run of 5 steps breaks Agreement']);
    expect(explored?.found[0]?.steps.slice(0, 3)).toEqual([
      'general[2] is Byzantine',
      '1ms: Order(value: 1) from general[0] arrives at general[1]',
      '1ms: Heard(value: 0) from general[2] arrives at general[1]',
    ]);
  });

  test('four agree whatever one of them says', () => {
    expect(reportOf(generals(4)).results[0]).toMatchObject({
      passed: true,
      explored: {
        claims: ['No run breaks Agreement. Bounds: the first 120ms in time steps of 60ms, at most 1 Byzantine node'],
        growth: ['Messages take up to 20ms here, so `step: 20ms` would try more runs', otherLies],
      },
    });
  });

  test.each([
    ['Int', false],
    ['Bool', true],
  ])('nothing is proved where they could say more than was tried: %s', (type, isProof) => {
    // A clock that jumps by more than 3 breaks; nobody but a liar says so much.
    const jumps = type === 'Int' ? 'm.said > 3' : 'false';
    const [result] = reportOf(`protocol Clocks {
  message Said(said: ${type})
  var jumped = false
  on start { broadcast Said(${type === 'Int' ? '0' : 'true'}) }
  on m: Said { if ${jumps} { jumped = true } }
  invariant Steady { forall m in members: not m.jumped }
}
system S {
  node r[3]
  faults Liar { byzantine 1 of r }
  run Clocks on r
  explore Q under Liar { }
}`).results;
    expect(result?.explored).toMatchObject({ isProof, growth: isProof ? [] : [otherLies] });
    expect(result?.verdicts.map(({ detail }) => detail)).toEqual([`holds in every run${isProof ? '' : ' that was tried'}`]);
  });

  const rich = `protocol Notes {
  enum Kind { Plain, Odd }
  record Entry(at: Node, kind: Kind, price: Real)
  message Note(entry: Entry, seen: Set<Node>, by: Map<Node, Int>, more: List<Duration>, note: Data, best: Node?)
  var noted: Entry? = none
  var count = 0
  on start {
    if self == members.first {
      broadcast Note(Entry(at: self, kind: Kind.Odd, price: 1.0), {self}, {self: 1}, [1500us], "a\\"b", none)
    }
  }
  on m: Note from p {
    if m.seen == {members.first} and m.by.get(members.first, default: 0) == 1 and m.more == [1500us] {
      if m.best == none { noted = m.entry } else { count += 1 }
    }
  }
  invariant Once { forall m in members: m.count < 1 }
}
system S {
  node r[3]
  timing asynchronous
  faults Liar { byzantine 1 of r }
  run Notes on r
  explore Q under Liar { }
}`;

  test.each([
    ['plain values', generals(3), 'Agreement'],
    ['records, collections and data', rich, 'Once'],
  ])('are repeated by an adversary that can be pasted: %s', (_, text, property) => {
    const fix = reportOf(text).results[0]?.findings[0]?.fixes?.[0];
    const edits = (fix?.edits ?? []).toSorted((a, b) => b.span.start - a.span.start);
    expect(edits).toHaveLength(2);
    const pasted = edits.reduce((now, { span, text: added }) => now.slice(0, span.start) + added + now.slice(span.end), text);
    const report = checked(pasted);
    expect(report.findings.filter(({ severity, code }) => severity === 'error' && code.startsWith('DS1'))).toEqual([]);
    const system = report.systems[0]?.system;
    const scenario = system?.scenarios.at(-1);
    if (!system || !scenario) throw new Error('no scenario');
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const { violations } = runOnce(system, programs, scenario, 1);
    expect(violations.map(({ property: broken }) => broken)).toEqual([property]);
  });

  test.each([
    ['members.count(x => x.seen) > 0', ['DS1090']],
    ['p.seen', ['DS1090']],
    ['byzantine.any(x => x.seen) or byzantine.first.seen', []],
  ])('are explored only if they read no honest state: %s', (read, codes) => {
    const text = `protocol P { var seen = false  message M  on start { broadcast M }  on m: M { seen = true } }
      adversary Spy for P { on m: M from p { if ${read} { send M to p } } }
      system S { node a[3]  faults F { byzantine 1 of a }  run P on a  explore Q under F (adversary: written) { } }`;
    expect(checkedFile('spy.dsys', text).findings.flatMap(({ code }) => (code.startsWith('DS1') ? code : []))).toEqual(codes);
  });

  test('may follow a written adversary; the simulator repeats that run', () => {
    const [result] = reportOf(generals(3, ', adversary: written')).results;
    expect(result?.explored?.found[0]?.steps[0]).toBe('general[2] is Byzantine and follows `Traitor`');
    expect(result?.explored?.found[0]?.scenario?.text).toContain('at 0s byzantine(general[2], Traitor)');
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Agreement']);
  });

  test("follow no adversary that isn't there", () => {
    const text = (type: string, attributes = '') => `protocol Notes {
  message Note(text: ${type})
  var noted: ${type}? = none
  on m: Note { noted = m.text }
  invariant Fine { forall m in members: m.noted == m.noted }
}
system S {
  node r[2]
  timing asynchronous
  faults Liar { byzantine 1 of r }
  run Notes on r
  explore Q under Liar ${attributes} { }
}`;
    const messages = (source: string) =>
      checked(source)
        .findings.filter(({ code }) => code === 'DS1090')
        .map(({ message }) => message);
    expect(messages(text('Signed<Int>'))).toEqual([]);
    expect(messages(text('Int', '(adversary: written)'))).toEqual(['no protocol of this system has an `adversary`']);
    expect(messages(text('Int'))).toEqual([]);
  });
});

test.each([
  [10, false],
  [11_000, true],
])('a pass says whether values that are sent after %i steps were never forged: %s', (steps, isListed) => {
  const { explored } = reportOf(`protocol P {
      message A(v: Int)
      timer t every 1s
      var ticks = 0
      on timeout t { if self == members.first and ticks < ${steps} { ticks += 1  if ticks == ${steps} { broadcast A(777) } } }
      on m: A { assert m.v >= 0 }
    }
    system S { node r[2]  faults F { byzantine 1 of r[1] }  run P on r  explore E under F { timeouts t: unlimited } }`).results[0]!;
  expect(explored?.ending).toBe('all');
  expect(/honest nodes send only after more than [\d,]+ steps/.test(explored!.notChecked.map(({ text }) => text).join())).toBe(isListed);
});
