// Whether callers are served, on generated tiers behind routers.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replaysOf } from '../support/replays.ts';
import { casesOf, moreCasesThan } from '../support/tries.ts';
import { drawnBy } from './dice.ts';
import { addWire, drawTiers, judgeTiers, printTiers, type Tiers } from './wiring-callers.ts';

const wiredTiers = drawnBy((dice) => {
  const tiers = drawTiers(dice);
  return { tiers, wired: addWire(tiers, dice), text: printTiers(tiers) };
});

/** As `judgeTiers`, but 0 for any outage of up to a minute. */
function judgeByCheck(tiers: Tiers) {
  const { findings } = replaysOf(printTiers(tiers)).checked;
  if (findings.some(({ code }) => code === 'DS3901')) return 'stops';
  if (findings.some(({ code }) => code === 'DS2101' || code === 'DS2103')) return 'never';
  const out = findings.find(({ caller }) => caller === 'w');
  return out ? (out.numbers?.downtime ?? Infinity) / 1e9 : 0;
}

const isLinked = ({ sizes, wires }: Tiers) =>
  new Set(wires.flatMap(({ ends }) => ends)).size === Object.values(sizes).reduce((sum, size) => sum + size);
const drawn = wiredTiers.filter(({ tiers }) => isLinked(tiers) && judgeTiers({ ...tiers, crashes: 0, cuts: 0, omissions: 0 }) !== 'stops');

test('the longest outage of a caller is that of a brute force', async () => {
  const seen = new Set<string>();
  const property = fc.property(drawn, ({ tiers }) => {
    const expected = judgeTiers(tiers);
    fc.pre(expected !== 'stops');
    seen.add(`${expected}`);
    expect(judgeByCheck(tiers), printTiers(tiers)).toBe(expected === 30 ? 0 : expected);
  });
  const kinds = ['0', '90', '200', 'Infinity'];
  await fc.assert(property, casesOf(400));
  if (!kinds.every((kind) => seen.has(kind))) await fc.assert(property, moreCasesThan(casesOf(400)));
  expect([...seen]).toEqual(expect.arrayContaining(kinds));
});

test('a further target or link puts no caller out, and a larger budget serves none', async () => {
  const property = fc.property(drawn, ({ tiers, wired }) => {
    const verdict = judgeByCheck(tiers);
    fc.pre(typeof verdict === 'number');
    const harsher = [
      { ...tiers, crashes: tiers.crashes + 1 },
      { ...tiers, cuts: tiers.cuts + 1 },
    ];
    if (verdict !== 0) for (const each of harsher) expect(judgeByCheck(each), printTiers(each)).not.toBe(0);
    if (verdict !== 0) return;
    const isPlain = tiers.omissions === 0 && tiers.wires.every(({ reroute }) => reroute === 0);
    const richer = [tiers.targets && { ...tiers, targets: [...new Set([...tiers.targets, 'web[0]'])] }, isPlain && wired];
    for (const each of richer) if (each) expect(judgeByCheck(each), printTiers(each)).toBe(0);
  });
  await fc.assert(property, casesOf(100, 10));
});

test("the replay of a caller's finding fails its calls", async () => {
  const property = fc.property(drawn, ({ tiers }) => {
    const { checked, run } = replaysOf(printTiers(tiers));
    const finding = checked.findings.find(({ caller }) => caller === 'w');
    fc.pre(finding !== undefined && !checked.findings.some(({ severity, caller }) => severity === 'error' && !caller));
    expect(run(finding!.replay!).outcome, `${printTiers(tiers)}${finding!.message}`).toBe('harm');
  });
  await fc.assert(property, casesOf(80, 8));
});
