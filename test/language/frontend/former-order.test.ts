import { describe, expect, test } from 'vitest';
import type { Fix } from '../../../src/base/finding.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { library } from '../../support/library.ts';

const uri = 'file:///former.dsys';
const workspace = new Workspace({ readText: () => undefined, library });

function checked(text: string) {
  workspace.setText(uri, text);
  const { findings, systems } = checkFile(workspace, uri);
  const given = systems[0]?.system?.deployments[0]?.arguments.filter(({ span }) => span !== null) ?? [];
  return {
    findings,
    codes: findings.map(({ code }) => code).filter((code) => /^DS[01]/.test(code)),
    values: Object.fromEntries(given.map(({ name, value }) => [name, value])),
  };
}

const fixed = (text: string, { edits }: Fix) =>
  [...edits]
    .sort((a, b) => b.span.start - a.span.start)
    .reduce((result, { span, text: inserted }) => result.slice(0, span.start) + inserted + result.slice(span.end), text);

const own = (list: string, former = 'formerly(a, b, c)') => `
protocol P(a: Int = 0, added: Int = 0, b: Int = 0, c: Bool = false) { ${former} }
system S { const two = 2  node x  run P(${list}) on x }`;

describe('positional arguments of a protocol with `formerly`', () => {
  test.each([
    ['', [], {}],
    ['1', [], { a: 1 }],
    ['1, c: true, b: 2', [], { a: 1, b: 2, c: true }],
    ['1, 2, 3', [], { a: 1, added: 2, b: 3 }],
    ['1, 2, 3, true', [], { a: 1, added: 2, b: 3, c: true }],
    ['1, 2, b: 3', [], { a: 1, added: 2, b: 3 }],
    ['1, 2', ['DS1234'], { a: 1, added: 2 }],
    ['1, two + 1, c: true', ['DS1234'], { a: 1, added: 3, c: true }],
    ['1, 2, true', ['DS1233'], { a: 1, b: 2, c: true }],
    ['1, 2, added: 3', ['DS1233'], { a: 1, added: 3, b: 2 }],
    ['1, 2, "text"', ['DS1003'], {}],
    ['1, unknown', ['DS1001'], {}],
    ['1, 2, true, 4', ['DS1003', 'DS1003'], {}],
    ['a: 1, 2', ['DS1008'], {}],
  ])('P(%s)', (list, codes, values) => {
    expect(checked(own(list))).toMatchObject({ codes });
    expect(checked(own(list)).values).toEqual(values);
  });

  test('that fit both orders get both readings and both fixes, and neither is applied without asking', () => {
    const text = own('1, (2), c: true');
    const finding = checked(text).findings.find(({ code }) => code === 'DS1234');
    expect(finding?.severity).toBe('warning');
    expect(finding?.message).toBe('`P` runs with `added: (2)`, but in its former parameter order these arguments meant `b: (2)`');
    expect(finding?.fixes?.map((fix) => [fixed(text, fix), fix.preferred])).toEqual([
      [own('a: 1, added: (2), c: true'), undefined],
      [own('a: 1, b: (2), c: true'), undefined],
    ]);
  });

  test('follow the former order if the current one would leave out a required parameter', () => {
    const text = 'protocol P(added: Int = 0, a: Int) { formerly(a) }\nsystem S { node x  run P(1) on x }';
    expect(checked(text)).toMatchObject({ codes: ['DS1233'], values: { a: 1 } });
  });

  test('stay in front of an argument that a quick fix adds', () => {
    const text = `protocol P(a: Int = 0, b: Int = 1) { requires safety b >= 2 }\nsystem S { node x  run P(7) on x }`;
    const fixes = checked(text).findings.flatMap((finding) => finding.fixes ?? []);
    expect(fixes.map((fix) => fixed(text, fix))).toContain(text.replace('P(7)', 'P(7, b: 2)'));
  });
});

test.each([
  ['formerly(a, d)', 'DS1008'],
  ['formerly(a, a)', 'DS1009'],
  ['formerly(a) formerly(b)', 'DS1009'],
])('`%s` is a mistake', (former, code) => {
  expect(checked(own('1, 2', former)).codes).toEqual([code]);
});

test('`formerly` can still be a name', () => {
  const text = 'protocol P { var x = 0  fun formerly(a: Int) { let formerly = a  x = formerly }  on start { formerly(1) } }';
  expect(checked(text).codes).toEqual([]);
});

// Each list is complete, and in the order of release c14a328. The findings are given by the number of arguments.
describe.each([
  [
    'Tendermint',
    'consensus/tendermint',
    'x',
    'step: 1s, growth: 200ms, pause: 100ms, capacity: 7, batch: 8',
    { 2: 'DS1234', 3: 'DS1234', 4: 'DS1233', 5: 'DS1233' },
  ],
  [
    'EtcdRaft',
    'consensus/raft_etcd',
    'x',
    'heartbeat: 100ms, election: 1s..2s, voters: x, keep: 9, batch: 8, lease: 500ms, settled: false',
    { 6: 'DS1233', 7: 'DS1233' },
  ],
  [
    'Swim',
    'membership/swim',
    'x',
    'period: 1s, patience: 200ms, indirect: 2, suspicion: 5s, spread: 7, piggyback: 8',
    { 5: 'DS1234', 6: 'DS1234' },
  ],
  [
    'LeaderlessStore',
    'replication/leaderless',
    'x',
    'copies: 3, reads: 2, writes: 2, sloppy: false, eventual: false, patience: 1s',
    { 6: 'DS1233' },
  ],
  [
    'CircuitBreaker',
    'service/circuit_breaker',
    'client: y, server: x',
    'timeout: 1s, threshold: 5, cool: 5s, trials: 2',
    { 3: 'DS1233', 4: 'DS1233' },
  ],
  ['ErasureStore', 'storage/erasure_coding', 'x', 'data: 2, parity: 1, spare: 1, repair_every: 2s', { 4: 'DS1233' }],
  [
    'ExactlyOnce',
    'streaming/exactly_once',
    'producer: y, processor: x',
    'retry: 1s, durable_numbers: true, durable_requests: false, window: 9',
    { 4: 'DS1233' },
  ],
])('%s', (protocol, path, nodes, named, codes: Partial<Record<number, string>>) => {
  const system = (list: readonly string[]) =>
    `import ${protocol} from "dsys/${path}"\nsystem S { node x[3]  node y  run ${protocol}(${list.join(', ')}) on ${nodes} }`;

  test('keeps or offers the meaning of each number of positional arguments', () => {
    for (let count = 0; count <= named.split(', ').length; count++) {
      const code = codes[count];
      const list = named.split(', ').slice(0, count);
      const text = system(list.map((argument) => argument.replace(/^\w+: /, '')));
      workspace.setText(uri, text);
      const { findings } = workspace.check(uri);
      expect(findings.map((finding) => finding.code)).toEqual(code === undefined ? [] : [code]);
      const fix = findings[0]?.fixes?.at(-1);
      if (fix) expect(fixed(text, fix)).toBe(system(list));
      if (code === 'DS1233') expect(checked(text).values).toEqual(checked(system(list)).values);
    }
  });
});
