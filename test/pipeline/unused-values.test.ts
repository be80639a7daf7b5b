import { describe, expect, it } from 'vitest';
import { nameValue } from '../../src/findings/ignored-value.ts';
import { listWrittenValues } from '../../src/language/model/written-values.ts';
import { thorough } from '../../src/pipeline/api.ts';
import { reportOf } from '../../src/pipeline/check.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { keepLeftOut } from '../../src/pipeline/unused/left-out-values.ts';
import { findUnusedValues } from '../../src/pipeline/unused/unused-values.ts';
import { examplesOf } from '../support/check-pages.ts';
import { checkedFile } from '../support/library.ts';

function strict(text: string) {
  const plain = checkedFile('unused.dsys', text);
  const systems = plain.systems.map((each) => ({ ...each, unused: findUnusedValues(each.code, { effort: thorough }) }));
  // Varying only the values that can fail `--strict` finds the same gaps.
  for (const { code, unused } of systems)
    expect(findUnusedValues(code, { effort: thorough }, true)?.unchecked ?? []).toEqual(unused?.unchecked ?? []);
  const report = reportOf(plain.uri, text, plain.ownFindings, systems);
  const hints = report.findings.filter(({ code }) => code === 'DS2094');
  return {
    hints,
    untried: systems[0]!.unused?.untried,
    faded: hints.map(({ span }) => text.slice(span.start, span.end)),
    problems: report.findings.filter(({ severity }) => severity === 'error' || severity === 'warning').map(({ code }) => code),
    gaps: summaryOf(report, { scenarios: 'apart' }).flatMap(({ kind, gap }) =>
      kind === 'not-checked' ? [gap!.name, ...gap!.subjects].join(' ') : [],
    ),
  };
}

const shop = (web: string, more = '') => `system Shop {
  node web[3] ${web}
  faults One { crash 1 of web }
  workload shoppers { call Checkout with (rate: 1000/s) }
  service Checkout { needs serving(web) }
  ${more}
}`;

const etcd = (more: string, node = '', faults = 'crash 1 of etcd') => `import Etcd from "dsys/products"
system Cluster {
  node etcd[3] ${node}
  ${more}
  faults One { ${faults} }
  run Etcd on etcd
}`;

describe('a value that no verdict depends on', () => {
  it('is what the page of DS2094 shows', () => {
    expect(examplesOf('DS2094').map(({ text }) => strict(text))).toMatchObject([
      { faded: ['uplink: 8kbps'], gaps: ['unused-value web uplink'], problems: [] },
      { faded: [], gaps: [] },
    ]);
  });

  it('only fades if it has an everyday size, and a price never does', () => {
    expect(strict(shop('(capacity: 800/s, uplink: 1Gbps, cost: 5)'))).toMatchObject({ faded: ['uplink: 1Gbps'], gaps: [] });
    expect(strict(etcd('channel etcd -- etcd with (loss: 0.01%)'))).toMatchObject({ faded: ['loss: 0.01%'], gaps: [] });
  });

  it('gets no second gap, even if another value opens the same one', () => {
    const lossy = 'channel etcd[0] -- etcd[1] with (duplicate: 20%)\n channel etcd[1] -- etcd[2] with (duplicate: 20%)';
    expect(strict(etcd(lossy)).gaps).toEqual(['uncovered-attribute Etcd duplicate']);
  });

  it('can be accepted, and a plain check leaves that line alone', () => {
    const line = 'accept unchecked "unused-value: web, uplink" because "Requests are tiny."';
    expect(strict(shop('(capacity: 800/s, uplink: 8kbps)', line))).toMatchObject({ gaps: [], problems: [] });
    expect(checkedFile('unused.dsys', shop('(capacity: 800/s, uplink: 8kbps)', line)).findings).toEqual([]);
    expect(strict(shop('(capacity: 800/s)', line)).problems).toEqual(['DS2091']);
  });

  it('is not faded if a scenario or a figure uses it, or beside an error', () => {
    expect(strict(etcd('channel etcd -- etcd with (loss: 0.01%)\n scenario Calm (duration: 5s) {}')).faded).toEqual([]);
    expect(strict(shop('(capacity: 800/s)', 'external Pay (availability: 99.9%)\n service Billing { needs Pay }')).faded).toEqual([]);
    expect(strict(shop('(capacity: 1/s, uplink: 1Gbps)')).faded).toEqual([]);
  });

  it('is found in a system of ten times the usual size, although not all values are tried', () => {
    const service = (_: unknown, at: number) => `node n${at}[2] (cpu: 1ms, uplink: 8kbps)\n service S${at} { needs atleast(1, n${at}) }`;
    const { gaps, untried } = strict(
      `system Many {\n${Array.from({ length: 100 }, service).join('\n')}\n faults One { crash 1 of nodes } }`,
    );
    expect([gaps.length, untried]).toEqual([100, 100]);
  });

  it.each([
    [shop('(capacity: 800/s, uplink: 1Gbps)'), shop('(capacity: 800/s)')],
    [shop('(uplink: 1Gbps,\r\n capacity: 800/s)'), shop('(capacity: 800/s)')],
    [shop('(capacity: 800/s, // tested\n uplink: 1Gbps)'), shop('(capacity: 800/s, // tested\n )')],
    [etcd('link etcd -- etcd with (duplicate: 0.1%)'), etcd('link etcd -- etcd')],
    [etcd('channel etcd -- etcd with (duplicate: 0.1%)'), etcd('')],
  ])('is removed by its fix (%#)', (before, after) => {
    const { span } = strict(before).hints[0]!.fixes![0]!.edits[0]!;
    expect(before.slice(0, span.start) + before.slice(span.end)).toBe(after);
    expect(strict(after).problems).toEqual([]);
  });
});

