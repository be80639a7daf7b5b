/**
 * The same bugs, found by trying every run of a small system. The same exploration proves that the unchanged twin is free of them;
 * the quick suite cuts large searches short and reports them as skipped.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runExplorations } from '../../src/pipeline/explore.ts';
import type { ExplorationReport } from '../../src/simulator/result.ts';
import { type Planted, plantedBugs, systemWith } from '../support/planted.ts';
import { isFullSuite } from '../support/tries.ts';
import { large, unexplored, unproved } from './unexplored.ts';

function explored(bug: Planted, protocol: string, statesMost?: number): ExplorationReport {
  const code = systemWith(bug, protocol, 'explorations');
  const { results, findings } = runExplorations({ code, constants: {}, scenarios: [], ...(statesMost ? { maxStates: statesMost } : {}) });
  expect(findings).toEqual([]);
  return results[0]?.explored as ExplorationReport;
}

const bugs = plantedBugs();
const small = bugs.filter(({ id }) => !(id in unexplored));

describe.each(small.map((bug) => [`${bug.id}: ${bug.title}`, bug] as const))('%s', (_, bug) => {
  const [, property, criterion] = /explore[^}]*expect (?:violated\((\w+)\)|not (.*?\)))/.exec(bug.text) ?? [];
  const broken = property ?? criterion ?? '';

  const isTried = isFullSuite || !large.has(bug.id);

  it.runIf(isTried)('is found, and the simulator repeats it', () => {
    const { found } = explored(bug, bug.protocol);
    expect(found.map(({ what }) => what)).toContain(broken);
    expect(found.find(({ what }) => what === broken)?.scenario).not.toBeNull();
  });

  const isHunted = bug.text.includes('hunt: true');

  it.runIf(isTried && isHunted)('is not found in the twin by a short hunt', () => {
    const { found, isProof } = explored(bug, bug.twinText, 10_000);
    expect(found.filter(({ does }) => does !== 'reaches')).toEqual([]);
    expect(isProof).toBe(false);
  });

  it.runIf(isTried && !isHunted)('is proved not to be in the twin', ({ skip }) => {
    const isWhole = isFullSuite && !(bug.id in unproved);
    const { found, ending, claims } = explored(bug, bug.twinText, isWhole ? undefined : 5_000);
    expect(found).toEqual([]);
    skip(bug.id in unproved, `No proof is within reach: ${unproved[bug.id]}.`);
    skip(!isWhole && ending === 'states', 'The quick suite stops after 5,000 states.');
    expect(ending).toBe('all');
    expect(claims).toHaveLength(1);
    expect(claims[0]).toMatch(/^No run /);
    expect(claims[0]).toContain(broken);
  });
});

describe('what explorations find', () => {
  it('is all but what is listed', () => {
    const without = bugs.filter(({ text }) => !/^ {2}explore /m.test(text)).map(({ id }) => id);
    expect(Object.keys(unexplored).sort()).toEqual(without.sort());
    expect(small.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(unproved)));
  });

  it('is counted in the docs', () => {
    const page = readFileSync(new URL('../../docs/known-bugs.md', import.meta.url), 'utf8');
    expect(/\[Exploring\]\(exploring.md\) finds (\d+) of them/.exec(page)?.[1]).toBe(String(small.length));
  });
});
