/*
 * Passing systems with one to three spoiled decisions must be repaired, with no more nodes than they had.
 * A group that has lost a region may only be proposed to return there.
 */
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { realisticSystems } from '../../../bench/systems.ts';
import { casesOf, generatorSeed, isSample, tries } from '../../support/tries.ts';
import { textOf } from '../../systems/print.ts';
import { drafts } from '../../systems/systems.ts';
import { errorsOf, repaired, reportOn } from './support.ts';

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
  return groups.map(({ placement }) => (hasRegions ? new Set(placement.map(findRoot)).size : 0));
}

/** Null if the picks leave it passing, or break the text. */
function outcomeOf(original: string, picks: readonly number[]): string | null {
  const spoilers = spoilersOf(original);
  const edits = [...new Set(picks.flatMap((pick) => spoilers[pick % spoilers.length] ?? []))].sort((a, b) => b.start - a.start);
  const text = edits.reduce((before, edit) => before.slice(0, edit.start) + edit.text + before.slice(edit.end), original);
  if (errorsOf(text).length === 0 || !reportOn(text).systems[0]!.runnable) return null;
  const repair = repaired(text);
  const parts = [repair, ...(repair.others ?? [])];
  const hasLostRegion = `${countRegions(text)}` !== `${countRegions(original)}`;
  const allowed = hasLostRegion ? ['repaired', 'partial', 'proposed'] : ['repaired'];
  if (!parts.every(({ outcome }) => allowed.includes(outcome))) return repair.outcome;
  return parts.reduce((sum, { addedNodes }) => sum + addedNodes, nodesOf(text)!) > nodesOf(original)! ? 'larger' : 'repaired';
}

const picks = fc.array(fc.nat(), { minLength: 1, maxLength: 3 });

function expectMostRepaired(outcomes: readonly (string | null)[], least: number): string {
  const tried = outcomes.filter((outcome) => outcome !== null);
  expect(tried.length).toBeGreaterThanOrEqual(least);
  const count = tried.filter((outcome) => outcome === 'repaired').length;
  expect(count / tried.length, `${tried}`).toBeGreaterThanOrEqual(0.95);
  return `${count} of ${tried.length} are repaired`;
}

test.skipIf(isSample)('the realistic systems', async ({ annotate }) => {
  const outcomes = realisticSystems(fileURLToPath(new URL('../../..', import.meta.url))).flatMap(({ text }, at) =>
    fc.sample(picks, { numRuns: tries(20, 2), seed: generatorSeed + at }).map((chosen) => outcomeOf(text, chosen)),
  );
  await annotate(expectMostRepaired(outcomes, 12));
});

test('generated systems', async ({ annotate }) => {
  const outcomes = fc.sample(fc.tuple(drafts, picks, picks, picks), casesOf(3000)).flatMap(([design, ...chosen]) => {
    // Many drawn groups are exactly full, but one that a repair enlarges must keep a tenth of its capacity spare.
    const groups = design.groups.map((group) => ({ ...group, capacity: Math.ceil(group.capacity / 0.9) }));
    const text = textOf({ ...design, groups });
    return errorsOf(text).length > 0 ? [] : chosen.map((each) => outcomeOf(text, each));
  });
  await annotate(expectMostRepaired(outcomes, 12));
});

test('a small system gets as few nodes as brute force finds', () => {
  const need = fc.constantFrom('atleast(1, G)', 'atleast(2, G)', 'majority(G)', 'serving(250/s, G)');
  const faults = fc.constantFrom('crash 1 of nodes', 'outage any zone', 'outage any zone  crash 1 of nodes');
  const textWith = (needs: string[], join: string, budget: string, groups: readonly (readonly string[])[]) => `system S {
    zone a, b, c  faults F { ${budget} }
    ${groups.map((zones, at) => `node g${at}[${zones.length}] in [${zones}] (capacity: 200/s)`).join('  ')}
    service Web { needs ${needs.map((each, at) => each.replace('G', `g${at}`)).join(join)} } }`;
  const placementsOf = (size: number, zones = ['a', 'b', 'c']): string[][] =>
    size === 0 ? [[]] : zones.flatMap((zone, at) => placementsOf(size - 1, zones.slice(at)).map((rest) => [zone, ...rest]));
  fc.assert(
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
