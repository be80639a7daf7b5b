/* CSV files of validators, latencies, links and traffic, as spreadsheets write them. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TableError } from '../../src/base/csv.ts';
import { decodeOrExplain } from '../../src/base/decode-text.ts';
import { readDemands } from '../../src/readers/demands/read-demands.ts';
import { ImportError } from '../../src/readers/import/network.ts';
import { readValidators, wholeSet } from '../../src/readers/import/validators.ts';
import { writeValidators } from '../../src/readers/import/write-validators.ts';
import { readLatencyTable } from '../../src/readers/latency-table.ts';
import { MapError } from '../../src/readers/maps/map-error.ts';
import { readMap } from '../../src/readers/maps/read-map.ts';
import { expectPlainSource } from '../support/generated-source.ts';
import { fuzz, mutatedFiles, resultOrError } from '../support/mutations.ts';

const rowsOf = (...lines: string[]): string[][] => lines.map((line) => line.split('|'));

function tables(samples: readonly unknown[]): fc.Arbitrary<string> {
  const cell = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
  const quoted = (text: string): string => (/[",;\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  const csv = (delimiter: string) => (rows: unknown) =>
    (rows as unknown[]).map((row) => `${[row].flat().map(cell).map(quoted).join(delimiter)}\r\n`).join('');
  return fc.oneof(...[',', ';', '\t'].map((delimiter) => mutatedFiles(samples, csv(delimiter))));
}

const validators = [
  rowsOf('name|stake|operator|provider', 'a|40|one|aws', 'b|30.5|one|n/a', 'c, Inc.|20|two|gcp', 'd|9|three|aws'),
  rowsOf('# exported', 'Moniker|Voting power (ATOM)|commission', 'a|1.250,5|5%', 'b|900,25|7,5%', 'c|80|1%', 'Total|2.230,75|'),
  rowsOf('name|stake|运营商|Grid domain|rpc', '甲|4|火币|서울|https://a/1', '乙|3|欧易（北京）|１号|https://b/2'),
  rowsOf('validator|weight|rack', 'a|50%|1', 'b|30%|2', 'c|15%|2'),
];
const page = { block_height: '7', total: '2', validators: ['A1', 'B2'].map((address) => ({ address, voting_power: '10' })) };

function imported(text: string): string | null {
  const set = resultOrError(ImportError, () => resultOrError(TableError, () => wholeSet([readValidators(text)])));
  return set && writeValidators(set, 'validators.csv');
}

it('mutated validator sets become a file that parses, or are refused', async () => {
  await fuzz(fc.oneof({ weight: 3, arbitrary: tables(validators) }, mutatedFiles([{ result: page }])), 2000, (text) => {
    const source = imported(text);
    if (source !== null) expectPlainSource(source);
  });
});

it('mutated encodings of a validator set keep its rows, and become a file that parses', async () => {
  const pair = fc.uint8Array({ min: 0xa1, max: 0xf7, minLength: 2, maxLength: 2 });
  const character = fc.string({ unit: 'binary', maxLength: 2 }).map((text) => Buffer.from(text.replace(/\p{ASCII}/gu, 'a')));
  await fuzz(fc.array(fc.oneof(pair, character, fc.uint8Array({ min: 0x30, maxLength: 4 })), { maxLength: 3 }), 2000, (parts) => {
    const text = decodeOrExplain(Buffer.concat([Buffer.from('operator,stake\n'), ...parts, Buffer.from(',1\n')]));
    if (typeof text !== 'string') {
      expect(text.error).toMatch(/^line 2 /);
      return;
    }
    expect(text).toMatch(/^operator,stake\n[^\n]*,1\n$/);
    const source = imported(text);
    if (source !== null) expectPlainSource(source);
  });
});

it('a voting power that is an object is refused', () => {
  const text = JSON.stringify({ ...page, validators: [{ address: 'A1', voting_power: { toString: 1 } }] });
  expect(() => readValidators(text)).toThrow('`validators[0].voting_power` must be a whole number');
});

const latencies = [
  rowsOf('from|to|rtt (ms)', 'eu|us|80.5', 'us|asia|120', 'eu|mars|900'),
  rowsOf('One-way, in µs', '|eu|us|asia', 'eu|0|40,000|-', 'us|41,000|0|60 ms', 'asia|n/a||0'),
];

it('mutated latencies are positive times, or are refused', async () => {
  await fuzz(tables(latencies), 2000, (text) => {
    const table = resultOrError(TableError, () => readLatencyTable(text, new Set(['eu', 'us', 'asia'])));
    expect(table?.pairs.filter(({ time }) => !(time > 0 && Number.isFinite(time))) ?? []).toEqual([]);
  });
});

const links = [
  rowsOf('Backbone, May', 'source|target|bandwidth|duct|status', 'a|b|10GE|river|up', 'b|c|2x10G|river;rail|down', 'Total||30G||'),
  rowsOf('from|to|capacity|unit|dist|metric', 'a|b|1.234|Gbps|1,5|10', 'from|to|capacity|unit|dist|metric', 'b|c|2,5|Mbit/s|1.200,5|20'),
  rowsOf('|src|dst|latency (us)|circuit', '0|a|b|1,234|x1', '1|a|b|500|x2', '2|c|a||x3'),
];
const isPositive = (figure: number): boolean => figure > 0 && Number.isFinite(figure);

it('mutated sheets of links have positive figures, or are refused with their line', async () => {
  await fuzz(tables(links), 2000, (text) => {
    const map = readMap('csv', text);
    if (map instanceof MapError) return expect(map.message).toMatch(/^line [1-9]\d* \P{Cc}+$|^it has no nodes or links$/u);
    const { names, from, to, bandwidths = [], metrics = [] } = map;
    expect(from.filter((node, at) => node === to[at] || Math.max(node, to[at]!) >= names.length)).toEqual([]);
    expect([...bandwidths, ...metrics].filter((figure) => !isPositive(figure) && !Number.isNaN(figure))).toEqual([]);
  });
});

const traffic = [
  rowsOf('Peak hours', 'time|from|to|rate|unit', '9:00|a|b|1.5|Gbps', '10:00|a|b|2|Gbps', '9:00|b|c|1,234.5|Mbps', '|Total||4|'),
  rowsOf('Mbps|a|b|c|Summe', 'a||1,5|2|3,5', 'b|1.200|-|4|1.204', 'Summe|1.200|1,5|6|1.207,5'),
];

it('mutated sheets of traffic are positive, or are refused with their line', async () => {
  await fuzz(tables(traffic), 2000, (text) => {
    const reading = readDemands(text, false);
    if (reading instanceof MapError) return expect(reading.message).toMatch(/^line [1-9]\d* \P{Cc}+$|^it has no traffic$/u);
    const { from, to, amounts } = reading.table;
    expect(amounts.filter((amount, at) => !isPositive(amount) || from[at] === to[at])).toEqual([]);
  });
});
