/* A data file is read as it is meant, or refused with its line, or listed as not checked. None leaves a plain pass behind. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { emptyLibrary } from '../../../../src/language/frontend/library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { examplesOf } from '../../../support/check-pages.ts';
import { uri } from './samples.ts';

interface Answer {
  readonly errors: readonly string[];
  readonly holds: boolean;
  readonly isOpen: boolean;
  readonly runnable: boolean;
  readonly unread: readonly unknown[];
}

function check(lines: string, map: string, traffic?: string): Answer {
  const workspace = new Workspace({ readText: (file) => (file.endsWith('t.csv') ? traffic : map), library: emptyLibrary });
  workspace.setText(uri, `system S {\n${lines}\n}`);
  const report = checkFile(workspace, uri);
  const statements = summaryOf(report, { scenarios: 'skipped' });
  const { code, runnable } = report.systems[0]!;
  return {
    errors: report.findings.filter(({ severity }) => severity === 'error').map((finding) => finding.code),
    holds: statements.some(({ kind }) => kind === 'holds'),
    isOpen: statements.some(({ kind, gap }) => kind === 'not-checked' && gap?.name === 'unread-data'),
    runnable,
    unread: [
      ...code.groups.flatMap((group) => group.map?.unread ?? []),
      ...(code.demands ?? []).flatMap((line) => ('unread' in line ? line.unread : [])),
    ],
  };
}

const passes = { errors: [], holds: true, isOpen: false };
const staysOpen = { errors: [], holds: true, isOpen: true };
const fails = (code: string) => ({ errors: [code], holds: false });
const refuses = (part: object) => ({
  ...fails('DS1285'),
  runnable: false,
  unread: expect.arrayContaining([expect.objectContaining(part)]),
});

const cut = 'faults F { cut any link }';
const connected = `node p from "m.csv" (forwards: true)  ${cut}  requires stays_connected`;
const ring = (heading: string, ...cells: string[]): string =>
  [`from,to,${heading}`, ...['a,b', 'b,c', 'c,a'].map((ends, at) => `${ends},${cells[at]}`)].join('\n');

describe('ducts', () => {
  const lines = 'node p from "m.csv" (ducts: "duct", forwards: true)  faults F { outage any duct }  requires stays_connected';
  const withCell = (cell: string, first = 'river'): Answer => check(lines, ring('duct', first, cell, 'rail'));

  test.each(['river/tunnel', 'river & tunnel', 'river and tunnel', 'river tunnel', 'tunnel - River', 'tunnel:river', 'lake\\tunnel'])(
    '%s may be several',
    (value) => expect(withCell(value)).toMatchObject(refuses({ kind: 'joined-ducts', value, line: 3 })),
  );

  test('so may the same words in another order', () => {
    expect(withCell('tunnel lake', 'lake tunnel')).toMatchObject(refuses({ kind: 'joined-ducts', line: 3 }));
  });

  test.each(['river;tunnel', 'tunnel+River'])('%s shares the first duct', (cell) => expect(withCell(cell)).toMatchObject(fails('DS3005')));
  test.each(['river_tunnel', 'Old tunnel', 'none'])('%s shares no duct', (cell) => expect(withCell(cell)).toMatchObject(passes));
  test('names may have a word in common', () => expect(withCell('Duct 2', 'Duct 1')).toMatchObject(passes));

  test.each(['', '?', 'n/a', '-'])('%j leaves the duct open', (cell) => {
    expect(withCell(cell)).toMatchObject(refuses({ kind: 'blank-ducts', ends: ['b', 'c'], line: 3 }));
  });

  test('the way back need not repeat it', () => expect(check(lines, `${ring('duct', 'x', 'y', 'z')}\nb,a,`)).toMatchObject(passes));
});

describe('names that differ only in case', () => {
  const map = 'from,to\nOslo,Bern\nBern,Rome\nROME,Oslo';

  test('are refused for nodes', () => {
    expect(check(connected, map)).toMatchObject(refuses({ kind: 'alike-names', names: ['Rome', 'ROME'], line: 4 }));
    expect(check(connected, map.replace('ROME', 'Rome'))).toMatchObject(passes);
  });

  test('are different if the system expects the finding', () => {
    expect(check(`${connected}  expect finding DS1285`, `${map}\nRome,ROME`)).toMatchObject({ ...passes, runnable: true });
  });

  test('are refused for zones', () => {
    const lines = 'node p from "m.dot" (zones: "site", forwards: true)  faults F { outage any zone }  requires stays_connected';
    const withSite = (site: string): Answer =>
      check(lines, `graph { a [site="New York"]  b [site=x]\nc [site="${site}"]  d [site=y]  a -- b -- c -- d -- a }`);
    expect(withSite('new-york')).toMatchObject(refuses({ kind: 'alike-names', of: 'zones', line: 2 }));
    expect(withSite('New York')).toMatchObject(fails('DS3005'));
    expect(withSite('Boston')).toMatchObject(passes);
  });
});

describe('traffic', () => {
  const lines = `node p from "m.csv" (forwards: true)  traffic "t.csv"  ${cut}  requires link_utilization <= 80%`;
  const map = ring('bandwidth', '100G', '100G', '100G');

  test.each([
    ['two services', 'service', ['video', 'backup'], fails('DS3603')],
    ['two circuits', 'circuit', ['C1', 'C2'], fails('DS3603')],
    ['two VLANs', 'vlan', ['10', '20'], fails('DS3603')],
    ['one service on two days', 'service', ['video', 'video'], passes],
  ])('of %s', (_, heading, [one, other], answer) => {
    const rows = `from,to,${heading},rate (Gbps),date\na,b,${one},50,2024-01-05\na,b,${other},45,2025-06-01`;
    expect(check(lines, map, rows)).toMatchObject(answer);
  });

  test("Pandas' index tells no flows apart", () => {
    expect(check(lines, map, ',hour,from,to,Gbps\n0,8,a,b,50\n1,9,a,b,45')).toMatchObject(passes);
  });

  test.each(['peak\na,b,10,95', 'direction\na,b,10,both'])('with the further column %j is not checked in full', (rest) => {
    expect(check(lines, map, `from,to,traffic (Gbps),${rest}`)).toMatchObject(staysOpen);
  });

  test('above the headings is refused, but a title is not', () => {
    expect(check(lines, map, 'a,b,90\nfrom,to,Gbps\nb,c,1')).toMatchObject(refuses({ kind: 'above-headings', line: 1 }));
    expect(check(lines, map, 'Report,May,2026\nfrom,to,Gbps\nb,c,1')).toMatchObject(staysOpen);
    expect(check(lines, map, '# Report,May,2026\nfrom,to,Gbps\nb,c,1')).toMatchObject(passes);
  });

  test('needs bandwidths that can be read', () => {
    const [odd, rows] = [ring('bandwidth', '100G', 'fast', '100G'), 'a,b,1G'];
    expect(check(lines, odd, rows)).toMatchObject(refuses({ problem: 'bandwidth', line: 3 }));
    expect(check(`${lines}  channel p -- p with (bandwidth: 10Gbps)`, odd, rows)).toMatchObject(passes);
    expect(check(connected, odd)).toMatchObject(passes);
  });
});

test.each([
  ['metric', ring('metric', '1', '0.5', '1')],
  ['metric-direction', `${ring('metric', '1', '1', '1')}\nb,a,9`],
])('a goal for latency is refused with the problem %s', (problem, map) => {
  expect(check(`${connected}  requires worst_latency <= 1s`, map)).toMatchObject(refuses({ problem }));
  expect(check(connected, map)).toMatchObject(passes);
});

test('the slower direction of a link counts', () => {
  const lines = 'node p from "m.csv"  requires worst_latency <= 100ms';
  expect(check(lines, 'from,to,latency\na,b,180\nb,a,30').errors).toHaveLength(1);
  expect(check(lines, 'from,to,latency\na,b,80\nb,a,30').errors).toEqual([]);
});

test.each([
  ['Status', 'Active', 'Planned'],
  ['oper_status', 'up', 'down'],
  ['enabled', 'true', 'false'],
  ['disabled', 'no', 'yes'],
])('a link that `%s` takes out of service is refused', (heading, working, idle) => {
  expect(check(connected, ring(heading, working, idle, working))).toMatchObject(refuses({ problem: 'status', line: 3 }));
  expect(check(connected, ring(heading, working, working, working))).toMatchObject(passes);
  expect(check(connected, ring(heading, working, 'amber', working))).toMatchObject(staysOpen);
});

test.each([ring('owner', 'x', 'y', 'z'), 'from,to\na,b\na,b'])('%j is not checked in full, until the user accepts that', (map) => {
  expect(check(connected, map)).toMatchObject(staysOpen);
  expect(check(`${connected}  expect finding DS1284`, map)).toMatchObject(passes);
  expect(check(`${connected}  accept unchecked "unread-data: p" because "It is known."`, map)).toMatchObject(passes);
});

test('the page of DS1285 shows what has it, and what has not', () => {
  const [, map] = /```csv.*\n([^`]*)/.exec(readFileSync(new URL('../../../../docs/checks/DS1285.md', import.meta.url), 'utf8'))!;
  const bodies = examplesOf('DS1285').map(({ text }) => text.replace(/^system.*|}\n$/g, ''));
  expect(bodies.map((lines) => check(lines, map!).errors)).toEqual([['DS1285'], []]);
});
