import { expect, test } from 'vitest';
import { summaryOf } from '../../../src/pipeline/summary.ts';
import { analyze, check } from '../engine/commands.ts';

const withDuct = (lines: string) => `
protocol Gossip { quorum Most = majority(members)  requires liveness available(Most)  carried by members }
system Metro { node a  node b  link north = a -- b  domain duct pipe = north  ${lines} }`;

const digger = 'faults Digger { outage 1 of [pipe] }';
const shop = 'service Shop { needs a, b }';

test('the table has a column for a duct', () => {
  expect(analyze(withDuct(`${digger}  ${shop}`)).cell('Shop', 'zone:pipe')?.status).toBe('stops');
});

test.each([
  [true, shop, { Shop: 'ok' }],
  [false, shop, { Shop: 'stops' }],
  [false, `${shop}  service Other { needs c }`, { Shop: 'unknown', Other: 'ok' }],
  [true, 'run Gossip on a + b', { Gossip: 'unknown' }],
])('the map counts only on carriers: `forwards: %s` and `%s`', (forwards, lines, tones) => {
  expect(analyze(withDuct(`node c (forwards: ${forwards})  link c -- a + b  ${lines}`)).click('pipe')).toEqual(tones);
});

test.each([
  [digger, 'holds'],
  ['faults Spare { crash 1 of c }', 'not-checked'],
])('the summary names the duct with `%s`', (faults, kind) => {
  const { report } = check(withDuct(`node c  link nodes -- nodes  run Gossip on nodes  ${faults}`));
  expect(summaryOf(report, { scenarios: 'skipped' })).toContainEqual(
    expect.objectContaining({ kind, text: expect.stringContaining('`pipe`') }),
  );
});

test('a budget for the nodes of a duct gets a warning', () => {
  const { report } = check(withDuct(`${shop}  faults Drops { omission 1 domain of [pipe] }`));
  expect(report.findings.map(({ code }) => code)).toContain('DS2001');
});

test.each(['b', 'Store'])('a goal is not met if a duct separates a leader from %s', (need) => {
  const services = 'service Store { needs b }  service Shop { needs Gossip  survives Digger }';
  const { checked } = check(withDuct(`${digger}  run Gossip on a  dependencies of a { leader needs ${need} }  ${services}`));
  expect(checked.services.find(({ name }) => name === 'Shop')!.holds).not.toBe(true);
});

test('the table shows the stop of a leader that a duct cuts off, although no goal is about that fault model', () => {
  const lines = `node c[2]  link c -- b  link c -- c  link c[0] -- a  domain duct drain = links(c[1], nodes)  run Gossip on a
    faults Flood { outage 1 of [drain] }  faults Calm { crash 1 of b }
    dependencies of a { leader needs c }  service Shop { needs Gossip  survives Calm }  service Till { needs Gossip }`;
  const { overview, cell, checked } = analyze(withDuct(lines));
  const { id } = overview.columns.find(({ faultModels }) => faultModels.includes('Flood'))!;
  expect(cell('Shop', id)?.status).toMatch(/stops|not-checked/);
  expect(checked.findings.find(({ service }) => service === 'Till')!.explanation!.facts).toContainEqual(
    expect.objectContaining({ kind: 'stuck-leader', awaited: ['c'] }),
  );
});
