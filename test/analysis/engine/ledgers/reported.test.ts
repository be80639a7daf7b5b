// Inputs from operators of ledgers that once got a wrong answer.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { answersTo } from '../../../../src/analysis/services/what-if-answers.ts';
import { mappedOverview } from '../../../../src/pipeline/mapped-overview.ts';
import { analyze, check, plan } from '../commands.ts';

const read = (name: string) => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');
const harms = (text: string) => check(text).errors.map((each) => `${each.service ?? each.deployment} ${each.outcome}`);
const fixes = (text: string) =>
  check(text, true)
    .errors.at(-1)
    ?.fixes?.map(({ title }) => title);
const adding = (text: string, lines: string) => text.replace(/}\s*$/, `${lines} }`);

test('lying RPC servers make a bridge unsafe, unless its verifier checks their answers', () => {
  const text = read('lying-dependency');
  expect(harms(text)).toEqual(expect.arrayContaining(['bridge unsafe', 'Transfers stops']));
  expect(harms(text.replace('needs atleast', 'verifies atleast'))).toEqual([]);
  const { report, checked } = check(text);
  const { map } = mappedOverview(report, checked, { mostDowntimes: 0 });
  expect(answersTo(JSON.parse(JSON.stringify(map)), { nodes: [3], isByzantine: true })[1]?.harm).toBe('is unsafe');
});

test.each([
  ['Etcd', true],
  ['CometBFT', false],
])('a lie passes through a service and %s: %s', (product, passes) => {
  const text = read('lying-dependency').replace('needs atleast(1, rpc)', 'needs Feed').replace('byzantine 2', 'byzantine 1');
  const found = harms(`import ${product} from "dsys/products" ${adding(text, `run ${product} as db on rpc service Feed { needs db }`)}`);
  expect(found.includes('bridge unsafe')).toBe(passes);
});

test('a failover follows the stake that is down', () => {
  const text = read('validator-failover-time');
  const large = text.replace(/small\[10.*/, 'small[1000] in budget (stake: 3)').replace(/large\[4.*/, 'large[1500] in other (stake: 8)');
  expect(harms(text)).toEqual([]);
  expect([text, large].map((each) => analyze(each).cell('Blocks', 'zone:budget')?.text)).toEqual(['pauses 11 s', 'pauses 17 s']);
});

test('a leader without its needs stops the chain, whatever the goal', () => {
  const text = read('unready-leader');
  expect(harms(text)).toEqual(['Blocks stops']);
  expect(harms(text.replace('needs conductor', '$& survives OneDown with (rto: 1h)'))).toEqual(['Blocks stops']);
  expect(harms(text.replace(/service.*/, ''))).toEqual(['conductor stops']);
  expect(harms(text.replace('leader needs', 'needs'))).toEqual([]);
  expect(check(text.replace(/crash 1.*\)/, 'partition with (for: 1s)')).checked.services[0]?.holds).toBe('undecided');
});

test('a plan must not restart what a leader needs', () => {
  const text = `import Etcd from "dsys/products"
    system S { node a[4] node b faults F { crash 1 of a with (recovers: true) } run Etcd on a + b service Api { needs Etcd } change C of Etcd { restart b } }`;
  expect([text, adding(text, 'dependencies of a { leader needs b }')].map(plan)).toEqual([true, false]);
});

test('only the nodes of a protocol lead, but a service can verify too', () => {
  expect(() => check('system S { node a service Api { needs a leader needs a } }')).toThrow('describes the nodes that run a protocol');
  expect(check('system S { node a service Api { verifies a } }').errors).toEqual([]);
});

test.each(['Ethereum', 'CometBFT'])('%s names the threshold, and the stake that must move', (product) => {
  const text = read('stake-fix').replaceAll('Ethereum', product);
  expect(check(text).errors.at(-1)?.message).toContain('keeps 48% of the stake, and 67% is needed');
  expect(fixes(text)).toEqual(['Move 19% of the stake from `client[0]` to `client[2]`, `client[3]` and `client[4]`']);
});

test('the smallest value comes first', () => {
  expect(fixes(read('six-is-enough'))?.[0]).toContain('from 5 to 6');
  expect(fixes(read('bridge-no-value').replace('signatures = 2', 'signatures = 1'))?.[0]).toContain('from 1 to 2');
});
