import { expect, test } from 'vitest';
import { coalitionLists } from '../../../../src/analysis/views/overview/coalition-words.ts';
import { readValidators, wholeSet } from '../../../../src/readers/import/validators.ts';
import { writeValidators } from '../../../../src/readers/import/write-validators.ts';
import { analyze, check } from '../commands.ts';

const imported = (...files: string[]) => writeValidators(wholeSet(files.map(readValidators)), 'file');
const stakesOf = (...files: string[]) => check(imported(...files)).system.nodes.map(({ weight }) => weight);
const page = (powers: number[], height = '7') =>
  JSON.stringify({
    result: { block_height: height, total: '4', validators: powers.map((power) => ({ address: `A${power}`, voting_power: `${power}` })) },
  });

test('pages are joined, and stakes become whole numbers that add up exactly', () => {
  expect(stakesOf(page([9, 8]), page([11, 10]))).toEqual([11, 10, 9, 8]);
  expect(stakesOf('stake\n0.07\n1.5\n0')).toEqual([150, 7]);
  expect(stakesOf('stake\n3000000000000000000000000\n1e24')).toEqual([3e13, 1e13]);
});

test('columns become domains, and empty fields count as one', () => {
  const text = imported('\uFEFFName,Stake,Provider\r\n"A, ""Inc""\n}",30,node\r\nB,30,chain\r\nC,20,\r\nD,20,\r\n');
  expect(coalitionLists(analyze(text).overview)[0]?.items[1]).toBe('Of 3 providers, 1 can halt or fork it (`unknown_provider`, with 40%).');
});

test.each([
  'name;stake\na;2500000\nb;900',
  'name\tstake\r\na\t2 500 000\r\nb\t900',
  'Validators of March,\n,\nName,Stake (ATOM)\n#1 | a,"2,500,000"\n# a remark\nb,900',
  'sep=;\nname;stake\na;2.500.000,00\nb;900\nTotal;2.500.900',
  'name,weight,stake\na,7,2500000\nb,7,900',
])('%j is read', (text) => {
  expect(stakesOf(text)).toEqual([2500000, 900]);
});

test('a mark that can be read in two ways is read if the shares are the same', () => {
  expect(stakesOf('stake\n"2,500"\n"1,001"')).toEqual([2500, 1001]);
});

test('rows and columns that are left out are listed', () => {
  const { validators, unread } = readValidators('name,weight,stake,commission,rack\na,1,70,5%,1\nb,1,30,7%,2\nTotal,2,100,,');
  expect(validators.map(({ domains }) => [...domains.keys()])).toEqual([['rack'], ['rack']]);
  expect(unread).toMatchObject([{ names: ['weight'] }, { names: ['commission'] }, { kind: 'total', line: 4 }]);
  expect(readValidators('id,moniker,address,stake,Comment,empty\n1,a,b,5,new,').unread).toEqual([]);
});

test.each([
  ['North Pool', 'North\u00a0Pool', 1],
  ['R\u00e9seau', 'Re\u0301seau', 1],
  ['North Pool', 'north-pool', 1],
  ['Acme', '\u0410cme', 1],
  ['Acme', '\x1b[32mAcme\x1b[0m\0', 1],
  ['10.1.1.11', '10.1.11.1', 2],
  ['北京', '上海', 2],
])('%j and %j are %i operators', (one, other, count) => {
  expect(imported(`stake,operator\n1,${one}\n2,${other}`).match(/domain operator/g)).toHaveLength(count);
});

test.each([
  [[page([9, 8])], 'it has 2 of 4 validators'],
  [[page([9, 8]), page([9, 8])], '"A9" is listed twice'],
  [[page([9, 8]), page([7, 6], '8')], 'different blocks'],
  [[page([9, 8]), 'stake\n1'], 'not both'],
  [['{"error": {}}'], '`validators` is missing'],
  [[''], 'it is empty'],
  [['name,tokens\na,1'], 'including `stake`'],
  [['a,50\nname,stake\nb,25'], 'row 1 has a stake, but is above the headings'],
  [['stake\n0'], 'no validator has any stake'],
  [['stake\n1\n-2'], 'row 3 has the stake "-2"'],
  [['stake\n1%\n2'], 'only some stakes'],
  [['name,stake\na,1,000'], 'row 2 has 3 fields'],
  [['name,stake\n"a,1'], "row 2 has a quote that isn't closed"],
  [['stake,operator\n1,"north\n2,south'], "row 2 has a quote that isn't closed"],
  [['stake\n12.500\n900'], 'row 2 has the stake "12.500", which can mean 12.5 or 12500'],
  [['name;stake\na;1.5\nb;2,5'], 'row 3 has the stake "2,5"'],
  [['name,stake\na,1\nb,\nc,3'], 'row 3 has the stake ""'],
  [['name,stake\na,25\nb,25\nTotal,100'], 'row 4 has a total of 100, but the validators add up to 50'],
  [['name,stake\na,25\nb,25\nYhteensä,50'], 'row 4 has the sum of the stakes above it'],
])('%j is refused', (files, message) => {
  expect(() => imported(...files)).toThrow(message);
});

test('only known kinds of columns become domains, and nothing is copied from the others', () => {
  const table = 'address,stake,status,rpc,host,Cloud provider,Signer domain\nhttps://a/SECRET,1,SECRET,SECRET,https://a/SECRET,aws,north';
  expect(imported(table)).not.toMatch(/secret/i);
  expect(imported(table).match(/(?<= {2}domain )\w+/g)).toEqual(['cloud_provider', 'signer']);
  expect(readValidators(table).unread).toMatchObject([{ names: ['status', 'rpc'] }, { of: 'urls', names: ['host'] }]);
});

test('names in other scripts survive', () => {
  const text = imported('stake,运营商\n5,火币（北京）\n4,서울\n3,Майкоп\n2,Réseau ❤️');
  expect(text.match(/(?<=domain 运营商 )\S+/g)).toEqual(['火币_北京', '서울', 'майкоп', 'reseau']);
  expect(check(text).system.nodes).toHaveLength(4);
});
