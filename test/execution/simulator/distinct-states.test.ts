import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fileWith, resultsOf } from '../../support/replays.ts';
import { casesOf } from '../../support/tries.ts';

test('an invariant over many members breaks when and where it would if all pairs were compared', async () => {
  const agrees = (gap: number, fault: string): void => {
    // `Named` uses the nodes themselves, so its members aren't grouped.
    const { systems } = fileWith(`protocol Count {
        var x = 0
        timer tick
        on start { set tick after 1s }
        record Entry(x: Int)
        record Cell(x: Int)
        var log = [Entry(0)]
        var cells = [Cell(0)]
        on timeout tick { x += 1  log = [log.last, Entry(x)]  cells[0].x = x  set tick after random(500ms..1500ms) }
        invariant Grouped { forall a, b in members: a.x - b.x <= ${gap} }
        invariant Named { forall a, b in members: a == b or a.x - b.x <= ${gap} }
        invariant Listed { forall a, b in members: a.log.last.x - b.log.last.x <= ${gap} }
        invariant Changed { forall a, b in members: a.cells[0].x - b.cells[0].x <= ${gap} }
      }
      system Many { node p[120]  run Count on p  scenario Run (duration: 12s, seeds: 2) { ${fault} } }`);
    const [grouped, named, listed, changed] = resultsOf(systems[0]!)[0]!.verdicts;
    for (const each of [grouped, listed, changed]) expect(each!.detail).toBe(named!.detail);
  };
  const faults = fc.constantFrom(
    '',
    'at 6s crash(p[7], for: 1s)',
    'at 3s byzantine(p[0..50], silent, for: 4s)',
    'leave(p[3]) at 5s join(p[3])',
  );
  await fc.assert(fc.property(fc.nat(9), faults, agrees), casesOf(200));
});

test('a `leads_to` over many members has the verdict that it would have if all pairs were scanned', async () => {
  const agrees = (guard: string, within: number, fault: string): void => {
    // The left side of `Scanned` begins with `b`, so no member is ruled out as `a`.
    const { systems } = fileWith(`protocol Count {
        var x = 0
        timer tick
        on start { set tick after 1s }
        on recover { set tick after 1s }
        on timeout tick { x += 1  set tick after random(500ms..1500ms) }
        eventually Guarded within ${within}s { forall a, b in correct: ${guard} and b.x >= 2 leads_to b.x >= 6 }
        eventually Scanned within ${within}s { forall a, b in correct: b.x >= 0 and ${guard} and b.x >= 2 leads_to b.x >= 6 }
      }
      system Many { node p[40]  run Count on p  scenario Run (duration: 12s, seeds: 2) { ${fault} } }`);
    const [guarded, scanned] = resultsOf(systems[0]!)[0]!.verdicts;
    expect([guarded!.passed, guarded!.detail]).toEqual([scanned!.passed, scanned!.detail]);
  };
  const guards = fc.constantFrom('a.x == 0', 'a.x == 4', 'a.x > 1', 'a.x > 99', '[0, 1, 2][a.x] == 1');
  const faults = fc.constantFrom('', 'at 4s crash(p[7], for: 1s)', 'at 3s crash(p[0..9])', 'at 1s byzantine(p[0..9], silent, for: 3s)');
  await fc.assert(fc.property(guards, fc.integer({ min: 1, max: 8 }), faults, agrees), casesOf(200));
});
