/*
 * Passing systems with one to three spoiled decisions must be repaired, with no more nodes than they had.
 * A group that has lost a region may only be proposed to return there.
 */

import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { realisticSystems } from '../../../bench/systems.ts';
import { fateOf } from '../../../src/findings/gap-fates.ts';
import { identifyGap } from '../../../src/findings/gap-names.ts';
import { listOpenGaps } from '../../../src/pipeline/summary.ts';
import { casesOf, generatorSeed, isSample, moreCasesThan, tries } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { drafts } from '../../systems/systems.ts';
import { errorsOf, repaired, repairFile, reportOn } from './support.ts';

/** The edits that make one decision worse: fewer nodes, all in one zone, or a rarer backup. */
function spoilersOf(text: string): { start: number; end: number; text: string }[][] {
  const { code, system } = reportOn(text).systems[0]!;
  const ofGroups = code.groups.flatMap(({ size, placement }, at) => {
    const group = system!.groups[at]!;
    const first = system!.zones[group.placement[0] ?? -1]?.name;
    const isEven = new Set(group.attributes.weights).size === 0;
    const from = placement?.preposition?.span.start;
    return [
      ...(isEven && size?.kind === 'literal' && group.size > 1
        ? [[{ start: size.span.start, end: size.span.end, text: `${group.size - 1}` }]]
        : []),
      ...(from !== undefined && new Set(group.placement).size > 1
        ? [[{ start: from, end: placement!.span.end, text: `in ${first}` }]]
        : []),
    ];
  });
  const every = (code.backups ?? []).flatMap(({ attributes }) => attributes.filter(({ name }) => name === 'every'));
  return [...ofGroups, ...every.map(({ value: { span } }) => [{ start: span.start, end: span.end, text: '30d' }])];
}

const nodesOf = (text: string) => reportOn(text).systems[0]!.system?.nodes.length;

/** For each group, the number of outermost zones that it is in. It is 0 where the file declares nothing about regions. */
function countRegions(text: string): number[] {
  const { code, system } = reportOn(text).systems[0]!;
  const { zones, groups } = system!;
  const findRoot = (zone: number): number => (zones[zone]!.parent < 0 ? zone : findRoot(zones[zone]!.parent));
  const hasRegions = zones.some(({ parent }) => parent >= 0) || code.zoneLatencies.length + code.channels.length > 0;
  // The zones of a group with a standby are sites.
  const hasStandby = (name: string) => new RegExp(`standby \\w+ of ${name}(_run)?\\b`).test(text);
  // A smaller group may no longer reach the last zones of its list.
  return groups.map(({ name, placement, size }) =>
    hasRegions || hasStandby(name) ? new Set(placement.slice(0, size).map(findRoot)).size : 0,
  );
}

/** A single node has no failovers of unknown length, so it can meet a goal that is open with two. No repair gives up a goal that is met. */
function gainsAvailability(original: string, spoiled: string): boolean {
  const [before, after] = [original, spoiled].map((text) =>
    reportOn(text).systems[0]!.services.map(({ availability }) => availability?.holds),
  );
  return after!.some((holds, at) => holds === true && before![at] !== true);
}

const listOpen = (text: string) => listOpenGaps(reportOn(text).systems[0]!).filter((gap) => fateOf(gap) !== 'runs');
const countOpen = (text: string) => listOpen(text).length;

/** Whether a promise that now fails was open in the original. To open it again would be no repair. */
function breaksOpenPromise(original: string, spoiled: string): boolean {
  const stillOpen = listOpen(spoiled).map(identifyGap);
  const failing = reportOn(spoiled).findings.flatMap(({ severity, service }) => (severity === 'error' && service) || []);
  return listOpen(original).some((gap) => !stillOpen.includes(identifyGap(gap)) && gap.subjects.some((each) => failing.includes(each)));
}

/** Null if the picks leave it passing, break the text, or make it better in another way. */
function outcomeOf(original: string, picks: readonly number[]): string | null {
  const spoilers = spoilersOf(original);
  const edits = [...new Set(picks.flatMap((pick) => spoilers[pick % spoilers.length] ?? []))].sort((a, b) => b.start - a.start);
  const text = edits.reduce((before, edit) => before.slice(0, edit.start) + edit.text + before.slice(edit.end), original);
  if (errorsOf(text).length === 0 || !reportOn(text).systems[0]!.runnable || gainsAvailability(original, text)) return null;
  if (breaksOpenPromise(original, text)) return null;
  const repair = repaired(text);
  const parts = [repair, ...(repair.others ?? [])];
  if (countOpen(original) === 0 && repair.outcome === 'repaired') expect(countOpen(repair.text), text).toBe(0);
  const hasLostRegion = `${countRegions(text)}` !== `${countRegions(original)}`;
  const allowed = hasLostRegion ? ['repaired', 'partial', 'proposed'] : ['repaired'];
  if (!parts.every(({ outcome }) => allowed.includes(outcome))) return repair.outcome;
  return parts.reduce((sum, { addedNodes }) => sum + addedNodes, nodesOf(text)!) > nodesOf(original)! ? 'larger' : 'repaired';
}

