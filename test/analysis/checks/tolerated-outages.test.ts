import { expect, test } from 'vitest';
import { checked } from './changes/support.ts';

test.each([
  ['10s', false],
  ['1min', true],
])('a short outage is assumed to be tolerable only if it meets the downtime goal of %s', (limit, isAssumed) => {
  const { summary, report } = checked(`system S {
  node api[3]
  node db[2]
  faults P { partition with (for: 50s) }
  service Checkout { needs atleast(1, api), atleast(1, db)  requires downtime <= ${limit} }
}`);
  expect(summary('assumed').join().includes('you can tolerate short outages')).toBe(isAssumed);
  expect(report.findings.some(({ code }) => code === 'DS3904')).toBe(!isAssumed);
});
