// page.md has every sentence about a harm. It is the page to proofread.
import { expect, test } from 'vitest';
import type { Outcome } from '../../../src/findings/explanation/explanation.ts';
import { describeFact } from '../../../src/findings/words/facts.ts';
import { writeHeadline } from '../../../src/findings/words/headline.ts';
import { loadFacts } from '../../../src/findings/words/load-facts.ts';
import { networkFacts } from '../../../src/findings/words/network-facts.ts';
import { quorumFacts } from '../../../src/findings/words/quorum-facts.ts';
import { recoveryFacts } from '../../../src/findings/words/recovery-facts.ts';
import { scopeFacts } from '../../../src/findings/words/scope-facts.ts';
import { serviceFacts } from '../../../src/findings/words/service-facts.ts';
import { judgeFact, judgeHeadline } from './rules.ts';
import { runFactSamples, runOutcomeSamples } from './run-samples.ts';
import { factSamples, nameNodes, outcomeSamples } from './samples.ts';

const counts = [0, 1, 2, 200];
const facts = counts.flatMap((count) => [...factSamples(count), ...runFactSamples(count)]);

function writeSample(outcome: Outcome, count: number, run?: { scenario: string }): string {
  const trigger =
    count === 0 ? { faults: [], model: null } : { faults: [{ kind: 'crash', names: nameNodes(count) } as const], model: 'Crashes' };
  return writeHeadline({ subject: { kind: 'service', name: 'Shop' }, outcome, trigger: { ...trigger, ...(run && { run }) }, facts: [] });
}

const headlines = [
  ...outcomeSamples.flatMap((outcome) => counts.map((count) => writeSample(outcome, count))),
  ...counts.flatMap((count) => runOutcomeSamples(count).map((outcome) => writeSample(outcome, count, { scenario: 'Drill' }))),
];

test('each sample follows the rules', () => {
  expect([...headlines.flatMap(judgeHeadline), ...facts.flatMap(judgeFact)]).toEqual([]);
});

test('checks and runs share no kind by accident', () => {
  const ofRuns = new Set(runFactSamples(1).map(({ kind }) => kind));
  expect(
    Object.keys({ ...serviceFacts, ...quorumFacts, ...networkFacts, ...recoveryFacts, ...loadFacts, ...scopeFacts }).filter((kind) =>
      ofRuns.has(kind as never),
    ),
  ).toEqual([]);
});

test('the rules reject what they are about', () => {
  expect(judgeHeadline('`a` stops if `b` fails: it needs `c`')).toHaveLength(1);
  expect(judgeFact({ kind: 'too-slow', goal: 'rto', takes: 1e9, limit: 2e9 })).toEqual([expect.stringContaining('false comparison')]);
  expect(judgeFact({ kind: 'authored', sentence: 'it waits 5 min, and fails, so it stops' })).toHaveLength(2);
});

test('the page is up to date', async () => {
  const section = (title: string, lines: readonly string[]) =>
    `## ${title}\n\n${[...new Set(lines)].map((line) => `- ${line}\n`).join('')}`;
  const sections = [...Map.groupBy(facts, ({ kind }) => kind)].map(([kind, same]) => section(kind, same.map(describeFact)));
  await expect([section('Headlines', headlines), ...sections].join('\n')).toMatchFileSnapshot('page.md');
});
