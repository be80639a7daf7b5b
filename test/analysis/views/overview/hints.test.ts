// The hint of a `run` line and the cells of the table say what the assessment says.
import { expect, test } from 'vitest';
import { cardSections } from '../../../../src/analysis/views/datasheet/index.ts';
import type { Deployment } from '../../../../src/language/model/system.ts';
import { analyze, check } from '../../engine/commands.ts';
import { linesOf } from '../datasheet/card-of.ts';
import { reported } from './reported.ts';

/** The mark of the tooltip, and the section that has the hint. */
function hintOf(text: string, name: string) {
  const { system, checked } = check(text);
  const deployment = system.deployments.find(({ called }) => called === name) as Deployment;
  const section = cardSections(system, deployment, system.faultModels[0] ?? null, { effort: 5 }).find(({ id }) => id === 'survives');
  return { survives: checked.cards.find((card) => card.deployment === deployment.index)?.survives, lines: linesOf(section) };
}

const shop = reported('overload');
const rollup = reported('cut-off');

test('an overload within the fault model is no survival', () => {
  const { survives, lines } = hintOf(shop, 'front');
  expect(survives).toBe(false);
  expect(lines).toMatch(/^\[stops if `web\[0\]` crashes: `front` gets 120% of the work/);
  expect(lines).toContain('only crashes: one crash can break it');
  expect(lines).toContain('can stop with: faults within the fault model: `web[0]` crashes');
});

test('an overload beyond the fault model lowers the margin', () => {
  const { survives, lines } = hintOf(shop.replace('240/s', '150/s'), 'front');
  expect(survives).toBe(true);
  expect(lines).toMatch(/^\[survives any 1 of 3 members crashing\]/);
  expect(lines).toContain('can stop with: 1 crash more than allowed');
});

test.each(['leader needs', 'needs'])('a zone that holds the `%s` lowers the margin', (needs) => {
  const text = rollup.replace('zone a, b', 'zone a, b, c').replace('[a, b, b]', '[a, b, c]').replace('{ leader needs', `{ ${needs}`);
  expect(hintOf(text, 'conductor').lines).toMatch(/^\[survives any 1 of 3 members crashing, but not an outage of zone a\]/);
});

test('a leader that may be stuck gets no tick', () => {
  const { survives, lines } = hintOf(rollup.replace('crash 1 of nodes with (recovers: true)', 'partition with (for: 5s)'), 'conductor');
  expect(survives).toBe('undecided');
  expect(lines).toMatch(/^\[unknown: the leader of `conductor` may stay in office/);
});

test('a deployment stops with one that it uses', () => {
  const text = reported('goals')
    .replace('run Etcd on', 'run Etcd(election_timeout: 5ms) on')
    .replace(/service Checkout \{.*?\}/s, '');
  const { survives, lines } = hintOf(text, 'db');
  expect(survives).toBe(false);
  expect(lines).toMatch(/^\[[^\n]*: `db` needs `Etcd`/);
});

test('a cell names the worst outcome', () => {
  const { overview } = analyze(`protocol Keep {
  quorum Majority = majority(members)
  requires liveness available(Majority)
  risks stale_reads "any member answers reads"
  risks lost_writes "it doesn't sync"
}
system S { node keeper[3]  faults One { crash 1 of keeper }  run Keep on keeper }`);
  expect(overview.rows[0]?.cells[0]).toMatchObject({
    text: 'loses writes',
    outcomes: expect.arrayContaining(['stale_reads', 'lost_writes']),
  });
});
