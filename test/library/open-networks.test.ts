/* The figures of attacks on open networks against model-labelled vectors, brute force and runs. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { YearlyDowntime } from '../../src/analysis/engine/yearly-downtime.ts';
import { risksOf } from '../../src/analysis/views/summary/risks.ts';
import { formatRatio } from '../../src/base/units.ts';
import { attackOf } from '../../src/findings/replay.ts';
import { selfishRevenue } from '../../src/theory/probability/longest-chain.ts';
import { binomialTail, hypergeometricTail } from '../../src/theory/probability/tails.ts';
import { checkedFile } from '../support/library.ts';
import { replaysOf } from '../support/replays.ts';
import { told } from '../support/told.ts';
import { casesOf } from '../support/tries.ts';
import vectors from '../theory/vectors/attacks.json' with { type: 'json' };

const paths: Record<string, string> = {
  PeerDiscovery: 'dht/discovery',
  ProofOfWork: 'ledger/proof_of_work',
  ContentStore: 'storage/content_addressed',
};

function open(nodes: number, faults: string, run: string, more = ''): string {
  const [name = ''] = run.split('(');
  return `import ${name} from "dsys/${paths[name] ?? 'products'}"
    system Open { node peer[${nodes}] ${more} timing synchronous(delay: 100ms) faults Attack { ${faults} } run ${run} on peer }`;
}

const sybils = (n: number, s: number, k: number, more = '') =>
  open(n, `byzantine ${s} of peer[3..${n - 1}]`, `PeerDiscovery(target: ${k}, slots: ${2 * n}${more})`);

function verdict(text: string) {
  const { findings, systems } = checkedFile('open.dsys', text);
  const errors = findings.filter(({ severity }) => severity === 'error');
  const risks = risksOf(systems[0]!.system!).map((risk) => risk.text);
  return { errors, risks, said: [...errors.map(told), ...risks].join('\n') };
}

/** An error above the accepted risk, a risk within it, and nothing if the harm is impossible. */
function expectChance(text: string, chance: number, accepted: number): void {
  const { errors, risks, said } = verdict(text);
  expect([errors.length > 0, risks.length > 0], said).toEqual([chance > accepted, chance > 0 && chance <= accepted]);
  if (chance > 0) expect(said).toContain(` ${formatRatio(chance)}`);
}

/** The share of the k-subsets of 0..n − 1 that pass a test. */
function shareOfSets(n: number, k: number, passes: (set: number[]) => boolean): number {
  const sets = Array.from({ length: 2 ** n }, (_, bits) => [...Array(n).keys()].filter((at) => (bits >> at) & 1)).filter(
    (set) => set.length === k,
  );
  return sets.filter(passes).length / sets.length;
}

describe('the vectors', () => {
  test.each(vectors.eclipse.rows)('$s Sybils of $n', ({ n, s, k, p, fewer_than_two_honest }) => {
    expectChance(sybils(n, s, k), fewer_than_two_honest, 1e-5);
    expect(verdict(sybils(n, s, k)).said).toContain(`none with ${formatRatio(p)}`);
  });

  test.each(vectors['double spend'].rows)('a double spend by $q at depth $z', ({ q, z, p }) => {
    expectChance(open(20, `byzantine ${20 * q} of peer`, `Bitcoin(confirmations: ${z})`), p, 1e-3);
  });

  test.each(vectors['selfish mining'].rows)('a selfish pool with $a', ({ a, g, share }) => {
    expect(verdict(open(10, `byzantine ${10 * a} of peer`, `Bitcoin(gamma: ${g})`)).said).toContain(`gets ${formatRatio(share)}`);
    expect(verdict(open(10, `byzantine ${10 * a} of peer`, 'Bitcoin')).said).not.toContain('pool');
  });

  test.each(vectors.partition.rows)('a partition of $T_min minutes', ({ T_min, p }) => {
    expectChance(open(10, `partition with (for: ${T_min}min)`, 'Bitcoin(acceptable_risk: 1%)'), p, 0.01);
  });

  test.each(vectors['one file on untrusted peers'].rows)('a file on $r peers', ({ n, s, r, spare, lost, available }) => {
    if (lost) expectChance(open(n, `byzantine ${s} of peer`, `Filecoin(deals: ${r})`), lost, 1e-3);
    else expect(1 - hypergeometricTail(n, s, r, spare + 1)).toBeCloseTo(available!, 14);
  });

  test.each(vectors['storage audit'].rows)('$c challenges', ({ d, c, p }) => expect(binomialTail(c, d, 1)).toBeCloseTo(p, 12));
});

