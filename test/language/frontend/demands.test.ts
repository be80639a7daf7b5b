import { expect, test } from 'vitest';
import { formatText } from '../../../src/language/frontend/format/format.ts';
import type { DemandFile } from '../../../src/language/model/demands.ts';
import { expand } from '../../../src/language/model/expand/expand.ts';
import { RunningCode } from '../../../src/stored/running-code.ts';
import { load, uri } from './maps/samples.ts';

/** The demands in Mbps, or else the only finding. */
function read(lines: string, file?: string): string {
  const loaded = load(`node a  node b  node s[3]\n${lines}`, file);
  const { system, findings: all } = loaded.findings.length > 0 ? { ...loaded, system: null } : expand(loaded.code);
  const findings = all.filter(({ code }) => code !== 'DS1284');
  expect(findings.length).toBeLessThan(2);
  if (findings[0]) return `${findings[0].message} ${findings[0].help}`;
  const { from, to, rate } = system!.demands!;
  return [...rate].map((each, at) => `${system!.nodes[from[at]!]!.name}>${system!.nodes[to[at]!]!.name} ${each / 1e6}`).join(', ');
}

test.each([
  ['traffic s[0] -> s with (rate: 6Mbps)', 's[0]>s[1] 3, s[0]>s[2] 3'],
  ['traffic a -- s[0..1] with (rate: 6Mbps)', 'a>s[0] 3, a>s[1] 3, s[0]>a 6, s[1]>a 6'],
  ['traffic (a + b) -- [a, b] with (rate: 6Mbps)', 'a>b 6, b>a 6'],
  ['node traffic\ntraffic traffic -> a with (rate: 1Mbps)', 'traffic>a 1'],
  ['const traffic = 1Mbps\nconst peak = 2 * traffic\ntraffic a -> b with (rate: peak)', 'a>b 2'],
  ['traffic a -> b with (rate: 0Mbps)', ''],
])('%s', (lines, expected) => expect(read(lines)).toBe(expected));

test.each([
  'from,to,traffic (Mbps)\na,b,1.5\nb,a,2000\na,a,7\na,s[0],',
  '\ufeffsep=;\r\nPeak in Mbit/s;;;\r\n;;;\r\nId;"TARGET";Source node;Demand\r\n1;B;A;"1,5"\r\n2; a ;b;2.000,0\r\nTotal;;;2001,5\r\n',
  'src,dst,rate (kB/s)\na,b,187.5\nb,a,2 Gbps',
  '# peak, in May\na b 1.5Mbps\nb a 2G',
  'Mbps,a,b\na,x,1.5\nb,2e3,-',
  'Traffic (Mbps)\n\t\tb\ta\tTotal\n\ta\t1,5\t0\t1,5\n\tb\t0\t2 000\t2000\n\tTotal\t1,5\t2000\t2001,5',
  'from \\ to (Gbps),a,b\na,,0.0015\nb,2,',
  'from,to,value,unit\na,b,1500,kbps\nb,a,2,Gbps',
  'from,to,Mbps\na,b,1.5\nb,a,"2,000"\nGesamt,,2001.5',
  'time,from,to,Mbps\n08:00,a,b,1\n09:00,A,B,1.5\n08:00,b,a,2G\n09:00,b,a,7',
  'Date,Hour,from,to,Mbps\nMon,8,a,b,1\nMon,8,a,b,0.5\nTue,8,a,b,1.25\nMon,9,b,a,2000\nMon,10,b,a,2000',
  'hour,from,to,Mbps\n8,b,b,0\n,a,b,1.5\n9,b,a,2000\n,a,b,1',
  'from;to;Uhrzeit;Mbps\na;b;8:00;1,5\na;b;9:00;1\nb;a;9:00;2000',
  'from,to,updated,Mbps\na,b,2026-01-01,1.5\nb,a,2026-01-02,2000',
])('reads %j', (file) => expect(read('traffic "t.csv"', file)).toBe('a>b 1.5, b>a 2000'));

