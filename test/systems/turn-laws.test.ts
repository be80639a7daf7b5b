// The laws of `success` for turns, on generated rotas whose misses are known without a run.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { casesOf } from '../support/tries.ts';
import { playTurns } from '../support/turns.ts';

interface Rota {
  /** Each member misses every k-th of its turns. */
  readonly skips: readonly number[];
  readonly takesTurns: boolean;
  readonly beat: number;
  readonly turns: number;
}

const rotas: fc.Arbitrary<Rota> = fc.record({
  skips: fc.array(fc.constantFrom(2, 3, 7, 20, 1000), { minLength: 2, maxLength: 6 }),
  takesTurns: fc.boolean(),
  beat: fc.constantFrom(10, 250, 6000),
  turns: fc.integer({ min: 60, max: 150 }),
});

function textOf({ skips, takesTurns, beat, turns }: Rota, lines: readonly string[], lastTurn = turns): string {
  return `protocol Rota {
    const skips = [${skips}]
    var number = 0
    timer beat every ${beat}ms
    event Served(number: Int, due: Set<Node>, done: Set<Node>)
    on timeout beat {
      number += 1
      let due = ${takesTurns ? '{members[number mod n]}' : 'members'}
      if number <= ${lastTurn} { emit Served(number, due, due.filter(m => number mod skips[members.count(p => p < m)] != 0)) }
    }
  }
  system S {
    node v[${skips.length}]
    run Rota on v
    scenario X (duration: ${(turns + 0.5) * beat}ms, seeds: 1) {\n${lines.join('\n')}\n}
  }`;
}

function countShare({ skips, takesTurns, turns }: Rota, member: number): number {
  const own = Array.from({ length: turns }, (_, at) => at + 1).filter((turn) => !takesTurns || turn % skips.length === member);
  return own.filter((turn) => turn % skips[member]! !== 0).length / own.length;
}

test('`success` is the lowest share of a chosen member, so choosing more never raises it', async () => {
  const choices = rotas.chain((rota) => fc.tuple(fc.constant(rota), fc.shuffledSubarray([...rota.skips.keys()], { minLength: 2 })));
  await fc.assert(
    fc.property(choices, ([rota, order]) => {
      const sets = order.map((_, at) => order.slice(0, at + 1));
      const lines = sets.map((set) => `expect success(Served) >= 1% on ${set.map((member) => `v[${member}]`).join(' + ')}`);
      const { shares } = playTurns(textOf(rota, lines));
      expect(shares).toEqual(sets.map((set) => Math.min(...set.map((member) => countShare(rota, member)))));
      expect(shares).toEqual(shares.toSorted((a, b) => b! - a!));
    }),
    casesOf(150, 15),
  );
});

test('a halt for the second half of a run never passes', async () => {
  await fc.assert(
    fc.property(rotas, (rota) => {
      const { shares, marks } = playTurns(textOf(rota, ['expect success(Served) >= 1%'], Math.floor(rota.turns / 2)));
      expect({ shares, marks }).toEqual({ shares: [0], marks: ['breaks'] });
    }),
    casesOf(100, 10),
  );
});

const chains = fc.record({
  product: fc.constantFrom('CometBFT', 'BesuQbft'),
  size: fc.integer({ min: 4, max: 7 }),
  seconds: fc.constantFrom(60, 100),
});

test('nor does a chain that loses its quorum halfway, even in a goal that excuses the failed members', async () => {
  await fc.assert(
    fc.property(chains, ({ product, size, seconds }) => {
      const { marks } = playTurns(`import ${product} from "dsys/products"
      system S {
        node v[${size}]
        run ${product} on v
        requires success(Led) >= 1%
        scenario X (duration: ${seconds}s, seeds: 1) {
          at ${seconds / 2}s crash(v[0..${Math.floor(size / 2)}])
          expect success(Led) >= 1% on v[${size - 1}]
        }
      }`);
      expect(marks).toEqual(['breaks', 'breaks']);
    }),
    casesOf(30, 3),
  );
});
