/**
 * The same bugs, found by trying every run of a small system. The same exploration proves that the unchanged twin is free of them;
 * outside the soak, large searches are cut short and reported as skipped.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ExplorationReport } from '../../../src/execution/simulator/result.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { type Planted, plantedBugs, systemWith } from '../../support/planted.ts';
import { isSoak } from '../../support/tries.ts';
import { large, unproved } from './exploration-sizes.ts';

function explored(bug: Planted, protocol: string, statesMost?: number): ExplorationReport {
  const code = systemWith(bug, protocol, 'explorations');
  const { results, findings } = runExplorations({ code, constants: {}, scenarios: [], ...(statesMost ? { maxStates: statesMost } : {}) });
  expect(findings).toEqual([]);
  return results[0]?.explored as ExplorationReport;
}

const bugs = plantedBugs();
const titled = (some: readonly Planted[]) => some.map((bug) => [`${bug.id}: ${bug.title}`, bug] as const);
/** The bugs that stop all progress. Their explorations ask for a run that makes progress, and prove that there is none. */
const stuck = bugs.filter(({ system }) => system.includes('// This exploration fails'));

describe.each(titled(stuck))('%s', (_, bug) => {
  it('leaves no run that makes progress', () => {
    const code = systemWith(bug, bug.protocol, 'explorations');
    const [result] = runExplorations({ code, constants: {}, scenarios: [] }).results;
    expect(result?.explored).toMatchObject({ ending: 'all', found: [] });
    expect(result?.findings.map(({ code }) => code)).toEqual(['DS5007']);
  });

  it('is not in the twin, in which the simulator repeats such a run', () => {
    const { found } = explored(bug, bug.twinText, 20_000);
    expect(found.map(({ does }) => does)).toEqual(['reaches']);
    expect(found[0]?.scenario).not.toBeNull();
  });
});

describe.each(titled(bugs.filter((bug) => !stuck.includes(bug))))('%s', (_, bug) => {
  const [, property, criterion] = /^ {2}explore [\s\S]*?expect (?:violated\((\w+)\)|not (.*?\)))/m.exec(bug.text) ?? [];
  const broken = property ?? criterion ?? '';

  const waypoints = bug.system.includes('waypoints: true') ? (bug.system.match(/expect reachable/g) ?? []) : [];
  const isTried = isSoak || !large.has(bug.id);

  it.runIf(isTried)('is found, and the simulator repeats it', () => {
    const { found } = explored(bug, bug.protocol);
    expect(found.map(({ what }) => what)).toContain(broken);
    expect(found.find(({ what }) => what === broken)?.scenario).not.toBeNull();
  });

  it.runIf(!isTried)('has an exploration that starts', () => {
    expect(explored(bug, bug.protocol, 20).states).toBeGreaterThan(0);
  });

  const isHunted = bug.text.includes('hunt: true');

  it.runIf(isTried && isHunted)('is not found in the twin by a short hunt', () => {
    const { found, isProof } = explored(bug, bug.twinText, 10_000);
    expect(found.filter(({ does }) => does !== 'reaches')).toEqual([]);
    expect(isProof).toBe(false);
  });

  it.runIf(isTried && !isHunted)('is proved not to be in the twin', ({ skip }) => {
    const isWhole = isSoak && !(bug.id in unproved);
    const { found, ending, claims } = explored(bug, bug.twinText, isWhole ? undefined : 5_000);
    expect(found.map(({ does }) => does)).toEqual(waypoints.map(() => 'reaches'));
    skip(bug.id in unproved, `No proof is within reach: ${unproved[bug.id]}.`);
    skip(!isWhole && ending === 'states', 'Only the soak goes beyond 5,000 states.');
    expect(ending).toBe('all');
    expect(claims).toHaveLength(waypoints.length + 1);
    expect(claims.at(-1)).toMatch(/^No run /);
    expect(claims.at(-1)).toContain(broken);
  });
});

it('the page of known bugs counts them', () => {
  const page = readFileSync(new URL('../../../docs/background/measurements.md', import.meta.url), 'utf8');
  expect(/\[Exploring\]\(..\/guides\/exploring.md\) finds all (\d+) of them/.exec(page)?.[1]).toBe(String(bugs.length));
  expect(bugs.map(({ id }) => id)).toEqual(expect.arrayContaining([...Object.keys(unproved), ...large]));
});
