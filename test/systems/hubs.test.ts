/* `available(Q, hubs)` on drawn networks of hosts and routers, against a brute force and against runs. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fileWith, replaysOf, resultsOf } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';

const guardians = ['key[0]', 'key[1]', 'key[2]', 'key[3]'];
const pairs = [
  ...guardians.flatMap((key) => ['home', 'away', 'router'].map((other) => [key, other])),
  ['home', 'router'],
  ['away', 'router'],
  ['key[0]', 'key[1]'],
  ['key[2]', 'key[3]'],
  ['home', 'away'],
];

const bridges = fc.record({
  links: fc.tuple(...pairs.map((pair) => fc.constantFrom([pair], [pair], []))).map((each) => each.flat()),
  k: fc.integer({ min: 1, max: 3 }),
  hasService: fc.boolean(),
});
type Bridge = typeof bridges extends fc.Arbitrary<infer T> ? T : never;

const crashes = [...guardians, 'router'];

function works({ links, k }: Bridge, crashed: string): boolean {
  const linked = (a: string, b: string) => links.some((link) => link.includes(a) && link.includes(b));
  const reaches = (a: string, b: string) => linked(a, b) || (crashed !== 'router' && linked(a, 'router') && linked(b, 'router'));
  return guardians.filter((key) => key !== crashed && reaches(key, 'home') && reaches(key, 'away')).length >= k;
}

function print({ links, k, hasService }: Bridge, scenarios = ''): string {
  return `import Bridge from "dsys/transaction/bridge"
system Drawn {
  node home (forwards: false)
  node away (forwards: false)
  node key[4] (forwards: false)
  node router (forwards: true)
  node user (forwards: false)
  link user -- home + away + key + router
  ${links.map(([a, b]) => `link ${a} -- ${b}`).join('\n  ')}
  faults One { crash 1 of key + router }
  run Bridge(k: ${k}) on source: home, guardian: key, target: away
  ${hasService ? 'service Transfers { needs Bridge }' : ''}
  workload locks on user { call Lock(amount: 1) to home with (rate: 1/s) }
  ${scenarios}
}`;
}

test('a bridge stops exactly if too few guardians reach both ledgers, in checks and in runs', async () => {
  const seen = new Set<boolean>();
  const law = fc.property(bridges, (bridge) => {
    const survives = crashes.every((crashed) => works(bridge, crashed));
    seen.add(survives);
    const errors = replaysOf(print(bridge)).shown.filter(({ severity }) => severity === 'error');
    // A member that no other reaches is a mistake of its own.
    fc.pre(errors.every(({ code }) => code !== 'DS2102'));
    expect(errors.length === 0, errors.map(({ message }) => message).join('\n')).toBe(survives);

    const scenarios = crashes.map(
      (node, at) => `scenario F${at} under One (duration: 7s, seeds: 1) { at 1s crash(${node})  expect downtime(Transfers) < 1s }`,
    );
    const results = resultsOf(fileWith(print({ ...bridge, hasService: true }, scenarios.join('\n'))).systems[0]!);
    const failed = results.map(({ verdicts }) => verdicts.filter(({ passed, notChecked }) => !passed || notChecked).length);
    expect(failed, 'neither `Delivered` nor the downtime may pass').toEqual(crashes.map((crashed) => (works(bridge, crashed) ? 0 : 2)));
  });
  await fc.assert(law, casesOf(scaleToSample(300), 12));
  expect(seen.size).toBe(2);
});
