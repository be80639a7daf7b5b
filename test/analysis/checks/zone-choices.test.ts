import { describe, expect, it } from 'vitest';
import { Work } from '../../../src/base/work.ts';
import { zoneChoices } from '../../../src/theory/quorums/zone-choices.ts';
import { range, sketch } from './systems.ts';

/** The choices of failed zones among `count` alike ones with two nodes each, and the steps that it took to find them. */
function choicesOf(count: number, failing: number): { readonly choices: number; readonly steps: number } {
  const { zones } = sketch({ nodes: 2 * count, zones: range(count).map((zone) => ({ parent: -1, nodes: [2 * zone, 2 * zone + 1] })) });
  const work = new Work();
  const budget = { count: failing, zones: range(count), index: 0 };
  const choices = [...zoneChoices(zones, [budget], new Int32Array(2 * count), work)].length;
  return { choices, steps: work.spent };
}

describe('zones that fail', () => {
  it('are not tried one by one where they are alike', () => {
    expect(choicesOf(1000, 3).choices).toBe(1);
  });

  it('take steps in proportion to their number', () => {
    expect(choicesOf(2000, 3).steps).toBeLessThanOrEqual(2.1 * choicesOf(1000, 3).steps);
  });
});
