import { describe, expect, test } from 'vitest';
import { regionItems } from '../../../../language-server/completion/regions.ts';
import { assumptionsOf } from '../../../../src/analysis/views/summary/assumptions.ts';
import { queuedSystem } from '../../../../src/apps/cli/campaign-specification.ts';
import { decodeText } from '../../../../src/base/decode-text.ts';
import { emptyLibrary } from '../../../../src/language/frontend/library.ts';
import { Workspace } from '../../../../src/language/frontend/workspace.ts';
import { expand } from '../../../../src/language/model/expand/expand.ts';
import { farthestLatency } from '../../../../src/language/model/expand/unknown-places.ts';
import { estimatedRoundTrip, publishedRoundTrip, regions } from '../../../../src/language/model/regions/regions.ts';
import type { System } from '../../../../src/language/model/system.ts';
import { checkFile } from '../../../../src/pipeline/check.ts';
import { RunningCode } from '../../../../src/stored/running-code.ts';
import { arcsOf } from '../../../../src/theory/paths/arcs.ts';

const [uri, table] = ['file:///project/system.dsys', 'file:///project/pings.csv'];

function load(lines: string, csv?: string) {
  const files = new Map([[table, csv]]);
  const workspace = new Workspace({ readText: (wanted) => files.get(wanted), library: emptyLibrary });
  workspace.setText(uri, `system S {\n${lines}\n}`);
  const file = workspace.check(uri);
  const system = () => expand(workspace.check(uri).systems[0]!).system!;
  return { workspace, files, file, system, errors: file.findings.filter(({ severity }) => severity === 'error') };
}

/** One way, in ms. */
function latency(system: System, from: number, to: number): number {
  const found = system.network.classes[arcsOf(system.network, system.nodes.length).classOf(from, to)]!.latency;
  return found.kind === 'constant' ? found.value / 1e6 : Number.NaN;
}

describe('regions', () => {
  const zones = `zone eu = aws.eu_west_1 (availability: 99%) { zone a, b }  zone us = aws.us_east_1, jp = azure.japaneast
    node v[4] in [a, b, us, jp]`;

  test('set half of the round trip in both directions, add no links, and say where it comes from', () => {
    const system = load(zones).system();
    expect([latency(system, 0, 2), latency(system, 2, 1), latency(system, 0, 1), system.network.complete]).toEqual([35.5, 35.5, 1, true]);
    expect(latency(system, 2, 3)).toBeGreaterThan(70);
    expect(assumptionsOf(system).map(({ text }) => text)).toEqual([
      "the latency of `eu – us` is half of the round trips in AWS (the Fantoch project's mean pings of 5 June 2020)",
      'the latencies of `eu – jp` and `jp – us` are estimated from distance, because no measurement is built in',
    ]);
  });

  test('yield to a written channel, but only in its latency', () => {
    const system = load(`${zones}  channel eu + us -- jp with (latency: 5ms)  channel eu -- us with (loss: 1%)`).system();
    expect([latency(system, 3, 0), latency(system, 0, 2)]).toEqual([5, 35.5]);
    expect(
      assumptionsOf(system)
        .map(({ text }) => text)
        .join(),
    ).not.toContain('estimated');
  });

  test('apply to listed links', () => {
    const system = load(`${zones}  link line(v) with (latency: 2ms)`).system();
    expect([latency(system, 0, 1), latency(system, 1, 2), system.network.from.length]).toEqual([2, 35.5, 3]);
  });

  test.each([
    ['aws.eu-west-1', 'aws.eu_west_1'],
    ['us-east-1', 'aws.us_east_1'],
    ['azure.west_europe', 'azure.westeurope'],
    ['gcp.frankfurt', 'gcp.europe_west3'],
    ['google.us_east1', 'gcp.us_east1'],
    ['aws.eu_wset_1', 'aws.eu_west_1'],
  ])('`%s` is corrected to `%s`', (written, meant) => {
    expect(load(`zone z = ${written}`).errors).toMatchObject([{ code: 'DS1280', fixes: [{ edits: [{ text: meant }] }] }]);
  });

  test('a region inside a region is an error', () => {
    expect(load('zone a = aws.eu_west_1 { zone b = aws.us_east_1 }').errors).toMatchObject([{ code: 'DS1280' }]);
  });

  test('the hover has the figures with their source and date', () => {
    const { file } = load('zone a = azure.westeurope, b = azure.uksouth');
    const { documentation } = file.uses.find(({ declaration }) => declaration.name === 'azure.westeurope')!.declaration;
    expect(documentation).toContain(
      "6ms to `b`: half of the round trips in Azure (Microsoft's medians for the 30 days up to 19 June 2024)",
    );
  });

  test('completion offers providers, and then their regions', () => {
    expect(regionItems('  zone eu = ')?.map(({ label }) => label)).toEqual(['aws', 'azure', 'gcp', 'internet']);
    expect(regionItems('zone a = internet.')?.map(({ label }) => label)).toContain('bitcoin_2015');
    expect(regionItems('zone a = aws.us_east_1, b = gcp.eu')).toContainEqual(expect.objectContaining({ label: 'europe_west1' }));
    expect([regionItems('zone a  const x = '), regionItems('// zone a = ')]).toEqual([null, null]);
  });

  test('no published figure beats light in fibre, and the estimate is as good as the manual says', () => {
    const all = [...regions().values()];
    const pairs = all.flatMap((one) =>
      all.flatMap((other) => {
        const published = one.row < other.row ? publishedRoundTrip(one, other) : undefined;
        return published === undefined ? [] : [published / estimatedRoundTrip(one, other)];
      }),
    );
    expect(pairs).toHaveLength(170 + 496 + 190);
    expect(Math.min(...pairs)).toBeGreaterThan(1 / 1.7);
    expect(pairs.filter((ratio) => Math.abs(ratio - 1) <= 1 / 3).length / pairs.length).toBeGreaterThan(0.8);
  });
});

