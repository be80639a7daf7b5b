import { expect, it } from 'vitest';
import { readCalls } from '../../src/tools/recorded/read.ts';
import { audited, captured } from '../tools/audit/audited.ts';

const plan = captured('aws-plan.txt');
const withObjectAt = (wanted: string): string => JSON.stringify(JSON.parse(plan), (key, value) => (key === wanted ? {} : value));

it.each(['address', 'type'])('a Terraform plan is invalid if `%s` is an object', (key) => {
  expect(audited(withObjectAt(key)).lines).toEqual([`invalid 1: \`${key}\` must be a string`]);
});

it('no misplaced object in a Terraform plan crashes the audit', () => {
  const keys = [...new Set(plan.match(/\w+(?=":)/g))];
  for (const key of keys) expect(() => audited(withObjectAt(key)), key).not.toThrow();
});

it.each(['// a note', '# a note', '; a note', '/* a note */', 'a note'])('a history in JSON names its first line, `%s`', (line) => {
  const text = `${line}\n{"client": "a", "op": "write", "args": 1, "start": 1, "end": 2}\n`;
  expect(() => readCalls(text)).toThrow(expect.objectContaining({ line: 1 }));
});
