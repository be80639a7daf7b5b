import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { replayOf } from '../../../src/tools/explorer/output/replay.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText } from './kit.ts';
import { plainRules, randomRules } from './plain-rules.ts';

describe('constraints, instant messages, budgets and fairness agree with an independent model checker', () => {
  test.each(numbersOf(200))('random protocol %i', (seed) => {
    const isLive = seed % 3 !== 0;
    const { rules, text } = randomRules(new Random(seed, 'rules'), isLive);
    const isReduced = seed % 7 < 3;
    const { system, exploration, explored } = exploredText(text, isReduced ? { maxUnreducedStates: 3 } : {});
    const calls = explored.calls.map(({ handle }) => handle);
    const plain = plainRules(explored.cache.programs[0]!, rules, calls, isLive);
    const indexOf = (name: string) => explored.properties.findIndex(({ text }) => text === name);
    const isBroken = (name: string) => explored.found.some(({ property }) => property === indexOf(name));
    expect(explored.ending, text).toBe('all');
    if (!isReduced) expect(explored.states, text).toBe(plain.states);
    expect(explored.cutBy, text).toEqual(plain.isCut ? ['Small'] : []);
    expect(isBroken('Calm'), text).toBe(!plain.isCalm);
    expect(isBroken('Goal'), text).toBe(plain.isViolated);
    if (isLive && !plain.isViolated) expect(explored.undecided[indexOf('Goal')] !== undefined, text).toBe(plain.isCutOpen);
    // The simulator also sees the states between a step and its instant messages, in which an `eventually` may hold.
    const replayable = explored.found.filter(({ property }) => property === indexOf('Calm') || !rules.instant.includes(true));
    for (const found of replayable) expect(replayOf(system, exploration, explored, found), text).not.toBeNull();
  });
});
