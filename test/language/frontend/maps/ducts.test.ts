/* A map's ducts are those that could be written by hand. */
import { expect, test } from 'vitest';
import { Random } from '../../../../src/base/random.ts';
import { seedsOf } from '../../../support/tries.ts';
import { load } from './samples.ts';

function ductsOf(lines: string, map: string): string[] {
  const { system, findings } = load(lines, map);
  expect(findings).toEqual([]);
  const { zones } = system();
  return zones.map(({ name, domainKind, links = [] }) => `${domainKind} ${name} ${links.map(String).sort().join(' ')}`).sort();
}

test.each(seedsOf(200))('each duct has the links of its rows: %i', (seed) => {
  const random = new Random(seed, 'ducts');
  const rows = Array.from({ length: 8 }, (_, at) => {
    const from = at === 0 ? 0 : random.nextInt(2);
    const to = at < 2 ? at + 1 : from + 1 + random.nextInt(2 - from);
    return { from, to, ducts: ['rail', 'river'].filter(() => at === 0 || random.chance(0.4)) };
  });
  const map = ['from,to,duct', ...rows.map(({ from, to, ducts }) => `n${from},n${to},${ducts.join('+') || 'none'}`)].join('\n');
  const written = [
    'node p[3]',
    ...rows.map(({ from, to }, at) => `link l${at} = p[${from}] -- p[${to}]`),
    ...['rail', 'river'].map(
      (duct) => `domain duct ${duct} = ${rows.flatMap(({ ducts }, at) => (ducts.includes(duct) ? `l${at}` : [])).join(' + ')}`,
    ),
  ];
  expect(ductsOf('node p from "m.csv" (ducts: "duct")', map)).toEqual(ductsOf(written.join('\n'), ''));
});

const map = 'from,to,duct\na,b,River\nb,c,river\nc,a,p\nb,a,n/a';
const line = 'node p from "m.csv" (ducts: "duct")';

test.each([
  ['', ['duct River 0,1 1,2', 'duct p_2 0,2']],
  ['link p["b"] -- p["a"] with (count: 2)  link own = p["b"] -- p["c"]', ['duct River 0,1 0,1,1 1,2', 'duct p_2 0,2']],
  ['link own = p["a"] -- p["c"]  domain duct river = own with (availability: 99%)', ['duct p_2 0,2', 'duct river 0,1 0,2,1 1,2']],
  ['domain valley = River + p_2', ['domain valley 0,1 0,2 1,2', 'duct River 0,1 1,2', 'duct p_2 0,2']],
  ['node q from "m.csv" (ducts: "duct")', ['duct River 0,1 1,2 3,4 4,5', 'duct p_2 0,2 3,5']],
])('with %j', (more, ducts) => expect(ductsOf(`${line}\n${more}`, map)).toEqual(ducts));

test.each([
  ['json', '{"links": [{"from": "a", "to": "b", "srlg": [1, 2]}]}'],
  ['gml', 'graph [ edge [ source 1 target 2 srlg 1 srlg 2 ] ]'],
  ['txt', "a b {'srlg': [1, 2], 'weight': 3}"],
  ['csv', 'from,to,SRLG\na,b,1 2'],
  ['csv', 'from,to,SRLG\na,b,1\nb,a,2'],
])('%s %j has a link in two ducts', (extension, text) => {
  expect(ductsOf(`node p from "m.${extension}" (ducts: "srlg")`, text)).toEqual(['duct duct_1 0,1', 'duct duct_2 0,1']);
});
