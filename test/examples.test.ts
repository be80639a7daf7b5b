import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import digests from './execution/simulator/determinism/digests.json' with { type: 'json' };
import { checkedFile } from './support/library.ts';
import { headlineProblems, wronglyHidden } from './support/outcomes.ts';
import { scenarioProblems } from './support/scenario-problems.ts';
import { allOf } from './support/tries.ts';

const folder = new URL('../examples/', import.meta.url);
const examples = readdirSync(folder).filter((name) => name.endsWith('.dsys'));
const golden: Record<string, Record<string, string[]>> = digests;

test.each(allOf(examples))('%s has no errors that it does not expect, and passes its scenarios', (name) => {
  const { findings, systems } = checkedFile(`examples/${name}`);
  // An `accept` that is no longer needed is only a warning, but here it means that the example has stopped showing its point.
  const errors = findings.filter(({ severity, code }) => severity === 'error' || code === 'DS2091' || code === 'DS2092');
  expect(errors.map(({ message }) => message)).toEqual([]);
  expect([...findings.flatMap(headlineProblems), ...systems.flatMap(wronglyHidden)]).toEqual([]);
  for (const { code, system } of systems) {
    for (const scenario of system?.scenarios ?? []) {
      const title = `${code.name}.${scenario.name}`;
      // The digest of a scenario with `vary` is that of the file's own constants, which the test of determinism runs.
      const digest = scenario.vary.length > 0 ? undefined : (golden[`examples/${name}`]?.[title]?.[0] ?? 'the one in digests.json');
      expect(scenarioProblems(code, scenario, digest), title).toEqual([]);
    }
  }
});