describe('a zone without a region', () => {
  const zones = 'zone eu = aws.eu_west_1 { zone a, b }  zone home { zone h1, h2 }  zone colo  node v[5] in [a, b, h1, h2, colo]';
  const warningsOf = (lines: string) => expand(load(lines).file.systems[0]!).findings.map(({ code }) => code);

  test.each(['', 'link mesh(v)', 'link v -- v with (bandwidth: 1Gbps)'])('is far from all others, with `%s`', (links) => {
    const system = load(`${zones}  ${links}`).system();
    const pairs = [
      [0, 1],
      [2, 3],
      [0, 2],
      [4, 1],
      [3, 4],
    ] as const;
    expect(pairs.map(([from, to]) => latency(system, from, to))).toEqual([1, 1, 171, 171, 171]);
    expect(warningsOf(`${zones}  ${links}`)).toEqual(['DS2025']);
  });

  test('is as far as any two places can be', () => {
    const all = [...regions().values()];
    const [one] = all;
    const opposite = { ...one!, latitude: -one!.latitude, longitude: one!.longitude - 180 };
    expect(estimatedRoundTrip(one!, opposite) / 2).toBe(farthestLatency / 1e6);
    const published = all.flatMap((from) => all.map((to) => publishedRoundTrip(from, to) ?? 0));
    expect(published.filter((time) => time / 2 > farthestLatency / 1e6).length / published.length).toBeLessThan(0.01);
  });

  test.each(['link v -- v with (latency: 7ms)', 'channel v -- v with (latency: 7ms)'])('yields to `%s`', (line) => {
    expect(latency(load(`${zones}  ${line}`).system(), 0, 4)).toBe(7);
    expect(warningsOf(`${zones}  ${line}`)).toEqual([]);
  });

  test('is near if no zone has a region, and causes no warning without nodes', () => {
    expect(latency(load('zone a, b  node v[2] in [a, b]').system(), 0, 1)).toBe(1);
    expect(warningsOf('zone a = aws.eu_west_1, b  node v[2] in a')).toEqual([]);
  });

  test('misses a goal that its nearest region meets', () => {
    const errorsOf = (helsinki: string) => {
      const { workspace } = load(
        `zone dublin = aws.eu_west_1, ${helsinki}  node v[2] in [dublin, helsinki]  requires worst_latency <= 50ms`,
      );
      return checkFile(workspace, uri).findings.flatMap(({ severity, code }) => (severity === 'error' ? code : []));
    };
    expect([errorsOf('helsinki'), errorsOf('helsinki = aws.eu_north_1')]).toEqual([['DS3005'], []]);
  });
});

