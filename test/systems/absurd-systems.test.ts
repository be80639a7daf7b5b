/* If one line that callers depend on is absurd, the ✓ of `check` goes, whichever judge should have read that line. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { judge } from '../support/promises.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { absurdities, type Sane } from './absurdities.ts';
import { type Design, leavesOf, named, requiredLeavesOf } from './design.ts';
import { type Ordinary, ordinarySystems } from './ordinary.ts';
import { protocols } from './protocols.ts';
import { runnableTextOf } from './runnable.ts';
import { draftsWithout, isValid } from './systems.ts';

function fromOrdinary({ text, store, service, relays }: Ordinary & { readonly text: string }): Sane {
  return { text, group: store ? 'db' : 'web', size: (store ?? service)!.size, relays, isReplicated: store !== null };
}

/** The caller calls a deployment, or a service that surely calls some group. No line withdraws its promise. */
function fromDesign(design: Design, relays: number, callsService: boolean): Sane | null {
  const [service] = design.services;
  const leaves = service?.lines.flatMap(({ edge, need }) => (edge === 'needs' ? requiredLeavesOf(need) : [])) ?? [];
  // Any `serving` item of a service says how often it calls those nodes.
  const allLeaves = service?.lines.flatMap(({ need }) => leavesOf(need)) ?? [];
  const isCalled = (name: string) =>
    allLeaves.every((leaf) => leaf.name !== name || leaf.kind !== 'called' || (leaf.calls >= 1 && !leaf.cache));
  const deployment = design.deployments.find(({ protocol }) => protocols[protocol].source !== undefined);
  const group = callsService
    ? leaves.flatMap(({ name }) => (isCalled(name) && named(design.groups, name)) || [])[0]
    : deployment && named(design.groups, deployment.group);
  if (!group) return null;
  const call = callsService ? service!.name : `${deployment!.name}.Put(key: unique) to any(${group.name})`;
  const lines = [
    'node app',
    ...(relays > 0 ? [`node relay[${relays}] (forwards: true)`, 'link mesh(nodes \\ app)', 'link app -- relay'] : []),
    `workload users on app { call ${call} with (rate: 2/s, timeout: 2s) }`,
  ];
  const text = runnableTextOf(design).replace(/\}$/, () => `  ${lines.join('\n  ')}\n}`);
  return { text, group: group.name, size: group.size, relays, isReplicated: false };
}

function strip(design: Design): Design {
  const services = design.services.map((each) => ({
    ...each,
    survives: [],
    availability: null,
    downtime: null,
    serves: null,
    loadGoals: [],
  }));
  return { ...design, services, models: [], traffic: [], scenery: [] };
}

const designs = draftsWithout('products', 'accepts', 'routes', 'extras', 'yearly').map(strip).filter(isValid);

describe.each([
  ['ordinary systems', ordinarySystems.map(fromOrdinary)],
  ['systems with any constructs', fc.tuple(designs, fc.constantFrom(0, 2), fc.boolean()).map((drawn) => fromDesign(...drawn))],
])('%s', (_, drawn: fc.Arbitrary<Sane | null>) => {
  test('lose their ✓ with any absurd line', async ({ annotate }) => {
    const kept: string[] = [];
    let tried = 0;
    for (const sane of await fc.sample(drawn, casesOf(scaleToSample(500), 12))) {
      if (sane === null || (await judge(sane.text)).mark !== 'holds') continue;
      for (const [name, write] of absurdities) {
        const text = write(sane);
        if (text === null) continue;
        const { mark, errors } = await judge(text);
        if (errors.every(({ code }) => code >= 'DS2100')) tried++;
        if (mark === 'holds') kept.push(`${name}\n${text}`);
      }
    }
    await annotate(`${tried} absurd systems`);
    expect(kept).toEqual([]);
    expect(tried).toBeGreaterThan(absurdities.length);
  });
});
