import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, assert, describe, expect, it } from 'vitest';
import { Checker } from '../../../src/apps/api/checker.ts';
import { isSpan } from '../../../src/base/source.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkOrigin, originOf } from '../../../src/tools/explorer/cli/exploration-origin.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

/* `--set` and `vary` have the same effect as editing the `const`, wherever it is read. */

const folder = mkdtempSync(join(tmpdir(), 'dsys-constants-'));
afterAll(() => rmSync(folder, { recursive: true }));

function load(text: string, settings: string[] = []) {
  writeFileSync(join(folder, 'main.dsys'), text);
  const uri = pathToFileURL(join(folder, 'main.dsys')).href;
  const checker = new Checker([uri]);
  const constants = checker.override(settings);
  const { systems, findings } = checker.check(uri, 1);
  expect(findings.filter(({ severity, code }) => severity === 'error' && code < 'DS3').map(({ message }) => message)).toEqual([]);
  const { code, system } = systems[0] ?? assert.fail();
  assert(system);
  return { checker, uri, code, system, constants, settings, exploration: 'E' };
}

function passes(text: string, settings: string[] = []) {
  const { code, constants } = load(text, settings);
  const request = { code, constants, scenarios: [], trace: false, seed: null, runs: null, limits: defaultLimits };
  const reports = [runScenarios(request), ...(code.explorations.length > 0 ? [runExplorations(request)] : [])];
  return reports.flatMap(({ results }) => results.map(({ passed }) => passed));
}

const counter = (more = '') => `protocol C { var x = 0  timer t every 10ms  on timeout t { x += 1 }  ${more} }`;
const system = (more = '') => `system S { node r  run C on r  ${more} }`;
const scenario = (lines: string) => `scenario W (duration: 100ms, seeds: 1) { ${lines} }`;
const reaches = (value: string) => `expect reachable(exists m in r: m.x == ${value})`;
const exploration = (value: string) => `explore E (timeouts: 2) { ${reaches(value)} }`;

it('--set changes every place that reads a constant', () => {
  const text = (k: number) => `const k = ${k}
    const next = k + 1
    protocol C(p: Int = k) {
      const own = k
      quorum q = atleast(k, members)
      requires safety n >= k 
      record R(f: Int = k)
      message M(v: Int)
      var x = k
      var share: Real = k
      var maybe: Int? = k
      timer t every k * 1ms
      operation Get(key: Int): Int
      on c: Get { reply k }
      fun f(): Int { return next }
      on timeout t { x += k  assert x > k  send M(k) to self }
      on m: M { if m.v == k { x = f() + own + p } }
      invariant I { forall m in members: m.x >= k }
      eventually L within k * 1s { exists m in members: m.x > k }
    }
    product P(s: Int = k) { version "1"  source "here"  omits "nothing"  const c = k  runs C(p: s + c + k) }
    adversary A for C { var y = k  on m: M { y = k } }
    specification Spec { var v = k  operation Get(key: Int): Int { reply v + k } }
    system S {
      const mine = k
      seed k
      node r[k + 4]  node other[k]  node client
      faults F { crash k of r  byzantine 1 of r }
      run C(p: k) as main on r
      run P on other
      workload Load on client { call main.Get(key: k) with (rate: k * 1/s) }
      scenario W under F (duration: k * 1s, seeds: k) {
        at k * 1ms byzantine(r[k], A)
        when exists m in r: m.x == k + mine after k * 1ms crash(r.filter(m => m.x == k))
        when exists m in r: m.x == next call main.Get(key: k) from client
        expect reachable(exists m in r: m.x == k)
        expect reachable(main.I)
        expect messages > k
        expect linearizable(Spec)
      }
      explore E (timeouts: k, waypoints: true) { expect reachable(exists m in r: m.x == k)  expect reachable(r.any(m => m.x == next)) }
      explore Ruled {
        timeouts t: k
        constraint Small { r.all(m => m.x <= k) and in_flight(M).size <= k }
        invariant Large { r.all(m => m.x >= k) }
      }
    }`;
  const plain = (source: string, settings: string[]) =>
    JSON.stringify(load(source, settings).system, (key, value) => (isSpan(value) || key === 'inlines' ? undefined : value), 1);
  expect(plain(text(1), ['k=3'])).toBe(plain(text(3), []));
});

it.each([
  ['1..1', '50..50', 'on start { for i in k { x += i } }'],
  ['[1]', '[20, 30]', 'on start { for i in k { x += i } }'],
  ['{1}', '{1, 2}', 'on start { if 2 in k { x = 50 } }'],
  ['{"a": 1}', '{"a": 50}', 'on start { x = k["a"] }'],
  ['1s..2s', '1ms..2ms', 'timer u  on start { set u after random(k) }  on timeout u { x = 50 }'],
])('--set replaces %s in a protocol', (declared, given, code) => {
  const text = `const k = ${declared}\n${counter(code)}\n${system(scenario(reaches('50')))}`;
  expect([passes(text), passes(text, [`k=${given}`])]).toEqual([[false], [true]]);
});

it('--set and vary change what is reachable', () => {
  const text = `const most = 1\n${counter()}\n`;
  expect(passes(text + system(exploration('most')), ['most=5'])).toEqual([false]);
  expect(passes(text + system(scenario(`vary most in [2, 50]  ${reaches('most')}`)))).toEqual([true, false]);
});

it('--set follows imports, and leaves an unrelated constant of the same name alone', () => {
  writeFileSync(join(folder, 'lib.dsys'), `const k = 1\nconst twice = 2 * k\n${counter('on start { x = twice }')}`);
  const main = system(scenario(reaches('50')));
  expect(passes(`import C, k as base from "./lib"\n${main}`, ['base=25'])).toEqual([true]);
  expect(passes(`import C from "./lib"\nconst k = 1\n${main}`, ['k=25'])).toEqual([false]);
  expect(passes(`import C from "./lib"\nconst k = 3\n${system(scenario(reaches('k')))}`, ['k=50'])).toEqual([false]);
});

it("a system's constant hides the file's in a condition", () => {
  expect(passes(`const k = 1\n${counter()}\n${system(`const k = 50  ${scenario(reaches('k'))}`)}`)).toEqual([false]);
});

describe('files of 5fc7739b', () => {
  const text = `const most = 1\nconst unread = 1\n${counter()}\n${system(`${exploration('most')} ${scenario(reaches('most'))}`)}`;
  const misread = 'did not apply --set or `vary` to `most`';

  // The digests are those that 5fc7739b computes.
  it.each([
    [[], '33a48c5e529e7b33b3adc6ae9ab12d5e987d7dd70cece98849db41d5c183d9ac'],
    [['most=1'], 'e5d78bd4cf6debfb6f7fa6814a4a689e20ecd689b8dcef405fe8541b07ac846d'],
    [['unread=5'], 'dc7c0ba0ffa97668094f79c18ceaefeb2af15de4cb82dfb0d34b15bccddad8bc'],
  ])('an exploration with --set %j resumes', (settings, digest) => {
    expect(() => checkOrigin(digest, load(text, settings))).not.toThrow();
  });

  it('an exploration that ignored --set is refused, unlike a new one', () => {
    const wanted = load(text, ['most=5']);
    expect(() => checkOrigin('01553d76a0216b6e408bfc3d13e70933bad37563b72b5f992a5b785ea3611497', wanted)).toThrow(misread);
    expect(() => checkOrigin(originOf(wanted), wanted)).not.toThrow();
    const edited = load(text.replace('m.x == most', 'm.x == 1'), ['most=5']);
    expect(() => checkOrigin(originOf(wanted), edited)).toThrow('has changed');
  });
});
