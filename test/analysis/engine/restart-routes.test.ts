// A restart waits for its `starts_after` items, which must be within reach as well as up.
import { expect, test } from 'vitest';
import { check } from './commands.ts';

test.each([
  ['link web -- db', false],
  ['link web -- db  link web[0] -- web[1]', true],
  ['node router[2]  link router -- web + db', true],
])('the recovery goal is met only if the items reach each other: %s', (links, isMet) => {
  const { checked } = check(`system S {
    node db (mtbf: 10d, mttr: 10s, forwards: false)
    node web[2]
    ${links}
    faults Bad { crash 1 of db with (recovers: true) }
    service Shop { needs db  starts_after atleast(2, web)  survives Bad with (rto: 30s) }
  }`);
  expect(checked.services[0]!.recovery![0]!.downtime.meetsGoal === true).toBe(isMet);
});