describe('a table of latencies', () => {
  const lines = 'zone eu = aws.eu_west_1, us, asia  node v[3] in [eu, us, asia]  latencies "pings.csv"';
  const utf16 = (text: string) => decodeText(Buffer.from(`\uFEFF${text}`, 'utf16le'));

  test.each([
    ['no header', 'eu,us,70.5\neu,asia,210'],
    ['a byte order mark and CRLF', '\uFEFFfrom,to,rtt\r\neu,us,70.5\r\neu,asia,210\r\n'],
    ['UTF-16 with tabs', utf16('from\tto\trtt\r\neu\tus\t70,5\r\neu\tasia\t210\r\n')],
    ['semicolons and decimal commas', 'von;nach;Zeit\neu;us;70,500\neu;asia;210'],
    ['a sep line', 'sep=|\neu|us|70.5\neu|asia|210'],
    ['quotes', '"from","to","rtt"\n"EU", "US" , "70,5"\n"eu-west-1","Asia","210"'],
    ['a title, empty rows and columns', 'Pings from the US,,,\n,,,\n,from,to,rtt\n,eu,us,70.5\n,,,\n,eu,asia,210\n,us,asia,\n'],
    ['several columns', 'date,to,from,min,avg\n2024-01-02,us,eu,69,70.5\n2024-01-02,asia,eu,200,210'],
    ['units', 'from,to,rtt (µs)\neu,us,70500\neu,asia,0.21 s'],
    ['one-way times', 'from,to,one-way ms\neu,us,35.25\neu,asia,105'],
    ['a matrix', ',eu,us,asia\neu,0,70.5,210\nus,70.5,0,n/a\nasia,210,,0'],
    ['half of a matrix', 'rtt_ms;eu;us;asia\neu;-\nus;70,5\nasia;210;;'],
  ])('with %s', (_, csv) => {
    const { errors, system } = load(lines, csv);
    expect(errors).toEqual([]);
    expect([latency(system(), 0, 1), latency(system(), 1, 0), latency(system(), 2, 0), latency(system(), 1, 2)]).toEqual([
      35.25, 35.25, 105, 171,
    ]);
  });

  test.each([
    [undefined, 'there is no file `pings.csv`'],
    ['', 'has no time between two zones'],
    ['eu,us,70\neu,asia,slow', 'row 2 has `slow`'],
    ['eu,us,-70', "isn't a time"],
    ['eu,us,0', 'a time of 0'],
    ['eu,us,70\neu,us,80', 'than row 1'],
    ['eu,us,70.5\neu,asia,"1,234"', 'can mean 1234 or about 1'],
    ['from,to,rtt\neu,us,70,5', 'quote numbers with a decimal comma'],
    [',eu,us\neu,0,70,5', 'more cells than the row of names'],
    ['eu,us,70\n"eu,asia,210\nus,asia,150\n', "a quote that isn't closed"],
  ])('%j is refused', (csv, message) => {
    expect(load(lines, csv).errors).toMatchObject([{ code: 'DS1281', message: expect.stringContaining(message) }]);
  });

  test('wins over regions, keeps directions apart, prefers inner zones and lists unknown names', () => {
    const text = 'zone eu = aws.eu_west_1 { zone a, b }  zone us = aws.us_east_1  node v[3] in [a, b, us]  latencies "./pings.csv"';
    const system = load(text, 'b,us,100\neu,us,80\nus,eu,90\na,b,3\nus,mars,5').system();
    expect([latency(system, 0, 2), latency(system, 2, 0), latency(system, 2, 1), latency(system, 0, 1)]).toEqual([40, 45, 50, 1.5]);
    expect(
      assumptionsOf(system)
        .map(({ text }) => text)
        .join(),
    ).toContain('in `./pings.csv` (without `mars`, for which there is no zone)');
  });

  test('is read again when it changes, which changes the meaning of the system', () => {
    const { workspace, files, file, system } = load(lines, 'eu,us,70');
    expect([workspace.withImports(uri), workspace.dependants(table), workspace.files]).toEqual([[uri, table], [uri], [uri]]);
    files.set(table, 'eu,us,90');
    workspace.changed(table);
    expect(latency(system(), 0, 1)).toBe(45);
    expect(new RunningCode(workspace.check(uri).systems[0]!).meaning).not.toBe(new RunningCode(file.systems[0]!).meaning);
  });

  test('reaches workers and stored campaigns without the file', () => {
    const sources = [
      { path: 'system.dsys', text: `import Own from "dsys/products"\nsystem S { ${lines}  run Own on v }` },
      { path: 'dsys/products/own', text: 'protocol P { }\nproduct Own { runs P }' },
      { path: 'pings.csv', text: 'eu,us,70' },
    ];
    const { code } = queuedSystem({ file: 'system.dsys', sources, system: 'S', settings: [] });
    expect(code.runs).toHaveLength(1);
    expect(latency(expand(structuredClone(code)).system!, 0, 1)).toBe(35);
  });
});