/** A repair also removes the warnings about a harm, so it may take more nodes than a system that has one. */
const isHealthy = (text: string) =>
  reportOn(text).findings.every(
    ({ severity, expected, replay }) => expected || (severity !== 'error' && !(severity === 'warning' && replay)),
  );

const picks = fc.array(fc.nat(), { minLength: 1, maxLength: 3 });

const measureRepaired = (outcomes: readonly (string | null)[]) =>
  outcomes.filter((outcome) => outcome === 'repaired').length / outcomes.filter((outcome) => outcome !== null).length;

function expectMostRepaired(outcomes: readonly (string | null)[], least: number): string {
  const tried = outcomes.filter((outcome) => outcome !== null);
  expect(tried.length).toBeGreaterThanOrEqual(least);
  const count = tried.filter((outcome) => outcome === 'repaired').length;
  expect(measureRepaired(tried), `${tried}`).toBeGreaterThanOrEqual(0.95);
  return `${count} of ${tried.length} are repaired`;
}

test.skipIf(isSample)('the realistic systems', async ({ annotate }) => {
  const spoiling = realisticSystems(fileURLToPath(new URL('../../..', import.meta.url))).map(async ({ text }, at) =>
    (await fc.sample(picks, { numRuns: tries(20, 2), seed: generatorSeed + at })).map((chosen) => outcomeOf(text, chosen)),
  );
  const outcomes = (await Promise.all(spoiling)).flat();
  await annotate(expectMostRepaired(outcomes, 12));
});

test('generated systems', async ({ annotate }) => {
  const spoil = async (cases: { numRuns: number }) =>
    (await fc.sample(fc.tuple(drafts, picks, picks, picks), cases)).flatMap(([design, ...chosen]) => {
      // Many drawn groups are exactly full, but one that a repair enlarges must keep a tenth of its capacity spare.
      const groups = design.groups.map((group) => ({ ...group, capacity: Math.ceil(group.capacity / 0.9) }));
      const text = textOf({ ...design, groups });
      return isHealthy(text) ? chosen.map((each) => outcomeOf(text, each)) : [];
    });
  const outcomes = await spoil(casesOf(3000));
  if (measureRepaired(outcomes) < 0.95) outcomes.push(...(await spoil(moreCasesThan(casesOf(3000)))));
  await annotate(expectMostRepaired(outcomes, 12));
});