test('a pair is not taken for headings', () => {
  expect(read('node src  node dst  traffic "t.csv"', 'src,dst,1G\na,b,2G')).toBe('src>dst 1000, a>b 2000');
});

test('`unit` is only for numbers without one, and `scale` is for all', () => {
  expect(read('traffic "t.csv" with (scale: 150%, unit: 1Gbps)', 'a,b,2\nb,a,2Mbps')).toBe('a>b 3000, b>a 3');
});

test("SNDlib's demands flow both ways between the nodes of their map", () => {
  const file = '{"graph": {"demands": {"7": {"8": 2.000}}}, "nodes": [{"id": 7, "name": "X"}, {"id": 8, "name": "Y"}], "links": []}';
  const lines = 'node p from "t.json"  traffic "t.json" with (unit: 1Mbps)';
  expect(read(lines, file)).toBe('p["X"]>p["Y"] 2, p["Y"]>p["X"] 2');
  expect(read(`${lines}  node q from "t.json"`, file)).toContain('fits `p["X"]` and `q["X"]`');
});

test.each([
  ['a,b,1G\na,s[3],1G', "Line 2 of `t.csv` has `s[3]`, which isn't a node. Did you mean `s[0]`?"],
  ['a,s,1G', 'A file names single nodes'],
  ['a,b,1G\nb,a,5', 'line 2 of `t.csv` has a number without a unit'],
  ['a,b,1G\nb,a,-5', "line 2 has `-5` from `b` to `a`, which isn't a rate"],
  ['a,b,1G\nb,a,#N/A', 'line 2 has `#N/A`'],
  ['a,b,5GB', 'line 1 has `5GB`'],
  ['a,b,"1,234"', 'line 1 has `1,234`, whose mark'],
  ['a,b,1\nb,a,1,5', 'line 2 has more cells'],
  ['a,b\nb,a,1', 'line 1 has fewer cells'],
  [',a,b\na,,1\nb,2', 'line 3 has fewer cells'],
  ['from,to,mean (Mbps),peak (Mbps)\na,b,1,2', "line 1 doesn't say which column"],
  ['from,to,rate', 'it has no traffic'],
])('refuses %j', (file, expected) => expect(read('traffic "t.csv"', file)).toContain(expected));

test('too much is refused', () => {
  expect(read('node n[20000]  link ring(n)  traffic n -> n with (rate: 1Mbps)')).toContain('more than 1,000,000 pairs');
  expect(read('traffic "t.csv"', 'a,b,1\n'.repeat(1_100_000))).toContain('more than 1,000,000 pairs');
});

test('each line knows its first demand', () => {
  const line = 'traffic n -> n with (rate: 1Mbps)';
  expect(load(`node n[3] ${line} ${line}`).system().demands?.lines).toMatchObject([{ first: 0 }, { first: 6 }]);
  expect(load('node n').system()).not.toHaveProperty('demands');
});

test('a file is read once, and only its contents count for stored runs', () => {
  const { workspace, code } = load('traffic "t.csv"', 'a,b,1G');
  workspace.setText(uri, 'system T { traffic "t.csv" with (scale: 2) }');
  const [before, after] = [code, workspace.check(uri).systems[0]!].map(({ demands }) => (demands![0] as DemandFile).table);
  expect(after).toBe(before);
  const isSame = (file: string) => new RunningCode(load('traffic "t.csv"', file).code).meaning === new RunningCode(code).meaning;
  expect(['from;to;Mbps\na;b;1000', 'a,b,2G'].map(isSame)).toEqual([true, false]);
});

test('the formatter spaces `traffic` like `link`', () => {
  expect(formatText(uri, 'system S {\ntraffic"t.csv"with(scale:2)\ntraffic(a+b)->b with(rate:1Gbps)\n}')).toEqual({
    text: 'system S {\n  traffic "t.csv" with (scale: 2)\n  traffic (a + b) -> b with (rate: 1Gbps)\n}\n',
  });
});