describe('brute force', () => {
  const between = (min: number, max: number) => fc.integer({ min, max });

  test('all choices of peers', async () => {
    const agrees = (n: number, s: number, k: number) =>
      expectChance(
        sybils(n, s, k, ', eclipse_risk: 11.1%'),
        shareOfSets(n - 1, k, (set) => set.filter((at) => at >= s).length < 2),
        0.111,
      );
    await fc.assert(fc.property(between(10, 12), between(1, 4), between(2, 5), agrees), casesOf(200));
  });

  test('all places of a file', async () => {
    const agrees = (n: number, s: number, r: number, kind: string) =>
      expectChance(
        open(n, `${kind} ${s} of peer`, `IPFS(pins: ${r}, acceptable_risk: 11.1%)`),
        shareOfSets(n, r, (set) => set.every((at) => at < s)),
        0.111,
      );
    await fc.assert(fc.property(between(9, 12), between(1, 5), between(1, 4), fc.constantFrom('crash', 'byzantine'), agrees), casesOf(200));
  });

  test('a file is down while all its pins are, however many peers there are', async () => {
    const agrees = (n: number, r: number, percent: number) => {
      const text = open(n, '', `IPFS(pins: ${r})`, `(availability: ${percent}%) service Site { needs IPFS }`);
      const { high } = new YearlyDowntime(new Engine(checkedFile('open.dsys', text).systems[0]!.system!)).of(0);
      expect(high / (1 - percent / 100) ** r).toBeCloseTo(1, 6);
    };
    await fc.assert(fc.property(between(30, 100), between(1, 4), between(80, 99), agrees), {
      ...casesOf(100, 10),
      examples: [[100, 3, 90]],
    });
  });

  test('all courses of a round of selfish mining', async () => {
    const agrees = (percent: number, tenths: number) => {
      const [a, b, g] = [percent / 100, 1 - percent / 100, tenths / 10];
      const others = b + a * b * b * (g + 2 * (1 - g));
      let pool = a * b * (2 * a + b * g);
      // The chances of a lead of 2, 3, … blocks. The pool wins all its blocks once the lead falls to 1.
      let leads = [a * a];
      for (let blocks = 2; blocks < 1000; blocks++) {
        pool += (leads[0]! * b * (blocks + 2)) / 2;
        leads = [...leads, 0].map((_, at, old) => (old[at - 1] ?? 0) * a + (old[at + 1] ?? 0) * b);
      }
      expect(selfishRevenue(a, g)).toBeCloseTo(pool / (pool + others), 7);
    };
    await fc.assert(fc.property(between(0, 40), between(0, 10), agrees), casesOf(100, 10));
  });
});

describe('the limits of the formulas', () => {
  test('seven Sybils of 500 are a risk, unless one can be a seed', () => {
    expect(verdict(sybils(500, 7, 8))).toMatchObject({ errors: [], risks: [expect.stringContaining('5.5e-15')] });
    expect(verdict(sybils(500, 7, 8).replace('[3..', '[2..')).errors).toHaveLength(1);
  });

  test('holders behind a relay count as gone', () => {
    const text = open(30, 'crash 1 of relay', 'IPFS(pins: 3)', 'node relay link peer[3..29] -- peer[3..29] link relay -- peer');
    expect(verdict(text).said).toContain('all holders of a block are gone');
  });

  test('an endless partition is an error without a figure', () => {
    expect(verdict(open(10, 'partition', 'Bitcoin'))).toMatchObject({ errors: [{ code: 'DS3005' }], risks: [] });
  });

  test('no fix shrinks the attacker', () => {
    const { errors } = verdict(open(3, 'byzantine 1 of peer[0]', 'Bitcoin', '(weight: [60, 20, 20])'));
    expect(errors.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title)).join()).not.toContain('Reduce');
  });

  test('a large overlay is decided', () => {
    expect(
      checkedFile('open.dsys', open(4000, '', 'Bitcoin', 'link random(peer, degree: 8)')).findings.map(({ code }) => code),
    ).not.toContain('DS3090');
  });
});