describe('stake', () => {
  const chain = (stake: string, run: string) => `import HotStuff from "dsys/consensus/hotstuff"
import CometBFT from "dsys/products"
system Chain {
  node v[4] (${stake})
  timing partially_synchronous(delay: 100ms)
  faults One { byzantine 1 of v }
  ${run}
}`;

  it.each([
    ['stake: [40, 20, 20, 20]', 'run HotStuff on v', true],
    ['stake: [40, 20, 20, 20]', 'run HotStuff on v\n scenario Calm (duration: 2s) {}', true],
    ['stake: 20', 'run HotStuff on v', false],
    ['stake: [21, 20, 20, 20]', 'run CometBFT on v', false],
  ])('%s with %s is not checked: %s', (stake, run, isOpen) => {
    expect(strict(chain(stake, run)).gaps.includes('unused-value v stake')).toBe(isOpen);
  });

  it('is refused beside another weight', () => {
    expect(strict(chain('weight: [1, 1, 1, 27], stake: 100', 'run CometBFT on v')).problems).toContain('DS2001');
    expect(strict(chain('weight: 100, stake: 100', 'run CometBFT on v')).problems).not.toContain('DS2001');
  });
});

it.each([
  ['zone a, b, c (availability: 10%)', '', 'outage 1 of [a, b, c]', true],
  ['zone a, b, c (mtbf: 1h, mttr: 9h)', '', 'outage 1 of [a, b, c]', true],
  ['zone a, b, c', '(availability: 10%)', 'outage 1 of [a, b, c]', true],
  ['zone a, b, c (availability: 51%)', '', 'outage 1 of [a, b, c]', false],
])('%s %s usually exceeds %s: %s', (zones, node, faults, exceeds) => {
  const expected = exceeds ? { problems: ['DS3505'], gaps: ['exceeded-budget One'] } : { problems: [], gaps: [] };
  expect(strict(etcd(zones, `in [a, b, c] ${node}`, faults))).toMatchObject(expected);
});

it.each([
  ['link etcd -- etcd with (latency: 2s)', 'link etcd -- etcd with (bandwidth: 1Gbps)', true],
  ['link etcd -- etcd with (latency: 2s)', 'channel nodes -- nodes with (latency: 1ms)', true],
  ['channel etcd[0] -- etcd with (latency: 2s)', 'channel nodes -- nodes with (latency: 1ms)', true],
  ['channel nodes -- nodes with (latency: 1ms)', 'channel etcd[0] -- etcd with (latency: 2ms)', false],
  ['link etcd -- etcd with (latency: 2ms)', 'channel nodes -- nodes with (latency: 2ms)', false],
])('`%s` is erased by `%s`: %s', (first, second, isErased) => {
  const expected = isErased ? { problems: ['DS2024'], gaps: ['unused-value links latency'] } : { problems: [], gaps: [] };
  expect(strict(etcd(`${first}\n${second}`))).toMatchObject(expected);
});

it('a client that only calls a service is not idle', () => {
  const calls = 'node user\n workload w on user { call Site with (rate: 1/s) }\n service Site { needs Etcd }';
  expect(checkedFile('unused.dsys', etcd(calls)).findings.map(({ code }) => code)).not.toContain('DS2110');
});

it('a run leaves out a value only if it has no effect until the end', () => {
  const ring = 'link etcd -- etcd with (reroute: 1s)';
  const text = etcd(
    `${ring}\n scenario Calm (duration: 30s) {}\n scenario Cut (duration: 30s) { at 25s cut(etcd[0], etcd[1], for: 1s) at 27s cut(etcd[0], etcd[2]) }`,
    '(availability: 99%, cpu: 1ms)',
  );
  const { code, system } = checkedFile('unused.dsys', text).systems[0]!;
  const leftOut = (scenario: string) =>
    keepLeftOut(listWrittenValues(code, system!), system!, { code, constants: {}, scenario, seed: 1 }).map(({ described }) =>
      nameValue(described),
    );
  expect(leftOut('Calm')).toEqual(['`availability: 99%` of `etcd`', '`reroute: 1s` of a link']);
  expect(leftOut('Cut')).toEqual(['`availability: 99%` of `etcd`']);
});
