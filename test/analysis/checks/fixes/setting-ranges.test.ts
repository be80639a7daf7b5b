import { expect, test } from 'vitest';
import { argumentFixes, type FixCandidate } from '../../../../src/analysis/fixes/candidates.ts';
import { withEdits } from '../../../../src/findings/edits.ts';
import { formatText } from '../../../../src/language/frontend/format/format.ts';
import { exampleFile } from '../../../../src/language/frontend/product-comment.ts';
import { findRange, isInRange, leavesRange } from '../../../../src/language/model/setting-ranges.ts';
import { RunningCode } from '../../../../src/stored/running-code.ts';
import { checkedFile } from '../../../support/library.ts';
import { libraryProducts } from '../../../support/products.ts';

const check = (text: string) => checkedFile('ranges.dsys', text);
const listErrors = (text: string) => check(text).findings.flatMap(({ severity, message }) => (severity === 'error' ? message : []));

function listFixes(text: string, name: string): FixCandidate[] {
  const { code, system } = check(text).systems[0]!;
  const deployment = system!.deployments.at(-1)!;
  return [...argumentFixes(code, system!, deployment, deployment.arguments.find((each) => each.name === name)!)];
}

const listValues = (text: string, name: string) => listFixes(text, name).map(({ title }) => title.replace(`Set \`${name}\` to `, ''));

const writePostgres = (settings: string) => `import Etcd, Postgres from "dsys/products"
system S { const wait = 10s  node s[3]  run Etcd on s  run Postgres(${settings}) on s }`;

const writeProduct = (settings: string) => `import Raft from "dsys/consensus/raft"
product P(${settings}) { runs Raft(heartbeat: beat) }
system S { node s[3]  run P on s }`;

test.each(['from 30ms to 120ms', 'in 30ms..120ms', 'in 1ms..120ms from 30ms'])('fixes stop at the ends of `%s`', (range) => {
  expect(listValues(writeProduct(`beat: Duration ${range} = 50ms`), 'beat')).toEqual(['100ms', '30ms', '120ms']);
});

test('a range that starts at a whole second gets whole seconds', () => {
  expect(listValues(writePostgres(''), 'loop_wait')).toEqual(['5s', '3s', '2s', '1s']);
});

test('a fix also moves the settings that the new value limits', () => {
  expect(listValues(writePostgres(''), 'ttl').slice(0, 4)).toEqual([
    '1min',
    '20s, and with it `loop_wait` to 1s and `retry_timeout` to 9s',
    '90s',
    '2min',
  ]);
  expect(listValues(writePostgres('loop_wait: 5s, retry_timeout: 5s'), 'ttl')).toContain('20s');
  const text = writePostgres('loop_wait: wait');
  expect(withEdits(text, listFixes(text, 'ttl')[1]!.edits)).toMatch(/wait = 1s .*\(ttl: 20s, retry_timeout: 9s, loop_wait: wait\)/);
});

test("a value isn't offered if a setting that it limits can't be edited", () => {
  expect(listValues(writePostgres('loop_wait: wait / 2'), 'ttl').filter((value) => value.startsWith('20s'))).toEqual([]);
});

test('a value outside the range is no error, and only a change to one leaves the range', () => {
  expect(listErrors(writePostgres('ttl: 15s'))).toEqual([]);
  const [usual, short] = ['', 'ttl: 15s'].map((settings) => check(writePostgres(settings)).systems[0]!.system!);
  expect([leavesRange(usual!, short!), leavesRange(short!, short!), leavesRange(short!, usual!)]).toEqual([true, false, false]);
});

test('the ends are type-checked, and `from` is still a name', () => {
  expect(listErrors(writeProduct('from: Duration = 1ms, beat: Duration from from = 50ms'))).toEqual([]);
  expect(listErrors(writeProduct('beat: Duration to true = 50ms'))).toHaveLength(1);
  expect(listErrors(writeProduct('beat: Duration = 50ms, mode: String from "a" = "b"'))).toEqual([expect.stringContaining('need an Int')]);
});

test('a range is formatted, and keeps stored campaigns', () => {
  const ranged = writeProduct('beat:Duration  from  1ms to(1s+1s)/2=50ms');
  expect(formatText('file:///a.dsys', ranged)).toEqual({ text: expect.stringContaining('Duration from 1ms to (1s + 1s) / 2 = 50ms') });
  const [before, after] = [writeProduct('beat: Duration = 50ms'), ranged].map((text) => new RunningCode(check(text).systems[0]!.code));
  expect(after!.meaning).toBe(before!.meaning);
});

test.each(libraryProducts().filter(({ settingRanges }) => settingRanges))('the example of $name is within its ranges', (product) => {
  const system = check(exampleFile(product, [])).systems[0]!.system!;
  const outside = system.deployments.flatMap((run) =>
    run.arguments.filter(({ name, value }) => !isInRange(value, findRange(system, run, name))),
  );
  expect(outside).toEqual([]);
});

test.each(['RDS', 'Aurora'])("a fix doesn't shorten the provider's failover of %s", (name) => {
  expect(listValues(`import ${name} from "dsys/products"\nsystem S { node s[2]  run ${name} on s }`, 'failover')).toEqual([]);
});