test.each([
  ['Set `confirmations` to 20, which leaves a risk of 0.07473%', open(100, 'byzantine 25% of peer', 'Bitcoin')],
  ['Set `confirmations` to 20', open(4, 'byzantine 1 of peer', 'Bitcoin')],
  ['Set `confirmations` to 16, which leaves a risk of 0.04856%', open(10, 'partition with (for: 3h)', 'Bitcoin')],
  ['Set `random_ties` to true', open(5, 'byzantine 1 of peer', 'ProofOfWork(confirmations: 20, gamma: 0.7)')],
  ['Set `target` to 16', sybils(40, 20, 4)],
  ['Set `pins` to 5, which leaves a risk of 0.02059%', open(100, 'byzantine 20 of peer', 'IPFS(pins: 3)')],
  ['Set `pins` to 13', open(100, 'byzantine 60 of peer', 'IPFS(pins: 3)')],
  ['Set `proves_replication` to true', open(6, 'crash 1 of peer', 'ContentStore(copies: 2, identities: 3)')],
])('the first fix is: %s', (title, text) => {
  expect(verdict(text).errors[0]?.fixes?.[0]?.title).toContain(title);
});

describe('replays', () => {
  function replayed(text: string) {
    const { findings, run } = replaysOf(text);
    const { replay } = findings.findLast(({ replay }) => attackOf(replay.measure)) ?? findings.at(-1)!;
    return { ...run(replay), chance: attackOf(replay.measure)?.chance?.value ?? 1 };
  }

  test.each([
    ['a quarter', open(8, 'byzantine 2 of peer', 'Bitcoin')],
    ['a third at depth 2', open(6, 'byzantine 2 of peer', 'Bitcoin(confirmations: 2)')],
    ['a third in a ring', open(6, 'byzantine 2 of peer', 'Bitcoin(confirmations: 2)', 'link ring(peer)')],
    ['a third after crashes', open(10, 'byzantine 1 of peer[0] crash 7 of peer[1..9]', 'Bitcoin')],
    ['a majority', open(5, 'byzantine 4 of peer', 'Bitcoin')],
    ['a partition', open(4, 'partition with (for: 2h)', 'Bitcoin', '(weight: [1, 3, 1, 1])')],
  ])('%s reverses blocks as often as predicted', (_, text) => {
    const { outcome, detail, chance } = replayed(text);
    const [seen = 0, seeds = 0] = /(\d+) of (\d+) seeds/.exec(detail)?.slice(1).map(Number) ?? [];
    expect(outcome, detail).toBe('harm');
    expect(Math.abs(seen - chance * seeds), detail).toBeLessThanOrEqual(3 * Math.sqrt(seeds * chance * (1 - chance)));
  });

  test.each(vectors['selfish mining'].rows)('a pool with $a gets its predicted share', ({ a, g, share }) => {
    const { detail } = replayed(open(10, `byzantine ${10 * a} of peer`, `Bitcoin(gamma: ${g}, acceptable_risk: 60%)`));
    expect(Math.abs(Number(/gives ([\d.]+)%/.exec(detail)?.[1]) / 100 - share), detail).toBeLessThan(0.04);
  });

  test.each([
    ['Sybils', sybils(20, 10, 3), /NotEclipsed broke/],
    ['Byzantine seeds', open(10, 'byzantine 3 of peer', 'PeerDiscovery(seeds: 4, target: 2)'), /NotEclipsed broke/],
    ['silent holders', open(20, 'byzantine 8 of peer', 'IPFS(pins: 2)'), /GetNumber\) = 8.*predicted 14.74%/],
    ['crashed holders', open(20, 'crash 8 of peer', 'IPFS(pins: 2)'), /GetNumber\) = 8/],
  ])('%s do harm', (_, text, detail) => {
    const { findings, run } = replaysOf(text);
    expect(run(findings[0]!.replay)).toMatchObject({ outcome: 'harm', detail: expect.stringMatching(detail) });
  });

  test.each([
    ['too rare', sybils(200, 40, 8)],
    ['fewer nodes', sybils(1000, 500, 8)],
  ])('a replay that would take long says "%s"', (words, text) => {
    expect(replayed(text)).toMatchObject({ outcome: 'not-checked', detail: expect.stringContaining(words) });
  });
});