describe('systems with protocols', () => {
  const between = (min: number, max: number) => fc.integer({ min, max });
  const few = casesOf(20, 2);

  function repairSpoiled(healthy: string, spoiled: string) {
    expect(errorsOf(healthy)).toEqual([]);
    expect(errorsOf(spoiled)).not.toEqual([]);
    return repaired(spoiled);
  }

  function expectConfirmed({ outcome, replays = [] }: ReturnType<typeof repaired>) {
    expect([outcome, ...new Set(replays.map((each) => each.outcome))]).toEqual(['repaired', 'no-harm']);
  }

  test('peers behind NAT get back their bootstrap nodes, with the links between them', async () => {
    const swarm = (peers: number, crashes: number, hubs: number) => `import GossipSub from "dsys/broadcast/gossipsub"
      system S { node home[${peers}] (nat: true)  node hub[${hubs}] (forwards: true)
        link home -- hub with (latency: 30ms)  ${hubs > crashes ? 'link hub -- hub' : ''}
        faults F { crash ${crashes} of nodes }  requires stays_connected  run GossipSub on home + hub }`;
    await fc.assert(
      fc.property(between(3, 8), between(1, 2), (peers, crashes) => {
        const repair = repairSpoiled(swarm(peers, crashes, crashes + 1), swarm(peers, crashes, crashes));
        expectConfirmed(repair);
        expect(repair.addedNodes).toBe(1);
      }),
      few,
    );
  });

  test('stake leaves a large validator, and no zone gains a third of it', async () => {
    const chain = (stakes: number[]) => `import CometBFT from "dsys/products"
      system S { zone a, b, c, d  node v[5] in [a, b, c, d, b] (stake: [${stakes}])  faults F { crash 1 of v }  run CometBFT on v }`;
    await fc.assert(
      fc.property(between(14, 16), between(14, 16), between(35, 45), (one, other, large) => {
        const stakesWith = (first: number) => [first, one, 85 - first - one - other, 15, other];
        const repair = repairSpoiled(chain(stakesWith(28)), chain(stakesWith(large)));
        expectConfirmed(repair);
        const [a, b1, c, d, b2] = JSON.parse(/stake: (\[.*?\])/.exec(repair.text)![1]!);
        expect(a + b1 + b2 + c + d).toBe(100);
        expect(Math.max(a, b1 + b2, c, d)).toBeLessThan(100 / 3);
      }),
      few,
    );
  });

  test('replicas that each get every call are offered a larger capacity', async () => {
    const store = (size: number, rate: number, capacity: number) => `import Raft from "dsys/consensus/raft"
      system S { node store[${size}] (capacity: ${capacity}/s)  node app  timing partially_synchronous(delay: 20ms, gst: 0s)  run Raft on store
        workload writes on app { call Submit(command: unique) to any(store) with (rate: ${rate}/s, timeout: 1s) } }`;
    await fc.assert(
      fc.property(fc.constantFrom(3, 5), between(1100, 3000), (size, rate) => {
        const spoiled = store(size, rate, 1000);
        const { outcome, changes, addedNodes } = repairSpoiled(store(size, rate, 2 * rate), spoiled);
        expect([outcome, changes.length, addedNodes]).toEqual(['proposed', 1, 0]);
        expect(0.9 * Number(/each serve (\d+)/.exec(changes[0]!.title)![1])).toBeGreaterThanOrEqual(rate);
        expect(reportOn(spoiled, true).findings.find(({ code }) => code === 'DS3601')!.help).toMatch(/^Use nodes with a `capacity`/);
      }),
      few,
    );
  });

  test('a store gets back its copies, with the reads that they need', async () => {
    const store = (size: number, settings: string) => `import LeaderlessStore from "dsys/replication/leaderless"
      system S { node disk[${size}]  faults F { crash 1 of disk }  run LeaderlessStore(${settings}, writes: 2) on disk }`;
    await fc.assert(
      fc.property(between(3, 4), between(1, 2), (size, reads) => {
        const healthy = store(size, 'copies: 3, reads: 2');
        const repair = repairSpoiled(healthy, store(size, `copies: 2, reads: ${reads}`));
        expectConfirmed(repair);
        expect(repair.text).toBe(healthy);
      }),
      few,
    );
  });

  test('alternatives are spread again, although one of them pauses for longer than the first run', () => {
    const chains = (zones: string) => `import Jolteon from "dsys/consensus/jolteon"  import Tendermint from "dsys/consensus/tendermint"
      system S { zone a, b, c, d  node v[6] in [${zones}] (stake: [25, 15, 20, 20, 10, 10])  channel v -- v with (latency: 30ms)
        timing partially_synchronous(delay: 100ms, gst: 0s)  faults F { outage any zone }  run Jolteon or Tendermint on v }`;
    expect(errorsOf(chains('a, d, b, c, d, b'))).toEqual([]);
    const { systems, text } = repairFile(chains('a, a, b, c, d, d'));
    expect(systems).toMatchObject([{ outcome: 'repaired', replays: [{ outcome: 'no-harm' }] }, { outcome: 'sound' }]);
    expect(errorsOf(text)).toEqual([]);
  });
});

test('a small system gets as few nodes as brute force finds', async () => {
  const need = fc.constantFrom('atleast(1, G)', 'atleast(2, G)', 'majority(G)', 'serving(250/s, G)');
  const faults = fc.constantFrom('crash 1 of nodes', 'outage any zone', 'outage any zone  crash 1 of nodes');
  const textWith = (needs: string[], join: string, budget: string, groups: readonly (readonly string[])[]) => `system S {
    zone a, b, c  faults F { ${budget} }
    ${groups.map((zones, at) => `node g${at}[${zones.length}] in [${zones}] (capacity: 200/s)`).join('  ')}
    service Web { needs ${needs.map((each, at) => each.replace('G', `g${at}`)).join(join)} } }`;
  const placementsOf = (size: number, zones = ['a', 'b', 'c']): string[][] =>
    size === 0 ? [[]] : zones.flatMap((zone, at) => placementsOf(size - 1, zones.slice(at)).map((rest) => [zone, ...rest]));
  await fc.assert(
    fc.property(need, need, fc.constantFrom(', ', ' or '), faults, (first, second, join, budget) => {
      const text = (...groups: string[][]) => textWith([first, second], join, budget, groups);
      const { outcome, addedNodes } = repaired(text(['a', 'a'], ['a', 'a']));
      fc.pre(outcome === 'repaired' && addedNodes > 0 && addedNodes <= 3);
      for (let added = 0; added < addedNodes; added++) {
        const pairs = placementsOf(2 + added).flatMap((one) => placementsOf(1 + addedNodes - added).map((other) => text(one, other)));
        expect(pairs.filter((each) => errorsOf(each).length === 0)).toEqual([]);
      }
    }),
    casesOf(60, 8),
  );
});
