/** Whatever the shape of a message, Byzantine nodes sign lies with their own keys and never with the key of an honest node. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { behaviorNames } from '../../../src/language/model/builtins/behaviors.ts';
import { runText } from '../../language/model/builtins/run-text.ts';
import '../../support/seed.ts';
import { casesOf } from '../../support/tries.ts';

/** A type around a signed value: how to wrap a value in it, and how to check all values in it. */
interface Shape {
  readonly type: string;
  readonly declarations: string;
  readonly wrap: (fact: string) => string;
  readonly check: (value: string) => string;
}

const fact: Shape = { type: 'Signed<Fact>', declarations: '', wrap: (value) => value, check: (value) => `note(${value})` };

const layers: Readonly<Record<string, (inner: Shape, depth: number) => Shape>> = {
  list: (inner, depth) => ({
    ...inner,
    type: `List<${inner.type}>`,
    wrap: (value) => `[${inner.wrap(value)}]`,
    check: (value) => `for x${depth} in ${value} { ${inner.check(`x${depth}`)} }`,
  }),
  map: (inner, depth) => ({
    ...inner,
    type: `Map<Int, ${inner.type}>`,
    wrap: (value) => `{1: ${inner.wrap(value)}}`,
    check: (value) => `for x${depth} in ${value}.values { ${inner.check(`x${depth}`)} }`,
  }),
  record: (inner, depth) => ({
    type: `Box${depth}`,
    declarations: `${inner.declarations}  record Box${depth}(by: Node, item: ${inner.type})`,
    wrap: (value) => `Box${depth}(self, ${inner.wrap(value)})`,
    check: (value) => inner.check(`${value}.item`),
  }),
  countersigned: (inner) => ({
    ...inner,
    type: `Signed<${inner.type}>`,
    wrap: (value) => `sign(${inner.wrap(value)})`,
    check: (value) => inner.check(`${value}.value`),
  }),
};

/** Every node signs facts and passes on those of others. Each remembers what it has signed and what it has seen. */
const text = (shape: Shape, faults: string): string => `
protocol Notary {
  record Fact(about: Node, number: Int)
  ${shape.declarations}
  durable made: Set<Fact> = {}
  var seen: Set<Signed<Fact>> = {}
  message Tell(item: ${shape.type})
  timer tick every 20ms
  on timeout tick {
    let mine = Fact(self, 10 * made.size)
    made += mine
    broadcast Tell(${shape.wrap('sign(mine)')})
  }
  on m: Tell { ${shape.check('m.item')} }
  fun note(other: Signed<Fact>) {
    if not (other in seen) and other.value.number mod 10 == 0 and seen.size < 12 { broadcast Tell(${shape.wrap('other')}) }
    seen += other
  }
  invariant Unforged { forall a, b in members: a.seen.all(s => s.signer != b or s.value in b.made) }
  invariant Truthful { forall a in members: a.seen.all(s => s.value.number mod 10 == 0) }
}
system S {
  node r[5]
  link r -- r with (latency: uniform(1ms, 5ms))
  run Notary on r
  scenario X (duration: 100ms, seeds: 4) { ${faults} }
}`;

function broken(shape: Shape, faults: string): string[] {
  const [result] = runText(text(shape, faults));
  return result!.verdicts.filter(({ passed }) => !passed).map((verdict) => verdict.text);
}

const shapes = fc.array(fc.constantFrom(...Object.keys(layers)), { maxLength: 3 });
const shapeOf = (names: readonly string[]): Shape => names.reduce((inner, name, depth) => layers[name]!(inner, depth), fact);
const attackers = fc.array(fc.tuple(fc.nat(60), fc.nat(2), fc.constantFrom(...behaviorNames, 'collude', 'corrupt')), {
  minLength: 1,
  maxLength: 4,
});

it('nobody forges the signature of an honest node', async () => {
  const property = fc.property(shapes, attackers, (names, chosen) => {
    const faults = chosen.map(([time, node, behavior]) => `at ${time}ms byzantine(r[${node}], ${behavior})`).join('  ');
    expect(broken(shapeOf(names), faults).filter((name) => name !== 'invariant Truthful')).toEqual([]);
  });
  await fc.assert(property, casesOf(300));
});

it.each(['equivocate', 'corrupt', 'collude'])('a node signs lies with its own key: %s', (behavior) => {
  for (const names of [[], ['list', 'countersigned']]) {
    expect(broken(shapeOf(names), `byzantine(r[0], ${behavior})`)).toEqual(['invariant Truthful']);
  }
});

it('colluding nodes alter what the others of them have signed', () => {
  // Only r[0] signs, and only r[1] talks to r[2].
  const chain = (faults: string): boolean =>
    runText(`protocol Chain {
  message Pass(facts: List<Signed<Int>>)
  timer tick every 10ms
  on timeout tick { if self == members[0] { send Pass([sign(0)]) to members[1] } }
  on m: Pass from p {
    if self == members[1] { send Pass(m.facts) to members[2] }
    if self == members[2] and p == members[1] { assert m.facts.all(f => f.value == 0) }
  }
}
system S { node r[3]  run Chain on r  scenario X (duration: 100ms, seeds: 1, seed: 2) { ${faults} } }`)[0]!.passed;
  expect(chain('byzantine(r[0..1], collude, deceives: r[2])')).toBe(false);
  expect(chain('byzantine(r[1], collude, deceives: r[2])')).toBe(true);
});
