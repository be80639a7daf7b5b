import { expect, test } from 'vitest';
import { releasedFiles } from './releases.ts';
import { alreadyCovered, isRepeatedLater, repeatedSystems } from './repetitions.ts';

const path = 'library-tests/consensus/paxos.dsys';
const file = releasedFiles.findLast((each) => each.path.endsWith(path))!;
const [firstSystem = '', ...otherSystems] = [...file.text.matchAll(/^system (\w+)/gm)].map(([, name]) => name);

test('a new comment leaves a released file repeated', () => {
  const today = () => `// A new comment.\n${file.text}`;
  expect(isRepeatedLater(file, today)).toBe(true);
  expect([...repeatedSystems(file, today)]).toEqual([firstSystem, ...otherSystems]);
});

test("a system is checked and run as released once today's file changes it", () => {
  const today = () => file.text.replace(/^system \w+ \{/m, '$& const added = 1');
  const isOfFirst = (name: string) => name.startsWith(`${firstSystem}.`);
  expect(isRepeatedLater(file, today)).toBe(false);
  expect([...repeatedSystems(file, today)]).toEqual(otherSystems);
  expect([...alreadyCovered(file, () => file.text)].some(isOfFirst)).toBe(true);
  expect([...alreadyCovered(file, today)].some(isOfFirst)).toBe(false);
});

test.each([
  ['changes an import', () => file.text.replace('from "dsys/', 'from "dsys/other/')],
  ['is gone', () => undefined],
])("nothing is repeated if today's file %s", (_, today) => {
  expect(isRepeatedLater(file, today)).toBe(false);
  expect([...repeatedSystems(file, today), ...alreadyCovered(file, today)]).toEqual([]);
});
