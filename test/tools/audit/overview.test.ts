// The system view of an audit.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answersTo } from '../../../src/analysis/services/what-if-answers.ts';
import type { WhatIfMap } from '../../../src/analysis/services/what-if-map.ts';
import { overviewHeadlines } from '../../../src/analysis/views/overview/headlines.ts';
import { audit } from '../../../src/tools/audit/audit.ts';
import { exactly, Judge } from '../../../src/tools/audit/judge.ts';
import { auditOverview } from '../../../src/tools/audit/overview.ts';
import { casesOf } from '../../support/tries.ts';
import { cluster, library, set } from './manifests.ts';

const judge = new Judge(library);

function viewOf(...texts: string[]) {
  const files = texts.map((text, at) => ({ uri: `file:///${at}.yaml`, text }));
  const audited = audit(files, library, judge);
  const { overview, map } = auditOverview('audit', { uri: 'file:///0.yaml', start: 0, end: 0 }, audited, judge);
  const cells = Object.fromEntries(overview.columns.map(({ id }, at) => [id, overview.rows[0]?.cells[at]?.status]));
  return { overview, map: map as WhatIfMap, cells, clusters: audited.clusters };
}

test('the headline names the zone that stops a cluster, and the table has every zone', () => {
  const { overview, cells } = viewOf(set(), cluster(['m1/a', 'm2/a', 'm3/b']));
  expect(overview.headline).toMatchObject({ verdict: 'breaks', column: 'zone:a' });
  expect(cells).toEqual({ 'zone:a': 'stops', 'zone:b': 'fine', drains: 'stops', machine: 'fine', member: 'fine' });
});

test('a member whose zone is unknown may be in any zone', () => {
  expect(viewOf(set(), cluster(['m1/a', 'm2/b', 'm3'])).cells).toMatchObject({ 'zone:a': 'not-checked', 'zone:b': 'not-checked' });
});

test('a workload of no known product is not said to survive', () => {
  const { map } = viewOf(set({ image: 'example/unknown:1' }), cluster(['m1/a', 'm2/b', 'm3/c']));
  expect(answersTo(map, { nodes: [0] })[0]?.tone).not.toBe('ok');
});

test('on generated placements, a click is only green if the audit finds no harm, and only red if it does', async () => {
  const places = fc.array(fc.constantFrom('m1/a', 'm2/a', 'm3/b', 'm4/b', 'm5/c'), { minLength: 1, maxLength: 7 });
  const sets = fc.array(fc.subarray([0, 1, 2, 3, 4, 5, 6]), { minLength: 8 });
  await fc.assert(
    fc.property(places, fc.constantFrom('etcd:3.5', 'zookeeper:3.9', 'mongo:7'), sets, (placed, image, clicks) => {
      const { map, clusters } = viewOf(set({ image, replicas: placed.length }), cluster(placed));
      for (const each of clusters) {
        for (const nodes of clicks.map((click) => click.filter((node) => node < placed.length))) {
          const { stops, harms } = judge.lose(each, exactly(nodes), 'now');
          const tone = answersTo(map, { nodes })[0]?.tone;
          if (stops || harms.length > 0) expect(tone).not.toBe('ok');
          if (tone === 'stops') expect(stops).toBe(true);
        }
      }
    }),
    casesOf(100, 10),
  );
});

test('a workload with one pod leads the page, and the summary says that it stops', () => {
  const { overview } = viewOf(set({ name: 'api', image: 'example/api:1', replicas: 1 }));
  expect(overview.headline).toMatchObject({ verdict: 'at-risk', text: '`api` stops when its only pod is lost' });
  expect(overview.notChecked.map(({ text }) => text)).toContainEqual(expect.stringContaining('`api`, which stops when its only pod'));
});

test.each([
  ['fine', false, 'holds'],
  ['stops', true, 'holds'],
  ['stops', false, 'at-risk'],
  ['unsafe', false, 'at-risk'],
  ['not-checked', false, 'not-checked'],
] as const)('above a cell that is %s (accepted: %s), a claim leads to the verdict %s', (status, isAccepted, verdict) => {
  const { rows, columns, span } = viewOf(set()).overview;
  const [headline] = overviewHeadlines({
    findings: [],
    statements: [{ kind: 'holds', text: 'It survives', subject: null, span }],
    rows: rows.map((row) => ({ ...row, cells: row.cells.map((cell) => ({ ...cell, status, isAccepted })) })),
    columns,
  });
  expect(headline?.verdict).toBe(verdict);
});

test('drains that never end keep their column', () => {
  const budget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db }
spec: { minAvailable: 3, selector: { matchLabels: { app: db } } }`;
  expect(viewOf(set(), budget).cells.drains).toBe('stops');
});
